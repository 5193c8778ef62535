/** Measures and writes text on a canvas. */
import { FONT } from '../scene.js';

/** @typedef {CanvasRenderingContext2D} Context */

const REFERENCE_PX = 100;
const MAX_CACHED = 2000;

/**
 * Widths in ems, by weight and text.
 * @type {Map<string, number>}
 */
const widths = new Map();

/** In ems. */
const WIDE_STAGE = 50;

/**
 * Returns how much larger than the minimum a lesson's text can be.
 * @param {import('../scene.js').Scene} scene
 */
export const textScale = ({ layout, size, letters }) =>
  layout.isPlaced && size.width > WIDE_STAGE * letters ? 1.15 : 1;

/** To be called when a font has loaded. */
export const forgetTextWidths = () => widths.clear();

/**
 * @param {Context} context
 * @param {string} text
 * @param {number} weight
 * @param {number} size
 */
export function measure(context, text, weight, size) {
  const key = `${weight} ${text}`;
  let ems = widths.get(key);
  if (ems === undefined) {
    if (widths.size >= MAX_CACHED) widths.clear();
    context.font = `${weight} ${REFERENCE_PX}px ${FONT}`;
    ems = context.measureText(text).width / REFERENCE_PX;
    widths.set(key, ems);
  }
  return ems * size;
}

/**
 * Writes in the context's color and alignment, centered on `y`.
 * @param {Context} context
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} weight
 * @param {number} size
 */
export function write(context, text, x, y, weight, size) {
  context.font = `${weight} ${size.toFixed(1)}px ${FONT}`;
  context.textBaseline = 'middle';
  context.fillText(text, x, y + size * 0.03); // Digits and lowercase letters sit a little high.
}

/**
 * Shrinks a text down to `least` to fit `room`, and then shortens it.
 * @param {Context} context
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {{ weight: number, size: number, least: number, room: number }} style
 */
export function writeFitting(context, text, x, y, { weight, size, least, room }) {
  if (!text) return;
  const fitting = Math.max(least, Math.min(size, room / measure(context, text, weight, 1)));
  let shown = text;
  while (shown.length > 2 && measure(context, shown, weight, fitting) > room * 1.02) {
    shown = `${shown.replace(/…$/, '').slice(0, -1).trimEnd()}…`;
  }
  write(context, shown, x, y, weight, fitting);
}

/**
 * Clears the lines behind a text.
 * @param {Context} context
 * @param {import('../layout/boxes.js').Box} box
 * @param {string} color
 */
export function drawBackdrop(context, { x, y, width, height }, color) {
  context.fillStyle = color;
  context.beginPath();
  context.roundRect(x - width / 2, y - height / 2, width, height, Math.min(height / 3, Math.max(10, width / 24)));
  context.fill();
}

/**
 * Draws a filled box with an outline.
 * @param {Context} context
 * @param {import('../layout/boxes.js').Box} box
 * @param {{ radius: number, fill: string, edge: string, edgeWidth: number }} style
 */
export function drawOutlined(context, { x, y, width, height }, { radius, fill, edge, edgeWidth }) {
  context.fillStyle = fill;
  context.strokeStyle = edge;
  context.lineWidth = edgeWidth;
  context.beginPath();
  context.roundRect(x - width / 2, y - height / 2, width, height, radius);
  context.fill();
  context.stroke();
}
