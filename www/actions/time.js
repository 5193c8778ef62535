/** Through time: on and back, to any moment, and into futures that were left. */
import { questionOf } from '../stage/question.js';

/** @import { App } from '../app.js' */
/** @import { Action } from './gate.js' */

/** @param {App} app @param {number} us */
async function seek({ run, journal, session, view }, us) {
  session.pause();
  await run.seek(us);
  view.question.sought(run.frame);
  journal.rewind(run.frame.now);
}

/**
 * Returns the start and the length of the rounds that Step and Back go by: those of the bars, where they show.
 * @param {App} app
 */
function roundsOnScreen({ run, view, session }) {
  const question = questionOf(run.shown, view);
  const { start = 0, round = null } = (question && run.shown.summaries?.[question.id]) ?? {};
  const hasWorkbench = session.modes.has('workbench') && !session.modes.has('presenter');
  return round && !hasWorkbench ? { start, round } : undefined;
}

/** @param {App} app */
function step(app) {
  const rounds = roundsOnScreen(app);
  if (!rounds) return app.run.step();
  const { start, round } = rounds;
  return app.run.step(start + round * (Math.floor((app.run.goal - start) / round) + 1));
}

/** @param {App} app */
function back(app) {
  const rounds = roundsOnScreen(app);
  if (!rounds || app.run.goal <= rounds.start) return backEvent(app);
  const { start, round } = rounds;
  return seek(app, start + round * (Math.ceil((app.run.goal - start) / round) - 1));
}

/**
 * Goes to the event before; where there are too many to be listed, a round back.
 * @param {App} app
 */
async function backEvent(app) {
  const { run, journal } = app;
  app.session.pause();
  const from = run.goal;
  await journal.read();
  await seek(app, journal.before(from) ?? from - run.shown.interval);
}

/** @type {Record<string, Action>} */
export const TIME = {
  play: {
    keys: [' ', '.'],
    place: 'deck',
    name: ({ run }) => (run.playing ? 'pause' : 'play'),
    act: ({ run, session }) => session.setPlaying(!run.playing),
  },
  back: { keys: ['ArrowLeft'], place: 'deck', icon: 'back', act: back },
  step: { keys: ['ArrowRight'], place: 'deck', icon: 'step', act: step },
  backEvent: { keys: ['Shift+ArrowLeft'], act: backEvent },
  stepEvent: { keys: ['Shift+ArrowRight'], act: ({ run }) => run.step() },
  seek: { act: seek },
  start: { keys: ['Home'], act: (app) => seek(app, 0) },
  end: {
    keys: ['End'],
    act(app) {
      if (app.view.question.picked) app.view.question.showLatest();
      return seek(app, app.run.shown.seen);
    },
  },
  enter: {
    async act({ run, journal, session, view }, /** @type {number} */ branch) {
      session.pause();
      view.question.showLatest();
      await session.gestures.record(() => run.enter(branch));
      journal.rewind(run.frame.now - 1); // what is done there is done in this very instant
    },
  },
  speed: {
    needs: 'picture',
    act: ({ session }, /** @type {number} */ speed) => session.setSpeed(speed),
  },
  // A presenter's remote sends page keys. Lessons take them for themselves.
  forward: { keys: ['PageDown'], needs: 'turn', act: ({ gate }) => gate.now(gate.actions.playStep && gate.can('playStep') ? 'playStep' : 'play') },
  backward: { keys: ['PageUp'], needs: 'turn', act: ({ gate }) => gate.now('back') },
};
