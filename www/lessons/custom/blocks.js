/** Lists the blocks of a Markdown lesson in the order of their lines. */
import { Lexer } from '../../vendor/marked-18.4.2.js';
import { bytes, words } from '../../words/words.js';
import { splitAttachments } from './attachments.js';
import { plainText } from './inline.js';
import { separate } from './slides.js';

/** @import { MarkedToken, Token } from '../../vendor/marked-18.4.2.js' */
/** @import { Mistakes } from './lesson-error.js' */
/** @typedef {(MarkedToken & { line: number }) | import('./cursor.js').Extra} Block */

export const MAX_LESSON_BYTES = 500_000;
/** Many patterns take quadratic time on a run of spaces, and no table needs a longer one. */
const LONG_SPACE = /([ \t]{200})[ \t]+/g;
const CUTS = ['separator', 'pause', 'break', 'gossip'];
const FOOTNOTE = /^ {0,3}\[\^([^\]\s]+)\]:(.*(?:\n+(?: {4}|\t).*|\n(?![[#>*+-])\S.*)*)/gm;

/** Leaves the text of each block to inline.js. */
class BlockLexer extends Lexer {
  inlineTokens() {
    return [];
  }
}

/** @param {string} text */
export const lineBreaks = (text) => text.split('\n').length - 1;

/**
 * Adds the line on which each of a series of tokens starts.
 * @template {Token} T
 * @param {T[]} tokens
 * @param {number} firstLine
 */
export function located(tokens, firstLine) {
  let next = firstLine;
  return tokens.map((token) => {
    const line = next;
    next += lineBreaks(token.raw);
    return /** @type {T & MarkedToken & { line: number }} */ ({ ...token, line });
  });
}

/**
 * Markdown that is nested too deeply for the lexer is kept as one paragraph.
 * @param {string} markdown
 * @returns {Token[] & { links?: import('../../vendor/marked-18.4.2.js').Links }}
 */
export function lex(markdown) {
  try {
    return new BlockLexer().lex(markdown);
  } catch {
    return [{ type: 'paragraph', raw: markdown, text: markdown, tokens: [] }];
  }
}

/**
 * Returns the first line of the slide that has a hidden mark on `line`, and the line after its end. If the mark is on a
 * heading, or the file has no separators, the slide ends at the next heading of its level.
 * @param {Block[]} blocks
 * @param {number} line
 */
function hiddenRange(blocks, line) {
  const hasSeparators = blocks.some(({ type }) => type === 'separator');
  // reveal.js takes the mark anywhere on the slide.
  const start = blocks.findLast((block) =>
    block.type === 'heading'
      ? block.line === line || (!hasSeparators && block.depth > 1 && block.line < line)
      : block.type === 'separator' && block.line < line,
  );
  const sectionDepth = hasSeparators ? 0 : 2;
  const depth = start?.type === 'heading' ? start.depth : sectionDepth;
  const ends = (/** @type {Block} */ block) =>
    block.type === 'separator' || (block.type === 'heading' && block.depth <= depth);
  return [start?.line ?? line, blocks.find((block) => block.line > line && ends(block))?.line ?? Infinity];
}

/**
 * Leaves out each slide that is marked as hidden. Its `gossip` blocks stay, since later steps build on their run.
 * @param {Block[]} blocks
 * @param {Mistakes} mistakes
 * @returns {Block[]}
 */
function withoutHidden(blocks, mistakes) {
  const ranges = blocks
    .filter(({ type }) => type === 'hidden')
    .map(({ line }) => {
      const [from, to] = hiddenRange(blocks, line);
      const has = (/** @type {Block} */ block) => from <= block.line && block.line < to;
      const plays = blocks.some((block) => block.type === 'gossip' && has(block) && !isSetup(block));
      mistakes.warn(line, plays ? words.lessonWarnings.hiddenBlock : words.lessonWarnings.hidden);
      return { has, plays };
    });
  return blocks.flatMap((block) => {
    const range = ranges.find(({ has }) => has(block));
    if (!range || block.type === 'separator' || isSetup(block)) return [block];
    if (block.type === 'gossip') return [{ ...block, isHidden: true }];
    const startsStep = range.plays && (block.type === 'heading' || block.type === 'pause');
    return startsStep ? [{ type: 'separator', line: block.line }] : [];
  });
}

/** @param {Block} block */
export const isSetup = (block) =>
  block.type === 'gossip' && block.code.some(({ text }) => /^(gossip|protocol|nodes) /.test(text));

/**
 * Also returns what `plainText` needs to read them. A footnote or link definition that nothing uses becomes a note.
 * @param {string} source
 * @param {Mistakes} mistakes
 */
export function blocksOf(source, mistakes) {
  const { markdown, images } = splitAttachments(source);
  if (new Blob([markdown]).size > MAX_LESSON_BYTES) throw new Error(words.lessonErrors.size(bytes(MAX_LESSON_BYTES)));
  // Pasted text can contain unusual spaces, which hide Markdown syntax, and controls, which SVG does not allow.
  const cleaned = markdown
    .replace(/\r\n?/g, '\n')
    .replace(/[\ufeff\u200b]|(?![\t\n])\p{Cc}\[[\d;]*m/gu, '')
    .replace(/[\u00a0\u202f\u2009]|(?![\t\n])\p{Cc}/gu, ' ')
    .replace(LONG_SPACE, '$1');
  const { plain, extras, settings } = separate(cleaned, mistakes);
  /** @type {import('./inline.js').Context} */
  const context = { mistakes, links: {}, footnotes: new Map(), settings, images, wantedImages: new Set() };
  /** @type {Map<string, number>} */
  const mentions = new Map();
  for (const [, label] of cleaned.toLowerCase().matchAll(/\[([^[\]]+)\]/g))
    mentions.set(label, (mentions.get(label) ?? 0) + 1);
  const isUsed = (/** @type {string} */ label) => (mentions.get(label.toLowerCase()) ?? 0) > 1;
  let [line, counted] = [1, 0];
  const lines = plain
    .replace(FOOTNOTE, (typed, label, text, offset) => {
      line += lineBreaks(plain.slice(counted, offset));
      counted = offset;
      if (isUsed(`^${label}`)) context.footnotes.set(label, plainText(text, line, context));
      else extras.push({ type: 'note', line, text: text.trim() });
      return typed.replace(/.+/g, '');
    })
    .split('\n');
  // Each piece is read by itself, so that no list or HTML block runs on past a heading, a separator or a code block.
  const cuts = new Set(extras.filter(({ type }) => CUTS.includes(type)).map(({ line }) => line - 1));
  const starts = [...lines.keys()].filter((index) => index === 0 || cuts.has(index) || /^#+\s/.test(lines[index]));
  /** @type {Block[]} */
  const blocks = [];
  for (const [index, start] of starts.entries()) {
    const tokens = lex(lines.slice(start, starts[index + 1]).join('\n'));
    Object.assign(context.links, tokens.links);
    for (const block of located(tokens, start + 1)) {
      if (block.type === 'def' && !isUsed(block.tag)) blocks.push({ type: 'note', line: block.line, text: block.raw });
      else if (block.type !== 'def' && block.type !== 'space') blocks.push(block);
    }
  }
  const all = [...blocks, ...extras.filter(({ type }) => type !== 'break')].sort((a, b) => a.line - b.line);
  return { blocks: withoutHidden(all, mistakes), context };
}

/**
 * Returns the block that names the lesson: its first heading, if that is a `#`, or else the title in the front matter.
 * That title also wins if the deck uses `#` for its slides.
 * @param {Block[]} blocks
 */
export function titleIn(blocks) {
  const front = blocks.find((block) => block.type === 'title' && block.text);
  const headings = blocks.filter((block) => block.type === 'heading');
  const [first] = headings;
  if (first?.depth !== 1) return front;
  if (front?.type !== 'title' || front.text === first.text) return first;
  const followsSetup = blocks.some(({ type, line }) => type === 'gossip' && line < first.line);
  return followsSetup || headings.findLast(({ depth }) => depth === 1) !== first ? front : first;
}
