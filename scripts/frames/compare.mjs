// Measures this build beside another. They take turns, with one page open at a time, so that both meet the same load.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { reportIdle } from './idle.mjs';
import { frameTimes, median, quantile, responseTime } from './measure.mjs';
import { openSpreading, startUp } from './scenes.mjs';

/** @import { Browser } from '@playwright/test' */
/** @typedef {{ width: number, height: number }} Screen */

const NODES = 10_000;
const LOADS = 31;
const TURNS = 10;
const CLICKS_PER_TURN = 10;
/** One frame at 60 Hz, as rounded by the browser's timer. */
const MAX_FRAME_MS = 17;
const MAX_RATIO = { click: 1, start: 1.05 };

/**
 * Returns a build's address, and room for its samples in milliseconds.
 * @param {string} folder
 */
function buildIn(folder) {
  const file = resolve(folder, 'www/dist/gossip-workshop.html');
  if (!existsSync(file)) throw new Error(`${file} is missing. Run "cargo xtask build" in ${folder}.`);
  /** @type {Record<'start' | 'click' | 'frame' | 'cpu', number[]>} */
  const samples = { start: [], click: [], frame: [], cpu: [] };
  return { address: pathToFileURL(file).href, ...samples };
}

/**
 * Measures frames while an update spreads, and then clicks that kill and restart a node.
 * @param {Browser} browser
 * @param {Screen} screen
 * @param {ReturnType<typeof buildIn>} build
 * @param {number} seconds
 */
async function takeTurn(browser, screen, build, seconds) {
  const page = await openSpreading(browser, screen, build.address, NODES);
  const { times, cpu } = await frameTimes(browser, page, seconds);
  build.frame.push(...times);
  build.cpu.push(cpu);
  const press = () => page.mouse.click(0.4 * screen.width, 0.4 * screen.height);
  for (let i = 0; i < CLICKS_PER_TURN; i += 1) {
    // The status also changes as the update spreads, so only the number of dead nodes shows the click.
    const hand = { name: 'click', press, watched: '#status', text: `, ${1 - (i % 2)} down` };
    build.click.push(await responseTime(page, { ...hand, event: 'pointerup' }));
    // Clicks then fall on all phases of a frame.
    await page.waitForTimeout(200 + 7 * i);
  }
  await page.close();
}

/**
 * @param {Browser} browser
 * @param {Screen} screen
 * @param {string[]} folders Two built checkouts: this one, and the baseline.
 * @param {number} seconds For the frames of each turn, and for each idle state.
 */
export async function reportComparison(browser, screen, folders, seconds) {
  const [ours, base] = folders.map(buildIn);
  const turns = (/** @type {number} */ length) =>
    Array.from({ length }, (_, i) => (i % 2 === 0 ? [ours, base] : [base, ours])).flat();
  /** @type {(name: string, key: 'start' | 'click' | 'frame' | 'cpu', maxMs?: number) => void} */
  const report = (name, key, maxMs) => {
    const [own, other] = [ours[key], base[key]];
    const text = (/** @type {number[]} */ ms) => `${median(ms).toFixed(1)} (${quantile(ms, 0.95).toFixed(1)})`;
    const ratio = (median(own) / median(other)).toFixed(2);
    const verdict = maxMs ? ` (budget ${maxMs.toFixed(1)}: ${median(own) <= maxMs ? 'kept' : 'MISSED'})` : '';
    console.log(`  ${name}, ${own.length} samples: ${text(own)} beside ${text(other)}, ratio ${ratio}${verdict}`);
  };

  console.log(`\nbeside ${folders[1]}: median (95th percentile) in ms`);
  for (const build of turns(LOADS)) build.start.push(await startUp(browser, screen, build.address));
  report('start', 'start', MAX_RATIO.start * median(base.start));
  for (const build of turns(TURNS)) await takeTurn(browser, screen, build, seconds);
  report(`frame of ${NODES} nodes`, 'frame', MAX_FRAME_MS);
  report('CPU time per frame', 'cpu');
  report('click on a node', 'click', MAX_RATIO.click * median(base.click));
  await reportIdle(browser, screen, ours.address, seconds);
}
