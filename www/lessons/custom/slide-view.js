/** Builds the elements of a slide from its items, in the largest type that fits. */
import { el } from '../../ui/dom.js';
import { imageUrl } from '../../views/slides/image-store.js';
import { isRightToLeft } from './inline.js';

/** @import { Item, Span, TextItem } from './types.js' */
/** @typedef {(text: string) => string} Fill Replaces the metrics in a text. */

/** Multiples of the board's type size, from the largest. If a slide does not fit at the smallest, it scrolls. */
const SCALES = [1.4, 1.25, 1.1, 1, 0.9, 0.8, 0.7, 0.6];
const MIN_SIZE_PX = 14;
/** Code and tables shrink to this multiple of the board's type size to keep their lines whole. Below it, they wrap. */
const MIN_UNWRAPPED_SCALE = 0.55;
const MIN_UNWRAPPED_PX = 13;
const HEADING_TAGS = /** @type {const} */ (['h2', 'h3', 'h4']);

/**
 * The word joiners that protect braces from `fill` would end up in copied code.
 * @param {Span} span
 * @param {Fill} fill
 */
function spanElement({ text, styles = [], href, image }, fill) {
  const shown = fill(text).replaceAll('\u2028', '\n').replaceAll('\u2060', '');
  const src = image && imageUrl(image);
  /** @type {HTMLElement | string} */
  let node = shown;
  if (src) node = el('img', { src, alt: shown, draggable: false });
  else if (image !== undefined) node = el('span', { className: 'missing-image', dir: 'auto' }, shown);
  for (const style of styles) node = el(style, {}, node);
  return href ? el('a', { href, target: '_blank', rel: 'noopener noreferrer' }, node) : node;
}

/**
 * @param {Span[]} spans
 * @param {Fill} fill
 */
const content = (spans, fill) => spans.map((span) => spanElement(span, fill));

/**
 * @param {TextItem} item
 * @param {Fill} fill
 * @param {number[]} levels Those of the slide's headings, in ascending order.
 */
function textElement({ type, spans, marker, depth = 0, level = 0 }, fill, levels) {
  // The caption already announces a title.
  if (type === 'title') return el('p', { className: 'slide-title', 'aria-hidden': true }, ...content(spans, fill));
  const tag = type === 'heading' ? (HEADING_TAGS[levels.indexOf(level)] ?? 'h4') : 'p';
  if (marker === undefined) return el(tag, {}, ...content(spans, fill));
  const item = el(
    'p',
    { className: 'list-item', role: 'listitem', 'aria-level': depth + 1 },
    el('span', { className: 'marker', 'aria-hidden': marker === '•' }, marker),
    el('span', {}, ...content(spans, fill)),
  );
  item.style.marginInlineStart = `${1.5 * Math.min(depth, 5)}em`;
  return item;
}

/**
 * @param {import('./types.js').TableItem} table
 * @param {Fill} fill
 */
function tableElement({ rows: [header, ...body], align }, fill) {
  const rowOf = (/** @type {Span[][]} */ cells, /** @type {'th' | 'td'} */ tag) =>
    el('tr', {}, ...cells.map((cell, index) => el(tag, { className: align[index] ?? '' }, ...content(cell, fill))));
  const head = header.some((cell) => cell.length > 0) ? [el('thead', {}, rowOf(header, 'th'))] : [];
  return el('table', {}, ...head, el('tbody', {}, ...body.map((row) => rowOf(row, 'td'))));
}

/**
 * @param {Item} item
 * @param {Fill} fill
 * @param {number[]} levels
 */
function itemElement(item, fill, levels) {
  if (item.type === 'code') return el('pre', {}, el('code', {}, item.text));
  if (item.type === 'table') return tableElement(item, fill);
  if (item.type === 'images') return el('div', { className: 'images' }, ...content(item.spans, fill));
  return textElement(item, fill, levels);
}

