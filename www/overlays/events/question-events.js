/** The steps between an action and its result. The story's line tells those two itself. */
import { stepWords } from '../../captions/steps.js';
import { narrativeOf } from '../../stage/narrative.js';

/** These steps are complete when a message arrives, but their words tell that it left. */
const DEPARTURES = ['asked', 'helpers-asked'];

/**
 * @param {import('../../engine/types.js').ActionQuestion} question
 * @param {import('../../engine/types.js').Frame} frame
 * @param {import('../../engine/types.js').MessageKind[]} [kinds]
 * @returns {import('../../views/milestones.js').Milestone[]}
 */
export function questionEvents(question, frame, kinds) {
  const steps = narrativeOf({ question, frame })?.steps ?? [];
  const isServedRead = ['fresh', 'stale'].includes(question.store?.client?.verdict ?? '');
  return steps.flatMap((step) => {
    const text = stepWords(step, question, kinds)?.entry;
    // A reply only repeats the result, unless it counts a write's acks, or the answers that a failed read got.
    const isBareReply = step.id === 'replied' && (step.needed === 0 || isServedRead);
    if (!text || isBareReply || step.at > frame.now) return [];
    return { at: step.at, since: DEPARTURES.includes(step.id) ? step.since : undefined, mark: 'change', text };
  });
}
