/**
 * The way of a message from rim to rim. Nothing crosses the number in the middle of a ring, and whoever travels keeps to one side, so that the
 * two directions between a pair never lie on each other.
 */
import { countBox, distanceTo, fullRadius } from './boxes.js';
import { depthIn } from './ring.js';
import { cubicAt, route, sampled } from './route.js';
import { crossingOf } from './wall-cost.js';

/** @import { Layout } from './layout.js' */
/** @typedef {{ x: number, y: number }} Point */
/** Points at equal distances along the way: x, y, x, y … @typedef {Float32Array} Path */

const POINTS = 49;
/** Up to this many nodes, arrows are as straight as the other nodes allow. More would hide each other's. */
const MAX_ROUTED = { ring: 12, grid: 24 };
/** How far each direction keeps from the middle of a curve, in ems. */
const LANE = 0.4;
/** Between a spoke and its nodes, in ems. */
const SPOKE_GAP = 0.2;
/** On an ellipse, a shorter straight path would run over the nodes between its ends. In radii. */
const MIN_UNROUTED_LENGTH = 12;
/** A way begins and ends so far from the middle of a node, in radii, and so many pixels more. */
const GAP = 1.21;
/** Bend of a way in the open, as a share of its length, and the most in pixels. */
const BEND = 0.13;
const BEND_MAX = 64;
/** In radii: the bends that a link of a shape may take, and how far it should stay from other nodes' centers. */
const LINK_BENDS = [1.5, -1.5, 2.2, -2.2, 3, -3];
const LINK_CLEARANCE = 1.15;

/** @param {Layout} layout @param {number} from  Index: node - 1. @param {number} to @param {boolean} [both]  Whether one line stands for both directions. @returns {Path} */
export function pathBetween(layout, from, to, both = false) {
  const key = (from * layout.count + to) * 2 + Number(both);
  let path = layout.paths.get(key);
  if (!path) layout.paths.set(key, (path = both && from > to ? turned(pathBetween(layout, to, from, true)) : makePath(layout, from, to, both ? 0 : 1)));
  return path;
}

/** The same way, back. @param {Path} path */
export const turned = (path) => path.map((_, at) => path[path.length - 2 - at + 2 * (at % 2)]);

/** @param {Layout} layout @param {number} from @param {number} to @param {number} aside  How far from the straight line: 1 = as messages, 0 = not at all. @returns {Path} */
function makePath(layout, from, to, aside) {
  const { x, y, radius, count, track, unit } = layout;
  const [a, b] = [{ x: x[from], y: y[from] }, { x: x[to], y: y[to] }];
  const gap = radius * GAP + 4 * Math.min(1, unit);
  if (Number.isNaN(a.x + b.x)) return new Float32Array(2 * POINTS).fill(NaN);
  if (layout.hub && [from, to].includes(layout.hub.index)) return alongSpoke(layout, from, to, aside);
  if (layout.isShaped) return aside ? pathBetween(layout, from, to, true) : alongLink(layout, from, to);
  // A storm uses every pair within seconds, which leaves no time to find a route for each.
  const isLong = Math.hypot(b.x - a.x, b.y - a.y) > MIN_UNROUTED_LENGTH * radius;
  if (layout.hasQueues && count > MAX_ROUTED.grid && !layout.sides && isLong) return trimmed([a, b], a, b, gap);
  const routed = () => trimmed(route(layout, from, to, aside > 0), a, b, 0);
  if (layout.isPlaced || ((layout.isEllipse || (layout.sides && track)) && !layout.zoomed) || count <= MAX_ROUTED[track ? 'ring' : 'grid']) return routed();
  if (layout.pathOf) return layout.pathOf(from, to, layout);
  if (!track || layout.zoomed || layout.style === 'grid') {
    const bent = openPath(a, b, Math.min(gap, radius + 8));
    return strays(layout, bent) ? trimmed([a, b], a, b, Math.min(gap, Math.hypot(b.x - a.x, b.y - a.y) / 2.2)) : bent;
  }
  const cubic = throughTheMiddle(layout, from, to);
  if (!cubic) return routed();
  const lane = count <= MAX_ROUTED.grid ? aside * LANE * layout.letters : 0;
  return trimmed(shifted(sampled(cubic, 2 * POINTS), lane), a, b, gap);
}

