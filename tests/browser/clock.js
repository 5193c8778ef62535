// Controls the time that the page reads, so that tests need not wait for it. Timers keep real time, so a click never
// turns into a long press. Playwright's own clock would draw every frame that it skips.
import { expect } from '@playwright/test';

/**
 * Draws about 20 frames per second, because 60 take most of a core without a GPU, and adds `window.testClock`. Runs in
 * the page.
 */
export function installClock() {
  const realNow = performance.now.bind(performance);
  const request = requestAnimationFrame;
  let offsetMs = 0;
  let rate = 1;
  let frameGapMs = 35;
  performance.now = () => offsetMs + realNow() * rate;
  window.requestAnimationFrame = (callback) =>
    setTimeout(() => request((time) => callback(offsetMs + time * rate)), frameGapMs);
  window.cancelAnimationFrame = (id) => clearTimeout(id);
  window.testClock = {
    /** Triples the rate. At 30 frames per second, each frame plays 100 ms, the most that the page allows. */
    speedUp() {
      offsetMs += realNow() * (rate - 3);
      [rate, frameGapMs] = [3, 20];
    },
    /** Jumps ahead, and wakes the page as if its tab had slept. */
    skip(ms) {
      offsetMs += ms;
      dispatchEvent(new Event('visibilitychange'));
    },
  };
}

/**
 * Makes pages that load from now on play three times as fast. Use it only where a test waits for states that last.
 * @param {import('@playwright/test').Page} page
 */
export const speedUpClock = (page) => page.context().addInitScript(() => window.testClock.speedUp());

/**
 * Lets captions and other waits of the page expire. The run itself does not jump.
 * @param {import('@playwright/test').Page} page
 * @param {number} ms
 */
export const skipTime = (page, ms) => page.evaluate((length) => window.testClock.skip(length), ms);

/**
 * Skips time until `check` passes, for a check that waits for a passing caption to expire.
 * @param {import('@playwright/test').Page} page
 * @param {(options: { timeout: number }) => Promise<void>} check
 */
export const afterCaption = (page, check) =>
  expect(async () => {
    await skipTime(page, 2000);
    await check({ timeout: 400 });
  }).toPass({ intervals: [0], timeout: 60_000 });
