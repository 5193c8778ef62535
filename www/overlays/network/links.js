/** The network's links. A cut link is dotted and has a cross, with an arrowhead if only one direction is cut. */
import { distanceToSegment, lengthOf, openPath, pathBetween, pointAt } from '../../stage/layout/paths.js';
import { drawOpenHead, headAt, strokePart } from '../../stage/marks/arrow.js';

/** @import { Layout } from '../../stage/layout/layout.js' */
/** @import { Scene } from '../../stage/scene.js' */
/** @typedef {import('../../engine/types.js').Cuts['one_way']} Blocks Senders, and the nodes that they cannot reach. */
/**
 * @typedef {object} Link
 * @property {number[] | null} ends Its two nodes, the sender first; null for a line between two groups.
 * @property {import('../../stage/layout/paths.js').Path} path
 * @property {boolean} isOneWay
 */
/** @typedef {Link & { cross: number }} Cut `cross` is the share of the path at which its cross stands. */

/** A cut of more pairs is one line between two groups, unless the topology's links are drawn. */
const MAX_CUT_PAIRS = 6;
/** More links than this are thinner. */
const MAX_BOLD_LINKS = 130;
/** Half of a cross's width: in ems, and at most as a share of its link. */
const CROSS = { min: 0.22, max: 0.55, share: 0.16 };
/** Where a cross may stand, the best first, and how far from other links it should be, in ems. */
const CROSS_SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78];
const CROSS_CLEARANCE = 3.5;
/** Among more nodes, some pair's line passes every point. */
const MAX_CLEAR_NODES = 12;

/**
 * Returns where on a link a cross does not seem to block another, as it would where two diagonals meet.
 * @param {Layout} layout
 * @param {number[][]} edges Empty if all nodes are linked.
 * @param {Pick<Link, 'ends' | 'path'>} link
 */
function crossShare({ x, y, count, letters }, edges, { ends, path }) {
  if (!ends || count > MAX_CLEAR_NODES) return 0.5;
  const points = Array.from(x, (_, i) => ({ x: x[i], y: y[i] }));
  const pairs = edges.length > 0 ? edges : points.flatMap((_, a) => points.slice(0, a).map((_, b) => [a + 1, b + 1]));
  const others = pairs.filter((pair) => pair.every((node) => !ends.includes(node) && x[node - 1] >= 0));
  const clearances = CROSS_SHARES.map((share) => {
    const distances = others.map(([a, b]) => distanceToSegment(pointAt(path, share), points[a - 1], points[b - 1]));
    return Math.round(Math.min(CROSS_CLEARANCE * letters, ...distances));
  });
  return CROSS_SHARES[clearances.indexOf(Math.max(...clearances))] ?? 0.5;
}

/**
 * @param {Layout} layout
 * @param {number[]} nodes
 */
function centerOf({ x, y }, nodes) {
  const mean = (/** @type {Float32Array} */ all) => nodes.reduce((sum, node) => sum + all[node - 1], 0) / nodes.length;
  return { x: mean(x), y: mean(y) };
}

/**
 * Returns the cut links. Two opposite blocks make one link.
 * @param {Layout} layout
 * @param {number[][]} edges The topology's links.
 * @param {Blocks} blocks
 * @param {number[]} sides Each node's side of a partition that has no wall; otherwise empty.
 * @returns {Cut[]}
 */
export function cutLinks(layout, edges, blocks, sides) {
  const arcs = edges.flatMap((ends) => [ends, ends.toReversed()]).map((ends) => ends.map((node) => [node]));
  const parts = blocks.flatMap((block) => {
    // After a rewind, the cuts may briefly name a node that has not been added yet.
    const [from, to] = block.map((nodes) => nodes.filter((node) => node <= layout.count));
    if (from.length * to.length <= MAX_CUT_PAIRS) return from.flatMap((a) => to.map((b) => [[a], [b]]));
    return arcs.length > 0 ? arcs.filter(([[a], [b]]) => from.includes(a) && to.includes(b)) : [[from, to]];
  });
  const crossing = arcs.filter(([[a], [b]]) => sides[a - 1] !== sides[b - 1]);
  const unique = new Map([...parts, ...crossing].map((part) => [part.join('>'), part]));
  return [...unique.values()].flatMap(([from, to]) => {
    const isOneWay = !unique.has(`${to}>${from}`);
    if (!isOneWay && `${from}` >= `${to}`) return [];
    const ends = from.length + to.length === 2 ? [from[0], to[0]] : null;
    if (!isOneWay) ends?.sort((a, b) => a - b);
    const path = ends
      ? pathBetween(layout, ends[0] - 1, ends[1] - 1, !isOneWay)
      : openPath(centerOf(layout, from), centerOf(layout, to), layout.radius + 10);
    return { ends, path, isOneWay, cross: crossShare(layout, edges, { ends, path }) };
  });
}

/**
 * Returns the topology's links that are shown and not cut.
 * @param {Scene} scene
 * @param {Link[]} cuts
 * @returns {Link[]}
 */
export function intactLinks({ layout, frame, view }, cuts) {
  // A protocol's own links say more, and an arrangement by hearing has its own lines.
  if (!view.links || frame.link_from.length > 0 || view.arrange !== 'usual') return [];
  if (layout.style === 'dots' || layout.isProvisional) return [];
  const cut = new Set(cuts.map(({ ends }) => `${ends}`));
  const oneWay = new Set(layout.isShaped ? frame.network?.oneWay?.map(String) : []);
  return (frame.edges ?? []).flatMap(([a, b]) => {
    if (cut.has(`${a},${b}`) || cut.has(`${b},${a}`)) return [];
    const ends = oneWay.has(`${b},${a}`) ? [b, a] : [a, b];
    return { ends, path: pathBetween(layout, ends[0] - 1, ends[1] - 1, true), isOneWay: oneWay.has(`${ends}`) };
  });
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {Link[]} links
 */
export function drawLinks(context, { layout, palette, letters, drawn }, links) {
  const width = letters / (links.length > MAX_BOLD_LINKS ? 14 : layout.isShaped ? 8 : 10);
  for (const { path, isOneWay } of links) {
    strokePart(context, path, 0, 1, palette.speck, width);
    if (isOneWay) drawOpenHead(context, headAt(path, 1, Math.min(0.6 * letters, lengthOf(path) / 3)));
    drawn.add('link');
  }
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {Cut} cut
 */
export function drawCut(context, { palette, letters, drawn }, { path, isOneWay, cross }) {
  const length = lengthOf(path);
  const arm = Math.max(CROSS.min * letters, Math.min(CROSS.max * letters, CROSS.share * length));
  const [gap, width] = [(1.8 * arm) / length, Math.max(2, arm / 3.6)];
  context.lineCap = 'round';
  context.setLineDash([width / 2, 2.2 * width]);
  strokePart(context, path, 0, cross - gap, palette.ink, width);
  strokePart(context, path, cross + gap, 1, palette.ink, width);
  context.setLineDash([]);
  const { x, y } = pointAt(path, cross);
  for (const side of [-arm, arm]) {
    strokePart(context, Float32Array.of(x - arm, y + side, x + arm, y - side), 0, 1, palette.ink, arm / 2);
  }
  context.lineWidth = width;
  if (isOneWay) drawOpenHead(context, headAt(path, 1, arm));
  context.lineCap = 'butt';
  drawn.add('blocked');
}
