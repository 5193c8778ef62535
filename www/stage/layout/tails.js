/** Keeps an arrow's tail off the heads that point at its sender. An arrow that starts on one looks two-headed. */
import { distanceTo, shownTagBoxes } from './boxes.js';
import { distanceToPath, lengthOf, pointAt, shareAtCrossing } from './paths.js';

/** @import { Layout } from './layout.js' */
/** @import { Path, Point } from './paths.js' */

/** In head lengths: how far a head's center is behind its tip, and how far from there a shaft must stay. */
const HEAD = { center: 0.65, clearance: 0.8 };
/** In radii, from a node's center. */
const NODE_CLEARANCE = 1.2;
/** How far a tail may move around its node, in head lengths. */
const SHIFTS = [0.4, 0.8, 1.2, 1.6].flatMap((shift) => [shift, -shift]);
/** Where it cannot move, it starts at one of these shares of its path. */
const LATE_STARTS = Array.from({ length: 15 }, (_, i) => 0.04 * (i + 1));

/**
 * Returns a path with as many points as another.
 * @param {Path} path
 * @param {(share: number) => Point} pointOf
 */
const resampled = (path, pointOf) => path.map((_, i) => pointOf((i >> 1) / (path.length / 2 - 1))[i % 2 ? 'y' : 'x']);

/**
 * Returns a path whose start has moved around a center by `distance` pixels.
 * @param {Path} path
 * @param {Point} center
 * @param {number} distance
 */
function withMovedStart(path, center, distance) {
  const radius = Math.hypot(path[0] - center.x, path[1] - center.y);
  const angle = Math.atan2(path[1] - center.y, path[0] - center.x) + distance / radius;
  const move = [center.x + radius * Math.cos(angle) - path[0], center.y + radius * Math.sin(angle) - path[1]];
  return path.map((value, i) => value + move[i % 2] * (1 - (i >> 1) / (path.length / 2 - 1)));
}

/**
 * Returns whether a path touches a node, a wall or text.
 * @param {Layout} layout
 * @param {Path} path
 */
function isObstructed(layout, path) {
  const { x, y, radius, walls = [], panels = [], countRoom } = layout;
  const touches = (/** @type {import('./boxes.js').Box} */ box) =>
    path.some((value, i) => i % 2 === 0 && distanceTo(box, value, path[i + 1]) === 0);
  const middle = resampled(path, (share) => pointAt(path, 0.15 + 0.7 * share));
  return (
    x.some((_, i) => distanceToPath({ x: x[i], y: y[i] }, middle) < NODE_CLEARANCE * radius) ||
    shareAtCrossing(path, walls) !== null ||
    [...shownTagBoxes(layout), ...panels, countRoom].some((box) => box && touches(box))
  );
}

/**
 * Returns a path with the same end, whose tail has moved aside or, failing that, starts beyond the heads.
 * @param {Layout} layout
 * @param {Path} path
 * @param {number} sender Its index.
 * @param {Path[]} incoming The arrows that end at the sender.
 * @param {number} headLength In pixels.
 */
export function withClearTail(layout, path, sender, incoming, headLength) {
  const heads = incoming.map((one) => pointAt(one, 1 - (HEAD.center * headLength) / lengthOf(one)));
  const clearanceOf = (/** @type {Path} */ one) => Math.min(...heads.map((head) => distanceToPath(head, one)));
  const isClear = (/** @type {Path} */ one) => clearanceOf(one) >= HEAD.clearance * headLength;
  if (isClear(path)) return path;
  // In a shape, a message must stay on its link.
  for (const shift of layout.isShaped ? [] : SHIFTS) {
    const moved = withMovedStart(path, { x: layout.x[sender], y: layout.y[sender] }, shift * headLength);
    if (isClear(moved) && !isObstructed(layout, moved)) return moved;
  }
  const wall = shareAtCrossing(path, layout.walls ?? []) ?? Infinity;
  // Between close neighbors, no start may be clear. Less than a pixel more is not worth a shorter arrow.
  let best = path;
  for (const start of LATE_STARTS.filter((share) => share < wall / 2)) {
    const shortened = resampled(path, (share) => pointAt(path, start + (1 - start) * share));
    if (isClear(shortened)) return shortened;
    if (clearanceOf(shortened) > clearanceOf(best) + 1) best = shortened;
  }
  return best;
}
