/** A lesson's last run again, with the slider's setting at another value. */
import { decimal, words } from '../../words/words.js';
import { factsOf, filled, scriptsOf, shownOn, singleRun, wordsOf } from '../takes.js';

/** @import { Setup } from '../../engine/types.js' */
/** @import { Lesson, Moment, Script, Slider, Takes } from '../types.js' */
/** @typedef {Lesson & { slider: Slider }} SliderLesson */
/** @typedef {(script: Script, isOwnSeed: boolean) => Moment[] | Promise<Moment[]>} Rehearse */
/**
 * @typedef {object} Variation
 * @property {number} index The slider's position.
 * @property {Record<string, Script>} scripts Of the casts that were rerun.
 * @property {Takes} takes
 * @property {Record<string, number>} typical The median of each of the slider's measures.
 */

/**
 * Writes a setting's value in the user's language: `2500ms` becomes "2,500 ms".
 * @param {string} value
 */
export function valueText(value) {
  const [, number, unit] = /^(\d+(?:\.\d+)?)(.*)$/.exec(value) ?? [];
  return number ? decimal(Number(number), 3, 0) + (/^[a-z]/i.test(unit) ? `\u00a0${unit}` : unit) : value;
}

/**
 * Returns a cast's script for one position of the slider. Repeated runs are left out.
 * @param {SliderLesson} lesson
 * @param {Setup} setup Of the cast `main`.
 * @param {number} index
 * @returns {Script}
 */
export function variedScript(lesson, setup, index, name = lastCast(lesson)) {
  const { setting, values, vary } = lesson.slider;
  const value = values[index];
  const change =
    vary?.(value, name) ?? (setting === 'nodes' ? { nodes: Number(value) } : { knobs: { [setting]: value } });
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
 * Returns the lesson's results with those of a varied run in place of one cast's.
 * @param {Lesson} lesson
 * @param {Takes} takes
 * @param {Moment[]} moments
 * @returns {Takes}
 */
export function variedTakes(lesson, takes, moments, name = lastCast(lesson)) {
  const take = moments.map((moment) => [moment.name, { ...takes[name][moment.name], ...moment }]);
  return { ...takes, [name]: Object.fromEntries(take) };
}

/**
 * Runs one position of the slider with each of its seeds, and returns the run to show: the lesson's own at the
 * initial value, and otherwise the first whose first measure is the median.
 * @param {SliderLesson} lesson
 * @param {{ setup: Setup, takes: Takes, index: number }} position `setup` and `takes` are the lesson's own.
 * @param {Rehearse} rehearse
 * @returns {Promise<Variation>}
 */
export async function runVariation(lesson, { setup, takes, index }, rehearse) {
  const { runs = 1, casts = [], measure, values, initial } = lesson.slider;
  const isInitial = values[index] === initial;
  const runSeed = async (/** @type {number} */ offset) => {
    /** @type {Record<string, Script>} */
    const scripts = {};
    let varied = takes;
    for (const name of new Set([...casts, lastCast(lesson)])) {
      scripts[name] = variedScript(lesson, { ...setup, seed: Number(setup.seed) + offset }, index, name);
      varied = variedTakes(lesson, varied, await rehearse(scripts[name], offset === 0), name);
    }
    return { scripts, takes: varied, measures: measure?.(varied[lastCast(lesson)], varied) ?? {} };
  };
  const trials = await Promise.all(Array.from({ length: runs }, (_, offset) => runSeed(offset)));
  const all = trials.map(({ measures }) => measures);
  const names = Object.keys(all[0]);
  const typical = Object.fromEntries(names.map((name) => [name, median(all.map((measures) => measures[name]))]));
  const middle = trials.find(({ measures }) => measures[names[0]] === typical[names[0]]);
  const shown = (isInitial ? undefined : middle) ?? trials[0];
  return { index, scripts: shown.scripts, takes: shown.takes, typical };
}

/**
 * Returns the slider's result, and whether that is of one run or the median of several. Without words of its own, a
 * slider repeats the last caption with the new numbers. Without facts of its own, those are of the run that is shown.
 * @param {SliderLesson} lesson
 * @param {Pick<Variation, 'index' | 'takes'> & Partial<Variation>} variation
 */
export function variedCaption(lesson, { index, takes, typical = {} }) {
  const { slider, steps } = wordsOf(lesson);
  const text = slider?.result ?? [steps[lesson.steps[lesson.steps.length - 1].name]].flat().at(-1) ?? '';
  const facts = lesson.slider.facts?.(takes[lastCast(lesson)], typical, takes) ?? factsOf(lesson, takes);
  const result = filled(text, { ...words.values, ...facts, value: valueText(lesson.slider.values[index]) });
  const runs = lesson.slider.facts ? (lesson.slider.runs ?? 1) : 1;
  return result && `${result} ${runs > 1 ? words.lesson.medians(runs) : words.lesson.oneRun}`;
}

/** @param {number[]} values */
const median = (values) => values.sort((a, b) => a - b)[values.length >> 1];

/** @param {Lesson} lesson */
const lastCast = ({ steps }) => shownOn(steps[steps.length - 1]);
