/** Where traffic is the lesson: queues, slow nodes, a rolling restart, and the same figure from two runs. */
import { EarlierFigure } from './earlier-figure.js';
import { drawQueues, drawRollingRestart } from './marks.js';
import { openMenu } from './menu.js';
import { QueueCurveReader } from './queue-curve.js';
import { offersRollingRestart, ROLLING_ACTIONS } from './rolling.js';
import { drawSlowNodes, SLOWDOWN_ACTIONS } from './slowdown.js';

/** A narrower window has no room for another button, so Rolling restart is under More. */
const MIN_DECK_WINDOW_PX = 1200;

/** @type {import('../../app.js').Part} */
export default (app) => {
  const earlier = new EarlierFigure();
  const queues = new QueueCurveReader(app);
  function compare() {
    app.view.queueCurve = queues.curve;
    // Two stages share one view, and each has a figure of its own.
    app.view.earlierFigure = app.beside ? undefined : earlier.update(app);
  }
  return {
    stage: { above: [drawQueues, drawRollingRestart, drawSlowNodes] },
    actions: {
      ...ROLLING_ACTIONS,
      ...SLOWDOWN_ACTIONS,
      rollingRestart: {
        needs: 'picture',
        gives: 'rolling',
        can: offersRollingRestart,
        place() {
          if (!offersRollingRestart(app) || app.session.modes.has('embed')) return undefined;
          return innerWidth >= MIN_DECK_WINDOW_PX ? 'deck' : 'more';
        },
        act: openMenu,
      },
    },
    opened: compare,
    paint: compare,
    read: () => queues.read().then(compare),
  };
};
