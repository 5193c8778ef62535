/** The force layout, for graphs without a regular shape. The same graph always gets the same points. */
import {
  forceCollide,
  forceLink,
  forceManyBody,
  forceSimulation,
  forceX,
  forceY,
} from '../../vendor/d3-force-3.0.1.js';
import { extentOf } from './shapes.js';
import { crossingOf } from './wall-cost.js';

/** @import { Point } from './paths.js' */

const TICKS = 200;
const COLLISION_TICKS = 50;
/** A small graph gets several starts, until this many links have been laid out in all. */
const LINK_BUDGET = 150;
const LINK_LENGTH = 60;
const NODE_RADIUS = 34;
/** How far a layout may be stretched along one axis to fill its room. */
const MAX_STRETCH = 1.7;

/** How long `advanceForce` works at a time. */
const SLICE_MS = 25;
/** Two stages and their views may show different graphs at once. */
const MAX_CACHED = 8;

/**
 * The layouts of recent graphs, finished or not. The simulation is too slow to repeat for every drawing.
 * `edges` is the list with which each was last asked for.
 * @type {Map<string, { count: number, edges: number[][], steps: Generator<void, Point[]>, points?: Point[] }>}
 */
const layouts = new Map();

/**
 * Returns each node's distance from `start`, in hops. Unreachable nodes count as one hop beyond the farthest.
 * @param {number[][]} neighbors By index.
 * @param {number} start
 */
function hopsFrom(neighbors, start) {
  const hops = new Map([[start, 0]]);
  for (const [node, count] of hops) for (const next of neighbors[node]) if (!hops.has(next)) hops.set(next, count + 1);
  const beyond = Math.max(...hops.values()) + 1;
  return neighbors.map((_, node) => hops.get(node) ?? beyond);
}

/**
 * Places nodes by their distances from four that are far apart. From an arbitrary start, long cycles stay twisted.
 * @param {number[][]} neighbors
 * @param {number} attempt From 1. Each later one scatters the nodes more.
 */
function startingPoints(neighbors, attempt) {
  const fromFarthest = (/** @type {number[][]} */ ...known) => {
    const hops = neighbors.map((_, i) => Math.min(...known.map((one) => one[i])));
    return hopsFrom(neighbors, hops.indexOf(Math.max(...hops)));
  };
  const right = fromFarthest(hopsFrom(neighbors, 0));
  const left = fromFarthest(right);
  const top = fromFarthest(left, right);
  const bottom = fromFarthest(left, right, top);
  // The sine and cosine separate nodes that have the same distances.
  return neighbors.map((_, i) => ({
    x: (LINK_LENGTH * (left[i] - right[i] + (attempt * Math.cos(attempt * i)) / 2)) / 2,
    y: (LINK_LENGTH * (top[i] - bottom[i] + (attempt * Math.sin(attempt * i)) / 2)) / 2,
  }));
}

/**
 * Rotates points so that their principal axis is horizontal.
 * @param {Point[]} points Centered on the origin.
 */
function leveled(points) {
  const sum = (/** @type {(point: Point) => number} */ term) => points.reduce((total, one) => total + term(one), 0);
  const [skew, excess] = [sum(({ x, y }) => 2 * x * y), sum(({ x, y }) => x * x - y * y)];
  const angle = Math.atan2(skew, excess) / 2;
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  return points.map(({ x, y }) => ({ x: x * cos + y * sin, y: y * cos - x * sin }));
}

/**
 * Yields after each tick.
 * @param {number} count
 * @param {number[][]} edges
 * @param {number} attempt
 */
function* simulate(count, edges, attempt) {
  const links = edges.map(([a, b]) => ({ source: a - 1, target: b - 1 }));
  /** @type {number[][]} */
  const neighbors = Array.from({ length: count }, () => []);
  for (const { source, target } of links) {
    neighbors[source].push(target);
    neighbors[target].push(source);
  }
  const points = startingPoints(neighbors, attempt);
  const simulation = forceSimulation(points)
    .force('links', forceLink(links).distance(LINK_LENGTH))
    .force('charge', forceManyBody().strength(-300))
    .force('x', forceX().strength(0.05))
    .force('y', forceY().strength(0.05))
    .stop();
  for (let tick = 0; tick < TICKS + COLLISION_TICKS; tick += 1) {
    // Collisions come last, because they would keep nodes from passing each other to untangle.
    if (tick === TICKS) simulation.force('collide', forceCollide(NODE_RADIUS));
    simulation.tick();
    yield;
  }
  return leveled(points);
}

