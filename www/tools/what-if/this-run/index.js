/** Two runs side by side, on one clock: What if's answer for this run, or two branches. */
import { isUpright } from '../../../ui/zoom.js';
import { Comparison } from './compare.js';
import { futureAt } from './futures.js';

/** @import { Setup } from '../../../engine/types.js' */

/** @type {import('../../../app.js').Part} */
export default (app) => {
  const comparison = new Comparison(app);
  const { experiment } = app.navigation;
  const { modes } = app.session;
  /** @param {Setup} right @param {number} [from] @param {boolean} [playing] */
  const begin = async (right, from = 0, playing = true) => {
    if (!(await comparison.begin(right, from))) return;
    app.journal.rewind(-1);
    app.session.setPlaying(playing);
  };
  const canCompare = () => comparison.run !== null || app.gate.can('whatIf');
  return {
    actions: {
      compare: {
        keys: ['v'],
        needs: 'turn',
        needsOwnRun: true,
        can: canCompare,
        act: () => (comparison.run ? experiment.send('close') : app.gate.now('whatIf', { isOwn: true })),
      },
      runBoth: { needs: 'turn', act: (_, right, from, playing) => begin(right, from, playing) },
      skipToResults: {
        place: () => (comparison.run ? 'deck' : undefined),
        name: () => 'revealResults',
        can: () => comparison.awaitsResult,
        act: () => comparison.skipToResults(),
      },
      comparisonChart: {
        needs: 'picture',
        can: () => comparison.run !== null && isUpright() && app.stageViews.shown === undefined,
        on: () => modes.has('open-chart'),
        act: () => modes.set('open-chart', !modes.has('open-chart')),
      },
      /** This future on the left, one that was left on the right. */
      compareFuture: {
        act({ run }, /** @type {number} */ branch) {
          const commands = futureAt(run.history, branch);
          return commands && begin({ ...app.done, commands });
        },
      },
    },
    experimentChanged: () => experiment.isSideBySide || comparison.end(),
    key({ key }) {
      // What if takes Esc first. Otherwise a comparison that has had a command is the user's own work, and stays.
      const closes = key === 'Escape' && experiment.is('comparing');
      if (closes) app.press('compare');
      return closes;
    },
    // What if brings back its own comparison.
    rememberOpen: () => ({ compare: modes.has('what-if') ? null : comparison.saved }),
    async reopen({ compare }, migrate) {
      if (!compare) return;
      const { signal } = app.navigation;
      const setup = await migrate(compare.setup).catch(({ message }) => app.refuse(message));
      if (setup && !signal.aborted) await app.press('runBoth', setup, compare.at, compare.playing);
    },
    frame: (elapsed) => comparison.frame(elapsed),
    paint: () => comparison.update(),
    restyle: () => comparison.restyle(),
    command: (text) => comparison.command(text),
  };
};
