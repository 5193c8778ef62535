/** A position in the lines of a lesson that is being scanned, and what has been taken out of them. */
import { Settings } from './front-matter.js';
import * as syntax from './syntax.js';

/** @import { Line, Mistakes } from './lesson-error.js' */
/**
 * A `pause` continues its slide, and a `break` only ends a paragraph or a list. `title` is the title in the front
 * matter. A `fragment` names the item at or above its line, the next item, or each item of the next list.
 * @typedef {{ type: 'separator' | 'pause' | 'break' | 'hidden', line: number }
 *   | { type: 'title' | 'note' | 'comment' | 'listing' | 'htmlTable', line: number, text: string }
 *   | { type: 'fragment', line: number, target: 'previous' | 'next' | 'list' }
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
  index = 0;
  lines;
  mistakes;

  /**
   * @param {string} markdown
   * @param {Mistakes} mistakes
   */
  constructor(markdown, mistakes) {
    this.lines = markdown.split('\n');
    this.mistakes = mistakes;
  }

  get line() {
    return this.index + 1;
  }

  /**
   * Returns the index of the first line after the current one that passes `test`, or -1.
   * @param {(text: string) => unknown} test
   */
  find(test) {
    for (let index = this.index + 1; index < this.lines.length; index += 1) if (test(this.lines[index])) return index;
    return -1;
  }

  /**
   * Like `find`, but returns the last line before the match, or the file's last line.
   * @param {(text: string) => unknown} test
   */
  lastBefore(test) {
    const index = this.find(test);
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
    return syntax.SEPARATOR.test(text) || (text.trim() !== '' && this.settings.separators.includes(text.trim()));
  }

  /** @param {string} text */
  endsSlide(text) {
    return syntax.RULE.test(text) || this.isSeparator(text);
  }
}
