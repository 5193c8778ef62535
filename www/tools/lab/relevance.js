/** Which settings a chart names: those that decide its result, and none that its runs ignore. */
import { readAct, settingsAt } from '../../engine/acts.js';
import { isSameValue } from '../../engine/amount.js';

/** @import { Setup } from '../../engine/types.js' */
/** @import { Result } from './result.js' */

/** These make up most of a detector's time, so a chart names them even at their defaults. */
export const TIMEOUTS = [
  ...['timeout', 'node-timeout', 'phi-threshold', 'phi-convict-threshold'],
  // A suspicion's timeout is a multiple of the probe interval.
  ...['probe-interval', 'suspicion-mult'],
];

/** @type {(...values: string[]) => (value: string) => boolean} */
const is =
  (...values) =>
  (value) =>
    values.some((one) => isSameValue(one, value));
/** @type {(...values: string[]) => (value: string) => boolean} */
const isNot =
  (...values) =>
  (value) =>
    !is(...values)(value);

const HAS_TIMERS = { clock: isNot('rounds', 'sweep') };
const REPAIRS = { 'anti-entropy': is('on') };

/**
 * Settings that have an effect only under certain values of others. A protocol without the other one always uses them.
 * A setting belongs here only if it otherwise leaves every run exactly the same, which lab-charts.test.js checks.
 * @type {[string[], Record<string, (value: string) => boolean>][]}
 */
export const CONDITIONS = [
  [['k'], { stop: isNot('never') }],
  [['feedback'], { stop: is('counter', 'coin') }],
  [['reset'], { stop: is('counter') }],
  [['latency', 'duplication'], HAS_TIMERS],
  [['zone-latency'], { ...HAS_TIMERS, zones: isNot('1') }],
  [['repair-interval', 'repair-mode', 'compare', 'budget', 'order'], REPAIRS],
  [['merkle-fanout', 'merkle-depth'], { ...REPAIRS, compare: is('merkle') }],
  [['grace'], { merge: is('tombstones') }],
  [['timeout'], { detector: is('timeout') }],
  [['phi-threshold'], { detector: isNot('timeout') }],
  [['confirmations', 'suspicion-max-mult', 'buddy', 'health', 'awareness-max'], { detector: is('lifeguard') }],
  [['indirect-checks'], { indirect: is('on') }],
  [['gossip-nodes'], { gossip: is('on') }],
  [['replicas'], { masters: is('0') }],
];

/**
 * Returns whether a run uses a setting, at its start or after any of its commands.
 * @param {Result} result
 * @param {Setup} setup
 * @param {string} name
 */
export function applies(result, setup, name) {
  const [, conditions = {}] = CONDITIONS.find(([names]) => names.includes(name)) ?? [];
  const commanded = setup.commands.map((command) => settingsAt([readAct(command)]));
  return Object.entries(conditions).every(([other, holds]) => {
    const initial = result.valueIn(setup, other);
    return initial === '' || holds(initial) || commanded.some((values) => other in values && holds(values[other]));
  });
}
