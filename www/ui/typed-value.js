/**
 * Reads what the user types into a field that takes a number. It accepts the forms in which the page's language writes
 * numbers, and the engine's syntax. It refuses a text whose separators could mean two things.
 */
import { withUnitOf } from '../engine/duration.js';
import { count, words } from '../words/words.js';

export const NUMERIC_KINDS = ['int', 'number', 'share', 'duration', 'latency'];
const GROUPED_BY_COMMAS = /(?<![\d.,])[1-9]\d{0,2}(?:,\d{3})+(?![\d,])/g;
const GROUPED_BY_POINTS = /(?<![\d.,])[1-9]\d{0,2}(?:\.\d{3})+(?![\d.])/g;
const GROUPED_BY_SPACES = /(?<![\d.,])[1-9]\d{0,2}(?:\s\d{3})+(?!\d)/g;
const DECIMAL_COMMA = /(?<![\d.,])(\d+),(\d+)(?![\d,]|\.\d)/g;
/** The page writes a link's capacity so. The engine takes bytes per second. */
const KILOBYTES = /^([\d.,]+)\s?kB\/s$/;
const RANGE = /^([\d.]+)\s*([a-zµ]*)\s*(?:–|-|\.\.|to|bis|a)\s*([\d.]+)\s*([a-zµ]+)$/;

/** @param {string} locale */
export const usesDecimalComma = (locale) => (0.5).toLocaleString(locale).includes(',');

/**
 * Returns a text with its numbers ungrouped and with decimal points, or null if a separator is ambiguous.
 * @param {string} text
 * @param {boolean} isWhole Whether it cannot have decimals.
 * @param {string} locale
 */
function plainNumbers(text, isWhole, locale) {
  const hasDecimalComma = usesDecimalComma(locale);
  const [own, foreign] = hasDecimalComma
    ? [GROUPED_BY_POINTS, GROUPED_BY_COMMAS]
    : [GROUPED_BY_COMMAS, GROUPED_BY_POINTS];
  const digitsOf = (/** @type {string} */ grouped) => grouped.replace(/\D/g, '');
  const unspaced = text.replace(GROUPED_BY_SPACES, digitsOf);
  const ungrouped = unspaced.replace(own, digitsOf);
  if (isWhole) return ungrouped.search(foreign) >= 0 ? null : ungrouped;
  if (!hasDecimalComma) return /\d,\d/.test(ungrouped) ? null : ungrouped;
  if (text.includes(',')) return ungrouped.replace(DECIMAL_COMMA, '$1.$2');
  // A German “1.500 ms” may be 1500 ms, or the engine's 1.5 ms.
  return ungrouped === unspaced ? unspaced : null;
}

/**
 * Returns one value in the engine's syntax, or null if it is ambiguous: “10–1,500 ms” is `10ms..1500ms`. Text that is
 * no number stays as it is, for the engine to refuse.
 * @param {string} typed
 * @param {string} kind That of a setting, such as `int` or `share`.
 * @param {string} [locale]
 */
export function typedValue(typed, kind, locale = words.locale) {
  const text = typed.trim();
  // A distribution, such as `lognormal(20ms,0.5)`, has only the engine's syntax.
  if (!NUMERIC_KINDS.includes(kind) || text.includes('(')) return text;
  // A share is at most 100%, so a comma in it can only mark decimals.
  if (kind === 'share') return text.replace(/^(\d*),(?=\d)/, '$1.').replace(/\s+%$/, '%');
  const [, kilobytes] = (kind === 'int' && KILOBYTES.exec(text)) || [];
  // The page writes no ambiguous capacity: in German, “1.000 kB/s” is a thousand.
  const isWhole = kilobytes ? usesDecimalComma(locale) && !text.includes(',') : kind === 'int';
  const value = plainNumbers(kilobytes ?? text, isWhole, locale);
  if (value === null) return null;
  if (kilobytes) return Number.isNaN(Number(value)) ? text : String(Math.round(1000 * Number(value)));
  const [, min, minUnit, max, maxUnit] = RANGE.exec(value) ?? [];
  if (min) return `${min}${minUnit || maxUnit}..${max}${maxUnit}`;
  return value.replace(/^([\d.]+)\s+([a-zµ]+)$/, '$1$2');
}

/**
 * Reads a setting. A bare number is a percentage in a share, and otherwise has the unit of the value that it replaces.
 * With a `problem`, `value` is the text as typed.
 * @param {string} text
 * @param {string} kind
 * @param {string} [previous]
 */
export function readSetting(text, kind, previous = '') {
  const value = typedValue(text, kind);
  if (value === null) return { value: text, problem: words.typed.ambiguous(text.trim()) };
  const isPercentage = kind === 'share' && /^\d*\.?\d+$/.test(value);
  return { value: isPercentage ? `${Number(value)}%` : withUnitOf(value, previous), problem: '' };
}

/**
 * Reads a whole number from `min` to `max`. `value` means nothing if there is a `problem`.
 * @param {string} text
 * @param {number} min
 * @param {number} max
 */
export function readInteger(text, min, max) {
  const { value: digits, problem } = readSetting(text, 'int');
  const value = Number(digits);
  const isValid = /^\d+$/.test(digits) && min <= value && value <= max;
  return { value, problem: problem || (isValid ? '' : words.typed.notInteger(count(min), count(max))) };
}
