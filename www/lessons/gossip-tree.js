/** Who sent the update to whom, one row per round or hop, with the running total of informed nodes beside each row. */
import { hierarchy, tree as treeLayout } from '../vendor/d3-hierarchy-3.1.3.js';
import { nothing } from '../vendor/lit-html-3.3.3.js';
import { arrowColor } from '../views/marks.js';
import { arrow, COLOR, circle, disc, label, NARROW, toward } from '../views/shapes.js';
import { words } from '../words/words.js';
import { knows } from './reading.js';

/** @typedef {{ node: number, at: number, round: number, duplicate: boolean, children: Branch[] }} Branch */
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
const DUPLICATE = { fill: COLOR.paper, stroke: COLOR.edge, width: 2 };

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
 * Moves each node's duplicates to the middle of its children, so that their arrows pass no informed node.
 * @param {Branch} branch
 */
function centerDuplicates({ children }) {
  const informed = children.filter(({ duplicate }) => !duplicate);
  return informed.toSpliced(Math.ceil(informed.length / 2), 0, ...children.filter(({ duplicate }) => duplicate));
}

/**
 * Spreads a tree over a width. `spacing` is the least distance between two full-size nodes of one row.
 * @param {Branch} data
 * @param {number} width
 * @param {boolean} isNarrow
 */
function layOut(data, width, isNarrow) {
  const isDense = hierarchy(data).leaves().length > MAX_FULL_SIZE_LEAVES;
  const unplaced = isDense ? hierarchy(data, centerDuplicates) : hierarchy(data);
  const sizeOf = (/** @type {Branch} */ { duplicate }) => (duplicate && isDense ? SHRUNK : 1);
  /** @type {(a: { data: Branch }, b: { data: Branch }) => number} */
  const separation = (a, b) => (sizeOf(a.data) + sizeOf(b.data)) / 2;
  /** @type {import('../vendor/d3-hierarchy-3.1.3.js').TreeLayout<Branch>} */
  const layout = treeLayout();
  const root = layout.size([width, 1]).separation(separation)(unplaced);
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
    const isByRound = root.descendants().every(({ data, depth }) => data.round - tree.root.round === depth);
    const rowName = isByRound ? words.stage.round : words.stage.hop;
    const shown = root.descendants().filter(({ data, depth }) => depth === 0 || data.at <= now);
    const informed = updates > 0 ? shown.filter(({ data }) => !data.duplicate) : [];
    const rows = [...new Set(shown.map(({ depth }) => depth))];
    const totals = rows.map((row) => informed.filter(({ depth }) => depth <= row).length);
    const duplicates = shown.filter(({ data }) => data.duplicate).length;
    const vertices = shown.map((vertex) => {
      const { parent, data } = vertex;
      const own = radius * sizeOf(data);
      const style = { color: arrowColor(data.duplicate ? 'routine' : 'news'), width: data.duplicate ? 2 : 4 };
      const number = label(vertex.x, vertex.y, own > 14 ? data.node : '', { color: COLOR.soft, anchor: 'middle' });
      return [
        parent ? arrow(toward(parent, vertex, radius), toward(vertex, parent, own + 2), style) : nothing,
        data.duplicate
          ? [circle(vertex, own, DUPLICATE), number]
          : disc(vertex, own, { node: data.node, status: updates > 0 ? 'current' : 'neutral' }),
      ];
    });
    // A phone has no room for a column of row labels, so they go below the totals.
    const drawRowName = (/** @type {number} */ row) =>
      label(left ? 0 : width, rowY(row) + (left ? 0 : LINE - 2), rowName(row), {
        color: COLOR.soft,
        anchor: left ? 'start' : 'end',
      });
    const key = [
      circle({ x: 12, y: height - 14 }, 9, DUPLICATE),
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
