/** Combines a translation with the English text, which replaces whatever is missing or no longer fits. */
import en from './en.js';

/**
 * A table of entries in another language, of which any may be missing.
 * @template Table
 * @typedef {Table extends string | Function | unknown[] ? Table
 *   : { [Key in keyof Table]?: Translation<Table[Key]> }} Translation
 */

/**
 * Returns whether `value` is a table of entries. An entry is a string, a function or an array of those.
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
export const isTable = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

/** @param {string} text */
const placeholdersIn = (text) => Array.from(text.matchAll(/\{(\w+)\}/g), ([, name]) => name);

/**
 * Returns whether a translated entry has the English one's shape, and uses only values that are supplied to that.
 * @param {unknown} translation
 * @param {unknown} english
 * @returns {boolean}
 */
export function fits(translation, english) {
  if (typeof english === 'function') return typeof translation === 'function' && translation.length === english.length;
  if (Array.isArray(english)) {
    if (!Array.isArray(translation) || translation.length !== english.length) return false;
    return english.every((item, index) => fits(translation[index], item));
  }
  if (typeof english !== 'string' || typeof translation !== 'string') return false;
  if (translation.trim() === '' && english.trim() !== '') return false;
  const supplied = placeholdersIn(english);
  return placeholdersIn(translation).every((name) => supplied.includes(name) || Object.hasOwn(en.values, name));
}

/**
 * Returns a table with exactly the keys of `english`, translated where the translation fits.
 * @template Value
 * @param {unknown} translation
 * @param {Value} english
 * @returns {Value}
 */
export function withFallback(translation, english) {
  if (isTable(english)) {
    if (!isTable(translation)) return english;
    const entries = Object.entries(english).map(([key, entry]) => [key, withFallback(translation[key], entry)]);
    return Object.fromEntries(entries);
  }
  return fits(translation, english) ? /** @type {Value} */ (translation) : english;
}
