/** Who sent the update to whom, one row per round or hop, with the running total of informed nodes beside each row. */
import { hierarchy, tree as treeLayout } from '../../vendor/d3-hierarchy-3.1.3.js';
import { html, nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { arrowColor } from '../../views/marks.js';
import { arrow, toward } from '../../views/shapes.js';
import { words } from '../../words/words.js';
import { knows } from '../reading.js';
import { idealTree, realTree } from './tree-data.js';

/** @import { Branch } from './tree-data.js' */

/** With more leaves than this, duplicates shrink so that the informed nodes stay legible. */
const MAX_FULL_SIZE_LEAVES = 16;
const SHRUNK = 0.35;
/** In ems. A narrower tree needs all of its width. */
const MIN_WIDTH_FOR_ROW_NAMES = 28;

/** @type {import('../types.js').Figure<'tree'>} */
export function tree({ step, cast, ideal = false, preview = false, missed = false }, { track, app }) {
  const moment = track.takes[cast ?? track.cast][step];
  const { nodes } = moment.frame;
  const data = ideal ? idealTree(nodes, Number(track.setup().knobs.fanout)) : realTree(moment);
  const unreached = Array.from({ length: missed ? nodes : 0 }, (_, i) => i + 1).filter((node) => !knows(moment, node));

  return ({ width, height, em }) => {
    const text = words.figures;
    const left = width > MIN_WIDTH_FOR_ROW_NAMES * em ? 4 * em : 0;
    const { root, sizeOf, spacing } = layOut(data, width - left - 3.6 * em);
    const footer = (ideal && height < 15 * em ? 0 : 1.6) * em + (missed ? 2 * em : 0);
    const pitch = (height - 1.6 * em - footer) / (root.height + 1);
    const radius = Math.min(0.32 * pitch, 0.45 * spacing, 2.2 * em);
    const rowY = (/** @type {number} */ depth) => 1.6 * em + (depth + 0.5) * pitch;
    for (const vertex of root) Object.assign(vertex, { x: left + vertex.x, y: rowY(vertex.depth) });
    const isByRound = root.descendants().every((vertex) => vertex.data.round - data.round === vertex.depth);
    const rowName = isByRound ? words.stage.round : words.stage.hop;
    const isOver = preview || app.run.shown.now >= moment.at;
    const round = isOver ? Infinity : Math.floor(app.run.shown.round);
    const shown = root.descendants().filter(({ data }) => data.round <= round && !(preview && data.duplicate));
    const informed = shown.filter((vertex) => !vertex.data.duplicate);
    const rows = [...new Set(shown.map(({ depth }) => depth))];
    const totals = rows.map((row) => informed.filter(({ depth }) => depth <= row).length);
    const vertices = shown.map((vertex) => {
      const { parent, data } = vertex;
      const own = radius * sizeOf(data);
      const style = { color: arrowColor(data.duplicate ? 'routine' : 'news'), width: data.duplicate ? 2 : 4 };
      return svg`${parent ? arrow(toward(parent, vertex, radius), toward(vertex, parent, own + 2), style) : nothing}
        ${disc(data.node, data.duplicate ? 'duplicate' : 'current', { x: vertex.x, y: vertex.y, radius: own }, em)}`;
    });
    const title = ideal || preview ? text.idealTree : text.realTree;
    const duplicates = shown.length - informed.length;
    const key = svg`<circle class="duplicate" cx=${0.6 * em} cy=${height - 0.7 * em} r=${0.5 * em} />
      <text class="strong" x=${1.5 * em} y=${height - 0.35 * em}>${text.duplicates(duplicates)}</text>`;
    return html`<svg role="img" aria-label="${title}. ${text.columns(totals)}. ${text.duplicates(duplicates)}">
      <text class="title" y=${1.1 * em}>${title}</text><text class="soft end" x=${width} y=${1.1 * em}>${text.informed}</text>
      ${rows.slice(1).map((row) => (left ? svg`<text class="soft" y=${rowY(row)} dy="0.35em">${rowName(row)}</text>` : nothing))}
      ${totals.map((total, row) => svg`<text class="large end" x=${width} y=${rowY(row)} dy="0.35em">${total}</text>`)}
      ${vertices}${duplicates > 0 ? key : nothing}
      ${missed && isOver ? drawUnreached(unreached, { width, height, em }) : nothing}</svg>`;
  };
}

/**
 * Spreads a tree over a width. `spacing` is the least distance between two full-size nodes of one row.
 * @param {Branch} data
 * @param {number} width
 */
function layOut(data, width) {
  const unplaced = hierarchy(data);
  const isDense = unplaced.leaves().length > MAX_FULL_SIZE_LEAVES;
  const sizeOf = (/** @type {Branch} */ { duplicate }) => (duplicate && isDense ? SHRUNK : 1);
  /** @type {(a: { data: Branch }, b: { data: Branch }) => number} */
  const separation = (a, b) => (sizeOf(a.data) + sizeOf(b.data)) / 2;
  /** @type {import('../../vendor/d3-hierarchy-3.1.3.js').TreeLayout<Branch>} */
  const layout = treeLayout();
  const root = layout.size([width, 1]).separation(separation)(unplaced);
  const gaps = root.descendants().map((a, i, all) => {
    const b = all[i + 1];
    return b?.depth === a.depth ? (b.x - a.x) / separation(a, b) : width;
  });
  return { root, sizeOf, spacing: Math.min(...gaps) };
}

/**
 * @param {number} node
 * @param {'current' | 'duplicate' | 'stale'} look
 * @param {{ x: number, y: number, radius: number }} place
 * @param {number} em
 */
function disc(node, look, { x, y, radius }, em) {
  const name = svg`<text class="on-disc" x=${x} y=${y} font-size=${Math.max(em, radius)}>${node}</text>`;
  return svg`<circle class=${look} cx=${x} cy=${y} r=${radius} />${radius > 0.6 * em ? name : nothing}`;
}

/**
 * Lines up the nodes that never got the update, at the bottom right, clear of the totals.
 * @param {number[]} nodes
 * @param {import('../types.js').Size} size
 */
function drawUnreached(nodes, { width, height, em }) {
  const right = width > MIN_WIDTH_FOR_ROW_NAMES * em ? width - 3.6 * em : width;
  const pitch = Math.min(2.3 * em, right / nodes.length);
  const place = (/** @type {number} */ i) => ({
    x: right - (nodes.length - i - 0.5) * pitch,
    y: height - 2.6 * em,
    radius: 0.44 * pitch,
  });
  return svg`${nodes.map((node, i) => disc(node, 'stale', place(i), em))}
    <text class="strong end" x=${right} y=${height - 0.35 * em}>${words.figures.unreached(nodes.length)}</text>`;
}
