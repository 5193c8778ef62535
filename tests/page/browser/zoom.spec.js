// The browser's zoom, which a page sees as a smaller window.
import { expect, newProfile, openRun, test } from './fixtures.js';
import { settled, stepOf } from './lesson.js';

const SWIM = 'protocol swim\nnodes 6';
const captionSize = (page) => page.locator('#sentence').evaluate((one) => parseFloat(getComputedStyle(one).fontSize));
const overflow = (locator) =>
  locator.evaluate((one) => ({ across: one.scrollWidth > one.clientWidth, down: one.scrollHeight > one.clientHeight }));

/** Returns the buttons that are covered or outside the window, even after scrolling. Runs in the page. */
function unreachable(buttons) {
  const missed = buttons.filter((button) => {
    button.scrollIntoView({ block: 'center' });
    const { x, y, width, height } = button.getBoundingClientRect();
    return !button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  return missed.map(({ textContent }) => textContent);
}

async function expectReflow(page) {
  await expect.poll(() => overflow(page.locator('html'))).toEqual({ across: false, down: true });
  await expect.poll(async () => (await page.locator('#stage').boundingBox()).height).toBeGreaterThan(200);
  await expect.poll(() => page.getByRole('button').evaluateAll(unreachable)).toEqual([]);
}

test('zooming enlarges the caption and keeps everything in reach, and zooming out undoes it @disk', async ({
  page,
}) => {
  await openRun(page, SWIM);
  // The caption is fitted a little after the status line appears.
  await expect(page.locator('#sentence')).toContainClass('long');
  const normal = await captionSize(page);
  await page.setViewportSize({ width: 640, height: 360 });
  await expectReflow(page);
  await expect.poll(async () => 2 * (await captionSize(page))).toBeGreaterThan(1.5 * normal);
  await page.setViewportSize({ width: 320, height: 256 });
  await expect(page.locator('#deck')).toHaveCSS('display', 'grid');
  await expectReflow(page);
  await expect.poll(async () => 4 * (await captionSize(page))).toBeGreaterThan(2 * normal);
  await page.keyboard.press('?');
  expect(await overflow(page.getByRole('dialog'))).toEqual({ across: false, down: true });
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(() => captionSize(page)).toBe(normal);
  await expect.poll(() => overflow(page.locator('html'))).toEqual({ across: false, down: false });
});

test('at 400%, Down scrolls a lesson', async ({ page }) => {
  const question = stepOf('kill-node-3', 'question');
  await page.setViewportSize({ width: 320, height: 256 });
  await page.goto(`index.html${question.hash}`);
  await settled(page, question.key);
  await page.keyboard.press('ArrowDown');
  await page.waitForFunction(() => scrollY > 0);
  await expectReflow(page);
});

test('a small embed and a phone on its side still fit their windows', async ({ browser, baseURL }) => {
  for (const hasTouch of [false, true]) {
    const page = await newProfile(browser, { baseURL, hasTouch, viewport: { width: 600, height: 360 } });
    await openRun(page, SWIM, hasTouch ? '' : '?embed');
    await expect(page.locator('body')).toHaveCSS('height', '360px');
    await expect(page.locator('#deck')).toHaveCSS('display', 'flex');
    await page.context().close();
  }
});
