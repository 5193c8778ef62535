/** Removes remark's `.class[ ]` around blocks, such as a list. tool-markup.js removes it within a paragraph. */
import { words } from '../../words/words.js';
import { FENCE, MAX_MARKUP_LENGTH, NOTE } from './syntax.js';
import { DOUBTFUL_NAME } from './visibility.js';

/** @import { Cursor } from './cursor.js' */

const OPENING = /^(\s*)((?:\.[a-z][\w-]*)+)\[\s*/;
/** A list item, a heading or a blank line, perhaps within further classes. */
const BLOCK_START = /^\s*((\.[a-z][\w-]*)+\[\s*)*(([-*+]|\d+[.)]|#+)\s|$)/;
/** Brackets do not count in escapes, code and formulas. */
const TOKEN = /\\.|`[^`]*`|\$[^\s$](?:[^$]*[^\s$])?\$|[[\]]/g;
/** Keeps the reading time linear if many classes are never closed. */
const MAX_LINES = 100;

/**
 * Finds the bracket that closes the first one on the cursor's line, within the slide.
 * @param {Cursor} cursor
 */
function closingBracket(cursor) {
  let [depth, isCode] = [0, false];
  for (const [offset, text] of cursor.lines.slice(cursor.index, cursor.index + MAX_LINES).entries()) {
    if (FENCE.test(text)) isCode = !isCode;
    if (isCode) continue;
    if (cursor.endsSlide(text) || NOTE.test(text) || text.length > MAX_MARKUP_LENGTH) break;
    for (const { 0: token, index: column } of text.matchAll(TOKEN)) {
      depth += Number(token === '[') - Number(token === ']');
      if (depth === 0) return { index: cursor.index + offset, column };
    }
  }
  return undefined;
}

/**
 * Unwraps the classes that start the cursor's line. A bracket on a line of its own stays, because it ends a list.
 * @param {Cursor} cursor
 */
export function unwrapRemarkClasses(cursor) {
  const { lines, index, line, mistakes } = cursor;
  const [opening, indent, names] = OPENING.exec(lines[index]) ?? [];
  const end = opening && closingBracket(cursor);
  if (!opening || !end || !lines.slice(index, end.index + 1).some((text) => BLOCK_START.test(text))) return;
  const last = lines[end.index];
  if (/[^\s\]]/.test(last)) lines[end.index] = last.slice(0, end.column) + last.slice(end.column + 1);
  if (lines[index] === opening) return;
  lines[index] = indent + lines[index].slice(opening.length);
  mistakes.warn(line, words.lessonWarnings.removed('remark'));
  if (DOUBTFUL_NAME.test(names)) mistakes.warn(line, words.lessonWarnings.notHidden);
  unwrapRemarkClasses(cursor);
}
