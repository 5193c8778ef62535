/** The values that the Lab proposes for a setting: distinct ones, around the value that takes effect. */
import { specialZero } from '../../captions/zeros.js';
import { amountOf } from '../../engine/amount.js';
import { COURSE_SHAPES } from './question.js';

/** @import { Knob } from '../../engine/types.js' */
/**
 * @typedef {object} Context
 * @property {readonly Knob[]} knobs
 * @property {Record<string, string>} values The settings that are not at their defaults.
 * @property {string | number} nodes The smallest size.
 * @property {readonly import('../../engine/generated.js').ZeroEntry[]} zeros
 */

/** Up to this value, a count is proposed with all its neighbors. */
const SMALL_COUNT = 5;
/** These have no amount to scale. The capacities are in bytes per second, and let 50 nodes show a storm. */
const FROM_ZERO = { capacity: '4000, 8000, 16000, 32000', duration: '0ms, 1ms, 10ms, 100ms' };
/**
 * The settings at which the engine caps another, under the names of all protocols. Larger values would repeat a point.
 * @type {Record<string, string[] | undefined>}
 */
const CAPS = { contacts: ['nodes'], masters: ['nodes'], r: ['n', 'n-val'], w: ['n', 'n-val'] };
const UNITS_US = { h: 3_600e6, s: 1e6, ms: 1e3, us: 1 };

/**
 * @param {Knob} knob
 * @param {Context} context
 */
export function usualValues({ name, kind, choices, range }, context) {
  if (name === 'topology') return COURSE_SHAPES;
  if (kind === 'choice') return choices.join(', ');
  if (kind === 'switch') return 'false, true';
  if (kind === 'share') return '0, 10%, 20%, 30%';
  if (kind === 'latency') return '10ms, 100ms, 1s';
  const [least, most] = range ?? [1, Infinity];
  const caps = (CAPS[name] ?? []).map((cap) => amountIn(context, cap)).filter(Number.isFinite);
  const min = specialZero(context.zeros, name, '0') ? Math.max(least, 1) : least;
  const max = Math.min(most, ...caps);
  const amount = Math.min(amountIn(context, name), max);
  if (amount === 0 && name === 'capacity') return FROM_ZERO.capacity;
  if (kind === 'duration')
    return amount === 0 ? FROM_ZERO.duration : scaled(amount, min, max).map(durationText).join(', ');
  if (amount > SMALL_COUNT) return scaled(amount, min, max).join(', ');
  const counts = Array.from({ length: SMALL_COUNT }, (_, i) => Math.max(min, Math.ceil(amount) - SMALL_COUNT + 1) + i);
  return counts.filter((count) => count <= max).join(', ');
}

/**
 * Returns the amount that takes effect for a setting: 0 for no limit, and NaN if the protocol lacks the setting.
 * @param {Context} context
 * @param {string} name
 */
function amountIn({ knobs, values, nodes, zeros }, name) {
  if (name === 'nodes') return Number(nodes);
  const value = values[name] ?? knobs.find((knob) => knob.name === name)?.default ?? '';
  return amountOf(specialZero(zeros, name, value)?.value ?? value);
}

/**
 * Returns half, once and twice an amount. At the top of the range, a quarter takes the place of twice.
 * @param {number} amount
 * @param {number} min
 * @param {number} max
 */
function scaled(amount, min, max) {
  const factors = amount < max ? [0.5, 1, 2] : [0.25, 0.5, 1];
  return [...new Set(factors.map((factor) => Math.max(min, Math.min(max, Math.round(factor * amount)))))];
}

/** @param {number} us */
function durationText(us) {
  const [unit, length] = Object.entries(UNITS_US).find(([, one]) => us % one === 0) ?? ['us', 1];
  return `${us / length}${unit}`;
}