/**
 * Limits the type size of a listing or a table to the largest at which it fits the slide's width, so that it does not
 * shrink the text around it. If that would be too small to read, its long lines or words wrap instead.
 * @param {HTMLElement} element A `<pre>` or a `<table>` on the page.
 * @param {number} width In pixels.
 * @param {number} minSize In pixels.
 */
function fitWidth(element, width, minSize) {
  const isCode = element.matches('pre');
  element.style.cssText = `font-size: ${minSize}px; max-width: none; width: ${isCode ? 'max' : 'min'}-content`;
  const size = Math.floor((minSize * width) / (element.offsetWidth + 2));
  element.style.cssText = size >= minSize ? `--max-size: ${size}px` : '';
  element.classList.toggle('breaks-words', !isCode && size < minSize);
}

/**
 * Puts each run of list items into a list.
 * @param {HTMLElement[]} elements
 */
function withLists(elements) {
  /** @type {HTMLElement[]} */
  const grouped = [];
  for (const element of elements) {
    const isItem = element.matches('.list-item');
    if (isItem && !grouped.at(-1)?.matches('.list')) grouped.push(el('div', { className: 'list', role: 'list' }));
    if (isItem) grouped[grouped.length - 1].append(element);
    else grouped.push(element);
  }
  return grouped;
}

/**
 * @param {Item[]} items
 * @param {Fill} fill
 */
function itemElements(items, fill) {
  const isSlideRightToLeft = isRightToLeft(items.map(({ type, text }) => (type === 'code' ? '' : text)).join(' '));
  const levels = [...new Set(items.flatMap((item) => (item.type === 'heading' ? (item.level ?? 0) : [])))].sort();
  return items.map((item) => {
    const element = itemElement(item, fill, levels);
    element.dir = item.type !== 'code' && (isSlideRightToLeft || isRightToLeft(item.text)) ? 'rtl' : 'ltr';
    element.classList.toggle('quote', item.isQuote === true);
    return element;
  });
}

/**
 * Returns a slide's items for a handout, which styles them itself.
 * @param {Item[]} items
 * @param {Fill} fill
 */
export const printedSlide = (items, fill) => el('div', { className: 'slide' }, ...withLists(itemElements(items, fill)));

/**
 * `upcoming` has the fragments that later steps add. Their room is kept free, so that nothing moves when they appear.
 * @param {{ items: Item[], upcoming?: Item[] }} slide
 * @param {Fill} fill
 * @param {{ width: number, height: number, em: number }} size In pixels.
 */
export function slideElement({ items, upcoming = [] }, fill, { width, height, em }) {
  const all = [...items, ...upcoming];
  const elements = itemElements(all, fill);
  const slide = el('div', { className: 'lesson-text' }, ...elements);
  const isOutline = all.every(({ type }) => type === 'heading');
  slide.classList.toggle('outline', isOutline);
  // It is measured here, since its host may not be on the page yet.
  slide.style.cssText = `position: fixed; visibility: hidden; width: ${width}px; height: ${height}px`;
  document.body.append(slide);
  const overflows = () => slide.scrollHeight > slide.clientHeight + 1 || slide.scrollWidth > slide.clientWidth + 1;
  const minSize = Math.max(MIN_UNWRAPPED_PX, em * MIN_UNWRAPPED_SCALE);
  for (const element of elements) if (element.matches('pre, table')) fitWidth(element, width, minSize);
  const hasImage = slide.querySelector('.images img') !== null;
  const sizes = SCALES.filter((scale) => !hasImage || scale <= 1).map((scale) => Math.max(MIN_SIZE_PX, em * scale));
  for (const size of sizes) {
    slide.style.fontSize = `${size}px`;
    if (!overflows()) break;
  }
  if (overflows()) slide.tabIndex = 0;
  const gaps = elements
    .slice(items.length)
    .map(({ offsetHeight }) => el('div', { style: `height: ${offsetHeight}px` }));
  slide.replaceChildren(...withLists(elements.slice(0, items.length)), ...gaps);
  slide.remove();
  slide.style.cssText = `font-size: ${slide.style.fontSize}; height: ${height}px`;
  return slide;
}
