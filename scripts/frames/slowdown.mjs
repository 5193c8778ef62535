// Measures frame rates after Inject on a slow classroom PC. Chromium throttles the main thread, but not the worker.
import { frameTimes, median } from './measure.mjs';

/** @import { Browser } from '@playwright/test' */

const SCREEN = { width: 1366, height: 768 };
const SLOWDOWNS = [1, 4];
const RUNS = 3;
/** Lets startup end. */
const SETTLE_MS = 1500;
const QUERIES = {
  'the opening': '',
  'rumor, 50 nodes': '?protocol=rumor&nodes=50&seed=1',
  'anti-entropy, 50 nodes': '?protocol=anti-entropy&nodes=50&seed=1',
};

/**
 * @param {Browser} browser
 * @param {string} link
 * @param {number} slowdown
 * @param {number} seconds
 */
async function frameRate(browser, link, slowdown, seconds) {
  const page = await browser.newPage({ viewport: SCREEN });
  await page.goto(link);
  await page.locator('#status').filter({ hasText: /\d/ }).waitFor();
  await page.waitForTimeout(SETTLE_MS);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  await page.keyboard.press('i');
  /** @type {{ times: number[] }} */
  const { times } = await frameTimes(browser, page, seconds);
  await page.close();
  return (1000 * times.length) / times.reduce((sum, ms) => sum + ms, 0);
}

/**
 * @param {Browser} browser
 * @param {string} address
 * @param {number} seconds
 */
export async function reportSlowdown(browser, address, seconds) {
  console.log(`\nframes per second after Inject, at ${SCREEN.width} by ${SCREEN.height}`);
  for (const [name, query] of Object.entries(QUERIES)) {
    for (const slowdown of SLOWDOWNS) {
      const rates = [];
      for (let i = 0; i < RUNS; i += 1) rates.push(await frameRate(browser, address + query, slowdown, seconds));
      const rounded = rates.map(Math.round);
      console.log(`  ${name}, slowdown ${slowdown}: median ${median(rounded)} (${rounded.join(', ')})`);
    }
  }
}
