/** Which message is meant by a point beside the nodes. */
import { lengthOf, pointAt } from '../../stage/layout/paths.js';
import { nodeAt } from '../../stage/picking.js';

/** A message is hit within so many pixels of its way. */
const MESSAGE_REACH = 18;
/** A faint arrow counts as so many pixels farther away. */
const FAINT_PENALTY = 8;
const SAMPLE_PX = 6;

/**
 * Returns the message of the nearest arrow, or null. One that has ended leaves a node its margin.
 * @param {Pick<import('../../stage/scene.js').Scene, 'layout' | 'arrows' | 'motion'>} scene
 * @param {number} x
 * @param {number} y
 */
export function messageAt({ layout, arrows, motion }, x, y) {
  const isNearNode = nodeAt(layout, x, y) > 0;
  let nearest = null;
  let best = MESSAGE_REACH;
  for (const { path, share, end = share, isFaint, message } of arrows) {
    if (isNearNode && share >= end) continue;
    // While paused, the rest of an arrow's way is drawn too.
    const drawn = motion === 'paused' ? end : share;
    for (let at = 0; at <= drawn; at += SAMPLE_PX / lengthOf(path)) {
      const point = pointAt(path, at);
      const distance = Math.hypot(point.x - x, point.y - y) + (isFaint ? FAINT_PENALTY : 0);
      if (distance < best) [nearest, best] = [message, distance];
    }
  }
  return nearest;
}
