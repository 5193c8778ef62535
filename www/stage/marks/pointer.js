/** What the visitor has chosen, or is shown next. */
import { openPath } from '../layout/paths.js';
import { drawHead, strokePart } from './messages.js';
import { ring, rimOf } from './nodes.js';

/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */

/** Dashed rings around the chosen nodes. @param {Context} context @param {Scene} scene */
export function drawChosen(context, { chosen, frame, layout: { x, y, radius, pitch }, palette }) {
  context.lineWidth = Math.max(2, Math.min(4, rimOf(radius)));
  if (radius > 6) context.setLineDash([7, 5]);
  for (const node of chosen) {
    const doubted = frame.believes && frame.suspect[node - 1] + frame.dead[node - 1] > 0;
    const out = doubted ? radius * 1.36 : Math.max(radius + 2, Math.min(radius * 1.3 + 6, pitch * 0.48));
    ring(context, x[node - 1], y[node - 1], out, palette.ink);
  }
  context.setLineDash([]);
}

/** A halo behind each node in focus. @param {Context} context @param {Scene} scene */
export function drawFocus(context, { view, layout: { x, y, radius }, palette }) {
  const width = Math.max(8, Math.min(20, radius * 0.3));
  context.lineWidth = width;
  context.globalAlpha = 0.4;
  for (const node of view.focus) ring(context, x[node - 1], y[node - 1], radius + width / 2, palette.fresh);
  context.globalAlpha = 1;
}

/** A dotted arrow from the middle to the node on which the button there will act. @param {Context} context @param {Scene} scene */
export function drawAim(context, { aim, layout, palette }) {
  if (aim < 1 || aim > layout.count || layout.style !== 'ring') return;
  const { middle, radius, unit, x, y } = layout;
  const path = openPath(middle, { x: x[aim - 1], y: y[aim - 1] }, radius + 22 * unit);
  const wide = Math.max(3, 5 * unit);
  context.lineCap = 'round';
  context.setLineDash([1, wide * 2.8]);
  strokePart(context, path, 0, 0.95, palette.fresh, wide);
  context.setLineDash([]);
  context.lineCap = 'butt';
  drawHead(context, path, 1, palette.fresh, Math.max(0.6, unit));
}
