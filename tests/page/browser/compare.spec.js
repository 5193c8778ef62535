// Two runs side by side: one seed, one clock, one thing different; and a future beside the one that replaced it.
import words from '../../../www/words/en.js';
import { resumeClock, stepUntil } from './clock.js';
import { expect, expectCaption, newProfile, openRun, press, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';
import { answer, chooseSetting, compareSetting, enterSetting } from './what-if.js';

const right = (page) => page.getByRole('main', { name: 'Stage' }).locator('xpath=..').locator('.versus.right');
/** How many know on either side, as the live region says it. */
const numbers = async (page) => [...(await status(page).textContent()).matchAll(/([\d,]+) of 100 know/g)].map(([, number]) => Number(number));

test('fanout 1 against fanout 5: same start, same actions, one clock @journey', async ({ page }) => {
  await openRun(page, 'protocol rumor\nnodes 100\nseed 1\nat 0s inject 1 pizza');
  await page.keyboard.press('v');
  await enterSetting(page, 'fanout', '0');
  await expect(page.locator('#what-if .note')).toContainText('1 to 16');
  await expect(answer(page, 'own')).toBeChecked();
  await stepUntil(page, () => enterSetting(page, 'fanout', '5'), async () => expect((await numbers(page))[1]).toBeGreaterThan(90));
  const [one, five] = await numbers(page);
  expect(one).toBeLessThan(five);
  await resumeClock(page);
  await expect(right(page)).toHaveText('fanout 5');
  await expectCaption(page, 'Fanout 1 versus fanout 5.');
  await press(page, 'Pause');
  const clusters = page.getByRole('group', { name: /cluster$/i });
  await clusters.last().getByRole('button', { name: /^Node 17,/ }).click({ delay: 120 });
  for (const side of [0, 1]) await expect(clusters.nth(side).getByRole('button', { name: /^Node 17,/ })).toHaveText(/down/);
  await press(page, words.actions.closeWhatIf[0]);
  await expect(right(page)).toBeHidden();
});

/** Collects the texts that the second stage draws in `window.written`. */
const recordTexts = (page) =>
  page.addInitScript(() => {
    window.written = new Set();
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
      if (this.canvas.closest?.('#twin')) window.written.add(text);
      fillText.call(this, text, ...rest);
    };
  });

test('on a phone, replicas keep their tags and values, and the chart opens in place of the stages', async ({ browser, baseURL }) => {
  const page = await newProfile(browser, { baseURL, hasTouch: true, viewport: { width: 390, height: 844 } });
  await recordTexts(page);
  await openRun(page, 'protocol cassandra\nnodes 8\nseed 1\nat 0s put 3 item pizza');
  await compareSetting(page, 'loss', '20%');
  await expect(page.locator('.this-run .result small')).toHaveText('after the write');
  await expect(page.locator('.this-run .result')).toBeInViewport({ ratio: 1 });
  await expect.poll(() => page.evaluate(() => [...window.written])).toEqual(expect.arrayContaining(['replica', 'pizza']));
  const [twin, curves] = [page.locator('#twin'), page.locator('.this-run .curves')];
  const toggle = page.getByRole('button', { name: words.actions.comparisonChart[0], exact: true });
  const toggleBox = await toggle.boundingBox();
  await expect(curves).toBeHidden();
  await toggle.tap();
  await expect(twin).toBeHidden();
  await expect(curves).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-total=bytes]')).toBeInViewport({ ratio: 1 });
  expect(await toggle.boundingBox()).toEqual(toggleBox);
  await page.locator('#what-if').focus();
  await expect(async () => {
    await page.keyboard.press('PageUp');
    await expect(page.locator('body')).toHaveAttribute('data-remote', 'comparisonChart', { timeout: 500 });
  }).toPass();
  await page.keyboard.press('PageDown');
  await expect(twin).toBeVisible();
  await toggle.tap();
  await press(page, words.actions.closeWhatIf[0]);
  await expect(page.locator('#stage')).toBeVisible();
  await expect(toggle).toBeHidden();
  await page.close();
});

test('This run ends with both times and what they count from, and without the button bar it has its own Close', async ({ page }) => {
  await recordTexts(page);
  await openRun(page, 'protocol rumor\nnodes 20\nseed 1\nset clock rounds\nat 0s inject 1 pizza', '?hide=deck');
  // Records each box of Close, from the instant at which it appears.
  await page.locator('.versus-close').evaluate((close) => {
    window.boxes = new Set();
    const record = () => close.offsetWidth > 0 && window.boxes.add(JSON.stringify(close.getBoundingClientRect()));
    new MutationObserver(record).observe(document, { attributes: true, childList: true, subtree: true });
  });
  await compareSetting(page, 'fanout', '3');
  await expectCaption(page, 'Fanout 1 versus fanout 3.');
  await expect(page.locator('.this-run .result b')).toHaveText([/^\d+\srounds$/, /^\d+\srounds$/]);
  await expect(page.locator('.this-run .result small')).toHaveText('after the update');
  await expect.poll(() => page.evaluate(() => [...window.written])).toContain('20 of 20');
  expect(await page.evaluate(() => window.boxes.size)).toBe(1);
  await press(page, words.notice.close);
  await expect(right(page)).toBeHidden();
});

test('a future that was left stands beside the one that replaced it @exhaustive', async ({ page }) => {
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
  await page.reload();
  await expect(right(page)).toHaveText(words.compare.otherFuture);
  await page.goBack();
  await expect(right(page)).toBeHidden();
  await expect(status(page)).toContainText(words.status.up(99, 100));
});

test('the protocol, the size and the topology can differ', async ({ page }) => {
  await openRun(page, 'protocol rumor\nnodes 9\nseed 1\nset fanout 2\nat 0s inject 1 pizza');
  await page.keyboard.press('v');
  await (await chooseSetting(page, 'protocol')).selectOption('central');
  await expect(right(page)).toContainText('Central');
  await (await chooseSetting(page, 'topology')).selectOption('line');
  await expect(right(page)).toHaveText('line');
  await expect(page.locator('.versus.left')).toHaveText('mesh');
  await enterSetting(page, 'nodes', '4');
  await expect(page.locator('#twin').getByRole('button', { name: /^Node \d/ })).toHaveCount(4);
  await page.getByRole('button', { name: /^Node 9,/ }).click();
  await expectCaption(page, patternOf(words.compare.leftOnly(ANY)));
});

test('another system skips a lookup, and says so', async ({ page }) => {
  await openRun(page, 'protocol consul\nnodes 6\nat 0s ask 5 1');
  await page.keyboard.press('v');
  await (await chooseSetting(page, 'protocol')).selectOption('serf');
  await expect(right(page)).toBeVisible();
  await expect(page.locator('#what-if .note')).toContainText(words.whatIf.skipped(['ask 5 1'], 0));
});

test('in a frame, What if and the Lab add no entry to the host’s history', async ({ page, baseURL }) => {
  await page.setContent(`<iframe src="${new URL('index.html?protocol=swim', baseURL)}" width="1200" height="680"></iframe>`);
  const frame = page.frameLocator('iframe');
  const entries = await page.evaluate(() => history.length);
  await frame.locator('#deck [data-action=whatIf]').click();
  await expect(frame.locator('#what-if')).toBeVisible();
  await frame.locator('#deck [data-action=play]').press('q');
  await expect(frame.locator('#lab')).toBeVisible();
  expect(await page.evaluate(() => history.length)).toBe(entries);
});
