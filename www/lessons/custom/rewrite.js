/** Rewrites a line's containers, folds and directives in the few forms that slides.js and content.js read. */
import { words } from '../../words/words.js';
import { indentOf } from './cursor.js';
import { SLOT } from './slidev.js';
import * as syntax from './syntax.js';
import { DOUBTFUL_NAME, hidesContent, hidesElement, isFolded, startsOpen } from './visibility.js';

/** @import { Cursor } from './cursor.js' */

const { FRAGMENT, HEADING, HIDDEN_ATTRIBUTE, INCREMENTAL, MAX_MARKUP_LENGTH, NOTE_BLOCK } = syntax;
const MAX_OPTION_LINES = 5;
const MAX_ATTRIBUTE_LINES = 10;
const MKDOCS_FOLD = /^(\s*)\?{3}(\+?) +(?=[a-z"])([\w-]*)(?: [a-z]+)*(?: *"(.*)")?\s*$/i;
const PRIVATE_ADMONITION = new RegExp(`^\\s*!!! +(${syntax.PRIVATE_NAMES})(?![\\w-])`, 'i');
const LIST_MARKER = /^\s*(?:[-*+]|\d+[.)])\s+/;
const BLOCK_IN_ITEM = new RegExp(LIST_MARKER.source + /(?=:{3,}\s*[^\s:]|(?:`{3,}|~{3,})(?!.*(?:`|~~|gossip)))/.source);
/** The attributes that reveal.js and kramdown give to the text before them. */
const TRAILING_ATTRIBUTES = /<!--\s*\.element\b([^<>]*)-->|(?<![\])*`])(\{[:.][^{}]*\})\s*$/;
/** Attributes at the end of such a line belong to what it starts. */
const BLOCK_STARTS = [/^\s*:::/, HEADING, syntax.FENCE, ...syntax.PRIVATE];
const CONTAINER_TITLE =
  /\b(?:title|name)="([^"]+)"|^\s*\{?(?:tip|info|warning|danger|success|caution|admonition)[\s[}]+([^\]{]+)/;
const BEAMER_TITLE = /^\s*\\begin\{(?:\w*block|frame|theorem|definition)\}(?:\[[^\]]*\])?\{([^{}]+)\}\s*$/;
/** Directives of tools that are not supported: mdBook's includes, Showoff's slides and MDX's imports. */
const UNSUPPORTED = /^\s*(\{\{\s*#\w+\s[^{}]*\}\}\s*$|<?!SLIDE\b|import\s.*\sfrom\s+["'])/;

/** @param {string} title */
const admonition = (title) => `!!! note "${title.trim()}"`;

/**
 * @param {string} text A line that starts with colons.
 * @param {Cursor} cursor
 */
function container(text, { lines, index, line, mistakes }) {
  const info = text.replace(/^\s*:+/, '');
  const [, quoted, title = quoted] = CONTAINER_TITLE.exec(info) ?? [];
  if (/^\s*(speaker-)?notes\b/i.test(info)) return text;
  if (isFolded(info, lines.slice(index + 1, index + 1 + MAX_OPTION_LINES))) {
    return `::: hidden ${title ?? info.replace(/^\s*(\{[^{}]*\}|\w+)|[{}[\]:]/g, '')}`;
  }
  if (hidesContent(info)) return /\.notes\b/.test(info) && NOTE_BLOCK.test(text) ? text : '::: hidden';
  const privateName = DOUBTFUL_NAME.exec(info)?.[1];
  if (privateName && !FRAGMENT.test(text)) mistakes.warn(line, words.lessonWarnings.container(privateName));
  if (title?.trim() && !FRAGMENT.test(text) && !INCREMENTAL.test(text)) return admonition(title);
  return text.replace('content-hidden', 'shown');
}

/**
 * MkDocs folds the indented text below `???`, and starts with it open after `???+`.
 * @param {string} text
 * @param {Cursor} cursor
 */
function mkdocsFold(text, cursor) {
  const [, indent, isOpen, kind, title = kind] = /** @type {RegExpExecArray} */ (MKDOCS_FOLD.exec(text));
  if (isOpen) return indent + admonition(title);
  const isIndented = indentOf(cursor.lines[cursor.find((other) => other.trim())] ?? '') >= indentOf(text) + 4;
  return isIndented ? `${indent}??? note "${title}"` : text;
}

/**
 * Moves a container's attributes, or those of a hidden element, onto the line on which they start.
 * @param {Cursor} cursor
 */
function joinAttributes({ lines, index }) {
  const [, braces, tag] = /^\s*:{3,}\s*(\{[^{}]*)$|(<[a-z][\w-]*(?:\s[^<>]*)?)$/i.exec(lines[index]) ?? [];
  if (!braces && !tag) return;
  const below = lines.slice(index + 1, index + 1 + MAX_ATTRIBUTE_LINES);
  const end = below.findIndex((text) => !text.trim() || (braces ? /[{}]/ : /[<>]/).test(text));
  const rest = ` ${below.slice(0, end + 1).join(' ')}`;
  const [closed] = (braces ? /^[^{}]*\}/ : /^[^<>]*>/).exec(rest) ?? [];
  if (!closed || (tag && !hidesElement(tag + closed))) return;
  lines[index] += rest;
  lines.fill('', index + 1, index + 2 + end);
}

/**
 * Makes a note of the paragraph, list or list item that attributes on the cursor's line hide.
 * @param {Cursor} cursor
 */
function hideTextAbove({ lines, index, extras, mistakes }) {
  const [typed = '', html = '', kramdown = ''] = TRAILING_ATTRIBUTES.exec(lines[index]) ?? [];
  if (!typed || (kramdown && BLOCK_STARTS.some((pattern) => pattern.test(lines[index])))) return;
  const isAlone = kramdown !== '' && lines[index].startsWith(typed);
  if (!HIDDEN_ATTRIBUTE.test(html) && !hidesContent(kramdown)) {
    if (DOUBTFUL_NAME.test(kramdown)) mistakes.warn(index + 1, words.lessonWarnings.notHidden);
    return;
  }
  let first = index;
  // On a line of their own, kramdown's attributes apply to the whole list above.
  const startsItem = () => !isAlone && LIST_MARKER.test(lines[first]);
  while (!startsItem() && lines[first - 1]?.trim() && !HEADING.test(lines[first - 1])) first -= 1;
  const above = lines.slice(first, index + 1).join('\n');
  const text = above.replace(typed, '');
  extras.push({ type: 'comment', line: first + 1, text });
  mistakes.warn(first + 1, words.lessonWarnings[text.trim() ? 'folded' : 'notHidden']);
  lines.fill('', first, index + 1);
}

/**
 * Makes whatever starts on the cursor's line recognizable from that line alone.
 * @param {Cursor} cursor
 */
export function prepareLine(cursor) {
  const { lines, index } = cursor;
  if (lines[index].length > MAX_MARKUP_LENGTH) return;
  lines[index] = lines[index].replace(BLOCK_IN_ITEM, (marker) => ' '.repeat(marker.length));
  joinAttributes(cursor);
  if (!cursor.isInNote) hideTextAbove(cursor);
}

/**
 * Returns the cursor's line in a form that the scanner reads.
 * @param {string} text Outside any note.
 * @param {Cursor} cursor
 */
export function rewritten(text, cursor) {
  const { line, extras, mistakes } = cursor;
  const warnings = words.lessonWarnings;
  if (SLOT.test(text)) return '::slot::';
  if (/^\s*:{3,}\s*[^\s:]/.test(text)) return container(text, cursor);
  if (PRIVATE_ADMONITION.test(text)) return rewritten(text.replace('!!!', '???'), cursor);
  if (MKDOCS_FOLD.test(text)) return mkdocsFold(text, cursor);
  if (BEAMER_TITLE.test(text)) return text.replace(BEAMER_TITLE, (_, title) => admonition(title));
  if (UNSUPPORTED.test(text)) {
    mistakes.warn(line, warnings.directive);
    return '';
  }
  if (/^\s*\[\.(header|footer):/.test(text)) mistakes.warn(line, warnings.metadata);
  const [headingAttributes = ''] = (HEADING.test(text) && /(?<=\s)\{[^{}]*\}\s*$/.exec(text)) || [];
  if (hidesContent(headingAttributes)) extras.push({ type: 'hidden', line });
  return text.replace(/^(\s*)<details\b([^<>]*)/i, (tag, indent, rest) =>
    startsOpen(rest) ? `${indent}<div${rest}` : tag,
  );
}
