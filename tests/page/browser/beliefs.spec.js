// Who believes what of whom: said by the nodes on the stage, in one node's eyes, in the sheet with its matrix, and in the log.
import words from '../../../www/words/en.js';
import { afterCaption } from './clock.js';
import { expect, expectCaption, linkTo, press, status, test } from './fixtures.js';
import { patternOf } from './text.js';

const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const sentence = (page) => page.getByRole('heading', { level: 1 });
const side = (page) => page.getByRole('complementary', { name: 'Details' });

/** The scenario, standing at a second, with the workbench open. */
async function stand(page, second, lines) {
  await page.goto(linkTo(`gossip 8\n${lines}\n# stands at ${second}000000 us, digest 0123456789abcdef\n`));
  // No run has that digest, and the page says so when it has come there.
  await press(page, 'Close');
  const tabs = page.getByRole('tablist');
  if (!(await tabs.isVisible())) await page.keyboard.press('s');
  await expect(tabs).toBeVisible();
}

/** Ten members of which the third dies at 5 s and the seventh is frozen, so that it is wrongly suspected. */
const TEN = 'protocol swim\nnodes 10\nseed 3\nat 5s kill 3\nat 30s freeze 7';

test('a crash is found out by all, the matrix says each cell, and the stage shows what one node believes', async ({ page }) => {
  await stand(page, 28, TEN);
  await expect(status(page)).toContainText(words.status.found(1, 1));
  await expect(node(page, 3)).toHaveText(/down.*marked dead by 9/);
  await page.getByRole('tab', { name: words.workbench.beliefs, exact: true }).click();
  await expect(page.locator('#curve')).toContainText(/How long node 1 has\s*suspected node 3/);
  await expect(page.getByRole('table', { name: 'Crashes' }).getByRole('row').nth(1)).toHaveText(/^node 35.00 s[\d.]+ s[\d.]+ s[\d.]+ s$/);
  await page.getByRole('application', { name: words.matrix.name }).focus();
  for (const axis of ['rows', 'columns']) await expect(page.locator(`.matrix-${axis}`)).toHaveText('12345678910');
  const said = side(page).locator('output');
  await expect(said).toHaveText(words.matrix.itself(1));
  for (let i = 0; i < 2; i += 1) await page.keyboard.press('ArrowRight');
  await expect(said).toHaveText(words.matrix.pair(1, 3, 'dead', words.state.down, false));
  for (let i = 0; i < 2; i += 1) await page.keyboard.press('ArrowDown');
  await expect(said).toHaveText(words.matrix.silent(3, words.state.down));

  await node(page, 1).focus();
  await page.keyboard.press('y');
  await expect(sentence(page)).toContainText(patternOf(words.eyes.sees(1, ['9 alive', '1 dead'], 0)));
  await expect(node(page, 3)).toContainText(words.eyes.says('dead', 1));
  await node(page, 3).focus();
  await page.keyboard.press('y');
  await expect(sentence(page)).toContainText(words.eyes.blind(3, words.state.down));
});

test('a frozen node is wrongly suspected, and everybody sees who began', async ({ page }) => {
  await stand(page, 33, TEN);
  await expect(status(page)).toContainText(words.status.suspected(1));
  await expect(node(page, 7)).toHaveText(/paused.*suspected by \d/);
  await page.getByRole('tab', { name: words.workbench.beliefs, exact: true }).click();
  await expect(page.getByRole('table', { name: 'Suspected nodes' }).getByRole('row').nth(1)).toHaveText(/^node 7paused\d+0by \d+, 3/);
  await page.getByRole('tab', { name: words.log.title, exact: true }).click();
  await expect(side(page)).toContainText(/suspects node 7 \(local decision\), the first to do so this time/);
});

test('a large cluster is a sample, and says so', async ({ page }) => {
  await stand(page, 12, 'protocol swim\nnodes 3000\nseed 3\nset zones 3\nat 2s kill 3,1500');
  await page.getByRole('tab', { name: words.workbench.beliefs, exact: true }).click();
  await expect(side(page)).toContainText(words.matrix.aboutNodes(60, 3000));
});

test('who is not there yet looks like nobody who crashed, and a click lets it join', async ({ page }) => {
  await stand(page, 12, 'protocol swim\nnodes 8\nseed 3\nset absent 2\nat 5s kill 3');
  await expect(status(page)).toHaveText(/^round 12 of the run: 5 of 6 up, 2 not joined, [01] of 1 down no longer thought to be up/);
  await expect(node(page, 8)).toContainText(words.state.notThere);
  await node(page, 8).click({ delay: 120 });
  await expectCaption(page, /ode 8/);
  await expect(node(page, 8)).toHaveText(/^Node 8, up/);
  await page.keyboard.press('r'); // any that crashed: not the one that never was there
  await expect(node(page, 3)).toHaveText(/^Node 3, up/);
  await expect(page.getByRole('button', { name: 'Restart', exact: true })).toBeDisabled();
});

test('of a Redis Cluster too large for its ring to be drawn, the number counts the shards @exhaustive', async ({ page }) => {
  for (const [second, said] of [[2, '50 of 75 shards served'], [14, '0 of 75 shards served']]) {
    await stand(page, second, 'protocol redis\nnodes 150\nseed 1\nset node-timeout 5s\nat 1s kill 1-25,96-120');
    await expect(status(page)).toContainText(said);
  }
  await afterCaption(page, (options) => expect(sentence(page)).toContainText(words.question.reasons['no-replica'], options));
});
