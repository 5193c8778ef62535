/** @param {number[]} values @param {number} share */
export function quantile(values, share) {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))];
}

/** @param {number[]} values */
export const median = (values) => quantile(values, 0.5);

/**
 * From one animation frame to the next, in milliseconds, and the processor time that all of the browser's processes took per frame.
 * @param {import('@playwright/test').Browser} browser @param {import('@playwright/test').Page} page @param {number} seconds
 */
export async function frameTimes(browser, page, seconds) {
  await page.bringToFront();
  const before = await processorMs(browser);
  const times = await page.evaluate((ms) => new Promise((done) => {
    /** @type {number[]} */
    const times = [];
    const start = performance.now();
    let last = start;
    requestAnimationFrame(function frame(now) {
      times.push(now - last);
      last = now;
      if (now - start < ms) requestAnimationFrame(frame);
      else done(times.slice(1));
    });
  }), seconds * 1000);
  return { times, cpu: (await processorMs(browser) - before) / times.length };
}

/** @param {import('@playwright/test').Browser} browser */
export async function processorMs(browser) {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return 1000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/**
 * @typedef {object} Press  Something that a hand does, and what it changes.
 * @property {string} name
 * @property {'keydown' | 'click' | 'pointerup'} event
 * @property {(page: import('@playwright/test').Page) => Promise<void>} press
 * @property {string} watched
 * @property {string} [text] What the watched element must come to contain.
 */

/** From an event to the paint that follows the change it makes, in milliseconds. @param {import('@playwright/test').Page} page @param {Press} press */
export async function responseTime(page, { event, press, watched, text = '' }) {
  const answer = await page.evaluateHandle(({ event, selector, text }) => ({
    ms: new Promise((done, fail) => {
      let pressed = 0;
      setTimeout(() => fail(new Error(`${selector} did not show the ${event} within 30 s`)), 30_000);
      addEventListener(event, ({ timeStamp }) => (pressed = timeStamp), { once: true, capture: true });
      const change = new MutationObserver(() => {
        if (!pressed || !document.querySelector(selector)?.textContent?.includes(text)) return;
        change.disconnect();
        requestAnimationFrame(() => setTimeout(() => done(performance.now() - pressed)));
      });
      change.observe(/** @type {Element} */ (document.querySelector(selector)), { childList: true, characterData: true, subtree: true });
    }),
  }), { event, selector: watched, text });
  await press(page);
  return answer.evaluate(({ ms }) => /** @type {Promise<number>} */ (ms));
}
