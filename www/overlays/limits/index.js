/** Says when a limit of the simulator has changed the run on screen. */
import { words } from '../../words/words.js';

/** @type {import('../../app.js').Part} */
export default (app) => {
  /** @type {Set<string>} The limits that have been named for this run. */
  const named = new Set();
  let sentence = '';
  let lastLesson = '';

  return {
    opened() {
      if (sentence && app.notice.sentence === sentence) app.notice.clear();
      // A lesson opens its run again for every step, and the class needs each notice only once.
      const lesson = app.session.isIn('lesson') ? `${app.setup.protocol} ${app.setup.seed}` : '';
      if (!lesson || lesson !== lastLesson) named.clear();
      lastLesson = lesson;
    },
    paint() {
      const limit = app.run.shown?.limits?.find((id) => !named.has(id));
      // Another notice is read first.
      if (!limit || app.notice.sentence) return;
      named.add(limit);
      sentence = `${words.notice.limitReached} ${words.notice.limits[limit]}`;
      app.notice.show(sentence, []);
    },
  };
};
