/** A lesson's last run again, with the slider's setting at another value. */
import { decimal, words } from '../words/words.js';
import { factsOf, filled, scriptsOf, shownOn, singleRun, wordsOf } from './takes.js';

/** @import { Lesson, Moment, Script, Slider, Takes } from './types.js' */
/** @typedef {{ index: number, script: Script, takes: Takes }} Variation */

/**
 * Writes a setting's value in the user's language: `2500ms` becomes "2,500 ms".
 * @param {string} value
 */
export function valueText(value) {
  const [, number, unit] = /^(\d+(?:\.\d+)?)(.*)$/.exec(value) ?? [];
  return number ? decimal(Number(number), 3, 0) + (/^[a-z]/i.test(unit) ? `\u00a0${unit}` : unit) : value;
}

/**
 * Returns the script for one position of the slider. Sweeps are left out, because they do not depend on it.
 * @param {Lesson & { slider: Slider }} lesson
 * @param {import('../engine/types.js').Setup} setup Of the cast `main`.
 * @param {number} index
 * @returns {Script}
 */
export function variedScript(lesson, setup, index) {
  const { setting, values, vary } = lesson.slider;
  const value = values[index];
  const change = vary?.(value) ?? (setting === 'nodes' ? { nodes: Number(value) } : { knobs: { [setting]: value } });
  const name = lastCast(lesson);
  const cast = lesson.casts?.[name] ?? {};
  const varied = {
    ...cast,
    ...change,
    knobs: { ...cast.knobs, ...change.knobs },
    instead: { ...cast.instead, ...change.instead },
  };
  return singleRun(Object.fromEntries(scriptsOf({ ...lesson, casts: { [name]: varied } }, setup))[name]);
}

/**
 * Returns the lesson's results with those of the varied run in place of the last step's cast.
 * @param {Lesson} lesson
 * @param {Takes} takes
 * @param {Moment[]} moments
 * @returns {Takes}
 */
export function variedTakes(lesson, takes, moments) {
  const name = lastCast(lesson);
  const take = moments.map((moment) => [moment.name, { ...takes[name][moment.name], ...moment }]);
  return { ...takes, [name]: Object.fromEntries(take) };
}

/**
 * Without words of its own, a slider repeats the last caption with the new numbers.
 * @param {Lesson & { slider: Slider }} lesson
 * @param {Pick<Variation, 'index' | 'takes'>} variation
 */
export function variedCaption(lesson, { index, takes }) {
  const { slider, steps } = wordsOf(lesson);
  const text = slider?.result ?? [steps[lesson.steps[lesson.steps.length - 1].name]].flat().at(-1) ?? '';
  const facts = lesson.slider.facts?.(takes[lastCast(lesson)]) ?? factsOf(lesson, takes);
  return filled(text, { ...words.values, ...facts, value: valueText(lesson.slider.values[index]) });
}

/** @param {Lesson} lesson */
const lastCast = ({ steps }) => shownOn(steps[steps.length - 1]);
