/** Finds a place for a card: beside its subject, and over as few other nodes as possible. */

/** @import { Circle } from './types.js' */
/** @typedef {{ width: number, height: number }} Size */

const GAP = 16;
const MARGIN = 8;
/** What covering a circle costs, in pixels of distance from the subject. */
const COSTS = { subject: 10_000, other: 400 };

/**
 * Returns the starts that are worth trying along one axis.
 * @param {Circle[]} subject
 * @param {'x' | 'y'} axis
 * @param {number} length Of the card.
 * @param {number} room
 */
function startsAlong(subject, axis, length, room) {
  const low = Math.min(...subject.map((circle) => circle[axis] - circle.radius));
  const high = Math.max(...subject.map((circle) => circle[axis] + circle.radius));
  const middle = (low + high) / 2;
  const starts = [high + GAP, low - GAP - length, middle - length / 2, middle + 2 * GAP, middle - 2 * GAP - length];
  return { middle, starts: starts.map((start) => Math.max(MARGIN, Math.min(start, room - length - MARGIN))) };
}

/**
 * Returns the card's top left corner.
 * @param {Size} card
 * @param {Size} viewport
 * @param {Circle[]} subject At least one.
 * @param {Circle[]} others
 */
export function placeCard({ width, height }, viewport, subject, others) {
  const across = startsAlong(subject, 'x', width, viewport.width);
  const down = startsAlong(subject, 'y', height, viewport.height);
  const places = across.starts.flatMap((left) =>
    down.starts.map((top) => {
      const isCovered = (/** @type {Circle} */ { x, y, radius }) =>
        Math.hypot(Math.max(left - x, 0, x - left - width), Math.max(top - y, 0, y - top - height)) < radius;
      const distance = Math.hypot(left + width / 2 - across.middle, top + height / 2 - down.middle);
      const hidden = COSTS.subject * subject.filter(isCovered).length + COSTS.other * others.filter(isCovered).length;
      return { left, top, cost: distance + hidden };
    }),
  );
  return places.reduce((best, place) => (place.cost < best.cost ? place : best));
}
