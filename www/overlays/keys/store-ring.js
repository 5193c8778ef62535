/** Places a store's nodes in the order of its hash ring. A node without tokens waits just outside the ring. */
import { outline } from '../../stage/layout/ellipse.js';

/** @import { Layout } from '../../stage/layout/layout.js' */
/** @import { Point } from '../../stage/layout/ring.js' */

/**
 * The key's gap and those between the first nodes are wider by `extra` gaps, because the arrows are there. With a
 * radius below `minRadius` ems, the gaps stay equal, or the other nodes would shrink until their words vanish.
 */
const WIDE = { gaps: 3, extra: 0.45, minRadius: 2.6 };
/** With at least `minNodes` nodes, the radius is scaled by `shrink`. Full-size nodes would hide the band and the dot. */
const PACKED = { minNodes: 13, shrink: 0.7 };
/** The weight of vertical distances. Tags hang below their nodes, and need some of that height. */
const TAGGED_STRETCH = 0.75;
/** The stage's corners, as x and y signs, where nodes without tokens wait. The top left is kept for the key. */
const CORNERS = [
  [-1, 1],
  [1, 1],
  [1, -1],
];
/**
 * `spots` is the number of candidate positions along each edge of a corner. `ringAllowance`, in node radii, is added to
 * a candidate's distance from the ring's line, because the line needs less clearance than a node.
 */
const WAITING = { spots: 12, ringAllowance: 1.3 };

/**
 * Returns one place on the ellipse for each node, relative to its middle. The top lies between the first and the
 * second, where the wall between two halves stands.
 * @param {Layout} layout
 * @param {NonNullable<Layout['track']>} track
 */
function placesOn({ count, radius, letters }, track) {
  const points = outline(track, TAGGED_STRETCH);
  const length = points[points.length - 1].distance;
  const extra = radius >= WIDE.minRadius * letters ? WIDE.extra : 0;
  const gapsBefore = (/** @type {number} */ index) => index + extra * Math.min(index, WIDE.gaps);
  return Array.from({ length: count }, (_, index) => {
    const share = ((gapsBefore(index) - gapsBefore(0.5)) / (gapsBefore(count) + extra) + 1) % 1;
    return points.find(({ distance }) => distance >= share * length) ?? points[0];
  });
}

/**
 * Returns the spot near a corner that is farthest from the ring and its nodes, using any spare width of the stage.
 * @param {Layout} layout
 * @param {NonNullable<Layout['track']>} track
 * @param {number[]} corner
 * @param {Point[]} taken
 */
function waitingSpot({ radius, middle }, { rx, ry }, [right, down], taken) {
  const edge = Math.max(rx, Math.min(rx + 2 * radius, middle.x - 2 * radius));
  const shares = Array.from({ length: WAITING.spots }, (_, i) => (i + 1) / WAITING.spots);
  const spots = shares.flatMap((share) => [
    { x: right * edge * share, y: down * ry },
    { x: right * edge, y: down * ry * share },
  ]);
  const roomAt = (/** @type {Point} */ { x, y }) =>
    Math.min(
      WAITING.ringAllowance * radius + Math.hypot(x, y) * (1 - 1 / Math.hypot(x / rx, y / ry)),
      ...taken.map((other) => Math.hypot(other.x - x, TAGGED_STRETCH * (other.y - y))),
    );
  return spots.reduce((best, spot) => (roomAt(spot) > roomAt(best) ? spot : best));
}

/**
 * Places `members` clockwise on the usual layout's ellipse. Each remaining node goes near a corner, if possible on
 * its side of a partition, and the position on the ellipse nearest that corner stays empty.
 * @param {Layout} usual
 * @param {number[] | undefined} members
 * @param {ArrayLike<number>} [sides] Each node's side of a partition.
 * @returns {Layout}
 */
export function placeOnStoreRing(usual, members, sides = []) {
  const { track, middle, count } = usual;
  if (!members || !track || !usual.isEllipse || count - members.length > CORNERS.length) return usual;
  const layout = { ...usual, radius: usual.radius * (count >= PACKED.minNodes ? PACKED.shrink : 1) };
  const corners = [...CORNERS];
  // `members[0]` is in the left half of the ring, and `members[1]` in the right half.
  const sideAt = (/** @type {number[]} */ [right]) => sides[members[right > 0 ? 1 : 0] - 1];
  const waiting = Array.from({ length: count }, (_, i) => i + 1)
    .filter((node) => !members.includes(node))
    .map((node) => {
      const onOwnSide = corners.findIndex((corner) => sideAt(corner) === sides[node - 1]);
      return { node, corner: corners.splice(Math.max(0, onOwnSide), 1)[0] };
    });
  const places = placesOn(layout, track);
  for (const { corner } of waiting) {
    const distances = places.map(({ x, y }) => Math.hypot(x - corner[0] * track.rx, y - corner[1] * track.ry));
    places.splice(distances.indexOf(Math.min(...distances)), 1);
  }
  const [x, y] = [layout.x.slice(), layout.y.slice()];
  /** @type {(node: number, place: Point) => void} */
  const put = (node, place) => {
    x[node - 1] = middle.x + place.x;
    y[node - 1] = middle.y + place.y;
  };
  for (const [index, node] of members.entries()) put(node, places[index]);
  for (const { node, corner } of waiting) put(node, waitingSpot(layout, track, corner, places));
  return { ...layout, x, y, members };
}
