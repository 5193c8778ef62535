// Times each lesson's slider, from a move until the caption and the picture are complete.
import { COURSE } from '../../www/lessons/course.js';
import { median } from './measure.mjs';

/**
 * Runs in the page. Returns the milliseconds that one move takes.
 * @param {number} index
 */
async function timeMove(index) {
  const slider = /** @type {HTMLInputElement} */ (document.querySelector('#lesson-slider'));
  const nextFrame = () => new Promise(requestAnimationFrame);
  const start = performance.now();
  slider.value = String(index);
  slider.dispatchEvent(new Event('input'));
  // Views start loading in the frame after the run has changed.
  for (let quietFrames = 0, end = start; ;) {
    await nextFrame();
    const isBusy = document.querySelector('.lesson-slider progress:not([hidden]), [aria-busy=true]') !== null;
    quietFrames = isBusy ? 0 : quietFrames + 1;
    if (quietFrames === 1) end = performance.now();
    if (quietFrames === 4) return end - start;
  }
}

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {{ width: number, height: number }} screen
 * @param {string} address
 */
export async function reportSliders(browser, screen, address) {
  console.log('\nlesson sliders, at each of their values (goal: 200 ms up to 100 nodes)');
  for (const { id, steps, slider } of COURSE) {
    if (!slider) continue;
    const page = await browser.newPage({ viewport: screen });
    await page.goto(`${address}#lesson=${id}&step=${steps.length}`);
    await page.locator('body:not(:has([aria-busy=true])) #lesson-slider').waitFor();
    const times = [];
    for (const index of slider.values.keys()) times.push(await page.evaluate(timeMove, index));
    const nodes = await page.locator('#status').textContent();
    const slowest = Math.max(...times).toFixed(0);
    console.log(`  ${id}: median ${median(times).toFixed(0)} ms, slowest ${slowest} ms; last run: ${nodes}`);
    await page.close();
  }
}
