// Measures the CPU that the page uses while nothing moves, beside an empty page.
import { COURSE } from '../../www/lessons/course.js';
import { processorMs } from './measure.mjs';

/** @import { Browser, Page } from '@playwright/test' */

const MAX_EXTRA_CORES = 0.03;
/** Lets startup, transitions and passing captions end. */
const SETTLE_MS = 4000;

/** @type {Record<string, (page: Page, address: string) => Promise<void>>} */
const STATES = {
  'the untouched opening': async (page, address) => {
    await page.goto(address);
    await page.locator('.deck .proposed').waitFor();
  },
  'a paused run': async (page, address) => {
    await page.goto(`${address}?protocol=swim&nodes=12`);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
  },
  'a paused question': async (page, address) => {
    await STATES['a paused run'](page, address);
    await page.keyboard.press('k');
    // The action wakes the page once more, when its remark expires.
    await page.waitForTimeout(SETTLE_MS);
  },
  "a lesson's question": async (page, address) => {
    await page.goto(`${address}#lesson=${COURSE[0].id}&step=${1 + COURSE[0].steps.findIndex(({ asks }) => asks)}`);
    await page.getByRole('radio').first().waitFor();
  },
};

/**
 * @param {Browser} browser
 * @param {{ width: number, height: number }} screen
 * @param {string} address
 * @param {number} seconds
 */
export async function reportIdle(browser, screen, address, seconds) {
  /** @param {(page: Page, address: string) => Promise<void>} prepare */
  async function coresAfter(prepare) {
    const page = await browser.newPage({ viewport: screen });
    await prepare(page, address);
    await page.waitForTimeout(SETTLE_MS);
    const before = await processorMs(browser);
    await page.waitForTimeout(1000 * seconds);
    const cores = ((await processorMs(browser)) - before) / (1000 * seconds);
    await page.close();
    return cores;
  }
  const empty = await coresAfter((page) => page.setContent('<p>Empty</p>'));
  console.log(`\nidle; an empty page uses ${empty.toFixed(3)} cores`);
  for (const [name, prepare] of Object.entries(STATES)) {
    const cores = await coresAfter(prepare);
    const verdict = cores - empty <= MAX_EXTRA_CORES ? 'kept' : 'MISSED';
    console.log(`  ${name}: ${cores.toFixed(3)} cores (budget ${MAX_EXTRA_CORES} more: ${verdict})`);
  }
}
