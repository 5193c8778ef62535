// What if's screen holds still while its results arrive, and all of its text is in sight.
import { words } from '../../../www/words/words.js';
import { expect, press, test } from './fixtures.js';
import { textFaults } from './text-boxes.js';
import { chooseSetting, enterSetting, showResults } from './what-if.js';
import { holdRequests, releaseRequests, untilHeld } from './workers.js';

/** Each system's address, and the lecturer's action before the question. */
const SYSTEMS = {
  rumor: ['', 'Inject'],
  SWIM: ['?protocol=swim&nodes=6', 'Kill'],
  Dynamo: ['?protocol=dynamo', 'Add to cart'],
};

/** Lists in `window.moved` the controls that move without input, by name. Nodes may glide. Runs in the page. */
function watchControls() {
  const TOLERANCE_PX = 2;
  const FRAMES_AFTER_INPUT = 2;
  const places = new Map();
  let framesSinceInput = 0;
  window.moved = new Set();
  const onInput = () => {
    framesSinceInput = 0;
  };
  for (const type of ['pointerdown', 'click', 'keydown', 'change']) addEventListener(type, onInput, { capture: true });

  function look() {
    // A task after the frame sees what was painted.
    requestAnimationFrame(() => setTimeout(look));
    framesSinceInput += 1;
    if (framesSinceInput <= FRAMES_AFTER_INPUT) places.clear();
    const counts = new Map();
    for (const control of document.querySelectorAll(':is(button, a[href], input, select):not(#stage *)')) {
      const box = control.getBoundingClientRect();
      if (box.width < TOLERANCE_PX || !control.checkVisibility({ checkVisibilityCSS: true })) continue;
      const name = (control.ariaLabel || control.labels?.[0]?.textContent || control.textContent).trim();
      counts.set(name, (counts.get(name) ?? 0) + 1);
      const key = `${name} ${counts.get(name)}`;
      if (!places.has(key)) places.set(key, box);
      const hasMoved = (edge) => Math.abs(box[edge] - places.get(key)[edge]) > TOLERANCE_PX;
      if (['left', 'top', 'right', 'bottom'].some(hasMoved)) window.moved.add(name);
    }
  }
  look();
}

/** Lists the parts of What if that hide some of their content until they are scrolled. Runs in the page. */
const scrollingParts = () =>
  [...document.querySelectorAll(':is(.what-if-column, .what-if-details) *')]
    .filter((part) => getComputedStyle(part).overflowY === 'auto' && part.scrollHeight > part.clientHeight + 1)
    .map((part) => `.${part.className} scrolls`);

/** Checks the screen, once the last input can no longer excuse a movement. */
async function expectSteadyAndWhole(page, moment) {
  for (let frame = 0; frame < 4; frame += 1) await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(await page.evaluate(() => [...window.moved]), `moved ${moment}`).toEqual([]);
  const clipped = [...(await page.locator('body').evaluate(textFaults)), ...(await page.evaluate(scrollingParts))];
  expect(clipped, `clipped ${moment}`).toEqual([]);
}

for (const [system, [query, action]] of Object.entries(SYSTEMS)) {
  test(`in ${system}, no control moves without input, and nothing is clipped`, async ({ page }) => {
    await page.goto(`index.html${query}`);
    await press(page, action);
    await expect(page.locator('#top > [data-action=undo]')).toBeVisible();
    await press(page, words.actions.whatIf[0]);
    await expect(page.locator('#what-if .setting-list')).toBeVisible();
    await page.evaluate(watchControls);
    await expectSteadyAndWhole(page, 'in the list');
    await chooseSetting(page, 'loss');
    await expectSteadyAndWhole(page, 'before a change');

    // However fast the machine is, the changed run and its results arrive long after the input.
    await page.evaluate(holdRequests, ['prepareChange', 'measure']);
    await enterSetting(page, 'loss', '30%');
    await expectSteadyAndWhole(page, 'before the replay');
    await releaseRequests(page, ['prepareChange']);
    await untilHeld(page, 'measure');
    await expectSteadyAndWhole(page, 'before the replay’s run is chosen');
    await press(page, words.actions.revealResults[0]);
    await expectSteadyAndWhole(page, 'before the results');
    await releaseRequests(page, ['measure']);
    await showResults(page);
    await expectSteadyAndWhole(page, 'with the results');
    await press(page, words.actions.resultDetails[0]);
    await expect(page.locator('.what-if-details .dot').first()).toBeVisible();
    await expectSteadyAndWhole(page, 'in Details');
  });
}