/**
 * Returns the straight path to or from a hub.
 * @param {Layout} layout
 * @param {number} from
 * @param {number} to
 * @param {number} aside As for `makePath`.
 */
function alongSpoke(layout, from, to, aside) {
  const { x, y, letters, count } = layout;
  const angle = Math.atan2(y[to] - y[from], x[to] - x[from]);
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const lane = count <= MAX_ROUTED.ring ? aside * LANE * letters : 0;
  /** @type {(index: number, direction: number) => number[]} */
  const endAt = (index, direction) => {
    const reach = direction * (fullRadius(layout, index) + SPOKE_GAP * letters);
    return [x[index] + reach * cos - lane * sin, y[index] + reach * sin + lane * cos];
  };
  return straightPath([...endAt(from, 1), ...endAt(to, -1)]);
}

/**
 * Returns a link of a shape, which its messages share. It is straight unless it would seem to end at another node.
 * @param {Layout} layout
 * @param {number} from
 * @param {number} to
 */
function alongLink({ x, y, radius, count, cells, bounds, hasStraightLinks }, from, to) {
  const [a, b] = [from, to].map((i) => ({ x: x[i], y: y[i] }));
  const others = Array.from({ length: cells || hasStraightLinks ? 0 : count }, (_, i) => ({ x: x[i], y: y[i] }));
  const near = others.filter((point, i) => i !== from && i !== to && distanceToSegment(point, a, b) < 5 * radius);
  if (near.every((point) => distanceToSegment(point, a, b) > LINK_CLEARANCE * radius)) {
    const share = Math.min(0.49, radius / Math.hypot(b.x - a.x, b.y - a.y));
    const ends = [share, 1 - share].flatMap((t) => [a.x + t * (b.x - a.x), a.y + t * (b.y - a.y)]);
    // The points in between only keep text off a link, which is hopeless among so many.
    return hasStraightLinks ? Float32Array.from(ends) : straightPath(ends);
  }
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  // Building each curve would take too long, so each node is compared with the curve's point beside it.
  const shares = near.map((point) => Math.max(0, Math.min(1, ((point.x - a.x) * dx + (point.y - a.y) * dy) / length)));
  const rated = LINK_BENDS.map((bend) => {
    const curveAt = (/** @type {number} */ share) => {
      const depth = 4 * share * (1 - share) * bend * radius;
      return { x: a.x + share * length * dx + depth * dy, y: a.y + share * length * dy - depth * dx };
    };
    const distances = shares.map(curveAt).map((at, i) => Math.hypot(at.x - near[i].x, at.y - near[i].y));
    const overlap = distances.reduce((sum, distance) => sum + Math.max(0, LINK_CLEARANCE * radius - distance), 0);
    const samples = [0.25, 0.5, 0.75].map(curveAt);
    const isOutside = bounds && samples.some((at) => Math.min(at.x, at.y, bounds.x - at.x, bounds.y - at.y) < 0);
    return { bend, cost: isOutside ? Infinity : overlap };
  });
  const { bend } = rated.reduce((best, one) => (one.cost < best.cost ? one : best));
  return openPath(a, b, radius, bend * radius);
}

/**
 * @param {Point} point
 * @param {Point} a
 * @param {Point} b
 */
export function distanceToSegment({ x, y }, a, b) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const share = Math.max(0, Math.min(1, ((x - a.x) * dx + (y - a.y) * dy) / (dx * dx + dy * dy || 1)));
  return Math.sqrt((a.x + share * dx - x) ** 2 + (a.y + share * dy - y) ** 2);
}

/**
 * Returns the distance from a point to a path, which it takes as eight straight segments.
 * @param {Point} point
 * @param {Path} path
 */
export function distanceToPath(point, path) {
  let least = Infinity;
  for (let share = 0; share < 1; share += 1 / 8) {
    least = Math.min(least, distanceToSegment(point, pointAt(path, share), pointAt(path, share + 1 / 8)));
  }
  return least;
}

/**
 * Returns whether a path meets a wall, or leaves the cluster's part of a stage that it shares with a count.
 * @param {Layout} layout
 * @param {Path} path
 */
function strays({ walls = [], aside, bounds }, path) {
  const isOutside = aside && bounds && path.some((value, i) => value < 0 || value > (i % 2 ? bounds.y : bounds.x));
  return isOutside || shareAtCrossing(path, walls) !== null;
}

