/** Who sent the update to whom, one row per round, with the running total of informed nodes beside each row. */
import { hierarchy, tree as treeLayout } from '../vendor/d3-hierarchy-3.1.3.js';
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { arrowColor } from '../views/marks.js';
import { arrow, COLOR, circle, disc, label, NARROW, path, STATUS_STYLE, toward } from '../views/shapes.js';
import { words } from '../words/words.js';
import { knows } from './reading.js';

/** @typedef {{ node: number, at: number, round: number, duplicate: boolean, children: Branch[] }} Branch */
/** @typedef {Branch & { isStem?: boolean }} Place A stem continues a node that sends again in a later round. */
/**
 * `missed` lines up the nodes that the update never reached, once it has stopped.
 * @typedef {import('../views/types.js').BaseSpec & { data: ReturnType<typeof treeOf>, missed?: boolean }} TreeSpec
 */

/** With more leaves than this, duplicates shrink so that the informed nodes stay legible. */
const MAX_FULL_SIZE_LEAVES = 16;
const SHRUNK = 0.35;
const LINE = 32;
const SIDE = 76;
/** The height of a row that has room for its name below its total. */
const MIN_STACKED_PITCH = 58;
/**
 * A duplicate is a faded informed node, since its receiver has the update.
 * @type {(center: import('../views/shapes.js').Point, radius: number) => unknown}
 */
const faded = (center, radius) => svg`<g fill-opacity="0.35">${circle(center, radius, STATUS_STYLE.current)}</g>`;

/**
 * Returns the tree of a run that has one update. A duplicate message is a leaf.
 * @param {import('./types.js').Moment} moment
 */
export function treeOf(moment) {
  const { frame, deliveries, at: end } = moment;
  /** @type {(node: number, at: number, duplicate: boolean) => Branch} */
  const branch = (node, at, duplicate) => ({
    node,
    at,
    round: Math.ceil(at / frame.interval),
    duplicate,
    children: deliveries
      .filter(({ from }) => from === node && !duplicate)
      .sort((a, b) => a.at - b.at || a.to - b.to)
      .map(({ to, at }) => branch(to, at, frame.parent[to - 1] !== node || frame.heard_at[to - 1] !== at)),
  });
  const writer = frame.heard_at.findIndex((at, i) => at >= 0 && frame.parent[i] === 0);
  const unreached = Array.from({ length: frame.nodes }, (_, i) => i + 1).filter((node) => !knows(moment, node));
  return { root: branch(writer + 1, frame.heard_at[writer], false), unreached, end };
}

/**
 * Returns the next round's messages, and between them a stem that leads to those of later rounds.
 * @param {Place} place
 * @returns {Place[]}
 */
function nextRow({ node, round, children }) {
  const next = children.filter((child) => child.round <= round + 1);
  const later = children.slice(next.length);
  if (later.length === 0) return next;
  const duplicate = later.every((child) => child.duplicate);
  const stem = { node, at: later[0].at, round: round + 1, duplicate, children: later, isStem: true };
  return next.toSpliced(Math.ceil(next.length / 2), 0, stem);
}

/**
 * Spreads a tree over a width. `spacing` is the least distance between two full-size nodes of one row.
 * @param {Branch} data
 * @param {number} width
 * @param {boolean} isNarrow
 */
function layOut(data, width, isNarrow) {
  const isDense = hierarchy(data).leaves().length > MAX_FULL_SIZE_LEAVES;
  const sizeOf = (/** @type {Place} */ { duplicate, isStem }) => (isStem || (duplicate && isDense) ? SHRUNK : 1);
  /** @type {(a: { data: Branch }, b: { data: Branch }) => number} */
  const separation = (a, b) => (sizeOf(a.data) + sizeOf(b.data)) / 2;
  /** @type {import('../vendor/d3-hierarchy-3.1.3.js').TreeLayout<Place>} */
  const layout = treeLayout();
  const root = layout.size([width, 1]).separation(separation)(hierarchy(data, nextRow));
  // A tidy tree leaves gaps. Without them, a phone has room for the nodes' numbers.
  for (let depth = 0; isDense && isNarrow && depth <= root.height; depth += 1) {
    const row = root.descendants().filter((vertex) => vertex.depth === depth);
    const sizeOfFirst = (/** @type {number} */ n) => row.slice(0, n).reduce((sum, one) => sum + sizeOf(one.data), 0);
    for (const [i, vertex] of row.entries()) {
      vertex.x = (width * (sizeOfFirst(i) + sizeOf(vertex.data) / 2)) / sizeOfFirst(row.length);
    }
  }
  const gaps = root.descendants().map((a, i, all) => {
    const b = all[i + 1];
    return b?.depth === a.depth ? (b.x - a.x) / separation(a, b) : width;
  });
  return { root, sizeOf, spacing: Math.min(...gaps) };
}

