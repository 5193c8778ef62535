/**
 * The copy of a Markdown lesson that students get: a list of its slides, each with what it shows and plays. Every field
 * is picked by name from what the parser has found, so the copy has no notes, whatever syntax hid them. Links and saved
 * pages store it, so a change to its types needs a migration. Fields with their default value are left out.
 */
import { STYLES, safeLink, textOf } from './inline.js';
import { withText } from './items.js';
import { dividerOf, layOut } from './layout.js';
import { Mistakes } from './lesson-error.js';
import { nameUntitled, sectionsOf } from './markdown.js';
import { minutesOf } from './outline.js';

/** @import { Section } from './markdown.js' */
/** @import { CopiedItem, CopiedSlide, CopiedText, SourceItem, Span, StudentsCopy } from './types.js' */

/**
 * @param {Span[]} spans
 * @returns {CopiedText}
 */
function copyText(spans) {
  const runs = spans.map(({ text, styles, href, image, isFragment }) => {
    const isPlain = !styles && !href && image === undefined && !isFragment;
    return isPlain ? text : { text, styles, href, image, waits: isFragment };
  });
  const [first = ''] = runs;
  return runs.length <= 1 && typeof first === 'string' ? first : runs;
}

/**
 * The copy comes from a link, so an `href` must be checked, and so must `styles`, which become tag names.
 * @param {CopiedText} copy
 * @returns {Span[]}
 */
function readText(copy) {
  const runs = typeof copy === 'string' ? [copy].filter(Boolean) : copy;
  return runs.map((run) => {
    const { text, styles, href, image, waits } = typeof run === 'string' ? { text: run } : run;
    if (typeof text !== 'string') throw new TypeError('A run of text has no text.');
    const known = styles?.filter((style) => STYLES.includes(style));
    return { text, styles: known, href: href && safeLink(href), image, isFragment: waits };
  });
}

/**
 * @param {SourceItem} item
 * @returns {CopiedItem}
 */
function copyItem(item) {
  const marks = { waits: item.isFragment || undefined, leaves: item.isTransient, quoted: item.isQuote || undefined };
  if (item.type === 'code') return { code: item.text, ...marks };
  if (item.type === 'table') return { table: item.rows.map((row) => row.map(copyText)), align: item.align, ...marks };
  if (item.type === 'images') return { images: copyText(item.spans), ...marks };
  const { spans, marker, depth, level } = item;
  return { marker, text: copyText(spans), indent: depth || undefined, level, ...marks };
}

/**
 * @param {CopiedItem} copy
 * @param {number} line
 * @returns {SourceItem}
 */
function readItem(copy, line) {
  const common = { line, isFragment: copy.waits, isTransient: copy.leaves, isQuote: copy.quoted };
  if ('code' in copy) return { type: 'code', text: String(copy.code), ...common };
  if ('images' in copy) return withText({ type: 'images', spans: readText(copy.images), ...common });
  if ('table' in copy) {
    return withText({ type: 'table', rows: copy.table.map((row) => row.map(readText)), align: copy.align, ...common });
  }
  const { text, marker, indent = 0, level } = copy;
  const listed = marker !== undefined && { marker, depth: indent };
  return withText({ type: level ? 'heading' : 'text', spans: readText(text), level, ...listed, ...common });
}

/**
 * A Python program keeps its comments, because the code view shows them.
 * @param {{ text: string }} source A line of a `gossip` block.
 */
const withoutComment = ({ text }) => (text.startsWith('|') ? text : text.split('#')[0].trimEnd());

/**
 * @template Entry
 * @param {Entry[]} list
 */
const unlessEmpty = (list) => (list.length > 0 ? list : undefined);

/**
 * @param {Section} section
 * @returns {CopiedSlide}
 */
function copySlide(section) {
  const { heading, follows, startsSlide, standsAlone, items, code, options } = section;
  const divider = dividerOf(section);
  return {
    title: heading.depth === undefined ? undefined : copyText(heading.spans),
    level: heading.depth === 2 ? undefined : heading.depth,
    break: follows === 'pause' ? 'pause' : startsSlide ? 'slide' : undefined,
    alone: standsAlone || undefined,
    waits: heading.isFragment,
    leaves: heading.isTransient,
    show: unlessEmpty(items.filter(({ line }) => line < divider).map(copyItem)),
    run: unlessEmpty(code)?.map(withoutComment).filter(Boolean).join('\n'),
    answers: unlessEmpty(options)?.map(({ text }) => text),
    correct: unlessEmpty(options)?.findIndex(({ correct }) => correct),
    showAfter: unlessEmpty(items.filter(({ line }) => line > divider).map(copyItem)),
  };
}

/**
 * The lines only order a slide's parts: what it shows, what it plays, and what it shows afterward.
 * @param {CopiedSlide} slide
 * @returns {Section}
 */
function readSlide(slide) {
  const { title, level = 2, show = [], run, answers = [], showAfter = [] } = slide;
  const spans = readText(title ?? '');
  const depth = title === undefined ? undefined : level;
  /** @type {Section['follows']} */
  let follows;
  if (title === undefined && slide.break) follows = slide.break === 'pause' ? 'pause' : 'separator';
  else if (!slide.break && level > 2) follows = 'subheading';
  return {
    heading: { text: textOf(spans), spans, depth, isFragment: slide.waits, isTransient: slide.leaves, line: 1 },
    follows,
    startsSlide: slide.break !== undefined,
    standsAlone: slide.alone,
    items: [...show.map((item) => readItem(item, 1)), ...showAfter.map((item) => readItem(item, 3))],
    notes: [],
    code: run?.split('\n').map((text) => ({ text, line: 2 })) ?? [],
    options: answers.map((text, index) => ({ text: String(text), correct: index === slide.correct, line: 2 })),
  };
}

/**
 * @param {Section[]} sections
 * @param {number} minutes
 * @returns {StudentsCopy}
 */
function copyOf(sections, minutes) {
  // Besides finding the goal, this settles which items wait and which slides stand alone.
  const { showsTitle } = layOut(sections, new Mistakes());
  if (!showsTitle) sections[0].items = [];
  return JSON.parse(JSON.stringify({ minutes, slides: sections.map(copySlide) }));
}

/** @param {string} markdown */
export const studentsCopy = (markdown) => copyOf(sectionsOf(markdown, new Mistakes()).sections, minutesOf(markdown));

/** @param {StudentsCopy} copy */
export function sectionsIn({ slides }) {
  const sections = slides.map(readSlide);
  nameUntitled(sections);
  return sections;
}

/**
 * Checks a stored copy, and migrates one of release 0.2.13, which held the parser's sections. Throws for any other shape.
 * @param {StudentsCopy | { minutes: number, sections: Omit<Section, 'notes'>[] }} stored Parsed JSON.
 * @returns {StudentsCopy}
 */
export function readCopy(stored) {
  if (typeof stored.minutes !== 'number') throw new TypeError('A copy has no length.');
  const withNotes = (/** @type {Omit<Section, 'notes'>} */ section) => ({ ...section, notes: [] });
  const copy = 'sections' in stored ? copyOf(stored.sections.map(withNotes), stored.minutes) : stored;
  sectionsIn(copy);
  return copy;
}
