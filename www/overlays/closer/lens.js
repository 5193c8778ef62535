/** The node under the pointer: its name, and where nodes are dots a lens over those around it. */
import { isolated } from '../../engine/node-names.js';
import { drawNode, faceOf } from '../../stage/marks/nodes.js';
import { drawBrackets } from '../../stage/marks/pointer.js';
import { drawBackdrop, measure, write } from '../../stage/marks/text.js';
import { truncate } from '../../views/text.js';
import { words } from '../../words/words.js';

/** @import { Scene } from '../../stage/scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */

/** Larger discs say their name themselves. */
const NAMES_ITSELF = 40;
/** Thousands of dots are texture: below this radius, in pixels, a lens shows the one under the pointer and those around it. */
const NEEDS_LENS = 9;
/** Of a node in the lens. */
const SEEN = 22;
/** Radius of the lens: this share of the stage's height, at most so many pixels; and how far beside the pointer it stands. */
const LENS = Object.freeze({ share: 0.17, most: 150, beside: 26 });
const MAX_NAME_EMS = 14;

/** @param {Context} context @param {Scene} scene */
export function drawHovered(context, scene) {
  const { hand: { hovered }, layout, size, palette, frame, coloring, letters } = scene;
  if (hovered < 1 || hovered > layout.count || (layout.radius > NAMES_ITSELF && layout.style !== 'dots')) return;
  const lens = layout.radius < NEEDS_LENS ? drawLens(context, scene, hovered - 1) : 0;
  const [x, y, radius] = [layout.x[hovered - 1], layout.y[hovered - 1], layout.radius];
  const name = scene.run.names?.[hovered - 1];
  const details = [name && isolated(truncate(name, MAX_NAME_EMS, 1)), coloring.word(frame, hovered - 1)];
  const text = words.stage.hovered(hovered, details.filter(Boolean).join(' · '));
  const width = measure(context, text, 600, letters) + letters * 1.3;
  const height = letters * 1.8;
  const left = Math.min(Math.max(4, x - (lens * width) / 2 - width / 2), size.width - width - 4);
  const above = y - radius - height - 10;
  const plate = { x: left + width / 2, y: (above > 0 ? above : y + radius + 10) + height / 2, width, height };
  scene.space.reserve(plate);
  drawBackdrop(context, plate, palette.ink);
  context.fillStyle = palette.paper;
  context.textAlign = 'center';
  write(context, text, plate.x, plate.y, 600, letters);
  drawBrackets(context, x, y, radius + 3, palette.ink);
}

/**
 * Returns the indexes of the nodes within `distance` of one node, along both axes.
 * @param {Scene['layout']} layout
 * @param {number} index
 * @param {number} distance
 */
function nodesAround({ x, y }, index, distance) {
  const found = [];
  for (let i = 0; i < x.length; i += 1) {
    if (Math.abs(x[i] - x[index]) < distance && Math.abs(y[i] - y[index]) < distance) found.push(i);
  }
  return found;
}

/** @param {Context} context @param {Scene} scene @param {number} index @returns {number} on which side of the node the lens stands: 1 right, -1 left */
function drawLens(context, scene, index) {
  const { layout, palette, size } = scene;
  const reach = Math.min(LENS.most, size.height * LENS.share);
  const closer = (2.5 * SEEN) / layout.pitch;
  const from = { x: layout.x[index], y: layout.y[index] };
  const side = from.x + 2 * reach + LENS.beside < size.width ? 1 : -1;
  const centre = { x: from.x + side * (reach + LENS.beside), y: Math.min(Math.max(from.y, reach + 4), size.height - reach - 4) };
  const seen = nodesAround(layout, index, (reach + SEEN) / closer);
  const near = { ...scene, letters: Math.min(scene.letters, SEEN), layout: { ...layout, radius: SEEN, track: null, x: layout.x.slice(), y: layout.y.slice() } };
  context.save();
  context.beginPath();
  context.arc(centre.x, centre.y, reach, 0, 2 * Math.PI);
  context.fillStyle = palette.paper;
  context.fill();
  context.clip();
  for (const i of seen) {
    near.layout.x[i] = centre.x + (layout.x[i] - from.x) * closer;
    near.layout.y[i] = centre.y + (layout.y[i] - from.y) * closer;
    drawNode(context, near, i, faceOf(near, i));
  }
  drawBrackets(context, centre.x, centre.y, SEEN + 3, palette.ink);
  context.restore();
  context.beginPath();
  context.arc(centre.x, centre.y, reach, 0, 2 * Math.PI);
  context.lineWidth = 3;
  context.strokeStyle = palette.edge;
  context.stroke();
  return side;
}
