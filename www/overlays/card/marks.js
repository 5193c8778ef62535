/** Draws a drag in progress, and marks what the open card is about. */
import { pathBetween, straightPath } from '../../stage/layout/paths.js';
import { strokePart } from '../../stage/marks/arrow.js';
import { drawBrackets } from '../../stage/marks/pointer.js';

/** @import { Scene } from '../../stage/scene.js' */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {import('../../stage/layout/paths.js').Path} path
 */
function highlight(context, { palette, letters }, path) {
  context.save();
  context.lineCap = 'round';
  context.globalAlpha = 0.35;
  strokePart(context, path, 0, 1, palette.ink, letters / 2);
  context.restore();
}

/** @type {import('../../stage/scene.js').Mark} */
export const drawDrag = (context, scene) => {
  if (!scene.hand.trace) return;
  const { node, from, to } = scene.hand.trace;
  if (node) return highlight(context, scene, straightPath([from.x, from.y, to.x, to.y]));
  context.save();
  context.fillStyle = context.strokeStyle = scene.palette.ink;
  context.lineWidth = 2.5;
  context.setLineDash([7, 5]);
  context.strokeRect(from.x, from.y, to.x - from.x, to.y - from.y);
  context.globalAlpha = 0.08;
  context.fillRect(from.x, from.y, to.x - from.x, to.y - from.y);
  context.restore();
};

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {import('../../stage/picking.js').Target} [target]
 */
export function drawTarget(context, scene, { nodes, link } = {}) {
  const { layout, palette, chosen } = scene;
  if (link?.every((node) => node <= layout.count)) {
    highlight(context, scene, pathBetween(layout, link[0] - 1, link[1] - 1, true));
  }
  if (nodes && !chosen.has(nodes[0])) {
    drawBrackets(context, layout.x[nodes[0] - 1], layout.y[nodes[0] - 1], layout.radius + 4, palette.ink);
  }
}
