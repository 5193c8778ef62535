/** The suspicion timeout of each suspected node, as a ring around that node. */
import { drawTimerName, drawTimerRing } from '../../stage/marks/timer.js';
import { narrativeOf } from '../../stage/narrative.js';
import { showsOperation } from '../../stage/operations.js';
import { words } from '../../words/words.js';

/** @import { Scene } from '../../stage/scene.js' */

/** In pixels. */
const MIN_RADIUS = 11;

/**
 * Returns the timer that will fire first for each suspect, starting with the nodes in focus. Once any node has
 * declared a suspect dead, the next node's timer would look like the same one still running, so it has none.
 * @param {Scene} scene
 * @returns {import('../../stage/marks/timer.js').Timer[]}
 */
function countdownsOf({ frame, clock, layout, view, question }) {
  if (!view.countdowns || !frame.believes || frame.eyes || layout.radius < MIN_RADIUS) return [];
  if (showsOperation({ frame, view })) return [];
  // A question's story puts each ring on the node whose timer it is, and leaves out those that do not matter.
  if (narrativeOf({ question, frame })?.timers.length) return [];
  // An election does not wait for the members' failure detector.
  if (question?.kind === 'leader') return [];
  const { suspected, suspicion_ends: ends, suspicion_longest: longest } = frame;
  const name = words.marks.suspicionTimeout;
  // A partition starts a timer for nearly every node, and none of them says whose it is.
  const isSplit = question && (question.sides.length > 0 || question.action === 'heal');
  const isBusy =
    question && frame.questions?.questions.some(({ state, kind }) => state === 'open' && kind !== 'members');
  // Confirmations can shorten a timer. A lesson says so itself.
  const isUpperBound = question !== null;
  const timers = [...suspected.keys()]
    .filter((k) => !isSplit || (question.kind === 'dead' && question.subjects.includes(suspected[k])))
    .filter((k) => !isBusy || question.subjects.includes(suspected[k]))
    .filter((k) => suspected[k - 1] !== suspected[k] && frame.dead[suspected[k] - 1] === 0)
    .map((k) => ({
      index: suspected[k] - 1,
      name,
      subject: question ? suspected[k] : 0,
      left: Math.max(0, ends[k] - clock),
      duration: longest[k],
      isUpperBound,
    }));
  const isFocused = (/** @type {number} */ index) => Number(view.focus.includes(index + 1));
  return timers.sort((a, b) => isFocused(b.index) - isFocused(a.index));
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawCountdownRings(context, scene) {
  for (const timer of countdownsOf(scene)) drawTimerRing(context, scene, timer);
}

/**
 * All of these timers have one name, so it is written once.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawCountdownName(context, scene) {
  countdownsOf(scene).some((timer) => drawTimerName(context, scene, timer));
}
