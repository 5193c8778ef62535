/** Tells an author what happened in a step whose condition never held. */
import { isUp } from '../../engine/frame.js';
import { count, seconds, translated, words } from '../../words/words.js';
import { nodesIn } from '../rehearsal/waits.js';

/** @import { Frame } from '../../engine/types.js' */

/**
 * Describes the part of the final state that the condition is about.
 * @param {string} wait
 * @param {Frame} frame
 */
function stateOf(wait, frame) {
  const say = words.lessonErrors.instead;
  if (/know|receive|repaired/.test(wait)) {
    return frame.updates === 0 ? say.noUpdate : say.informed(count(frame.knows), count(frame.up));
  }
  if (wait === 'quiet') return say.spreading;
  if (!/suspect|dead|alive|left/.test(wait)) return '';
  const node = nodesIn(wait).at(-1);
  if (!frame.believes) return say.noDetector;
  if (!node) return '';
  return say.beliefs(node, frame.alive[node - 1], frame.suspect[node - 1], frame.dead[node - 1]);
}

/**
 * @param {string} wait
 * @param {import('../types.js').Moment} moment
 */
export function neverHappens(wait, { frame, from, at, events = [] }) {
  const errors = words.lessonErrors;
  const down = nodesIn(wait).filter((node) => !isUp(frame, node - 1));
  const seen = events.map((event) => `${translated(event.text)} (${seconds(event.at_us - from)})`);
  return [
    errors.never(wait, seconds(at - from)),
    stateOf(wait, frame),
    ...down.map(errors.instead.down),
    seen.length > 0 ? errors.instead.events(seen.join('; ')) : errors.instead.nothing,
  ]
    .filter(Boolean)
    .join(' ');
}
