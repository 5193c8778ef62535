/** Puts a central server in the middle of the nodes that poll it. */
import { MIN_TEXT_PX } from '../visual-language.js';
import { placeOnEllipse } from './ellipse.js';
import { AS_DISCS, emptyLayout } from './layout.js';

/** @import { Layout, Size } from './layout.js' */

/** The hub's radius. `ems` leaves room for a role and a value. `share` caps it at a fraction of the shorter axis. */
const HUB_RADIUS = { ems: 2.8, share: 0.34 };
/** The other nodes leave room for an arrow along the shorter axis. */
const MAX_RADIUS_SHARE = 0.25;

/**
 * @param {number} count
 * @param {Size} size
 * @param {number} index The hub's.
 * @returns {Layout}
 */
function placeOnSpokes(count, { width, height, letters = MIN_TEXT_PX }, index) {
  const ring = { ...emptyLayout(count - 1), letters, middle: { x: width / 2, y: height / 2 } };
  placeOnEllipse(ring, { width, height });
  const { rx = 0, ry = 0 } = ring.track ?? {};
  const axis = Math.min(rx, ry);
  const radius = Math.min(ring.radius, MAX_RADIUS_SHARE * axis);
  return {
    ...ring,
    count,
    style: 'ring',
    radius,
    pitch: 2 * radius,
    x: Float32Array.from([...ring.x].toSpliced(index, 0, ring.middle.x)),
    y: Float32Array.from([...ring.y].toSpliced(index, 0, ring.middle.y)),
    hub: { index, radius: Math.max(radius, Math.min(HUB_RADIUS.ems * letters, HUB_RADIUS.share * axis)) },
  };
}

/**
 * Returns the layout around a hub, or null if there is none, or if the nodes are dots.
 * @param {import('../../engine/types.js').Frame} frame
 * @param {Size} size
 */
export function placeAroundHub({ nodes, load }, size) {
  // Two nodes have no middle.
  if (!load?.hub || nodes < 3 || nodes > AS_DISCS) return null;
  return placeOnSpokes(nodes, size, load.hub.node - 1);
}
