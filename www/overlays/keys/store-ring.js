/** Places a store's nodes in the order of its hash ring. A node without tokens waits just outside the ring. */
import { outline } from '../../stage/layout/ellipse.js';

/** @import { Layout } from '../../stage/layout/layout.js' */

/**
 * The key's gap and those between the first nodes are wider by `extra` gaps, because the arrows are there. With a
 * radius below `minRadius` ems, the gaps stay equal, or the other nodes would shrink until their words vanish.
 */
const WIDE = { gaps: 3, extra: 0.45, minRadius: 2.6 };
/** The weight of vertical distances. Tags hang below their nodes, and need some of that height. */
const TAGGED_STRETCH = 0.75;
/** The corners of the box around the ring, in order of preference. The key and its replicas are at the top. */
const CORNERS = [
  [-1, 1],
  [1, 1],
  [1, -1],
  [-1, -1],
];
/** Where a node may wait near a corner, as shares of the ring's half axes. */
const SPOTS = [
  [1, 1],
  [0.9, 1],
  [1, 0.85],
  [0.8, 1],
  [1, 0.7],
];
/** From a waiting node's center to its nearest neighbor's, in radii. All nodes shrink to keep `least`. */
const CLEARANCE = { wanted: 2.6, least: 2.3 };

/**
 * Returns a spot near each corner, the roomiest first.
 * @param {Layout} layout
 * @param {NonNullable<Layout['track']>} track
 * @param {number[]} members
 */
function waitingSpots({ x, y, middle, radius }, { rx, ry }, members) {
  /** @type {(a: { room: number }, b: { room: number }) => number} */
  const byRoom = (a, b) => b.room - a.room;
  const bestSpots = CORNERS.map(([right, down]) => {
    const spots = SPOTS.map(([across, along]) => {
      const spot = { x: middle.x + right * across * rx, y: middle.y + down * along * ry };
      const distances = members.map((node) => Math.hypot(x[node - 1] - spot.x, y[node - 1] - spot.y));
      const nearest = Math.min(...distances);
      return {
        ...spot,
        room: Math.min(CLEARANCE.wanted * radius, nearest),
        neighbor: members[distances.indexOf(nearest)],
      };
    });
    return spots.sort(byRoom)[0];
  });
  return bestSpots.sort(byRoom);
}

/**
 * Moves the nodes along their ellipse, into the order of `members`. The top lies between the first and the second,
 * where the wall between two halves stands.
 * @param {Layout} layout
 * @param {number[] | undefined} members
 * @param {ArrayLike<number>} [sides] Each node's side of a partition.
 * @returns {Layout}
 */
export function placeOnStoreRing(layout, members, sides = []) {
  const { track, middle, radius } = layout;
  if (!members || !track || !layout.isEllipse || layout.count - members.length > CORNERS.length) return layout;
  const points = outline(track, TAGGED_STRETCH);
  const length = points[points.length - 1].distance;
  const extra = radius >= WIDE.minRadius * layout.letters ? WIDE.extra : 0;
  const gapsBefore = (/** @type {number} */ place) => place + extra * Math.min(place, WIDE.gaps);
  const [x, y] = [layout.x.slice(), layout.y.slice()];
  for (const [place, node] of members.entries()) {
    const share = ((gapsBefore(place) - gapsBefore(0.5)) / (gapsBefore(members.length) + extra) + 1) % 1;
    const point = points.find(({ distance }) => distance >= share * length) ?? points[0];
    x[node - 1] = middle.x + point.x;
    y[node - 1] = middle.y + point.y;
  }
  const placed = { ...layout, x, y, members };
  const spots = waitingSpots(placed, track, members);
  const outsiders = [...x.keys()].filter((index) => !members.includes(index + 1));
  for (const index of outsiders) {
    const onOwnSide = spots.findIndex(({ neighbor }) => sides[neighbor - 1] === sides[index]);
    const [spot] = spots.splice(Math.max(0, onOwnSide), 1);
    x[index] = spot.x;
    y[index] = spot.y;
    placed.radius = Math.min(placed.radius, spot.room / CLEARANCE.least);
  }
  return placed;
}
