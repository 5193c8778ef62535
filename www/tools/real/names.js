/** How phones are called: within their discs, or beside those that are too small. */
import { isUp } from '../../engine/frame.js';
import { countBox, shownTagBoxes } from '../../stage/layout/boxes.js';
import { placeNames } from '../../stage/layout/name-boxes.js';
import { STOPWATCH_OVERHANG } from '../../stage/marks/stopwatch.js';
import { drawBackdrop, measure, write, writeFitting } from '../../stage/marks/text.js';

/** @import { Scene } from '../../stage/scene.js' */
/** @typedef {{ size: number, boxes: import('../../stage/layout/name-boxes.js').NameBox[] }} Placed */

/** In pixels, the radius from which a disc has room for a name below what it holds, and the least that can be read. */
const ROOM = 60;
const LEAST = 11;
/** Of a radius: how large a name is within, how far down it stands, and how wide it may be; and how large beside the disc. */
const WITHIN = Object.freeze({ size: 0.32, down: 0.6, wide: 1.5 });
const BESIDE = 0.4;
/** Until all names beside the discs have room, long ones are cut to these widths in ems, and then all shrink. */
const MAX_WIDTHS = [9, 6.5, 5];
const SHRINK = 0.85;
const WEIGHT = 600;

/** @type {WeakMap<Scene['layout'], Placed & { key: string }>} */
const cache = new WeakMap();

/**
 * Finds room beside the discs, clear of the count and of each other.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {string[]} names By node index, with '' for none.
 * @returns {Placed}
 */
function placeBeside(context, { layout, letters, size: { width, height } }, names) {
  const { x, y, radius, middle } = layout;
  const nodes = names.map((name, i) => ({ x: x[i], y: y[i], name }));
  // Arrows cross the middle, so names keep away from it as they would from a link.
  const edges = nodes.map((node) => [node, middle]);
  const count = countBox(layout);
  // A name right above the count would read as its heading.
  const aroundCount = count && {
    ...count,
    width: count.width + STOPWATCH_OVERHANG * letters,
    height: count.height + 3 * letters,
  };
  const taken = [layout.aside, aroundCount, layout.ruleRoom, ...shownTagBoxes(layout)].flatMap((box) => box ?? []);
  const wanted = names.filter(Boolean).length;
  for (let size = Math.max(letters, BESIDE * Math.min(radius, ROOM)); ; size = Math.max(LEAST, SHRINK * size)) {
    const widthOf = (/** @type {string} */ text) => measure(context, text, WEIGHT, size);
    for (const maxWidth of MAX_WIDTHS) {
      const boxes = placeNames(nodes, edges, { width, height, radius, fontSize: size, widthOf, taken, maxWidth });
      const isLastTry = size <= LEAST && maxWidth === MAX_WIDTHS.at(-1);
      if (boxes.length === wanted || isLastTry) return { size, boxes };
    }
  }
}

/** @param {CanvasRenderingContext2D} context @param {Scene} scene @param {Record<string, string>} names  By number. */
export function drawNames(context, scene, names) {
  const { layout, palette, frame, coloring, clock, space } = scene;
  const { x, y, count, radius } = layout;
  context.textAlign = 'center';
  const beside = Array.from({ length: count }, (_, i) => names[i + 1] ?? '');
  for (const [i, name] of beside.entries()) {
    // The dead have a cross there.
    if (radius < ROOM || !isUp(frame, i)) continue;
    context.fillStyle = palette[coloring.look(frame, i, clock).ink];
    writeFitting(context, name, x[i], y[i] + WITHIN.down * radius, { weight: WEIGHT, size: WITHIN.size * radius, least: LEAST, room: WITHIN.wide * radius });
    beside[i] = '';
  }
  const key = beside.join('\n');
  let placed = cache.get(layout);
  if (placed?.key !== key) {
    placed = { ...placeBeside(context, scene, beside), key };
    cache.set(layout, placed);
  }
  for (const box of placed.boxes) {
    space.reserve(box);
    drawBackdrop(context, box, palette.paper);
    context.fillStyle = palette.ink;
    write(context, box.text, box.x, box.y, WEIGHT, placed.size);
  }
}
