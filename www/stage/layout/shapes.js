/** Where the nodes of each shape stand, in any unit. The stage and the Topology view scale these points to fit. */
import { outline } from './ellipse.js';
import { cubeCells, cubeOf, gridCells, lineCells, ringCells } from './lattice.js';
import { distanceToSegment } from './paths.js';

/** @import { Network } from '../../engine/network.js' */
/** @import { Point } from './paths.js' */
/** @typedef {(count: number, aspect: number) => Point[]} Placement `aspect` is width over height. */
/** @typedef {(count: number, edges: number[][], aspect: number) => Point[]} ForcePlacement */

/** A longer ring winds in rows. So does a longer line, on a square stage. */
const MAX_ROUND_RING = 60;
const MAX_STRAIGHT_LINE = 7;
const MAX_ASPECT = { ellipse: 1.6, tree: 2.6 };
/** The places that are tried for an added node, in link lengths from its contact. */
const ADDED_OFFSETS = [1, 0.7, 1.3].flatMap((reach) =>
  Array.from({ length: 72 }, (_, i) => ({
    x: -reach * Math.cos((i * Math.PI) / 36),
    y: reach * Math.sin((i * Math.PI) / 36),
  })),
);

/** @type {(a: Point, b: Point) => number} */
export const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/** @param {Point[]} points */
export function extentOf(points) {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  return { left, top, width: Math.max(...xs) - left, height: Math.max(...ys) - top };
}

/** @type {Placement} */
function ellipse(count, aspect) {
  const limit = count > 6 ? MAX_ASPECT.ellipse : 1;
  const track = outline({ rx: Math.max(1 / limit, Math.min(limit, aspect)), ry: 1 }, 1);
  const step = track[track.length - 1].distance / count;
  return Array.from({ length: count }, (_, i) => {
    const next = track.findIndex((one) => one.distance >= (i + 0.5) * step);
    const [a, b] = [track[next - 1], track[next]];
    const share = ((i + 0.5) * step - a.distance) / (b.distance - a.distance);
    return { x: a.x + share * (b.x - a.x), y: a.y + share * (b.y - a.y) };
  });
}

/** @type {Placement} */
function line(count, aspect) {
  if (count <= MAX_STRAIGHT_LINE * aspect) return Array.from({ length: count }, (_, x) => ({ x, y: 0 }));
  // The node at each turn moves outward, which rounds the turn and keeps its links 1 long.
  return lineCells(count, 0.8 * aspect).map(({ x, y }) => ({ x: x + [0, 0.6, 0, -0.6][y % 4], y: 0.8 * y }));
}

/**
 * The children of node n are 2n and 2n + 1. Leaves are 1 apart, and each parent is centered above its children.
 * @type {Placement}
 */
function tree(count, aspect) {
  const depth = Math.max(1, Math.floor(Math.log2(count)));
  const levelGap = Math.max(0.7, (Math.ceil(count / 2) - 1) / Math.min(aspect, MAX_ASPECT.tree) / depth);
  const points = Array(count);
  let leaves = 0;
  /** @type {(node: number, y: number) => number} */
  const place = (node, y) => {
    const below = [2 * node, 2 * node + 1].filter((child) => child <= count).map((child) => place(child, y + levelGap));
    points[node - 1] = { x: below.length > 0 ? (below[0] + below[below.length - 1]) / 2 : leaves++, y };
    return points[node - 1].x;
  };
  place(1, 0);
  return points;
}

/**
 * Slices side by side. Each is sheared, so that the links to the next one pass between its nodes.
 * @type {Placement}
 */
function cube(count, aspect) {
  const { side, nodes } = cubeOf(count);
  const rowGap = Math.max(1, Math.ceil(count / side ** 2) / aspect);
  return nodes.map(({ column, row, slice }) => ({
    x: column + slice * (side + 0.5),
    y: (row - column / side) * rowGap,
  }));
}

/**
 * `dots` is for thousands of nodes. Shapes that are not listed need the force layout.
 * @type {Record<string, { discs: Placement, dots?: Placement } | undefined>}
 */
const SHAPES = {
  ring: { discs: (count, aspect) => (count > MAX_ROUND_RING ? ringCells : ellipse)(count, aspect), dots: ringCells },
  line: { discs: line, dots: lineCells },
  star: { discs: (count, aspect) => [{ x: 0, y: 0 }, ...ellipse(count - 1, aspect)] },
  tree: { discs: tree },
  grid: { discs: gridCells, dots: gridCells },
  cube: { discs: cube, dots: cubeCells },
};

/** @param {Network} network */
export const placementsOf = ({ shape }) => SHAPES[shape.replace('imperfect ', '')];

/**
 * Returns the edges among the first `count` nodes.
 * @param {number} count
 * @param {number[][]} edges
 */
export const edgesUpTo = (count, edges) => edges.filter(([a, b]) => a <= count && b <= count);

/**
 * Returns the place beside a contact where a new node and its link are farthest from all others.
 * @param {Point} contact
 * @param {Point[]} points
 * @param {Point[][]} links
 */
function besideContact(contact, points, links) {
  const others = points.filter((point) => point !== contact);
  const length = others.length > 0 ? Math.min(...others.map((point) => distance(point, contact))) : 1;
  const rated = ADDED_OFFSETS.map(({ x, y }) => {
    const at = { x: contact.x + x * length, y: contact.y + y * length };
    const room = Math.min(
      length,
      ...points.map((point) => distance(point, at)),
      ...others.map((point) => 2 * distanceToSegment(point, contact, at)),
      ...links.map(([a, b]) => 2 * distanceToSegment(at, a, b)),
    );
    return { at, room };
  });
  return rated.reduce((best, one) => (one.room > 1.01 * best.room ? one : best)).at;
}

/**
 * Returns a point for each node of a network that is small enough for discs.
 * @param {Network} network
 * @param {number[][]} edges Pairs of node numbers.
 * @param {number} aspect
 * @param {ForcePlacement} [force] Without it, a graph that has no layout of its own stands in a circle.
 */
export function networkPoints(network, edges, aspect, force) {
  const { founders, contacts } = network;
  const own = placementsOf(network)?.discs(founders, aspect);
  const points = own ?? force?.(founders, edgesUpTo(founders, edges), aspect) ?? ellipse(founders, aspect);
  for (const contact of contacts) {
    const links = edgesUpTo(points.length, edges).map((ends) => ends.map((node) => points[node - 1]));
    points.push(besideContact(points[contact - 1], points, links));
  }
  return points;
}
