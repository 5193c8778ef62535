/** Makes room for the tally of votes around a ring of shards, on the small stages of a comparison. */
import { MIN_TEXT_PX } from '../visual-language.js';
import { MIN_RADIUS_FOR_VALUE, TAG_HEIGHT, withTags } from './boxes.js';
import { NUMBER_RADIUS } from './ellipse.js';
import { place } from './layout.js';

/** @import { Layout, Size } from './layout.js' */

/** The height of a tally with its title and dots on one line, plus clearance, in ems. */
const MARGIN = 2.2;
/** On a landscape stage, a ring of up to this many nodes leaves room for a tally in the corners. */
const MAX_UNCROWDED = 8;

/**
 * Places the nodes. A crowded ring in a comparison gets a margin above and below, or only above. A margin is skipped
 * if the nodes would lose their labels, values or tags to it.
 * @param {number} count
 * @param {Size} size
 * @returns {Layout}
 */
export function placeWithTallyRoom(count, size) {
  const { width, height, letters = MIN_TEXT_PX, tagWidth, asks, hasSecondRun } = size;
  const plain = place(count, size);
  const isCrowded = height > width || count > MAX_UNCROWDED;
  if (!(asks && hasSecondRun && isCrowded)) return plain;
  const top = MARGIN * letters;
  // `place` already leaves a line for tags below the ring.
  for (const bottom of [top - (tagWidth ? TAG_HEIGHT * letters : 0), 0]) {
    const ring = place(count, { ...size, height: height - top - bottom });
    if (ring.style !== 'ring' || ring.radius < NUMBER_RADIUS * letters) continue;
    const lowered = { ...ring, y: ring.y.map((y) => y + top), middle: { ...ring.middle, y: ring.middle.y + top } };
    const [before, after] = [plain, lowered].map((layout) => detailsOf(layout, size));
    if (before.every((isShown, i) => !isShown || after[i])) return lowered;
  }
  return plain;
}

/**
 * Returns whether a layout has room for the nodes' values, and for their tags.
 * @param {Layout} layout
 * @param {Size} size
 */
function detailsOf(layout, size) {
  const { radius, letters, tagWidth } = withTags(layout, size);
  return [radius >= MIN_RADIUS_FOR_VALUE * letters, Boolean(tagWidth)];
}