/**
 * Returns the layout with the fewest crossing links, of a few attempts.
 * @param {number} count
 * @param {number[][]} edges
 */
function* leastTangled(count, edges) {
  // With a single attempt, there is no need to count crossings, which takes quadratic time.
  if (edges.length >= LINK_BUDGET) return yield* simulate(count, edges, 1);
  let best = { points: /** @type {Point[]} */ ([]), crossings: Infinity };
  for (let attempt = 1; best.crossings > 0 && (attempt - 1) * edges.length < LINK_BUDGET; attempt += 1) {
    const points = yield* simulate(count, edges, attempt);
    const links = edges.map((ends) => ends.map((node) => points[node - 1]));
    const { length: crossings } = links.flatMap(([a, b], i) =>
      links.slice(0, i).filter(([c, d]) => crossingOf(a, b, [c.x, c.y, d.x, d.y]) && new Set([a, b, c, d]).size === 4),
    );
    if (crossings < best.crossings) best = { points, crossings };
  }
  return best.points;
}

/**
 * Identifies a graph, whatever the order and direction of its edges.
 * @param {number} count
 * @param {number[][]} edges
 */
function keyOf(count, edges) {
  // Every frame asks again, with a copy of the same list, and comparing costs far less than sorting.
  for (const [key, known] of layouts) {
    if (known.count !== count || known.edges.length !== edges.length) continue;
    if (known.edges.every(([a, b], i) => a === edges[i][0] && b === edges[i][1])) return key;
  }
  const codes = Uint32Array.from(edges, ([a, b]) => Math.min(a, b) * count + Math.max(a, b));
  return `${count} ${codes.sort()}`;
}

/**
 * Works on a graph's layout for up to `ms`. Returns its points once it is finished.
 * @param {number} count
 * @param {number[][]} edges
 * @param {number} [ms]
 */
export function advanceForce(count, edges, ms = SLICE_MS) {
  const key = keyOf(count, edges);
  let layout = layouts.get(key);
  if (!layout) {
    const sorted = edges.map((ends) => ends.toSorted((a, b) => a - b)).sort((a, b) => a[0] - b[0] || a[1] - b[1]);
    layout = { count, edges, steps: leastTangled(count, sorted) };
  }
  layout.edges = edges;
  // A map keeps the order of insertion, so the least recently used layout goes first.
  layouts.delete(key);
  layouts.set(key, layout);
  if (layouts.size > MAX_CACHED) layouts.delete([...layouts.keys()][0]);
  const deadline = performance.now() + ms;
  while (!layout.points && performance.now() < deadline) {
    const step = layout.steps.next();
    if (step.done) layout.points = step.value;
  }
  return layout.points;
}

/**
 * Finishes a graph's layout in slices, so that it does not block the page.
 * @param {number} count
 * @param {number[][]} edges
 */
export async function finishForce(count, edges) {
  while (!advanceForce(count, edges)) await new Promise((resolve) => setTimeout(resolve));
}

/**
 * Returns whether `advanceForce` has begun a graph's layout, but not finished it.
 * @param {number} count
 * @param {number[][]} edges
 */
export function isForcePending(count, edges) {
  const layout = layouts.get(keyOf(count, edges));
  return layout !== undefined && !layout.points;
}

/**
 * Does all the work that is left, so the page calls `advanceForce` first until none is.
 * @type {import('./shapes.js').ForcePlacement}
 */
export function forcePoints(count, edges, aspect) {
  const level = /** @type {Point[]} */ (advanceForce(count, edges, Infinity));
  const points = aspect < 1 ? level.map(({ x, y }) => ({ x: y, y: x })) : level;
  const { width, height } = extentOf(points);
  const stretch = Math.max(1 / MAX_STRETCH, Math.min(MAX_STRETCH, (aspect * height) / (width || 1)));
  return points.map(({ x, y }) => ({ x: x * stretch, y }));
}