/**
 * Moves a curve sideways, so that a reply does not hide its request.
 * @param {Point[]} points
 * @param {number} distance
 */
const shifted = (points, distance) =>
  points.map(({ x, y }, i) => {
    const [before, after] = [points[Math.max(0, i - 1)], points[Math.min(points.length - 1, i + 1)]];
    const angle = Math.atan2(after.y - before.y, after.x - before.x);
    return { x: x - distance * Math.sin(angle), y: y + distance * Math.cos(angle) };
  });

/**
 * Returns a parallel path, on the side away from the opposite direction's lane.
 * @param {Path} path
 * @param {number} distance
 * @returns {Path}
 */
export function outerLane(path, distance) {
  const points = Array.from({ length: POINTS }, (_, i) => pointAt(path, i / (POINTS - 1)));
  return Float32Array.from(shifted(points, -distance).flatMap(({ x, y }) => [x, y]));
}

/**
 * @param {readonly number[]} line As x1, y1, x2, y2.
 * @returns {Path}
 */
export const straightPath = ([x1, y1, x2, y2]) => trimmed([{ x: x1, y: y1 }, { x: x2, y: y2 }], { x: x1, y: y1 }, { x: x2, y: y2 }, 0);

/** A plain bend, where nothing stands in the way. @param {Point} a @param {Point} b @param {number} gap  Left free at both ends. @param {number} [depth]  Of the bend, in pixels. @returns {Path} */
export function openPath(a, b, gap, depth) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const length = Math.hypot(dx, dy) || 1;
  const bend = ((depth ?? Math.min(BEND_MAX, BEND * length)) / length) * 2; // the control point lies twice as far out as the curve
  const control = { x: (a.x + b.x) / 2 + dy * bend, y: (a.y + b.y) / 2 - dx * bend };
  const mix = (/** @type {number} */ p, /** @type {number} */ q, /** @type {number} */ r, /** @type {number} */ t) => (1 - t) ** 2 * p + 2 * t * (1 - t) * q + t * t * r;
  const points = Array.from({ length: POINTS }, (_, i) => i / (POINTS - 1)).map((t) => ({ x: mix(a.x, control.x, b.x, t), y: mix(a.y, control.y, b.y, t) }));
  return trimmed(points, a, b, Math.min(gap, length / 2.2));
}

/** How far the ends of a cubic curve reach into the ring, in shares of its height, and how far both are shifted, of its width and height. */
const REACHES = Object.freeze([0.3, 0.52, 0.78, 1.06]);
const SHIFTS = Object.freeze([[0, 0], [-0.19, 0], [0.19, 0], [-0.4, 0], [0.4, 0], [-0.66, 0], [0.66, 0], [0, -0.6], [0, 0.6], [0, -0.95], [0, 0.95]]);
const STEPS = 18;
/** Between neighbors the way loops inwards, and is at least so many radii long: else nothing of it would be seen. */
const SHORTEST = 4.4;

/**
 * Leaves and arrives at right angles to the track; the shortest bend that misses the number and the nodes.
 * @param {Layout} layout @param {number} from @param {number} to @returns {Point[] | null} four control points
 */
function throughTheMiddle(layout, from, to) {
  const { x, y, middle } = layout;
  const track = /** @type {import('./ring.js').Track} */ (layout.track);
  const ends = [from, to].map((i) => ({ x: x[i], y: y[i], ...depthIn(track, x[i] - middle.x, y[i] - middle.y) }));
  const [a, b] = ends;
  /** @type {{ cost: number, curve: Point[] | null }} */
  let best = { cost: Infinity, curve: null };
  for (const near of REACHES) {
    for (const far of REACHES) {
      for (const [aside, up] of SHIFTS) {
        const [dx, dy] = [aside * track.rx, up * track.ry];
        const curve = [a, { x: a.x + a.dx * near * track.ry + dx, y: a.y + a.dy * near * track.ry + dy }, { x: b.x + b.dx * far * track.ry + dx, y: b.y + b.dy * far * track.ry + dy }, b];
        const detour = 0.2 * (Math.abs(dx) + Math.abs(dy));
        const cost = costOf(layout, curve, from, to, best.cost - detour) + detour;
        if (cost < best.cost) best = { cost, curve };
      }
    }
  }
  return best.curve;
}

