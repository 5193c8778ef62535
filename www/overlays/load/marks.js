/** A bar for each node's queue, and the marks of a rolling restart: whose turn it is, and who was marked dead. */
import { isUp } from '../../engine/frame.js';
import { fullRadius } from '../../stage/layout/boxes.js';
import { badgeSize, drawBadge } from '../../stage/marks/badges.js';
import { nodesInSight } from '../../stage/marks/nodes.js';
import { drawBackdrop, measure, write } from '../../stage/marks/text.js';
import { loadIn, missesDeadline, rollingIn } from '../../stage/operations.js';
import { QUEUE_BAR } from '../../stage/visual-language.js';
import { words } from '../../words/words.js';

/** @import { Scene } from '../../stage/scene.js' */

/** A bar has half of its full length at this wait, and grows ever more slowly, so that every wait fits. */
const HALF_BAR_US = 1e6;
/** Between a node and its marks, in pixels. */
const GAP = 2;
/** A badge is at most this wide, in radii, so that those of neighbors do not touch. */
const MAX_BADGE_SIZE = 1.5;
/** Faded badges still show who was hit, without saying that anyone is marked dead now. */
const RECOVERED_OPACITY = 0.3;

/**
 * Returns a function for the points on a ray from a node's center: away from an ellipse, and diagonally in a grid.
 * @param {Scene['layout']} layout
 * @param {number} index
 * @returns {(distance: number) => [number, number]}
 */
function rayFrom({ x, y, middle, track, tagWidth, hub }, index) {
  const [dx, dy] = [x[index] - middle.x, y[index] - middle.y];
  let angle = -0.75 * Math.PI;
  // A tag takes the room below its node.
  if (tagWidth) angle = (dx < 0 ? -0.9 : -0.1) * Math.PI;
  else if (track && index !== hub?.index) angle = Math.atan2(dy / track.ry ** 2, dx / track.rx ** 2);
  return (distance) => [x[index] + distance * Math.cos(angle), y[index] + distance * Math.sin(angle)];
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawQueues(context, scene) {
  const { layout, letters, palette, frame } = scene;
  const queues = loadIn(scene)?.queues;
  if (!queues?.waits.length || layout.style === 'dots') return;
  const fullLength = layout.style === 'ring' ? QUEUE_BAR.length * letters : 0.7 * layout.radius;
  context.lineWidth = Math.min(QUEUE_BAR.width * letters, 0.8 * layout.radius);
  for (const index of nodesInSight(scene)) {
    const wait = queues.waits[index];
    if (!wait || !isUp(frame, index)) continue;
    const pointAt = rayFrom(layout, index);
    const base = fullRadius(layout, index) + GAP;
    context.strokeStyle = palette[missesDeadline(queues, wait) ? QUEUE_BAR.late : QUEUE_BAR.color];
    context.beginPath();
    context.moveTo(...pointAt(base));
    context.lineTo(...pointAt(base + (fullLength * wait) / (wait + HALF_BAR_US)));
    context.stroke();
  }
  scene.drawn.add('queue');
}

/**
 * Circles the node whose turn came last. It is down too briefly for its cross to be seen.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {number} index
 */
function drawTurn(context, { layout, letters, palette }, index) {
  context.strokeStyle = palette.fresh;
  context.lineWidth = letters / 4;
  context.beginPath();
  context.arc(layout.x[index], layout.y[index], layout.radius, 0, 2 * Math.PI);
  context.stroke();
  if (layout.style !== 'ring') return;
  const text = words.load.rolling.marker;
  const width = measure(context, text, 700, letters);
  const [x, y] = rayFrom(layout, index)(-(layout.radius + 1.3 * letters + width / 2));
  drawBackdrop(context, { x, y, width: width + 2 * GAP, height: 1.2 * letters }, palette.paper);
  context.fillStyle = palette.fresh;
  context.textAlign = 'center';
  write(context, text, x, y, 700, letters);
}

/**
 * Each badge stands opposite its node's queue.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawRollingRestart(context, scene) {
  const { layout, frame } = scene;
  const rolling = rollingIn(scene);
  if (!rolling || frame.eyes || layout.style === 'dots') return;
  if (frame.now < rolling.end) drawTurn(context, scene, rolling.latest - 1);
  const isRing = layout.style === 'ring';
  const size = Math.min(badgeSize(scene), (isRing ? MAX_BADGE_SIZE : 0.8) * layout.radius);
  const scaled = { ...scene, letters: (scene.letters * size) / badgeSize(scene) };
  const opacity = context.globalAlpha;
  if (rolling.has_recovered) context.globalAlpha = RECOVERED_OPACITY;
  for (const node of rolling.victims) {
    drawBadge(context, scaled, 'dead', ...rayFrom(layout, node - 1)(-(layout.radius + (isRing ? 0.4 * size : 0))));
  }
  context.globalAlpha = opacity;
}
