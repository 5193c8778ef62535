// Free play opens on the story.
import { words } from '../../../www/words/words.js';
import { speedUpClock } from './clock.js';
import { expect, expectCaption, openRun, press, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';

const caption = (page) => page.getByRole('heading', { level: 1 });
const button = (page, name) => page.getByRole('button', { name, exact: true });

test('Sequence leads to the failure, whose chain shows its conclusion under the node headers', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 640 });
  await openRun(page, 'protocol swim\nnodes 50\nat 0s kill 3');
  await page.keyboard.press('s');
  await page.getByRole('tab', { name: 'Sequence' }).click();
  await page.getByRole('button', { name: words.workbench.showFailure(3) }).click();
  const chain = page.locator('.view.scrolls[data-view=sequence]');
  await expect(chain.locator('[data-event=verdict]').last().locator('text').nth(1)).toBeInViewport({ ratio: 1 });
  await expect(chain.locator('[data-node="3"]')).toBeInViewport({ ratio: 0.9 });
});

test('with nothing selected, Kill picks masters of Redis Cluster', async ({ page }) => {
  await page.addInitScript(() => {
    Math.random = () => 0.99;
  });
  await openRun(page, 'protocol redis\nnodes 6');
  await press(page, 'Kill');
  await expectCaption(page, /node 3/i);
});

test('Play appears where Pause was', async ({ page }) => {
  await openRun(page, 'protocol dynamo\nnodes 6');
  await page.keyboard.press('s');
  await expect(page.getByRole('tab', { name: 'Cluster' })).toBeVisible();
  await button(page, 'Pause').hover();
  const before = await button(page, 'Pause').boundingBox();
  await press(page, 'Pause');
  expect(await button(page, 'Play').boundingBox()).toEqual(before);
});

test('an anti-entropy run plays on after its first delivery, under its own caption', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html?protocol=anti-entropy&nodes=4&latency=900ms');
  await press(page, 'Inject');
  await expectCaption(page, /Each round, every node exchanges data with a random peer.$/);
  await expect(status(page)).toContainText(words.status.know(4, 4));
  await expect(page.locator('#onward')).toBeHidden();
  await expect(button(page, 'Pause')).toBeVisible();
});

test('the opening still ends with its ways on after a reload @exhaustive', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html');
  await expect(button(page, 'Inject')).toBeVisible();
  await press(page, 'Kill');
  await press(page, 'Inject');
  await expect(caption(page)).toContainText(patternOf(words.story.restartIt(ANY)));
  await page.reload();
  // An action during the replay would leave the run paused.
  await expect(caption(page)).toContainText(patternOf(words.story.restartIt(ANY)));
  await expect(button(page, 'Pause')).toBeVisible();
  await press(page, 'Restart');
  await press(page, 'Anti-entropy');
  await expect(page.locator('#onward')).toBeVisible();
});

test('Step and Back move one round of the bars, and with Shift one event', async ({ page }) => {
  await openRun(page, 'nodes 5\nset latency 800ms\nat 0.3s inject 1 pizza');
  const currentBar = page.locator('.round-bars [aria-current=true]');
  await expect(currentBar).toBeVisible();
  await press(page, 'Pause');
  await page.getByRole('button', { name: /^Round 0:/ }).click();
  await page.evaluate(() => document.activeElement.blur());
  for (const [key, round] of [
    ['ArrowRight', 1],
    ['ArrowRight', 2],
    ['ArrowRight', 3],
    ['ArrowLeft', 2],
    ['ArrowLeft', 1],
    // Five nodes have more than two events in a round.
    ['Shift+ArrowRight', 2],
    ['Shift+ArrowRight', 2],
    ['ArrowLeft', 1],
  ]) {
    await page.keyboard.press(key);
    await expect(status(page)).toContainText(new RegExp(`^round ${round}\\b`, 'i'));
  }
});

test('Esc, a click on empty space and the next action each end an update’s path @exhaustive', async ({ page }) => {
  await openRun(page, 'nodes 4\nat 0s inject 1 pizza');
  await expect(status(page)).toContainText(words.status.know(4, 4));
  const showPath = async () => {
    await page.getByRole('button', { name: /^Node 4,/ }).click({ button: 'right' });
    // While the path is shown, this button has another name.
    await press(page, words.card.showPath);
  };
  const exits = [
    () => page.keyboard.press('Escape'),
    () => page.locator('#stage').click({ position: { x: 4, y: 4 } }),
    async () => {
      await press(page, 'Inject');
      await expect(caption(page)).toContainText('sushi');
    },
  ];
  await showPath();
  for (const exit of exits) {
    await exit();
    await showPath();
  }
});
