/** The names that nodes have from the user's edge list, beside those that have room. */
import { countBox, shownTagBoxes } from '../layout/boxes.js';
import { placeNames } from '../layout/name-boxes.js';
import { nodesInSight } from './nodes.js';
import { drawBackdrop, measure, write } from './text.js';

/** @import { Scene } from '../scene.js' */
/** @import { NameBox } from '../layout/name-boxes.js' */

const WEIGHT = 600;
/** Beside large nodes, names grow to this share of the radius. */
const SIZE_IN_RADII = 0.55;

/** @type {WeakMap<Scene['layout'], NameBox[]>} */
const cache = new WeakMap();

/** @param {Scene} scene */
const fontSizeOf = ({ layout, letters }) => Math.max(letters, SIZE_IN_RADII * layout.radius);

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
function findBoxes(context, scene) {
  const { layout, frame, run, size } = scene;
  const nodes = Array.from(layout.x, (x, i) => ({ x, y: layout.y[i], name: run.names[i] ?? '' }));
  const inSight = nodesInSight(scene).map((i) => nodes[i]);
  const edges = (frame.edges ?? []).map((ends) => ends.map((node) => nodes[node - 1]));
  const fontSize = fontSizeOf(scene);
  return placeNames(inSight, edges, {
    width: size.width,
    height: size.height,
    radius: layout.radius,
    fontSize,
    widthOf: (text) => measure(context, text, WEIGHT, fontSize),
    taken: [layout.aside, countBox(layout), ...shownTagBoxes(layout)].flatMap((box) => box ?? []),
  });
}

/**
 * Returns the names on the stage. Dots leave no room for any, and nodes on the move would make them jump.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function nameBoxesOf(context, scene) {
  const { layout, run } = scene;
  if (!run.names?.length || layout.style === 'dots' || layout.target || layout.isProvisional) return [];
  const boxes = cache.get(layout) ?? findBoxes(context, scene);
  cache.set(layout, boxes);
  return boxes;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawNodeNames(context, scene) {
  for (const box of nameBoxesOf(context, scene)) {
    drawBackdrop(context, box, scene.palette.paper);
    context.fillStyle = scene.palette.ink;
    context.textAlign = 'center';
    write(context, box.text, box.x, box.y, WEIGHT, fontSizeOf(scene));
  }
}
