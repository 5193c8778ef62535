// Finds the steps and the text of built-in lessons, so that no test depends on their wording or their step numbers.
import assert from 'node:assert/strict';
import { addressOf } from '../../../www/lessons/address.js';
import { COURSE } from '../../../www/lessons/course.js';
import { skipTime } from './clock.js';
import { patternOf } from './text.js';

/** @import { Step } from '../../../www/lessons/types.js' */

/** @type {Record<string, (step: Step, place: number, steps: readonly Step[]) => unknown>} */
const ROLES = {
  first: (_, place) => place === 0,
  question: (step) => step.asks,
  answer: (step) => step.reveals,
  last: (_, place, steps) => place === steps.length - 1,
};

/** @param {string} id */
export function lessonOf(id) {
  const lesson = COURSE.find((each) => each.id === id);
  assert.ok(lesson, `there is no lesson ${id}`);
  return lesson;
}

/**
 * Returns a step of a lesson. `key` is the strip's `data-step`, and `caption` matches the step once it has ended.
 * @param {string} id
 * @param {keyof ROLES | ((step: Step) => unknown)} wanted  A role, or a condition.
 */
export function stepOf(id, wanted) {
  const { steps, words } = lessonOf(id);
  const place = steps.findIndex(ROLES[wanted] ?? wanted);
  assert.notEqual(place, -1, `the lesson ${id} has no such step: ${wanted}`);
  const step = steps[place];
  return {
    ...step,
    place,
    hash: addressOf(id, place),
    key: `${id}/${place + 1}`,
    nextKey: `${id}/${place + 2}`,
    caption: patternOf(place === steps.length - 1 ? words.takeaway : [words.steps[step.name]].flat().at(-1)),
  };
}

/** Waits until the step on screen is `key`, and has ended. */
export const settled = (page, key) => page.locator(`.lesson[data-step="${key}"][aria-busy=false]`).waitFor();

/** Presses Page Down unless the step has ended by itself. Looks and presses in one frame, so that it cannot overshoot. */
export const skipAnimation = (page) =>
  page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    if (!document.querySelector('.lesson[aria-busy=true]')) return;
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  });

/** Brings the step `key` to its end as soon as it is on screen. */
export async function finishStep(page, key) {
  await page.locator(`.lesson[data-step="${key}"]`).waitFor();
  await skipAnimation(page);
  await settled(page, key);
}

/** Call it once the answer is on screen: the player ignores a press for 600 ms after that. */
export const readAnswer = (page) => skipTime(page, 600);
