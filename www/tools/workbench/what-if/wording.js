/** What the caption and the counter say about a change and its result. */
import { decimal, percent, seconds, words } from '../../../words/words.js';
import { readable } from '../values.js';
import { valueLabel } from './controls.js';

/** @import { Field } from '../settings.js' */
/** @import { Outcome } from './outcomes.js' */
/** @typedef {Pick<import('../../../engine/types.js').Frame, 'believes' | 'interval'>} Clock */

/**
 * Returns a setting with its value, as in “fanout 3” or “20 nodes”.
 * @param {Field} field
 * @param {string} value
 */
export function settingText(field, value) {
  if (field.name === 'nodes') return words.nodes(Number(value));
  const custom = field.name === 'topology' && value.startsWith('lists ') ? words.settings.custom : undefined;
  return words.whatIf.setting(field.label, valueLabel(field, value) ?? custom ?? readable(value, field.kind));
}

/**
 * Membership protocols run on several timers, so their times are in seconds instead of rounds.
 * @param {Outcome} outcome
 * @param {Clock} clock
 * @param {boolean} [isBare] Whether to leave out “rounds”.
 */
function amountText({ from, at, isComplete, informed, live, error = 0 }, { believes, interval }, isBare = false) {
  if (informed !== undefined) return words.number.of(informed, live);
  if (!isComplete) return words.whatIf.error(percent(error, 100, 1));
  if (believes) return seconds(at - from);
  const rounds = Math.round((10 * (at - from)) / interval) / 10;
  return isBare ? decimal(rounds, 1, 0) : words.rounds(rounds);
}

/**
 * @param {NonNullable<import('./experiment.js').Experiment['result']>} result
 * @param {Field} field
 * @param {string} value
 * @param {Clock} clock
 */
export function resultText({ outcome, previous, previousValue }, field, value, clock) {
  const say = words.whatIf;
  const [setting, previousSetting] = [settingText(field, value), settingText(field, previousValue)];
  const amount = amountText(outcome, clock);
  const sentence = say[outcome.isComplete ? 'complete' : 'incomplete'](outcome.kind, setting, amount);
  if (!previous) return { caption: sentence, counter: { value: amount, note: say.with(setting) } };
  return {
    caption: `${sentence} ${say.before(previousSetting, amountText(previous, clock))}`,
    counter: { value: amount, note: say.was(amountText(previous, clock, outcome.isComplete), previousSetting) },
  };
}
