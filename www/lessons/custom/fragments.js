/** Finds the parts of a slide that wait for a press. */
import { textOf } from './inline.js';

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
  for (const block of blocks) {
    if (block.type !== 'fragment') continue;
    const { line, target } = block;
    const slideEnd = blocks.find((other) => other.type === 'separator' && other.line > line)?.line ?? Infinity;
    const below = all.filter((item) => item.line >= line && item.line < slideEnd);
    const list = below.slice(Math.max(0, below.findIndex(isListed)));
    const listEnd = list.findIndex((item) => !isListed(item));
    const previousLine = all.findLast((item) => item.line <= line)?.line;
    const targets = {
      previous: [all.find((item) => item.line === previousLine)],
      next: [below[0]],
      list: listEnd === 0 ? [below[0]] : list.slice(0, listEnd < 0 ? undefined : listEnd),
    };
    for (const item of targets[target]) if (item) item.isFragment = true;
  }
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
    if (item.type !== 'table') return { ...item, spans: shown(item.spans), text: textOf(shown(item.spans)) };
    const rows = item.rows.map((row) => row.map(shown));
    return { ...item, rows, text: rows.map((row) => row.map(textOf).join(' | ')).join('\n') };
  });
  return stages[0].text ? stages : [{ ...stages[1], isFragment: true }, ...stages.slice(2)];
}
