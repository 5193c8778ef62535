// Controls the time that the page reads, so that tests need not wait for it, and a slow machine changes no result.
// Playwright's own clock would draw every frame that it skips.
import { expect } from '@playwright/test';

/**
 * Draws ten frames per second, the fewest that keep a run at its speed, and adds `window.testClock`. Runs in the page.
 */
export function installClock() {
  // Just over the most that the page plays in one frame, and the time after which it renews its text.
  const FRAME_MS = 101;
  const realNow = performance.now.bind(performance);
  const { requestAnimationFrame: realRequest, setTimeout: realTimeout } = window;
  const callbacks = new Map();
  let lastId = 0;
  let isStopped = false;
  let offsetMs = 0;
  let frameGapMs = 85;
  let lastFrame = { realMs: -Infinity, ms: -Infinity };

  function drawFrame() {
    offsetMs += Math.max(0, lastFrame.ms + FRAME_MS - performance.now());
    lastFrame = { realMs: realNow(), ms: performance.now() };
    const due = [...callbacks.values()];
    callbacks.clear();
    for (const callback of due) callback(lastFrame.ms);
  }

  performance.now = () => offsetMs + realNow();
  window.requestAnimationFrame = (callback) => {
    const waitMs = Math.max(0, lastFrame.realMs + frameGapMs - realNow());
    if (callbacks.size === 0 && !isStopped) realTimeout(() => realRequest(() => isStopped || drawFrame()), waitMs);
    lastId += 1;
    callbacks.set(lastId, callback);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => callbacks.delete(id);
  // However long the machine stalls with the button down, a click does not turn into a long press.
  window.setTimeout = (callback, ms, ...args) => {
    const isPress = window.event?.type === 'pointerdown' && window.event.target.closest('#stage, #twin');
    if (isPress && ms < 300) throw new Error(`After ${ms} ms, an ordinary click would count as a long press`);
    return realTimeout(callback, isPress ? 3_600_000 : ms, ...args);
  };
  window.testClock = {
    /** Draws the same frames up to three times as fast, as far as the machine keeps up. */
    speedUp() {
      frameGapMs = 20;
    },
    /** Draws one frame, and no more until the next call or `resume`. */
    step() {
      isStopped = true;
      drawFrame();
    },
    resume() {
      isStopped = false;
      drawFrame();
    },
    /** Jumps ahead, and wakes the page as if its tab had slept. */
    skip(ms) {
      offsetMs += ms;
      dispatchEvent(new Event('visibilitychange'));
    },
  };
}

/**
 * Makes pages that load from now on play up to three times as fast. Use it only to wait for states that last.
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
 * Stops the page's frames, calls `act`, and then draws one frame at a time until `check` passes, so that it cannot miss
 * a state that the run only passes through. The run stands in that state until `resumeClock`.
 * @param {import('@playwright/test').Page} page
 * @param {() => Promise<unknown>} act
 * @param {() => Promise<unknown>} check  Must not wait.
 */
export async function stepUntil(page, act, check) {
  const step = () => page.evaluate(() => window.testClock.step());
  await step();
  await act();
  await expect(() => step().then(check)).toPass({ intervals: [20], timeout: 60_000 });
}

/** @param {import('@playwright/test').Page} page */
export const resumeClock = (page) => page.evaluate(() => window.testClock.resume());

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
