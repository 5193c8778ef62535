// Some remotes send Left and Right. In Present, these act as Page Up and Page Down.
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { expect, openRun, status, test } from './fixtures.js';
import { finishStep, stepOf } from './lesson.js';
import { chooseSetting } from './what-if.js';

const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const outlineOf = (control) => control.evaluate((element) => getComputedStyle(element).outline);

test('Right presses the highlighted button, even after a click on a node or with its card open', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html?present');
  const caption = page.locator('#sentence');
  await expect(caption).toHaveText(words.story.nothingYet());
  await page.keyboard.press('ArrowRight');
  await expect(caption).toHaveText(words.story.killIt(4, 'pizza', 3));
  await node(page, 3).click();
  await expect(caption).toHaveText(words.story.changeIt([3]));
  await page.keyboard.press('ArrowRight');
  await expect(caption).toHaveText(words.story.restartIt(3));
  await node(page, 1).click({ button: 'right' });
  await page.locator('#card').getByRole('textbox').press('ArrowRight');
  await expect(page.locator('#card'), 'a field keeps the key').toBeVisible();
  await page.locator('#card').getByRole('button').first().press('ArrowRight');
  await expect(page.locator('#card')).toBeHidden();
  await expect(status(page)).toContainText(words.status.down(0));
});

test('at a question, Left picks an answer and Right locks it in; Shift+Left leaves the step @exhaustive', async ({
  page,
}) => {
  const question = stepOf('thousand', 'question');
  const lesson = page.locator('.lesson');
  await page.goto(`index.html?present${question.hash}`);
  await finishStep(page, question.key);
  await expect(page.getByRole('radio')).toHaveCount(question.asks.length);
  for (const answer of await page.getByRole('radio').all()) {
    await page.keyboard.press('ArrowLeft');
    await expect(answer).toBeChecked();
  }
  await page.keyboard.press('ArrowRight');
  await expect(lesson).toHaveAttribute('data-step', question.nextKey);

  for (const [query, key] of [
    ['?present', 'Shift+ArrowLeft'],
    ['', 'ArrowLeft'],
  ]) {
    await page.goto('about:blank');
    await page.goto(`index.html${query}${question.hash}`);
    await finishStep(page, question.key);
    await expect(page.getByRole('radio')).toHaveCount(question.asks.length);
    await page.keyboard.press(key);
    await expect(lesson).toHaveAttribute('data-step', stepOf('push-pull', 'last').key);
  }
});

test('with Shift, Left and Right move one round', async ({ page }) => {
  await openRun(page, 'nodes 5\nset latency 800ms\nat 0.3s inject 1 pizza', '?present');
  await page.getByRole('button', { name: /^Round 0:/ }).click();
  for (const [key, round] of [
    ['Shift+ArrowRight', 1],
    ['Shift+ArrowRight', 2],
    ['Shift+ArrowRight', 3],
    ['Shift+ArrowLeft', 2],
  ]) {
    await page.keyboard.press(key);
    await expect(status(page)).toContainText(new RegExp(`^round ${round}\\b`, 'i'));
  }
});

test('they work What if and the title’s menu, but a field keeps them, and a held one acts once', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6', '?present');
  await page.keyboard.press(',');
  const row = page.locator('#what-if');
  await expect(row).toBeVisible();
  const nodes = await chooseSetting(page, 'nodes');
  await nodes.press('ArrowLeft');
  await row.focus();
  for (let count = 0; count < 4; count += 1) await page.keyboard.down('ArrowLeft');
  await page.keyboard.up('ArrowLeft');
  await expect(page.locator('body')).toHaveAttribute('data-remote', 'protocol');

  const title = page.locator('[data-action=title]');
  await expect(async () => {
    await page.keyboard.press('ArrowLeft');
    expect(await outlineOf(title)).toMatch(/solid 4px/);
  }).toPass({ intervals: [0] });
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.title-menu')).toBeVisible();
  for (const key of ['ArrowLeft', 'ArrowRight']) await page.keyboard.press(key);
  await expect(title).toHaveText('Serf · 6 nodes');
});
