/** Finds the parts of a slide that give way to the next one, so that two such frames are never shown together. */
import { dedented } from './cursor.js';
import { FENCE, FRAGMENT } from './syntax.js';

/** @import { Block } from './blocks.js' */
/** @import { Cursor, Extra } from './cursor.js' */

/** Each fragment in such a container replaces what came before it: reveal.js, Quarto and Slidev. */
const STACK = /(class=["']?([^"'>]*\s)?|^\s*:{3,}.*)r-stack\b|<v-switch\b/;
/** A fragment that a later press hides: reveal.js, Quarto and Slidev. */
const LEAVING = /(class=[^>]*["'\s]|\{[^{}]*\.)(fade-out|fade-in-then-out|current-visible)\b|v-click([.-]| )hide\b/;
/** Tests a match of `LEAVING` for the kinds of fragment that are visible before the first press. */
const STARTS_SHOWN = /(fade-out|hide)$/;
const OPENER = /^\s*:{3,}\s*[^\s:]|<(div|v-switch|v-click)\b/gi;
const CLOSER = /^\s*:{3,}\s*$|<\/(div|v-switch|v-click)>/gi;

/**
 * Returns the frames that start on a line, or null if none do.
 * @param {string} markup
 * @param {number} line
 * @returns {Extract<Extra, { type: 'frames' }> | null}
 */
export function framesAt(markup, line) {
  const isStack = STACK.test(markup);
  if (isStack) return { type: 'frames', line, last: line, isStack, isLayered: markup.includes('r-stack') };
  const leaving = FRAGMENT.test(markup) && LEAVING.exec(markup);
  if (!leaving) return null;
  const hasOneFragment = !FRAGMENT.test(markup.replace(FRAGMENT, ''));
  return { type: 'frames', line, last: line, isStack, startsShown: hasOneFragment && STARTS_SHOWN.test(leaving[0]) };
}

/** Follows one slide's lines into and out of its frames. */
export class FrameReader {
  #cursor;
  /**
   * The outermost container of frames that is open. `depth` counts it and the open containers within it.
   * @type {{ extra: { last: number, isStack: boolean }, depth: number } | null}
   */
  #open = null;

  /** @param {Cursor} cursor */
  constructor(cursor) {
    this.#cursor = cursor;
  }

  /**
   * Writes the templates of a `<v-switch>` as the fragments that they are.
   * @param {string} text
   */
  withFragments(text) {
    if (!this.#open?.extra.isStack) return text;
    return text.replace(/<template\b[^<>]*>/g, '<div v-click>').replaceAll('</template>', '</div>');
  }

  /** @param {string} markup The cursor's line, without its code. */
  read(markup) {
    const { line, extras } = this.#cursor;
    const extra = !this.#open && framesAt(markup, line);
    if (extra) {
      extras.push(extra);
      this.#open = { extra, depth: 0 };
    }
    if (!this.#open) return;
    // Images on consecutive lines would otherwise form one row.
    if (FRAGMENT.test(markup) && /^\s*(<img|!\[)/.test(markup)) extras.push({ type: 'break', line });
    this.#open.extra.last = line;
    this.#open.depth += (markup.match(OPENER)?.length ?? 0) - (markup.match(CLOSER)?.length ?? 0);
    if (this.#open.depth <= 0) this.#open = null;
  }
}

/**
 * Returns the listings within Slidev's `magic-move` block as frames. Slidev ignores the text between them.
 * @param {string[]} code
 * @param {number} line Of the block's opening fence.
 * @returns {Extra[]}
 */
export function magicMoveFrames(code, line) {
  const fences = [...code.keys()].filter((index) => FENCE.test(code[index]));
  /** @type {Extra[]} */
  const extras = [{ type: 'frames', line, last: line + code.length, isStack: true }];
  for (let index = 0; index < fences.length; index += 2) {
    const start = line + 1 + fences[index];
    const text = dedented(code.slice(fences[index] + 1, fences[index + 1])).join('\n');
    if (!text.trim()) continue;
    if (extras.length > 1) extras.push({ type: 'fragment', line: start, target: 'next' });
    extras.push({ type: 'listing', line: start, text });
  }
  return extras;
}

/**
 * Sets `isTransient` on the items that a later press removes: the contents of a fragment that fades out, and everything
 * before a stack's last fragment. An r-stack keeps its last picture, and a paragraph stays if only some words fade out.
 * @param {{ type?: string, line: number, isFragment?: boolean, isTransient?: boolean,
 *   spans?: { isFragment?: boolean }[] }[]} items
 *   Headings too, in the order of their lines, with their fragments marked.
 * @param {Block[]} blocks
 * @param {ReadonlySet<object>} nested The items that wait for a press even if one of their fragments starts shown.
 */
export function markFrames(items, blocks, nested) {
  let start = 0;
  for (const block of blocks) {
    if (block.type !== 'frames') continue;
    while (items[start]?.line < block.line) start += 1;
    let end = start;
    while (items[end]?.line <= block.last) end += 1;
    // A comment below a paragraph gives its class to that paragraph.
    const isAbove = start === end && block.isComment;
    const within = items.slice(isAbove ? Math.max(0, start - 1) : start, end);
    const [first] = within;
    if (!block.isStack && !first?.isFragment && !first?.spans?.every(({ isFragment }) => isFragment)) continue;
    if (block.startsShown && !nested.has(first)) first.isFragment = false;
    // A table stays, because the comment may be meant for one cell.
    if (block.isComment && first.type === 'table') continue;
    const lastFrame = within.findLastIndex(({ isFragment, spans }) => isFragment || spans?.[0]?.isFragment);
    // Text that follows the last picture lies on top of it, as a label.
    const base = block.isLayered ? within.findLast(({ type }) => type === 'images') : undefined;
    const leaving = block.isStack ? within.slice(0, Math.max(0, lastFrame)) : within;
    for (const item of leaving) if (item !== base) item.isTransient = true;
  }
}
