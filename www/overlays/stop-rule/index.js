/** Shows a rumor dying down in free play: labels the nodes that have stopped, and hurries until all have. */
import { hasStopRule, isSpreading } from '../../captions/stop-rule.js';
import { NODE } from '../../engine/frame.js';
import { MIN_RADIUS_FOR_VALUE } from '../../stage/marks/nodes.js';
import { questionOf } from '../../stage/question.js';

/** More labels would not all find room, and a node without one would seem to be still spreading. */
const MAX_LABELED_NODES = 12;
/** As in the opening. */
const HURRY = 4;

/** @type {import('../../app.js').Part} */
export default (app) => {
  const { run, view, session } = app;
  const applies = () => session.isIn('free') && view.asks && hasStopRule(app);
  return {
    paint() {
      if (!session.isIn('free')) return;
      const { radius = 0, letters = 0 } = app.stage.scene?.layout ?? {};
      const hasRoom = run.shown.nodes <= MAX_LABELED_NODES && radius >= MIN_RADIUS_FOR_VALUE * letters;
      view.stopped = applies() && hasRoom;
    },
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
