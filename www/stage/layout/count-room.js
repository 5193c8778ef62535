/** Makes room for a question's count and stopwatch: amid a ring of nodes, above the event list, or in a strip below. */
import { MIN_TEXT_PX } from '../visual-language.js';
import { distanceTo, overlaps, TAG_HEIGHT, tagBox } from './boxes.js';

/** @import { Box } from './boxes.js' */
/** @import { Layout, Size } from './layout.js' */

/** In ems. */
const WIDTH = { min: 8.5, whole: 12.5, split: 15, perDigit: 4, strip: 24, inline: 30 };
const HEIGHT = { min: 5.8, whole: 6.2, split: 7.2, strip: 6.8, aside: 7.4, inline: 3.4 };
/** The two lines that events.css puts below the strip, in ems. */
const FOOTER = 2.4;
/** Shares of the stage: the most for a strip, and what events.css gives the event list. */
const MAX_STRIP = 0.26;
const ASIDE = 0.37;
const CLEARANCE = 0.35;
/** A tag's width where the layout has reserved more, in ems. Longer ones are rare. */
const USUAL_TAG_WIDTH = 5;

/**
 * Returns the largest box in the middle of a ring that is clear of its nodes and their tags.
 * @param {Layout} layout
 * @param {'whole' | 'split'} network Messages go around the box, so it is no larger than its counts need.
 * @returns {Box | undefined}
 */
export function boxAmid(layout, network) {
  const { x, y, radius, letters, middle, tagWidth = 0 } = layout;
  const clearance = CLEARANCE * letters;
  const width = Math.min(tagWidth, USUAL_TAG_WIDTH * letters);
  // The upper nodes' tags hang into the ring.
  const centerY = middle.y + (width > 0 ? (TAG_HEIGHT * letters) / 2 : 0);
  const isClear = (/** @type {Box} */ box) =>
    x.every(
      (_, i) =>
        distanceTo(box, x[i], y[i]) > radius + clearance &&
        !(width > 0 && overlaps(box, { ...tagBox(layout, i), width }, clearance)),
    );
  const boxes = [HEIGHT[network], (HEIGHT[network] + HEIGHT.min) / 2, HEIGHT.min].flatMap((height) => {
    for (let ems = WIDTH[network] + WIDTH.perDigit * (String(layout.count).length - 1); ems >= WIDTH.min; ems -= 0.5) {
      const box = { x: middle.x, y: centerY, width: ems * letters, height: height * letters };
      if (isClear(box)) return [box];
    }
    return [];
  });
  return boxes.sort((a, b) => b.width * b.height - a.width * a.height)[0];
}

/**
 * Returns the column beside the cluster, and the count's part at its top. `--count-height` in events.css matches that.
 * @param {Size} size
 */
export function columnIn({ width, height, letters = MIN_TEXT_PX }) {
  const aside = { x: width * (1 - ASIDE / 2), y: height / 2, width: width * ASIDE, height };
  const tall = Math.min(HEIGHT.aside * letters, height / 3);
  return { aside, countRoom: { x: aside.x, y: tall / 2, width: aside.width - 3 * letters, height: tall } };
}

/**
 * @param {(size: Size) => Layout} place Lays out the nodes alone.
 * @param {Size} size
 * @param {{ isSplit: boolean, isAside: boolean, isMiddleFree: boolean, hasFooter: boolean }} options `isAside` keeps a
 *   column free, for the count and the event list.
 * @returns {Layout}
 */
export function withCountRoom(place, size, { isSplit, isAside, isMiddleFree, hasFooter }) {
  const { width, height, letters = MIN_TEXT_PX } = size;
  if (isAside) {
    const { aside, countRoom } = columnIn(size);
    return { ...place({ ...size, width: width - aside.width }), countRoom, aside };
  }
  if (isMiddleFree) {
    const [tall, footer] = [HEIGHT.inline * letters, hasFooter ? FOOTER * letters : 0];
    const aside = { x: width / 2, y: height - (tall + footer) / 2, width, height: tall + footer };
    const wide = Math.min(width - 2 * letters, WIDTH.inline * letters);
    const countRoom = { x: aside.x, y: aside.y - footer / 2, width: wide, height: tall };
    return { ...place({ ...size, height: height - aside.height }), countRoom, aside, isCountInline: true };
  }
  const whole = place(size);
  const hasMiddle = whole.style === 'ring' && !whole.bar && !whole.isPlaced;
  const amid = hasMiddle && boxAmid(whole, isSplit ? 'split' : 'whole');
  if (amid) return { ...whole, countRoom: amid };
  const strip = Math.max(HEIGHT.min * letters, Math.min(HEIGHT.strip * letters, MAX_STRIP * height));
  const countRoom = {
    x: width / 2,
    y: height - strip / 2,
    width: Math.min(width - letters, WIDTH.strip * letters),
    height: strip,
  };
  return { ...place({ ...size, height: height - strip }), countRoom };
}
