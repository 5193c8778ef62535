/** Once a rumor has reached every node in free play, hurries until it has died down. */
import { hasStopRule, isSpreading } from '../../captions/stop-rule.js';
import { NODE } from '../../engine/frame.js';
import { questionOf } from '../../stage/question.js';

/** As in the opening. */
const HURRY = 4;

/** @type {import('../../app.js').Part} */
export default (app) => {
  const { run, view, session } = app;
  const applies = () => session.isIn('free') && view.asks && hasStopRule(app);
  return {
    tempo() {
      const question = questionOf(run.shown, view);
      const hasReachedAll = question?.kind === 'update' && question.state === 'answered';
      // A replay's next command, or the other run's spread, must not flash by.
      const hasMoreToShow = run.isPaced || app.beside !== null || run.acts.some(({ at }) => at > run.shown.now);
      if (!hasReachedAll || hasMoreToShow || !session.hasDefaultSpeed || !applies()) return undefined;
      return isSpreading(run.shown, NODE.FROZEN) ? HURRY : undefined;
    },
  };
};
