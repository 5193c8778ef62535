/** What stands beside a node: a speech bubble, a plain note, or a badge on its edge. */
import { distanceTo, LINE_HEIGHT } from '../layout/boxes.js';
import { BADGE, MIN_TEXT_PX } from '../visual-language.js';
import { spotsBeside } from './beside.js';
import { drawBackdrop, measure, write } from './text.js';

/** @import { Box } from '../layout/boxes.js' */
/** @import { Color } from '../palette.js' */
/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */
/** @typedef {keyof typeof BADGE.symbols} Doubt */
/** @typedef {{ text: string, badge?: Doubt, weight?: number, color?: Color }} Row */
/**
 * @typedef {object} Note
 * @property {string} key Identifies it from frame to frame.
 * @property {number} index Of its node.
 * @property {Row[][]} forms The same content, from the best wording to the most compact.
 * @property {boolean} [isRequired] Whether it is drawn even if it must hide something.
 * @property {boolean} [sparesLines] Whether it is left out rather than put on an arrow, or in a misleading place.
 * @property {boolean} [isBubble]
 * @property {boolean} [hasLeader] Whether a line ties it to its node, however near it stands.
 * @property {import('../staging.js').Sides} [side]
 */

/** Distances from the node, in ems. The last ones need a leader line. */
const GAPS = [0.75, 1.6, 3.2];
/** A required note, or one in a lesson's step, is never left out, so it may stand farther away. */
const STEP_GAPS = [...GAPS, 5, 7.5];
const FORM_COST = 7;
/** A position with this cost is behind a wall, or much closer to another node. */
const MISLEADING_COST = 50;
const WEIGHT = 600;
/** In ems. */
const PADDING = 0.4;
const BADGE_COLUMN = BADGE.size / MIN_TEXT_PX + 0.4;
const BADGE_ROW = BADGE.size / MIN_TEXT_PX + 0.2;
const MAX_TAIL = 1.8;

/**
 * Draws a note where there is room for it, and returns whether there was.
 * @param {Context} context
 * @param {Scene} scene
 * @param {Note} note
 */
export function drawNote(
  context,
  scene,
  { key, index, forms, isBubble = false, isRequired = false, side, hasLeader = false, sparesLines },
) {
  const { layout, palette, letters, size, space, plan } = scene;
  const [x, y] = [layout.x[index], layout.y[index]];
  if (!(x >= 0 && y >= 0 && x <= size.width && y <= size.height)) return false;
  const padding = isBubble ? PADDING * letters : 2;
  const indentOf = (/** @type {Row[]} */ rows) => (rows.some(({ badge }) => badge) ? BADGE_COLUMN * letters : 0);
  const heightOf = (/** @type {Row} */ { badge }) => (badge ? BADGE_ROW : LINE_HEIGHT) * letters;
  const extents = forms.map((rows) => {
    const widths = rows.map(({ text, weight = WEIGHT }) => measure(context, text, weight, letters));
    const height = rows.reduce((sum, row) => sum + heightOf(row), 0);
    return { width: indentOf(rows) + Math.max(...widths) + 2.4 * padding, height: height + 1.4 * padding };
  });
  const spots = spotsBeside(scene, index, plan || isRequired ? STEP_GAPS : GAPS, side);
  const candidateAt = (/** @type {number} */ choice) => {
    const form = Math.floor(choice / spots.count) % forms.length;
    const { box, cost } = spots.at(choice % spots.count, extents[form]);
    return {
      box,
      cost: sparesLines && cost >= MISLEADING_COST ? Infinity : cost + form * FORM_COST,
      rows: forms[form],
    };
  };
  const placed = space.place(key, forms.length * spots.count, candidateAt, {
    isRequired: isRequired || Boolean(plan),
    sparesLines,
  });
  if (!placed) return false;
  const { box, rows } = placed;
  drawOutline(context, scene, index, box, isBubble, hasLeader);
  const left = box.x - box.width / 2 + 1.1 * padding;
  let top = box.y - box.height / 2 + 0.7 * padding;
  for (const row of rows) {
    const middle = top + heightOf(row) / 2;
    if (row.badge) drawBadge(context, scene, row.badge, left + badgeSize(scene) / 2, middle);
    context.fillStyle = palette[row.color ?? 'ink'];
    context.textAlign = 'left';
    write(context, row.text, left + indentOf(rows), middle, row.weight ?? WEIGHT, letters);
    top += heightOf(row);
  }
  return true;
}

/**
 * Draws a note's background and what ties it to its node: a bubble's tail, or else a line if it stands far away
 * or is part of a lesson.
 * @param {Context} context
 * @param {Scene} scene
 * @param {number} index
 * @param {Box} box
 * @param {boolean} isBubble
 * @param {boolean} hasLeader
 */
function drawOutline(context, { layout, palette, letters, plan }, index, box, isBubble, hasLeader) {
  const [x, y] = [layout.x[index], layout.y[index]];
  /** @type {(value: number, center: number, extent: number) => number} */
  const within = (value, center, extent) => {
    const reach = Math.max(0, extent / 2 - 0.6 * letters);
    return Math.max(center - reach, Math.min(center + reach, value));
  };
  const root = { x: within(x, box.x, box.width), y: within(y, box.y, box.height) };
  const angle = Math.atan2(root.y - y, root.x - x);
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const isFar = distanceTo(box, x, y) - layout.radius > MAX_TAIL * letters || (plan && !isBubble) || hasLeader;
  const half = isFar ? 0 : 0.6 * letters;
  const tail = () => {
    context.moveTo(root.x - sin * half, root.y + cos * half);
    context.lineTo(x + cos * (layout.radius + 4), y + sin * (layout.radius + 4));
    context.lineTo(root.x + sin * half, root.y - cos * half);
  };
  context.strokeStyle = palette[isBubble ? 'ink' : 'speck'];
  context.lineJoin = 'round';
  const outline = (BADGE.outline * letters) / MIN_TEXT_PX;
  if (isBubble || isFar) {
    context.lineWidth = isFar ? outline : 2 * outline;
    context.beginPath();
    tail();
    context.stroke();
  }
  if (isBubble) {
    drawBackdrop(context, { ...box, width: box.width + 2 * outline, height: box.height + 2 * outline }, palette.ink);
    context.fillStyle = palette.paper;
    context.beginPath();
    tail();
    context.fill();
  }
  drawBackdrop(context, box, palette.paper);
}

/** @param {Pick<Scene, 'letters'>} scene */
export const badgeSize = ({ letters }) => (BADGE.size * letters) / MIN_TEXT_PX;

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {Doubt} doubt
 * @param {number} x
 * @param {number} y
 */
export function drawBadge(context, scene, doubt, x, y) {
  const { palette, letters } = scene;
  const size = badgeSize(scene);
  context.beginPath();
  context.roundRect(x - size / 2, y - size / 2, size, size, (BADGE.corner * size) / BADGE.size);
  context.fillStyle = palette[BADGE.looks[doubt].fill];
  context.fill();
  context.lineWidth = (BADGE.outline * size) / BADGE.size;
  context.strokeStyle = palette[BADGE.looks[doubt].ink];
  context.stroke();
  context.fillStyle = palette[BADGE.looks[doubt].ink];
  context.textAlign = 'center';
  write(context, BADGE.symbols[doubt], x, y, 750, letters);
  scene.drawn.add(doubt);
}
