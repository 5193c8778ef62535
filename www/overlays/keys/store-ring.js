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
/** The stage's corners, as x and y signs, where nodes without tokens wait. The top left is kept for the key. */
const CORNERS = [
  [-1, 1],
  [1, 1],
  [1, -1],
];
/** A node waits at the edge beyond its empty place. Among few nodes, there is room to move it toward the corner. */
const CORNER_PULL = { share: 0.4, maxNodes: 7 };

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
 * Places `members` clockwise on the layout's ellipse. Each remaining node goes near a corner, if possible on its side
 * of a partition, and the position on the ellipse nearest that corner stays empty.
 * @param {Layout} layout
 * @param {number[] | undefined} members
 * @param {ArrayLike<number>} [sides] Each node's side of a partition.
 * @returns {Layout}
 */
export function placeOnStoreRing(layout, members, sides = []) {
  const { track, middle, count } = layout;
  if (!members || !track || !layout.isEllipse || count - members.length > CORNERS.length) return layout;
  const places = placesOn(layout, track);
  const pull = count <= CORNER_PULL.maxNodes ? CORNER_PULL.share : 0;
  const corners = CORNERS.map(([right, down]) => {
    const distanceTo = (/** @type {typeof places[0]} */ { x, y }) =>
      Math.hypot(x / track.rx - right, y / track.ry - down);
    const nearest = places.reduce((best, place) => (distanceTo(place) < distanceTo(best) ? place : best));
    const toEdge = Math.min(track.rx / Math.abs(nearest.x), track.ry / Math.abs(nearest.y));
    const x = pull * right * track.rx + (1 - pull) * toEdge * nearest.x;
    const y = pull * down * track.ry + (1 - pull) * toEdge * nearest.y;
    // The first member stands left of the top, and the second right of it.
    return { x, y, nearest, side: sides[members[right > 0 ? 1 : 0] - 1] };
  });
  const [x, y] = [layout.x.slice(), layout.y.slice()];
  /** @type {(node: number, place: { x: number, y: number }) => void} */
  const put = (node, place) => {
    x[node - 1] = middle.x + place.x;
    y[node - 1] = middle.y + place.y;
  };
  const free = new Set(places);
  for (let node = 1; node <= count; node += 1) {
    if (members.includes(node)) continue;
    const onOwnSide = corners.findIndex(({ side }) => side === sides[node - 1]);
    const [corner] = corners.splice(Math.max(0, onOwnSide), 1);
    free.delete(corner.nearest);
    put(node, corner);
  }
  const onRing = [...free];
  for (const [index, node] of members.entries()) put(node, onRing[index]);
  return { ...layout, x, y, members };
}
