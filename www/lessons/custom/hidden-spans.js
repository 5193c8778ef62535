/** Cuts hidden spans, links, images and spoilers out of a paragraph, even where they wrap, and makes notes of them. */
import { words } from '../../words/words.js';
import { FENCE, HEADING, NOTE, NOTE_BLOCK } from './syntax.js';
import { hidesContent } from './visibility.js';

/** @import { Cursor } from './cursor.js' */
/** @typedef {{ from: number, to: number, text: string }} Range `text` is what the note says. */

const PARAGRAPH_ENDS = [/^\s*(:::|$)/, FENCE, HEADING, NOTE, NOTE_BLOCK];
const TOKEN = new RegExp(
  [
    /\\.|(?<opens>!?\[)/,
    /(?<closes>\])(?<target>\((?:[^()]|\([^()]*\))*\)(?=\{)|\[[^[\]]*\](?=\{))?/,
    /(?<!`)(?<ticks>`{1,9})(?!`)[^`\n]*\k<ticks>|(?<stars>\*\*?)[^*[\]`]+\k<stars>(?=\{)/,
    /(?<![\w|)])\|\|(?<barred>(?!\s)[^|]+)(?<=\S)\|\|(?![\w|])|(?<=\S )>!(?<spoiler>[^<>]+)!</,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);
const ATTRIBUTES = /\{[^{}]*\}/y;
/** Near a formula or a table's border, double bars may be a norm or an empty cell. */
const OTHER_BARS = /\$|\\[([]|(?<!\|)\|(?!\|)/;

/**
 * Returns whether text between double bars is words or a number, unlike the norm in `||x - y||`.
 * @param {string} text
 */
const isProse = (text) => /\p{L}{3}|^\d|\p{Lo}/u.test(text) && !/[=_^\\+−]| - |\w\(/.test(text);

/**
 * Returns the outermost hidden parts of a paragraph, in order.
 * @param {string} paragraph
 */
function hiddenRangesIn(paragraph) {
  const hasOtherBars = OTHER_BARS.test(paragraph);
  /** @type {Range[]} */
  const ranges = [];
  /** @type {number[]} */
  const open = [];
  for (const { 0: typed, index, groups = {} } of paragraph.matchAll(TOKEN)) {
    const { opens, closes, target, ticks, stars, barred, spoiler } = groups;
    const end = index + typed.length;
    if (opens) open.push(index);
    if (spoiler || (barred && !hasOtherBars && isProse(barred))) {
      ranges.push({ from: index, to: end, text: spoiler ?? barred });
    }
    const from = closes ? open.pop() : index;
    if (from === undefined || !(closes || ticks || stars)) continue;
    ATTRIBUTES.lastIndex = end;
    const [attributes] = ATTRIBUTES.exec(paragraph) ?? [];
    if (!attributes || !hidesContent(attributes)) continue;
    while (ranges[ranges.length - 1]?.from >= from) ranges.pop();
    const text = closes && !target ? paragraph.slice(from, index).replace(/^!?\[/, '') : paragraph.slice(from, end);
    ranges.push({ from, to: end + attributes.length, text });
  }
  return ranges;
}

export class HiddenSpans {
  #cursor;
  /** The index of the last line that has been searched. */
  #searched = -1;

  /** @param {Cursor} cursor */
  constructor(cursor) {
    this.#cursor = cursor;
  }

  /** Reads from the cursor's line to the end of its paragraph. Text after a wrapped span moves up to its first line. */
  read() {
    const cursor = this.#cursor;
    const { lines, index: first, extras, mistakes } = cursor;
    if (first <= this.#searched || !lines[first].trim()) return;
    const endsParagraph = (/** @type {string} */ text) =>
      cursor.endsSlide(text) || PARAGRAPH_ENDS.some((pattern) => pattern.test(text));
    this.#searched = endsParagraph(lines[first]) ? first : cursor.lastBefore(endsParagraph);
    const paragraph = lines.slice(first, this.#searched + 1).join('\n');
    const ranges = hiddenRangesIn(paragraph);
    if (ranges.length === 0) return;
    lines.fill('', first, this.#searched + 1);
    let [position, typedOn, shownOn] = [0, first, first];
    const keep = (/** @type {string} */ text) => {
      for (const [at, part] of text.split('\n').entries()) {
        if (at > 0) [typedOn, shownOn] = [typedOn + 1, typedOn + 1];
        lines[shownOn] += part;
      }
    };
    for (const { from, to, text } of ranges) {
      keep(paragraph.slice(position, from));
      extras.push({ type: 'comment', line: typedOn + 1, text });
      mistakes.warn(typedOn + 1, words.lessonWarnings.folded);
      typedOn += paragraph.slice(from, to).split('\n').length - 1;
      position = to;
    }
    keep(paragraph.slice(position));
  }
}
