/** Speech-bubble badges beside nodes, placed where they cover the least. */
import { FONT } from '../scene.js';

/** @import { Scene } from '../scene.js' */
/** @typedef {{ node: number, lines: string[] }} Badge */
/** @typedef {{ x: number, y: number, width: number, height: number }} Box A rectangle, by its center. */

const DIRECTIONS = 16;
const MARGIN = 3;
const LINE_HEIGHT = 1.25;
/** A badge wraps only if that saves this many pixels of overlap. */
const WRAP_COST = 5;
/** How far from its node a badge may move to find room, in multiples of the usual gap. */
const REACHES = [1, 1.5, 2];

/**
 * Returns the distance from a point to a box; 0 inside it.
 * @param {Box} box
 * @param {number} x
 * @param {number} y
 */
const distance = (box, x, y) =>
  Math.hypot(Math.max(0, Math.abs(x - box.x) - box.width / 2), Math.max(0, Math.abs(y - box.y) - box.height / 2));

/**
 * Returns how many pixels deep a box overlaps discs and other boxes. Its own disc counts most.
 * @param {Box} box
 * @param {number} index
 * @param {Scene['layout']} layout
 * @param {Box[]} taken
 */
function overlap(box, index, { x, y, radius, count, style }, taken) {
  const depth = (/** @type {number} */ i) => Math.max(0, radius * 1.15 - distance(box, x[i], y[i]));
  let sum = 10 * depth(index);
  if (style !== 'dots') for (let i = 0; i < count; i += 1) sum += depth(i);
  for (const other of taken) {
    const across = (box.width + other.width) / 2 - Math.abs(box.x - other.x);
    const down = (box.height + other.height) / 2 - Math.abs(box.y - other.y);
    sum += 10 * Math.max(0, Math.min(across, down) + MARGIN);
  }
  return sum;
}

/**
 * Returns the best place for a badge, preferring the side that faces away from the cluster.
 * @param {Pick<Scene, 'layout' | 'size'>} scene
 * @param {number} index
 * @param {{ width: number, height: number }} badge
 * @param {Box[]} taken
 * @returns {{ box: Box, cost: number }}
 */
function placeBadge({ layout, size }, index, { width, height }, taken) {
  const [x, y] = [layout.x[index], layout.y[index]];
  const outward = Math.atan2(y - layout.middle.y, x - layout.middle.x);
  const toRim = layout.rim ? layout.rim.radius - Math.hypot(x - layout.middle.x, y - layout.middle.y) : 0;
  const gap = Math.max(layout.radius * 1.3, toRim) + 10;
  /** @type {(center: number, extent: number, limit: number) => number} */
  const clamp = (center, extent, limit) => Math.max(extent / 2 + MARGIN, Math.min(center, limit - extent / 2 - MARGIN));
  const candidates = Array.from({ length: DIRECTIONS * REACHES.length }, (_, step) => {
    const reach = REACHES[Math.floor(step / DIRECTIONS)];
    const angle = (2 * Math.PI * step) / DIRECTIONS;
    const box = {
      x: clamp(x + Math.cos(angle) * (reach * gap + width / 2), width, size.width),
      y: clamp(y + Math.sin(angle) * (reach * gap + height / 2), height, size.height),
      width,
      height,
    };
    const onRim = layout.rim ? Math.max(0, layout.rim.radius - distance(box, layout.middle.x, layout.middle.y)) : 0;
    return { box, cost: overlap(box, index, layout, taken) + onRim / 10 + 10 * reach - Math.cos(angle - outward) };
  });
  return candidates.reduce((best, one) => (one.cost < best.cost ? one : best));
}

/**
 * Breaks a line at the space nearest to its middle.
 * @param {string} line
 */
function halve(line) {
  const offCenter = (/** @type {number} */ index) => Math.abs(index - line.length / 2 + 1);
  const [at] = [...line.matchAll(/ /g)].map(({ index }) => index).sort((a, b) => offCenter(a) - offCenter(b));
  return at ? [line.slice(0, at), line.slice(at + 1)] : [line];
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {Badge[]} badges
 */
export function drawBadges(context, scene, badges) {
  const { layout, palette, letters, size } = scene;
  const fontSize = letters * (size.width > 420 ? 1.2 : 0.95);
  context.font = `600 ${fontSize}px ${FONT}`;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.strokeStyle = palette.ink;
  context.lineWidth = 2.5;
  /** @type {Box[]} */
  const taken = [];
  for (const { node, lines: text } of badges) {
    const [x, y] = [layout.x[node - 1], layout.y[node - 1]];
    if (x < 0 || y < 0 || x > size.width || y > size.height) continue;
    const [whole, wrapped] = [text, text.flatMap(halve)].map((lines) => {
      const width = Math.max(...lines.map((line) => context.measureText(line).width)) + fontSize;
      const height = fontSize * (lines.length * LINE_HEIGHT + 0.5);
      return { lines, ...placeBadge(scene, node - 1, { width, height }, taken) };
    });
    const { lines, box } = wrapped.cost + WRAP_COST < whole.cost ? wrapped : whole;
    const { width, height } = box;
    taken.push(box);
    const angle = Math.atan2(box.y - y, box.x - x);
    context.beginPath();
    context.moveTo(x + Math.cos(angle) * layout.radius, y + Math.sin(angle) * layout.radius);
    context.lineTo(box.x, box.y);
    context.stroke();
    context.beginPath();
    context.roundRect(box.x - width / 2, box.y - height / 2, width, height, fontSize / 2);
    context.fillStyle = palette.paper;
    context.fill();
    context.stroke();
    context.fillStyle = palette.ink;
    for (const [row, line] of lines.entries()) {
      context.fillText(line, box.x, box.y + (row - (lines.length - 1) / 2) * fontSize * LINE_HEIGHT + 1);
    }
  }
}
