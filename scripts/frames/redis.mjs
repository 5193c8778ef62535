import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';

const SCENARIO = readFileSync(new URL('../../docs/a-third-of-2000.gossip', import.meta.url));
export const KILL_S = 10;
const END_S = 70;

/**
 * A Redis Cluster of 2,000 nodes as a visitor sees it, drawn and at the page's own pace: how many seconds of the wall clock each simulated one takes.
 * @param {import('@playwright/test').Browser} browser @param {{ width: number, height: number }} screen @param {string} address
 * @returns {Promise<number[]>}
 */
export async function measureRedis(browser, screen, address) {
  const page = await browser.newPage({ viewport: screen });
  await page.addInitScript(() => {
    /** When the worker had reached each second. @type {number[]} */
    const reached = [];
    Object.assign(globalThis, { reached });
    globalThis.Worker = class extends Worker {
      constructor(/** @type {string | URL} */ url, /** @type {WorkerOptions=} */ options) {
        super(url, options);
        this.addEventListener('message', ({ data }) => {
          while (data.value?.frame?.now > 1e6 * reached.length) reached.push(performance.now() / 1000);
        });
      }
    };
  });
  await page.goto(`${address}#run=1.${deflateRawSync(SCENARIO).toString('base64url')}`);
  /** @type {number[]} */
  let reached = [];
  while (reached.length <= END_S) {
    await page.waitForTimeout(1000);
    reached = await page.evaluate(() => /** @type {any} */ (globalThis).reached);
  }
  await page.close();
  return reached.slice(1, END_S + 1).map((at, second) => at - reached[second]);
}
