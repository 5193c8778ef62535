/** The labels of arrows, each beside its head. A label that finds no room is left out. */
import { LINE_HEIGHT } from '../layout/boxes.js';
import { ARROWS } from '../visual-language.js';
import { offset } from './arrow.js';
import { drawBackdrop, measure, textScale, write } from './text.js';

/** @import { Scene } from '../scene.js' */
/** @typedef {import('./arrow.js').Arrow & { label: string, head: import('./arrow.js').Head }} Label */

/** More labels cannot be read at once. With more arrows than this, each text is written only once. */
const MAX_LABELS = 6;
/** A label would be too faint to read on an arrow that has faded further. */
const MIN_OPACITY = 0.7;
const RANKS = { news: 1, lost: 2, routine: 3 };
/** Where a label may stand, in order of preference: how far behind the tip, and how far beyond the head, in ems. */
const SPOTS = [
  [0.6, 0],
  [1.6, 0],
  [-0.4, 0],
  [2.8, 0],
  [0.6, 0.9],
  [4.2, 0],
  [2.2, 0.9],
  [0.6, 1.9],
];
/** Only an urgent label, or one among a lesson's few arrows, may use the spots after these, where it is less clear which arrow it names. */
const NEAR_SPOTS = 5;
/** In ems. Arrows with the same text share a label that is this close. */
const SHARED_REACH = 4;
/** A longer text is written once for all the arrows that one node sends. */
const MAX_REPEATED_CHARS = 12;
/** In ems, where nodes are large. */
const TEXT_SIZE = { news: 1.4, lost: 1.15, routine: 1.15 };

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawLabels(context, scene) {
  const { labels, palette, letters, space, layout } = scene;
  const rankOf = (/** @type {Label} */ { isUrgent, variant, opacity = 1 }) => (isUrgent ? 0 : RANKS[variant] - opacity);
  /** @type {{ label: string, x: number, y: number, from?: number }[]} */
  const written = [];
  for (const { key, label, head, variant, isUrgent, message, opacity = 1 } of labels.sort(
    (a, b) => rankOf(a) - rankOf(b),
  )) {
    if (written.length === MAX_LABELS) break;
    if (opacity < MIN_OPACITY) continue;
    const reach = labels.length > MAX_LABELS ? Infinity : SHARED_REACH * letters;
    if (written.some((one) => one.label === label && Math.hypot(one.x - head.x, one.y - head.y) < reach)) continue;
    const from = label.length > MAX_REPEATED_CHARS ? message?.from : undefined;
    if (from && written.some((one) => one.label === label && one.from === from)) continue;
    const { text: color, weight } = ARROWS[variant];
    const size = letters * (layout.radius > 3 * letters ? TEXT_SIZE[variant] : textScale(scene));
    const [width, height] = [measure(context, label, weight, size) + 4, LINE_HEIGHT * size];
    // Half of the label's extent across the arrow.
    const across = (Math.abs(head.sin) * width + Math.abs(head.cos) * height) / 2;
    const along = (Math.abs(head.cos) * (width - height)) / 2;
    const placed = space.place(key, 2 * (isUrgent || layout.isPlaced ? SPOTS.length : NEAR_SPOTS), (index) => {
      const [behind, beyond] = SPOTS[index >> 1];
      const aside = (across + 0.75 * head.length + 4 + beyond * letters) * (index % 2 === 0 ? -1 : 1);
      const [x, y] = offset(head, -behind * letters - (behind > 0 ? 0.7 * along : 0), aside);
      return { box: { x, y, width, height }, cost: index };
    });
    if (!placed) continue;
    written.push({ label, x: head.x, y: head.y, from });
    drawBackdrop(context, placed.box, palette.paper);
    context.fillStyle = palette[color];
    context.textAlign = 'center';
    write(context, label, placed.box.x, placed.box.y, weight, size);
  }
}
