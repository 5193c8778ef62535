/** Nodes where a lesson puts them. A node that it leaves out has no position: its coordinates are NaN. */
import { MIN_TEXT_PX } from '../visual-language.js';
import { TAG_HEIGHT } from './boxes.js';
import { emptyLayout } from './layout.js';

/** @import { Layout, Size } from './layout.js' */
/** @import { Position, Staging } from '../staging.js' */

/** In ems. The smallest has room for a number, and the others for a value too. */
const RADIUS = { min: 1.1, upright: 1.8, max: 2.3 };
/** In ems. A phone's stage counts as upright even while a question leaves it little height. */
export const UPRIGHT_WIDTH = 28;
/** In ems: room for a timer ring or a glow at the edge of the stage. */
const MARGIN = 0.7;
/** The least distance between two nodes, in radii. */
const PITCH = 2.9;

/**
 * @param {Layout} layout
 * @param {number} index
 */
export const isShown = ({ x }, index) => !Number.isNaN(x[index]);

/**
 * @param {number} count
 * @param {Size} size
 * @param {Pick<Staging, 'places' | 'upright' | 'headline'>} staging
 * @returns {Layout}
 */
export function placeAsStaged(count, size, { places, upright, headline }) {
  const { width, height, letters = MIN_TEXT_PX, tagWidth = 0, tagWidths = [] } = size;
  const isUpright = height > width || width < UPRIGHT_WIDTH * letters;
  const positions = (isUpright ? upright : null) ?? places ?? {};
  const pointOf = (/** @type {Position} */ [x, y]) => ({ x: (x * width) / 100, y: (y * height) / 100 });
  const points = Array.from({ length: count }, (_, i) => pointOf(positions[i + 1] ?? [NaN, NaN]));
  const tagHeight = tagWidth ? TAG_HEIGHT * letters : 0;
  // A node's tag takes room only from the nodes below it.
  const gaps = points.flatMap((a, i) =>
    points.slice(0, i).map((b) => Math.hypot(a.x - b.x, Math.max(0, Math.abs(a.y - b.y) - tagHeight / 2))),
  );
  const fitting = Math.min(...gaps.filter((gap) => gap >= 0)) / PITCH;
  const radius = Math.max(RADIUS.min * letters, Math.min(RADIUS[isUpright ? 'upright' : 'max'] * letters, fitting));
  /** @type {Layout} */
  const layout = { ...emptyLayout(count), radius, letters, pitch: PITCH * radius, unit: radius / 122 };
  const margin = radius + MARGIN * letters;
  for (const [i, { x, y }] of points.entries()) {
    const side = Math.max(margin, (tagWidths[i] ?? 0) / 2 + 2);
    layout.x[i] = Math.max(side, Math.min(width - side, x));
    layout.y[i] = Math.max(margin, Math.min(height - Math.max(margin, radius + tagHeight), y));
  }
  const middle = { x: width / 2, y: height / 2 };
  const digits = Math.min(3.2 * letters, 0.11 * width);
  const at = headline && pointOf((isUpright ? headline.upright : null) ?? headline.at ?? [50, 50]);
  // On a short stage, as above a lesson's summary, the digits would reach over the top edge.
  const y = Math.max(0.4 * digits, (at?.y ?? 0) - 0.3 * digits);
  const number = at && { x: at.x, y, size: digits, below: 0.55 * digits + 0.7 * letters };
  return { ...layout, style: 'ring', middle, number, tagWidth, tagWidths, isPlaced: true, isUpright };
}
