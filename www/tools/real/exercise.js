/** The captions that lead through the exercise with real nodes: write, stop a node, write again, and restart it. */
import { isDown } from '../../actions/targets.js';
import { absentIn, firstLiving, isUp } from '../../engine/frame.js';
import { words } from '../../words/words.js';

/** The node to stop, so that a whole class speaks of the same one. */
const VICTIM = 3;

/**
 * Returns what to do next, or '' while the question on the stage speaks for itself.
 * @param {import('../../engine/types.js').Frame} frame
 * @param {{ asks: boolean }} view
 * @param {(node: number) => string} portOf
 */
export function exerciseCaption(frame, { asks }, portOf) {
  const say = words.real;
  const { believes, updates, knows, up, state, questions } = frame;
  if (believes || up === 0) return '';
  const port = portOf(firstLiving(frame));
  if (updates === 0) return say.write(port);
  if (knows < up || frame.nodes - absentIn(frame) === 1) return '';
  // An update that raised no question takes the stage from the latest one.
  const question = asks ? questions?.questions.at(0) : undefined;
  const stopped = state.findIndex(isDown) + 1;
  if (question?.action === 'kill') return say.writeAgain(question.subjects[0], port);
  if (stopped)
    return Number.isNaN(frame.heard_at[stopped - 1]) ? say.restartNext(stopped) : say.writeAgain(stopped, port);
  if (question?.action === 'restart') return say.caughtUp(question.subjects[0]);
  return say.stop(up, isUp(frame, VICTIM - 1) ? VICTIM : state.findLastIndex((_, i) => isUp(frame, i)) + 1);
}