/**
 * @param {number[]} nodes
 * @param {number} right
 * @param {number} bottom
 */
function drawUnreached(nodes, right, bottom) {
  const pitch = Math.min(46, right / nodes.length);
  return [
    nodes.map((node, i) =>
      disc({ x: right - (nodes.length - i - 0.5) * pitch, y: bottom - 54 }, 0.44 * pitch, { node }),
    ),
    label(right, bottom - 14, words.figures.unreached(nodes.length), { weight: 700, anchor: 'end' }),
  ];
}

/** @type {import('../views/types.js').ViewKind<TreeSpec, import('../engine/types.js').Frame>} */
export const treeView = {
  load: async ({ run }) => run.shown,
  draw({ now, updates }, { data: tree, missed }, { width, height }) {
    const text = words.figures;
    const left = width < NARROW ? 0 : SIDE + 8;
    const { root, sizeOf, spacing } = layOut(tree.root, width - left - SIDE, width < NARROW);
    const pitch = (height - 2 * LINE - (missed ? 44 : 0)) / (root.height + 1);
    const radius = Math.min(0.32 * pitch, 0.45 * spacing, 44);
    const rowY = (/** @type {number} */ depth) => LINE + (depth + 0.5) * pitch;
    for (const vertex of root) Object.assign(vertex, { x: left + vertex.x, y: rowY(vertex.depth) });
    const shown = root.descendants().filter(({ data, depth }) => depth === 0 || data.at <= now);
    const copies = shown.filter(({ data }) => !data.isStem);
    const informed = updates > 0 ? copies.filter(({ data }) => !data.duplicate) : [];
    const rows = [...new Set(shown.map(({ depth }) => depth))];
    const totals = rows.map((row) => informed.filter(({ depth }) => depth <= row).length);
    const duplicates = copies.filter(({ data }) => data.duplicate).length;
    const vertices = shown.map((vertex) => {
      const { parent, data } = vertex;
      const own = radius * sizeOf(data);
      const style = { color: arrowColor(data.duplicate ? 'routine' : 'news'), width: data.duplicate ? 2 : 4 };
      const from = parent && toward(parent, vertex, parent.data.isStem ? 0 : radius);
      if (from && data.isStem) return path(`M${from.x} ${from.y}L${vertex.x} ${vertex.y}`, style);
      const number = label(vertex.x, vertex.y, own > 14 ? data.node : '', { anchor: 'middle' });
      return [
        from ? arrow(from, toward(vertex, from, own + 2), style) : nothing,
        data.duplicate
          ? [faded(vertex, own), number]
          : disc(vertex, own, { node: data.node, status: updates > 0 ? 'current' : 'neutral' }),
      ];
    });
    // A phone has no room for a column of row labels, so they go below the totals.
    const drawRowName = (/** @type {number} */ row) =>
      label(left ? 0 : width, rowY(row) + (left ? 0 : LINE - 2), words.stage.round(row), {
        color: COLOR.soft,
        anchor: left ? 'start' : 'end',
      });
    const key = [
      faded({ x: 12, y: height - 14 }, 9),
      label(30, height - 14, text.duplicates(duplicates), { weight: 700 }),
    ];
    return {
      title: text.informed,
      description: `${text.columns(totals)}. ${text.duplicates(duplicates)}.`,
      body: [
        label(width, LINE / 2, text.informed, { color: COLOR.soft, anchor: 'end' }),
        left > 0 || pitch >= MIN_STACKED_PITCH ? rows.slice(1).map(drawRowName) : nothing,
        totals.map((total, row) => label(width, rowY(row), total, { size: 38, weight: 700, anchor: 'end' })),
        vertices,
        duplicates > 0 ? key : nothing,
        missed && now >= tree.end ? drawUnreached(tree.unreached, left ? width - SIDE : width, height) : nothing,
      ],
    };
  },
};
