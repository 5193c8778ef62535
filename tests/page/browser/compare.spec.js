// Two runs side by side: one seed, one clock, one thing different; and a future beside the one that replaced it.
import words from '../../../www/words/en.js';
import { resumeClock, stepUntil } from './clock.js';
import { expect, expectCaption, openRun, press, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';
import { releaseRequests, untilHeld } from './workers.js';

const right = (page) => page.getByRole('main', { name: 'Stage' }).locator('xpath=..').locator('.versus.right');
/** How many know on either side, as the live region says it. */
const numbers = async (page) => [...(await status(page).textContent()).matchAll(/([\d,]+) of 100 know/g)].map(([, number]) => Number(number));

test('fanout 1 against fanout 5: same start, same actions, one clock @journey', async ({ page }) => {
  await openRun(page, 'protocol rumor\nnodes 100\nseed 1\nat 0s inject 1 pizza');
  await page.keyboard.press('v');
  const dialog = page.getByRole('dialog', { name: words.compare.title });
  // The left value cannot be changed, so it must not look like a field.
  await expect(dialog.locator('.left-value')).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  await dialog.getByLabel(words.compare.right).fill('0');
  await press(page, words.compare.both);
  await expect(dialog.getByLabel(words.compare.right)).toHaveAccessibleDescription(/1 to 16/);
  await dialog.getByLabel(words.compare.right).fill('5');
  await stepUntil(page, () => press(page, words.compare.both), async () => expect((await numbers(page))[1]).toBeGreaterThan(90));
  const [one, five] = await numbers(page);
  expect(one).toBeLessThan(five);
  await resumeClock(page);
  await expect(right(page)).toHaveText('fanout 5');
  await expectCaption(page, /^Fanout 1: .+ Fanout 5: all 100 in /);
  await press(page, 'Pause');
  const clusters = page.getByRole('group', { name: /cluster$/i });
  await clusters.last().getByRole('button', { name: /^Node 17,/ }).click({ delay: 120 });
  for (const side of [0, 1]) await expect(clusters.nth(side).getByRole('button', { name: /^Node 17,/ })).toHaveText(/down/);
  await page.keyboard.press('v');
  await expect(right(page)).toBeHidden();
});

test('Compare ends with each time as the large number, and Close stays where it is', async ({ page }) => {
  await page.addInitScript(() => {
    window.written = new Set();
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
      window.written.add(text);
      fillText.call(this, text, ...rest);
    };
  });
  await openRun(page, 'protocol rumor\nnodes 20\nseed 1\nset clock rounds\nat 0s inject 1 pizza');
  await page.keyboard.press('v');
  // Records each box of Close, from the instant at which it appears.
  await page.locator('.versus-close').evaluate((close) => {
    window.boxes = new Set();
    const record = () => close.offsetWidth > 0 && window.boxes.add(JSON.stringify(close.getBoundingClientRect()));
    new MutationObserver(record).observe(document, { attributes: true, childList: true, subtree: true });
  });
  await press(page, words.compare.both);
  await expectCaption(page, /^Fanout 1: all 20 in \d+\srounds\. Fanout 3: all 20 in \d+\srounds\.$/);
  // The count has become the label of the time.
  await expect.poll(() => page.evaluate(() => [...window.written])).toContain('20 of 20 say pizza');
  expect(await page.evaluate(() => window.boxes.size)).toBe(1);
});

test('a future that was left stands beside the one that replaced it', async ({ page }) => {
  await openRun(page, 'protocol rumor\nnodes 100\nseed 1\nat 1s inject 1 pizza');
  await expect(status(page)).toContainText('know');
  await page.keyboard.press('s');
  await page.keyboard.press('Home');
  await expect(status(page)).toContainText(words.status.up(100, 100));
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.up(99, 100));
  await page.getByRole('button', { name: patternOf(words.timeline.compare(ANY)) }).click({ delay: 120 });
  await expect(right(page)).toHaveText(words.compare.otherFuture);
  await expect(status(page)).toContainText(/the other branch: \d+ of 100 know/);
});

test('the protocol, the size and the topology can differ', async ({ page }) => {
  await openRun(page, 'protocol rumor\nnodes 9\nseed 1\nset fanout 2\nat 0s inject 1 pizza');
  const dialog = page.getByRole('dialog', { name: words.compare.title });
  const compare = async (setting, choose) => {
    await page.keyboard.press('v');
    await dialog.getByLabel('Setting').selectOption(setting);
    await choose(dialog.getByLabel(words.compare.right));
    await press(page, words.compare.both);
  };
  await compare('protocol', (field) => field.selectOption('central'));
  await expect(right(page)).toContainText('Central');
  await page.keyboard.press('v');
  await compare('topology', (field) => field.selectOption('line'));
  await expect(right(page)).toHaveText('line');
  await expect(page.locator('.versus.left')).toHaveText('mesh');
  await page.keyboard.press('v');
  await compare('nodes', (field) => field.fill('4'));
  await expect(page.locator('#twin').getByRole('button', { name: /^Node \d/ })).toHaveCount(4);
  await page.getByRole('button', { name: /^Node 9,/ }).click();
  await expectCaption(page, patternOf(words.compare.leftOnly(ANY)));
});

test('another system skips a lookup, and says so', async ({ page }) => {
  await openRun(page, 'protocol consul\nnodes 6\nat 0s ask 5 1');
  await page.keyboard.press('v');
  await page.getByLabel(words.compare.right).selectOption('rumor');
  await press(page, words.compare.both);
  await expect(right(page)).toBeVisible();
  await expect(page.locator('#notice')).toContainText(words.compare.skipped('ask 5 1', 0));
});

test('a comparison that starts while a reloaded one returns has one stage', async ({ page }) => {
  await page.goto('index.html?protocol=central&nodes=12');
  await expect(status(page)).toContainText('12');
  await page.keyboard.press('v');
  await press(page, words.compare.both);
  await expect(right(page)).toBeVisible();
  // Only a comparison that has had a command outlasts a reload.
  await page.keyboard.press('k');
  await expect(page.locator('#top > [data-action=undo]')).toBeVisible();
  const canvases = await page.locator('#twin canvas').count();
  // Holds back the start of every worker but the first.
  await page.addInitScript(() => {
    window.heldRequests = new Map([['open', []]]);
    const { postMessage } = Worker.prototype;
    let first;
    Worker.prototype.postMessage = function (message, ...rest) {
      first ??= this;
      const send = () => postMessage.call(this, message, ...rest);
      if (this !== first && window.heldRequests.has(message.name)) window.heldRequests.get(message.name).push(send);
      else send();
    };
  });
  await page.reload();
  await untilHeld(page, 'open');
  await expect(status(page)).toContainText('12');
  await page.keyboard.press('v');
  await page.getByLabel(words.compare.setting, { exact: true }).selectOption('nodes');
  await press(page, words.compare.both);
  await expect(page.getByRole('dialog')).toBeHidden();
  await releaseRequests(page, ['open']);
  await expect(right(page)).toHaveText(words.nodes(24));
  await expect(page.locator('#twin canvas')).toHaveCount(canvases);
});
