/** Why each node gives its answer: a lasting arrow from the node that told it, or a mark if it found out for itself. */
import { isOwnFinding } from '../../engine/answer-summary.js';
import { words } from '../../words/words.js';
import { pathBetween, shareAtCrossing } from '../layout/paths.js';
import { readOf } from '../question.js';
import { ARROWS, DIMMED } from '../visual-language.js';
import { drawNote } from './badges.js';

/** @import { Scene } from '../scene.js' */

/** Among more nodes, only the latest round's arrows are bold. */
const MAX_BOLD_NODES = 24;
/** @type {Partial<Record<import('../../engine/generated.js').AnswerName, import('../palette.js').Color>>} */
const COLORS = { doubt: 'doubt', no: 'ink' };
/** Strokes within a circle of radius 1, each as x1, y1, x2, y2: a clock's hands, and a cut line. */
const CLOCK = [
  [0, -0.55, 0, 0],
  [0, 0, 0.45, 0],
];
const CUT = [
  [-0.65, 0, -0.35, 0],
  [0.35, 0, 0.65, 0],
  [0.2, -0.55, -0.2, 0.55],
];

/**
 * Returns the causes to draw. A read shows only those that came with it.
 * @param {Scene} scene
 */
function causesIn({ question, frame, layout, view }) {
  // These arrangements draw the update's path themselves.
  if (!question || layout.style === 'dots' || view.paths || view.arrange === 'tree') return [];
  const since = readOf(question)?.at ?? 0;
  return frame.summaries?.[question.id]?.causes.filter(({ at }) => at >= since) ?? [];
}

/**
 * Returns whether the causes tell the story by now, so that other messages can recede. Votes and quorums are not in
 * the record, and neither are the lost probes before the first suspicion.
 * @param {Scene} scene
 */
export function areCausesEnough(scene) {
  const { question, motion } = scene;
  if (!question || motion === 'paused' || ['service', 'leader', 'replicas'].includes(question.kind)) return false;
  return causesIn(scene).some(({ at }) => at >= question.start);
}

/**
 * @param {Scene} scene
 * @returns {Scene['arrows']}
 */
export function causeArrows(scene) {
  const { question, frame, layout, kinds, walls, kin } = scene;
  const told = causesIn(scene).filter(({ trigger, node }) => trigger.type === 'message' && trigger.from !== node);
  const newest = told.at(-1);
  if (!question || !newest) return [];
  const round = frame.summaries?.[question.id].round ?? frame.interval;
  return told.flatMap((cause) => {
    const { at, node, answer, trigger } = cause;
    if (trigger.type !== 'message') return [];
    const path = pathBetween(layout, trigger.from - 1, node - 1);
    // It arrived before the partition, but would seem to pass through it.
    if (shareAtCrossing(path, walls) !== null) return [];
    const isOld = layout.count > MAX_BOLD_NODES && at <= newest.at - round;
    const isAside = kin !== null && !(kin.of[trigger.from - 1] && kin.of[node - 1]);
    return {
      path,
      share: 1,
      variant: isOld ? 'routine' : 'news',
      color: COLORS[answer] ?? ARROWS.news.color,
      opacity: isOld || isAside ? DIMMED : 1,
      key: `cause ${node}`,
      label: cause === newest ? kinds[trigger.kind]?.label : undefined,
      isCause: true,
      message: { from: trigger.from, to: node, kind: trigger.kind, sent_at: trigger.sent },
    };
  });
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawOwnFindings(context, scene) {
  const { question, frame, layout, letters, palette, space, drawn } = scene;
  const findings = causesIn(scene).filter(isOwnFinding);
  const size = Math.min(0.75 * letters, 0.5 * layout.radius);
  const reach = (layout.radius + 0.3 * size) * Math.SQRT1_2;
  for (const { node, trigger } of findings) {
    const [x, y] = [layout.x[node - 1] - reach, layout.y[node - 1] - reach];
    context.beginPath();
    context.arc(x, y, size, 0, 2 * Math.PI);
    context.fillStyle = palette.paper;
    context.fill();
    for (const [x1, y1, x2, y2] of trigger.type === 'timer' ? CLOCK : CUT) {
      context.moveTo(x + x1 * size, y + y1 * size);
      context.lineTo(x + x2 * size, y + y2 * size);
    }
    Object.assign(context, { strokeStyle: palette.ink, lineWidth: size / 5, lineCap: 'round' });
    context.stroke();
    context.lineCap = 'butt';
    space.reserve({ x, y, width: 2 * size, height: 2 * size });
    drawn.add(trigger.type === 'timer' ? 'ownTimer' : 'disconnect');
  }
  const first = question && findings.find(({ node }) => node === frame.summaries?.[question.id].first);
  if (first) drawNote(context, scene, { key: 'first', index: first.node - 1, forms: [[{ text: words.how.first }]] });
}
