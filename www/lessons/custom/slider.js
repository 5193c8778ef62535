/** The `slider` line of a Markdown lesson: `slider loss 0% 25% 50%`. */
import { settingsAt } from '../../engine/acts.js';
import { translated, words } from '../../words/words.js';
import { variedScript } from '../task/variation.js';
import { neverHappens } from './outcome.js';
import { stagedNodes } from './staging.js';

/** @import { Lesson, Slider } from '../types.js' */

const MAX_VALUES = 12;

/**
 * Returns the lesson's slider, if it has one without mistakes. Every value is played, so that none fails in class.
 * @param {Lesson} lesson
 * @param {import('./compile.js').SourceStep[]} steps
 * @param {{
 *   setup: import('../../engine/types.js').Setup,
 *   client: import('./load.js').Client,
 *   mistakes: import('./lesson-error.js').Mistakes,
 * }} context
 * @returns {Promise<Slider | undefined>}
 */
export async function sliderOf(lesson, steps, { setup, client, mistakes }) {
  const errors = words.lessonErrors;
  for (const { slider } of steps.slice(0, -1)) if (slider) mistakes.add(slider.line, errors.sliderStep);
  const last = steps.at(-1);
  if (!last?.slider) return undefined;
  const { line } = last.slider;
  const [setting, ...values] = wordsOfSlider(steps);
  const initial = setting === 'nodes' ? String(setup.nodes) : setup.knobs[setting];
  const slider = { setting, values, initial };
  if (last.options.length > 0) mistakes.add(line, errors.sliderStep);
  else if (values.length < 2 || values.length > MAX_VALUES) mistakes.add(line, errors.sliderValues(MAX_VALUES));
  // A stored slider may be for a setting that the migration has removed.
  else if (!values.includes(initial)) mistakes.mismatch(line, errors.sliderStart(setting));
  if (mistakes.count > 0 || !values.includes(initial)) return undefined;
  const highest = Math.max(...steps.flatMap((step) => [...(step.focus ?? []), ...stagedNodes(step)]));
  const tooSmall = setting === 'nodes' && values.find((value) => Number(value) < highest);
  if (tooSmall) mistakes.doubt(line, errors.sliderNodes(tooSmall, highest));
  const outcomes = new Set();
  let failures = 0;
  for (const [index, value] of values.entries()) {
    try {
      const moments = await client.ask('rehearse', variedScript({ ...lesson, slider }, setup, index));
      outcomes.add(moments.map(({ at, frame }) => [at, frame.sent, frame.lost, frame.bytes, frame.knows]).join());
      const late = moments.find(({ came }) => !came);
      const wait = steps.find(({ name }) => name === late?.name)?.until;
      if (late && wait) mistakes.mismatch(line, `${setting} ${value}: ${neverHappens(wait.text, late)}`);
    } catch (error) {
      mistakes.mismatch(line, `${setting} ${value}: ${translated(/** @type {Error} */ (error).message)}`, 'add');
      failures += 1;
    }
  }
  const override = steps
    .flatMap(({ commands }) => commands)
    .find(({ text }) => setting in settingsAt([{ at: 0, text }]));
  if (override) mistakes[outcomes.size === 1 ? 'doubt' : 'warn'](line, errors.sliderOverridden(setting, override.line));
  else if (outcomes.size === 1) mistakes.warn(line, words.lessonWarnings.sliderSame(setting));
  return failures > 0 ? undefined : slider;
}

/**
 * Returns the setting and the values of the last step's slider, or nothing if the step has none.
 * @param {{ slider?: { text: string } }[]} steps
 */
export const wordsOfSlider = (steps) => steps.at(-1)?.slider?.text.split(/,?\s+/) ?? [];
