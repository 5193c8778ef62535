// Every field reads numbers as the page writes them, and refuses what is ambiguous.
import german from '../../../www/words/de.js';
import english from '../../../www/words/en.js';
import { expect, linkTo, openRun, press, status, test } from './fixtures.js';
import { enterSetting } from './what-if.js';

const AMBIGUOUS = /is ambiguous|ist mehrdeutig/;

async function enter(field, text) {
  await field.fill(text);
  await field.press('Enter');
}

test('the workbench reads a size as the title writes it, and forgets a change that is typed back', async ({ page }) => {
  await openRun(page, 'nodes 6\nat 0s inject 1');
  await page.keyboard.press('s');
  const nodes = page.locator('#set-nodes');
  const apply = page.locator('[data-action=applySettings]');
  await enter(nodes, '8');
  await expect(apply).toBeVisible();
  await enter(nodes, '6');
  await expect(apply).toBeHidden();
  await enter(nodes, '1.000');
  await expect(page.locator('#set-nodes-problem')).toHaveText(AMBIGUOUS);
  await enter(nodes, '1,000');
  await apply.click();
  await expect(status(page)).toContainText('of 1,000');
});

test('a German field reads and shows a decimal comma', async ({ page }) => {
  await page.goto(linkTo('gossip 8\nprotocol swim\nnodes 6\nset latency 1.5ms\n', '?lang=de'));
  await expect(status(page)).toContainText('von 6');
  await page.keyboard.press('s');
  const latency = page.locator('#set-latency');
  const problem = page.locator('#set-latency-problem');
  await expect(latency).toHaveValue('1,5 ms');
  await enter(latency, '1.500 ms');
  await expect(problem).toHaveText(german.typed.ambiguous('1.500 ms'));
  await expect(latency).toHaveValue('1.500 ms');
  await enter(latency, '2,5');
  await expect(latency).toHaveValue('2,5 ms');
  await expect(problem).toBeEmpty();
});

test('the title and What if refuse an ambiguous number', async ({ page }) => {
  await openRun(page, 'nodes 6');
  await page.locator('#title').getByRole('button').click();
  await enter(page.getByLabel(english.title.otherSizeLabel), '1.000');
  await expect(page.locator('#title-problem')).toHaveText(AMBIGUOUS);
  await page.keyboard.press('Escape');
  await press(page, english.actions.whatIf[0]);
  await enterSetting(page, 'nodes', '1.000');
  await expect(page.locator('#what-if .note')).toHaveText(AMBIGUOUS);
});

test('My cluster reads a grouped size, and states its limit', async ({ page }) => {
  await page.goto('#cluster=consul&nodes=6');
  const size = page.getByLabel(english.mine.other, { exact: true });
  await enter(size, '20000');
  await expect(page.getByRole('alert').filter({ hasText: 'from 1 to 10,000' })).toBeVisible();
  await enter(size, '1,001');
  await expect(size).toHaveValue('1001');
  await expect(size).toHaveAttribute('aria-invalid', 'false');
});

test('a click counts as Enter, and Space then pauses', async ({ page }) => {
  await openRun(page, 'nodes 4');
  await page.keyboard.press('s');
  await page.locator('#set-nodes').fill('20');
  await press(page, english.actions.newRun[0]);
  await expect(status(page)).toContainText('of 20');
  await page.locator('#set-loss').fill('100%');
  await page.getByRole('button', { name: /^Node 2,/ }).click();
  await expect(page.locator('#title')).toContainText('100%');
  await expect(page.getByRole('button', { name: 'Undo: kill node 2' })).toBeVisible();
  const play = page.locator('#deck [data-action=play]');
  await expect(play).toContainText('Pause');
  await page.keyboard.press('Space');
  await expect(play).toHaveAccessibleName('Play');
  await expect(page.locator('#set-loss')).toHaveValue('100%');
});
