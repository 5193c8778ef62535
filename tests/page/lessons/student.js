// A student at the real App, who opens a lesson's steps and does its task with the page's own buttons.
import '../app/window.js';
import assert from 'node:assert/strict';
import { addressOf } from '../../../www/lessons/address.js';
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { words } from '../../../www/words/words.js';
import { app, caption, frame, press } from '../app/app.js';
import '../../../www/lessons/mount.js';
import { loadEngine } from './engine.js';

const glue = await loadEngine();

/** Longer than any glide. */
export const GLIDE_MS = 1500;
const SECOND_US = 1e6;
const MAX_HESITATION_S = 8;

export async function until(isDone) {
  for (let frames = 0; !isDone(); frames++) {
    assert.ok(frames < 300, `Stuck at “${caption()}”`);
    await frame();
  }
}

export async function openStep({ id, steps }, name) {
  const place = steps.findIndex((step) => step.name === name);
  history.pushState(null, '', addressOf(id, place));
  dispatchEvent(new window.PopStateEvent('popstate'));
  await until(() => document.querySelector(`.lesson:not(.exploring)[data-step="${id}/${place + 1}"]`));
  await frame(GLIDE_MS);
}

export function pressInLesson(label) {
  const buttons = [...document.querySelectorAll('.lesson button')];
  buttons.find(({ textContent }) => textContent.trim() === label).click();
}

const textOf = (selector) => document.querySelector(selector)?.textContent.trim() ?? '';
export const taskLine = () => textOf('.lesson-task span');
export const solutionText = () => textOf('.lesson-solution');

export async function beginTask(lesson) {
  await openStep(lesson, lesson.steps.at(-1).name);
  pressInLesson(words.lesson.playOn);
  await until(() => app.view.lesson.hasTask && app.run.playing);
  await frame();
  await frame(GLIDE_MS);
}

/** Returns the run on screen as a lesson's moment: now, or at the end of a wait that begins now. */
function momentAfter(wait) {
  const setup = { ...app.setup, commands: app.run.history.commands };
  const steps = [{ until: `${app.run.frame.now / 1000} ms` }, { until: wait }];
  return rehearse(glue, { setup, steps }).at(-1);
}

/** Returns the actions of the buttons within some elements. */
export const actionsIn = (selector) =>
  [...document.querySelectorAll(`:is(${selector}) [data-action]`)].map(({ dataset }) => dataset.action);

function assertNoRivalQuestion() {
  if (caption() !== taskLine()) assert.doesNotMatch(caption(), /\?/);
}

export const student = {
  /** The buttons that were pressed, as opposed to gestures on a node. */
  pressed: new Set(),

  /** Presses a button that is on screen, or acts on a node, at once. Returns the moment after it. */
  async pressNow(name, ...args) {
    if (args.length === 0) {
      assert.ok(actionsIn('#deck, .stage-events').includes(name), `${name} has no button`);
      student.pressed.add(name);
    }
    await press(name, ...args);
    await frame(0);
    assertNoRivalQuestion();
    return momentAfter();
  },

  /** Presses a button after a random time, which changes the run from there on as another seed would. */
  async press(...action) {
    await app.run.seek(app.run.frame.now + Math.ceil(Math.random() * MAX_HESITATION_S * SECOND_US));
    return student.pressNow(...action);
  },

  /** Lets the run go on for one of a lesson's waits, such as “all know”, and returns that moment. */
  async waitFor(wait) {
    const moment = momentAfter(wait);
    await app.run.seek(moment.at);
    await frame(0);
    assertNoRivalQuestion();
    return moment;
  },
};
