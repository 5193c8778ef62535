/** Finds the parts of a slide that wait for a press. */
import { markFrames } from './frames.js';
import { withText } from './items.js';

/** @import { Block } from './blocks.js' */
/** @import { Section } from './markdown.js' */
/** @import { SourceItem, Span } from './types.js' */

/**
 * Marks the item that each fragment in `blocks` names.
 * @param {Section[]} sections
 * @param {Block[]} blocks
 */
export function markFragments(sections, blocks) {
  const all = sections.flatMap(({ heading, items }) => [...(heading.text ? [heading] : []), ...items]);
  const isListed = (/** @type {object} */ item) => 'marker' in item;
  const separators = blocks.filter(({ type }) => type === 'separator');
  const lines = all.sort((a, b) => a.line - b.line).map(({ line }) => line);
  /** The index of the first item from each one on that is in a list. */
  const nextListed = [all.length];
  for (let index = all.length - 1; index >= 0; index -= 1) {
    nextListed.push(isListed(all[index]) ? index : nextListed[nextListed.length - 1]);
  }
  nextListed.reverse();
  /** The items that lie within more than one fragment, such as a fragment inside another. */
  const nested = new Set();
  const mark = (/** @type {(typeof all)[number]} */ item) => {
    if (item.isFragment) nested.add(item);
    item.isFragment = true;
  };
  // The blocks are in the order of their lines, so these indexes only grow.
  let [below, previous, after, slide, markedUpTo] = [0, 0, 0, 0, 0];
  for (const block of blocks) {
    if (block.type !== 'fragment') continue;
    const { line, target } = block;
    while (lines[below] < line) below += 1;
    while (lines[after] <= line) after += 1;
    while (lines[previous] < lines[after - 1]) previous += 1;
    while (separators[slide]?.line <= line) slide += 1;
    const isOnSlide = (/** @type {number} */ index) => lines[index] < (separators[slide]?.line ?? Infinity);
    if (target === 'previous') {
      if (after > 0) mark(all[previous]);
    } else if (target === 'list' && isOnSlide(nextListed[below])) {
      markedUpTo = Math.max(markedUpTo, nextListed[below]);
      for (; isOnSlide(markedUpTo) && isListed(all[markedUpTo]); markedUpTo += 1) mark(all[markedUpTo]);
    } else if (isOnSlide(below)) mark(all[below]);
  }
  markFrames(all, blocks, nested);
}

/**
 * Returns an item once for each press, with one more of the fragments within it each time.
 * @param {SourceItem} item
 * @returns {SourceItem[]}
 */
export function stagesOf(item) {
  if (item.type === 'code') return [item];
  /** @type {Map<Span, number>} */
  const presses = new Map();
  let count = 0;
  for (const spans of item.type === 'table' ? item.rows.flat() : [item.spans]) {
    for (const [index, span] of spans.entries()) {
      if (span.isFragment && !spans[index - 1]?.isFragment) count += 1;
      if (span.isFragment) presses.set(span, count);
    }
  }
  if (count === 0) return [item];
  const stages = Array.from({ length: count + 1 }, (_, press) => {
    const shown = (/** @type {Span[]} */ spans) => spans.filter((span) => (presses.get(span) ?? 0) <= press);
    const isPartial = press < count;
    if (item.type !== 'table') return withText({ ...item, isPartial, spans: shown(item.spans) });
    return withText({ ...item, isPartial, rows: item.rows.map((row) => row.map(shown)) });
  });
  return stages[0].text ? stages : [{ ...stages[1], isFragment: true }, ...stages.slice(2)];
}