/** Its length, or infinity where it hits something or is no shorter than `most`. @param {Layout} layout @param {Point[]} curve @param {number} from @param {number} to @param {number} most */
function costOf(layout, curve, from, to, most) {
  const { x, y, radius, middle, count } = layout;
  const track = /** @type {import('./ring.js').Track} */ (layout.track);
  const number = countBox(layout);
  const clear = radius * 1.35;
  const isInside = (/** @type {Point} */ point) => depthIn(track, point.x - middle.x, point.y - middle.y).depth >= clear;
  if (!isInside(curve[1]) || !isInside(curve[2])) return Infinity; // it would leave the ring
  let length = 0;
  let last = curve[0];
  for (let step = 1; step <= STEPS; step += 1) {
    const at = cubicAt(curve, step / STEPS);
    const stride = Math.hypot(at.x - last.x, at.y - last.y);
    length += stride;
    last = at;
    if (length >= most || (number && distanceTo(number, at.x, at.y) < 0.75 * layout.letters + stride / 4)) return Infinity;
    if (step < 2 || step > STEPS - 2 || isInside(at)) continue;
    for (let i = 0; i < count; i += 1) if (i !== from && i !== to && Math.hypot(x[i] - at.x, y[i] - at.y) < clear) return Infinity;
  }
  return length < SHORTEST * radius ? Infinity : length;
}

/** What lies outside of the gaps around both ends, as points at equal distances. @param {Point[]} points @param {Point} a @param {Point} b @param {number} gap @returns {Path} */
function trimmed(points, a, b, gap) {
  const sums = [0];
  for (let i = 1; i < points.length; i += 1) sums.push(sums[i - 1] + Math.hypot(points[i].x - points[i - 1].x, points[i].y - points[i - 1].y));
  const whole = sums[sums.length - 1];
  let at = 1;
  const pointAt = (/** @type {number} */ way) => {
    while (at > 1 && sums[at - 1] > way) at -= 1;
    while (at < points.length - 1 && sums[at] < way) at += 1;
    const share = (way - sums[at - 1]) / (sums[at] - sums[at - 1] || 1);
    return { x: points[at - 1].x + (points[at].x - points[at - 1].x) * share, y: points[at - 1].y + (points[at].y - points[at - 1].y) * share };
  };
  const distance = (/** @type {number} */ way, /** @type {Point} */ end) => Math.hypot(pointAt(way).x - end.x, pointAt(way).y - end.y);
  const step = Math.max(0.5, gap / 12);
  let [start, end] = [0, whole];
  while (start < whole / 2 && distance(start, a) < gap) start += step;
  while (end > whole / 2 && distance(end, b) < gap) end -= step;
  const path = new Float32Array(2 * POINTS);
  for (let i = 0; i < POINTS; i += 1) {
    const { x, y } = pointAt(start + ((end - start) * i) / (POINTS - 1));
    path[2 * i] = x;
    path[2 * i + 1] = y;
  }
  return path;
}

/** @param {Path} path @param {number} share  Of the way, from 0 to 1. @returns {Point} */
export function pointAt(path, share) {
  const place = Math.max(0, Math.min(1, share)) * (path.length / 2 - 1);
  const i = Math.min(path.length / 2 - 2, Math.floor(place));
  const part = place - i;
  return { x: path[2 * i] + (path[2 * i + 2] - path[2 * i]) * part, y: path[2 * i + 1] + (path[2 * i + 3] - path[2 * i + 1]) * part };
}

/**
 * Returns a path's length in pixels.
 * @param {Path} path
 */
export const lengthOf = (path) => Math.max(1, Math.hypot(path[2] - path[0], path[3] - path[1]) * (path.length / 2 - 1));

/**
 * Returns the share of a path at which it first crosses one of the lines, or null.
 * @param {Path} path
 * @param {readonly number[][]} lines Each as x1, y1, x2, y2.
 */
export function shareAtCrossing(path, lines) {
  for (let at = 0; at + 2 < path.length; at += 2) {
    for (const line of lines) {
      const share = crossingOf({ x: path[at], y: path[at + 1] }, { x: path[at + 2], y: path[at + 3] }, line);
      if (share !== null) return (at + 2 * share) / (path.length - 2);
    }
  }
  return null;
}
