/** Puts a store's built-in items, such as “soup”, into the page's language. Commands keep the English names. */
import { LANGUAGES, translated, words } from '../words/words.js';

/** @import { Frame } from '../engine/types.js' */

/** The fields of a question or a story line that hold items. */
const ITEM_FIELDS = new Set(['value', 'values', 'winner', 'missing', 'removed']);

/**
 * Returns a copy of a report with its items translated. A word that the user has made up stays as it is.
 * @param {unknown} part
 * @param {string[]} items
 * @param {string} [field] The field that holds `part`.
 * @returns {unknown}
 */
function withItems(part, items, field = '') {
  if (typeof part === 'string') return ITEM_FIELDS.has(field) && items.includes(part) ? translated(part) : part;
  if (Array.isArray(part)) return part.map((one) => withItems(one, items, field));
  if (typeof part !== 'object' || part === null || ArrayBuffer.isView(part)) return part;
  // An injected update is no item, even if it is the same word.
  if (Reflect.get(part, 'action') === 'inject' || Reflect.get(part, 'kind') === 'update') return part;
  return Object.fromEntries(Object.entries(part).map(([name, one]) => [name, withItems(one, items, name)]));
}

/**
 * Makes a frame's questions and story name the items in the language that the page has when they are read.
 * @param {Frame} frame
 * @param {string[]} items The protocol's.
 */
export function translateItems(frame, items) {
  if (items.length === 0) return;
  for (const name of /** @type {const} */ (['questions', 'story'])) {
    let report = frame[name];
    /** @type {{ language: typeof words, copy: unknown } | null} */
    let cached = null;
    Object.defineProperty(frame, name, {
      enumerable: true,
      configurable: true,
      get() {
        if (words === LANGUAGES.en) return report;
        if (cached?.language !== words) cached = { language: words, copy: withItems(report, items) };
        return cached.copy;
      },
      set(newer) {
        report = newer;
        cached = null;
      },
    });
  }
}
