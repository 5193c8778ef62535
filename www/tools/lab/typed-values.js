/**
 * Reads the values typed into the Lab's form. A comma separates values, but the page also writes one in “1,500” in
 * English, and in “0,5 %” in German and Spanish.
 */
import { amountOf } from '../../engine/amount.js';
import { NUMERIC_KINDS, typedValue, usesDecimalComma } from '../../ui/typed-value.js';
import { valuesIn } from './values.js';

/**
 * @typedef {object} Accepted What a field takes.
 * @property {string} kind That of a setting, such as `int` or `share`.
 * @property {readonly number[] | null} [range]
 */

/** A semicolon, or a comma that is not between two digits. Those in `lognormal(20ms,0.5)` belong to the value. */
const CERTAIN_SEPARATOR = /(?:;|(?<!\d),|,(?!\d))(?![^(]*\))/;
const COMMA_BETWEEN_DIGITS = /\d,\d(?![^(]*\))/;
/** As in `0,10%,20%`, whose author puts no spaces between values. */
const UNSPACED_SEPARATOR = /\D,\d/;

/**
 * Returns a list's values in the engine's syntax, or null if it can be read in two ways. The engine judges the values.
 * @param {string} text
 * @param {Accepted} accepted
 * @param {string} locale
 * @returns {string[] | null}
 */
export function typedValues(text, accepted, locale) {
  if (!NUMERIC_KINDS.includes(accepted.kind)) return valuesIn(text);
  const hasDecimalComma = usesDecimalComma(locale);
  const parts = text.split(CERTAIN_SEPARATOR).map((part) => part.trim());
  // A single field takes “2,5%” as a decimal in any language. In an English list, that may be two values.
  const keepsCommas = accepted.kind === 'share' && !hasDecimalComma;
  const read = (/** @type {string} */ part) =>
    keepsCommas && part.includes(',') ? part : (typedValue(part, accepted.kind, locale) ?? part);
  const joined = parts.map(read);
  // A space between digits may separate thousands or values. Commas are weighed below.
  const isAmbiguous = (/** @type {string} */ part) =>
    /\d\s\d/.test(part) || (!part.includes(',') && typedValue(part, accepted.kind, locale) === null);
  if (parts.some(isAmbiguous)) return null;
  if (!COMMA_BETWEEN_DIGITS.test(text)) return joined;

  const split = parts.flatMap(valuesIn).map(read);
  const canJoin = joined.every((value) => isPlausible(value, accepted));
  const hasLeadingZero = /,0\d(?![^(]*\))/.test(text);
  const isDistinct = new Set(split.map((value) => (amountOf(value) === 0 ? '0' : value))).size === split.length;
  const canSplit = !hasLeadingZero && isDistinct && split.every((value) => isPlausible(value, accepted));
  if (canJoin && canSplit) return likelierReading(text, { joined, split }, hasDecimalComma);
  // If neither reading is valid, the engine refuses the one in the language's own form.
  if (canJoin || (!canSplit && !joined.some((value) => COMMA_BETWEEN_DIGITS.test(value)))) return joined;
  // A number in another language's form must not become two values.
  const mayBeDecimal = accepted.kind !== 'int' && parts.every((part) => valuesIn(part).length <= 2);
  return hasLeadingZero || (mayBeDecimal && (!canSplit || hasDecimalPercentage(text))) ? null : split;
}

/**
 * Chooses between two valid readings of the commas between digits: as part of a number (`joined`), or as separators
 * (`split`). Returns null unless the rest of the list shows which is meant.
 * @param {string} text
 * @param {{ joined: string[], split: string[] }} readings
 * @param {boolean} hasDecimalComma
 */
function likelierReading(text, { joined, split }, hasDecimalComma) {
  // The command line takes neither of these, so the list is in the page's form.
  if (/;|kB/.test(text)) return joined;
  const isUnspaced = UNSPACED_SEPARATOR.test(text);
  const isSpaced = joined.length > 1 && !isUnspaced;
  // `500, 1,500` is in order only as two values, whereas `10,100, 500` may be three.
  if (!hasDecimalComma) return isSpaced && isAscending(joined) && !isAscending(split) ? joined : null;
  // Nobody writes 0.1% as “0,10%”.
  if (/\d,\d*0(?!\d)/.test(text)) return isUnspaced ? split : null;
  return isSpaced || hasDecimalPercentage(text) ? joined : null;
}

/**
 * Returns whether a list has a percentage such as “0,5%”, and no sign that a comma without a space separates values.
 * @param {string} text
 */
const hasDecimalPercentage = (text) => /\d,\d*[1-9]\s?%/.test(text) && !UNSPACED_SEPARATOR.test(text);

/**
 * Returns whether somebody may have meant a value: it is well formed, and in range.
 * @param {string} value In the engine's syntax.
 * @param {Accepted} accepted
 */
function isPlausible(value, { kind, range }) {
  if (value.includes('(')) return true;
  const [min, max] = range ?? [0, Infinity];
  const lacksUnit = (kind === 'duration' || kind === 'latency') && /\d$/.test(value);
  const isInRange = (/** @type {number} */ amount) => min <= amount && amount <= max;
  return !lacksUnit && value.split('..').map(amountOf).every(isInRange);
}

/** @param {string[]} values */
const isAscending = (values) => values.every((value, i) => i === 0 || amountOf(values[i - 1]) < amountOf(value));
