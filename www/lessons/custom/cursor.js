/** A position in the lines of a lesson that is being scanned, and what has been taken out of them. */
import { Dialect } from './dialect.js';
import { Settings } from './front-matter.js';
import * as syntax from './syntax.js';

/** @import { Line, Mistakes } from './lesson-error.js' */
/**
 * A `pause` continues its slide, and a `break` only ends a paragraph or a list. `title` is the title in the front
 * matter. A `fragment` names the item at or above its line, the next item, or each item of the next list. `frames`
 * reach to the line `last`: see frames.js.
 * @typedef {{ type: 'separator' | 'pause' | 'break' | 'hidden', line: number }
 *   | { type: 'title' | 'note' | 'comment' | 'listing' | 'htmlTable', line: number, text: string }
 *   | { type: 'fragment', line: number, target: 'previous' | 'next' | 'list' }
 *   | { type: 'frames', line: number, last: number, isStack: boolean, isLayered?: boolean,
 *       startsShown?: boolean, isComment?: boolean }
 *   | { type: 'gossip', line: number, code: Line[], isHidden?: boolean }} Extra
 */

/**
 * An empty line fits any indentation.
 * @param {string} text
 */
export const indentOf = (text) => (text.trim() ? text.replaceAll('\t', '    ').search(/\S/) : Infinity);

/**
 * Removes the indentation that all lines share.
 * @param {string[]} lines
 */
export function dedented(lines) {
  const shared = lines.reduce((least, text) => Math.min(least, indentOf(text)), Infinity);
  return lines.map((text) => text.replace(/^\s+/, (indent) => indent.replaceAll('\t', '    ')).slice(shared));
}

export class Cursor {
  /** @type {Extra[]} */
  extras = [];
  settings = new Settings();
  dialect = new Dialect([], []);
  index = 0;
  lines;
  mistakes;
  /**
   * The last result of each search that has a key, with the text that the line had then.
   * @type {Map<unknown, { index: number, text: string }>}
   */
  #found = new Map();

  /**
   * @param {string} markdown
   * @param {Mistakes} mistakes
   */
  constructor(markdown, mistakes) {
    this.lines = markdown.split('\n');
    this.mistakes = mistakes;
  }

  get isInNote() {
    return false;
  }

  get line() {
    return this.index + 1;
  }

  /**
   * Returns the index of the first line after the current one that passes `test`, or -1. A search that may look past
   * lines which are not taken afterward needs a `key`: it then resumes where it ended, so no line is tested twice.
   * @param {(text: string) => unknown} test
   * @param {unknown} [key] The same for every search with this test.
   * @param {number} [after] In place of the current line.
   */
  find(test, key, after = this.index) {
    const { lines } = this;
    const last = this.#found.get(key);
    let index = Math.max(after + 1, last?.index ?? 0);
    const isKnown = index === last?.index && lines[index] === last.text;
    if (!isKnown) while (index < lines.length && !test(lines[index])) index += 1;
    if (key !== undefined) this.#found.set(key, { index, text: lines[index] });
    return index < lines.length ? index : -1;
  }

  /**
   * Like `find`, but returns the last line before the match, or the file's last line.
   * @param {(text: string) => unknown} test
   * @param {unknown} [key]
   */
  lastBefore(test, key) {
    const index = this.find(test, key);
    return (index < 0 ? this.lines.length : index) - 1;
  }

  /**
   * Blanks the lines from the current one to `last`, moves there, and returns them.
   * @param {number} [last]
   */
  take(last = this.index) {
    const taken = this.lines.slice(this.index, last + 1);
    this.lines.fill('', this.index, last + 1);
    this.index = last;
    return taken;
  }

  /** @param {string} text */
  isSeparator(text) {
    return syntax.SEPARATOR.test(text) || (text.trim() !== '' && this.settings.separators.has(text.trim()));
  }

  /** @param {string} text */
  endsSlide(text) {
    return syntax.RULE.test(text) || this.isSeparator(text);
  }
}
