/** Words the zeros that stand for another value or for no limit. The engine says what each one means. */
import { amountOf } from '../engine/amount.js';
import { words } from '../words/words.js';

/** @import { ZeroEntry } from '../engine/generated.js' */

/**
 * Returns what a setting's value stands for, unless it is taken literally.
 * @param {readonly ZeroEntry[]} zeros
 * @param {string} name
 * @param {string} value
 */
export const specialZero = (zeros, name, value) =>
  amountOf(value) === 0 ? zeros.find(({ setting }) => setting === name) : undefined;

/**
 * Returns the value that takes effect, as in “3 (profile)” or “no limit”.
 * @param {ZeroEntry} zero
 * @param {(value: string) => string} format
 */
export const zeroText = ({ kind, value }, format = String) => words.settings.zeros[kind].value(format(value ?? ''));

/**
 * Returns the sentences for a user who has set such a zero, and may have meant to turn something off.
 * @param {ZeroEntry} zero
 * @param {(value: string) => string} format
 */
export function zeroNote({ kind, value, switch: switchName }, format) {
  const meaning = words.settings.zeros[kind].note(format(value ?? ''));
  return switchName ? `${meaning} ${words.settings.turnOff(`${switchName}=false`)}` : meaning;
}
