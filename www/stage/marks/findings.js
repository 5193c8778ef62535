/** Marks the nodes that found out for themselves: a clock for a timer, and a pulled plug for a connection. */
import { findingsAt, isCleared, narrativeOf } from '../narrative.js';

/** @import { Scene } from '../scene.js' */

const MAX_SPACED_NODES = 24;
/** Strokes within a circle of radius 1, each as x1, y1, x2, y2: a clock's hands, and a plug. */
const CLOCK = [
  [0, -0.55, 0, 0],
  [0, 0, 0.45, 0],
];
const PLUG = [
  [-0.2, -0.58, -0.2, -0.15],
  [0.2, -0.58, 0.2, -0.15],
  [-0.42, -0.15, 0.42, -0.15],
  [-0.32, 0.02, 0.32, 0.02],
  [-0.22, 0.19, 0.22, 0.19],
  [0, 0.19, 0, 0.65],
];

/**
 * Returns whether a node's finding has nothing to do with the question, such as a late suspicion after a heal.
 * @param {Scene['question']} question
 * @param {import('../../engine/generated.js').Narrative['findings'][number]} finding
 */
function isUnrelated(question, { node, answer }) {
  if (question?.awareness[node - 1] === 'unaware') return true;
  return question?.kind === 'members' && question.action === 'heal' && answer !== 'yes';
}

/**
 * Returns where on a node its mark sits: on the outer shoulder or, where neighbors almost touch, straight outward.
 * @param {Scene['layout']} layout
 * @param {number} index
 */
function angleOf({ x, y, middle, count }, index) {
  if (count > MAX_SPACED_NODES) return Math.atan2(y[index] - middle.y, (x[index] - middle.x) / 2);
  return (x[index] > middle.x ? -0.25 : -0.75) * Math.PI;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawOwnFindings(context, scene) {
  const { frame, layout, letters, palette, space, drawn } = scene;
  const narrative = narrativeOf(scene);
  if (!narrative || layout.style === 'dots') return;
  const size = Math.min(0.75 * letters, 0.5 * layout.radius);
  const reach = layout.radius + 0.3 * size;
  /** @type {(at: number, end: number) => number} A node at the stage's edge has no room for a badge beyond it. */
  const inside = (at, end) => Math.max(1.1 * size, Math.min(end - 1.1 * size, at));
  for (const finding of findingsAt(narrative, frame.now)) {
    const { node, kind, at } = finding;
    if (isCleared(scene, at) || isUnrelated(scene.question, finding)) continue;
    const angle = angleOf(layout, node - 1);
    const x = inside(layout.x[node - 1] + reach * Math.cos(angle), scene.size.width);
    const y = inside(layout.y[node - 1] + reach * Math.sin(angle), scene.size.height);
    context.beginPath();
    context.arc(x, y, size, 0, 2 * Math.PI);
    context.fillStyle = palette.paper;
    context.fill();
    for (const [x1, y1, x2, y2] of kind === 'timer' ? CLOCK : PLUG) {
      context.moveTo(x + x1 * size, y + y1 * size);
      context.lineTo(x + x2 * size, y + y2 * size);
    }
    Object.assign(context, { strokeStyle: palette.ink, lineWidth: size / 5, lineCap: 'round' });
    context.stroke();
    context.lineCap = 'butt';
    space.reserve({ x, y, width: 2 * size, height: 2 * size });
    drawn.add(kind === 'timer' ? 'ownTimer' : 'disconnect');
  }
}
