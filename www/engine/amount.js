/** Reads the values of settings as numbers. */
import { parseDuration } from './duration.js';

/**
 * Returns a value in the unit of its knob's range: a count, a share of 1, or microseconds. NaN if it is none of them.
 * @param {string} value
 */
export function amountOf(value) {
  if (value.endsWith('%')) return Number(value.slice(0, -1)) / 100;
  return /^[\d.]+$/.test(value) ? Number(value) : parseDuration(value);
}

/** @param {string} value */
function normalized(value) {
  if (value === 'on' || value === 'off') return String(value === 'on');
  const ends = value.split('..').map(amountOf);
  return ends.some(Number.isNaN) ? value : ends.join('..');
}

/**
 * Returns whether two texts are the same value, such as `30%` and `0.3`, or `on` and `true`.
 * @param {string} a
 * @param {string} b
 */
export const isSameValue = (a, b) => normalized(a) === normalized(b);
