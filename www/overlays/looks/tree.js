/** Who told whom: each node below the one that told it first, as long as there is room; then in bands, one per generation. */
import { emptyLayout } from '../../stage/layout/layout.js';
import { words } from '../../words/words.js';
import { LETTER, MOST_BANDS, nameSize, placeBands } from './rounds.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { Layout, Size } from '../../stage/layout/layout.js' */
/** Generation of each node from 1 (0 = has not heard), its children, and where it all began. @typedef {{ depth: Uint16Array, children: number[][], roots: number[] }} Family */

/** A tree of more has no room for its twigs. */
const MOST_NODES = 120;
const RADIUS_MAX = 92;
const MARGIN = 0.02;

/** @param {Frame} frame @param {Size} size @returns {Layout} */
export function placeTree(frame, size) {
  const family = familyOf(frame);
  if (frame.nodes > MOST_NODES) return placeBands(generations(frame.nodes, family), frame.nodes, size);
  const { depth, children, roots } = family;
  const layout = emptyLayout(frame.nodes);
  const untold = [...depth.keys()].filter((i) => depth[i] === 0);
  const label = untold.length > 0 ? nameSize(size) : 0;
  const deepest = depth.reduce((most, one) => Math.max(most, one), 0);
  const leaves = depth.reduce((sum, one, i) => sum + (one > 0 && children[i].length === 0 ? 1 : 0), 0);
  const inset = MARGIN * size.width;
  const wide = size.width - 2 * inset;
  const high = (size.height - 2 * label) / Math.max(2, deepest + (untold.length > 0 ? 1 : 0));
  layout.pitch = Math.min(wide / Math.max(leaves, untold.length, 1), high, 2.6 * RADIUS_MAX);
  layout.radius = layout.pitch * 0.36;
  let leaf = 0;
  /** @param {number} i @returns {number} */
  const spread = (i) => {
    const below = children[i].map(spread);
    layout.y[i] = high * (depth[i] - 0.5);
    layout.x[i] = below.length > 0 ? (below[0] + below[below.length - 1]) / 2 : inset + (wide * (leaf++ + 0.5)) / leaves;
    return layout.x[i];
  };
  roots.forEach(spread);
  if (untold.length > 0) placeUntold(layout, untold, { left: inset, top: deepest * high + 2 * label, high, label });
  return layout;
}

/** Whom nobody told stands apart, under a name: in a line below the tree it would pass for somebody's child. @param {Layout} layout @param {number[]} nodes @param {{ left: number, top: number, high: number, label: number }} place */
function placeUntold(layout, nodes, { left, top, high, label }) {
  const { pitch, radius } = layout;
  nodes.forEach((node, i) => {
    layout.x[node] = left + pitch * (i + 0.5);
    layout.y[node] = top + high * 0.5;
  });
  const name = words.stage.untold;
  layout.blocks.push({ name, counts: false, nodes, left, top: top + high * 0.5 - radius, width: name.length * label * LETTER, height: 2 * radius, label });
}

/** Siblings side by side, in the order of their parents. @param {number} count @param {Family} family */
function generations(count, { depth, children, roots }) {
  const bands = [];
  for (let nodes = roots; nodes.length > 0 && bands.length < MOST_BANDS; nodes = nodes.flatMap((i) => children[i])) {
    bands.push({ name: words.stage.hop(bands.length), nodes });
  }
  const placed = new Set(bands.flatMap(({ nodes }) => nodes));
  const later = [...depth.keys()].filter((i) => depth[i] > 0 && !placed.has(i));
  if (later.length > 0) bands.push({ name: words.stage.later, nodes: later });
  const unheard = [...depth.keys()].filter((i) => depth[i] === 0);
  if (unheard.length > 0 || count === 0) bands.push({ name: words.stage.untold, nodes: unheard });
  return bands;
}

/** @param {Frame} frame @returns {Family} */
export function familyOf({ parent, heard_round: heard, nodes }) {
  const depth = new Uint16Array(nodes);
  /** @type {number[][]} */
  const children = Array.from({ length: nodes }, () => []);
  /** @type {number[]} */
  const roots = [];
  for (let i = 0; i < nodes; i += 1) {
    if (heard[i] === 0) continue;
    if (parent[i] > 0 && heard[parent[i] - 1] > 0) children[parent[i] - 1].push(i);
    else roots.push(i);
  }
  let line = roots;
  for (let generation = 1; line.length > 0; generation += 1) {
    for (const i of line) depth[i] = generation;
    line = line.flatMap((i) => children[i]);
  }
  return { depth, children, roots };
}

/** The way of the news to one node, and on from there. @param {Frame} frame @param {number} node @returns {import('../../stage/repertoire.js').Kin} */
export function kinOf(frame, node) {
  const { depth, children } = familyOf(frame);
  const of = new Uint8Array(frame.nodes);
  const way = [node];
  for (let step = depth[node - 1]; step > 1; step -= 1) way.unshift(frame.parent[way[0] - 1]);
  for (const one of way) of[one - 1] = 1;
  for (let line = [node - 1]; line.length > 0; line = line.flatMap((i) => children[i])) for (const i of line) of[i] = 1;
  return { way, of };
}
