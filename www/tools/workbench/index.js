/** The workbench's actions and exports. Its columns and views load when it is first opened. */
import { csv, logText, textFile } from '../../ui/files.js';
import { OnDemand } from '../../ui/on-demand.js';
import { words } from '../../words/words.js';
import { DEEDS, ownDeeds } from './deeds.js';
import { isOpen, toggle, wasOpen } from './open.js';
import { Settings } from './settings.js';

/** @import { App, Hooks } from '../../app.js' */

/**
 * @param {App} app
 * @returns {ReturnType<NonNullable<Hooks['exports']>>}
 */
const exportsOf = ({ client, run, journal }) => [
  {
    label: words.share.table,
    ending: '.csv',
    make: async () => textFile(csv(await client.ask('series'), run.shown.interval), 'text/csv'),
  },
  { label: words.share.log, ending: '-log.txt', make: async () => textFile(logText(await journal.from(0))) },
];

/** @type {import('../../app.js').Part} */
export default (app) => {
  const settings = new Settings(app);
  const workbench = new OnDemand(
    () => import('./workbench.js'),
    ({ Workbench }) => new Workbench(app, settings),
  );

  async function newRun() {
    if (!(await settings.submit())) (await workbench.load()).showProblems();
  }

  return {
    actions: {
      ...DEEDS,
      ...ownDeeds(app),
      workbench: {
        keys: ['s'],
        needs: 'nothing',
        place: 'wide',
        on: isOpen,
        act: () => workbench.load().then(() => toggle(app)),
      },
      /** Looks inside the selected node, or at the followed message, which gets a caption even while this is closed. */
      inspect: {
        needs: 'picture',
        act: async (_, opens = true) => (opens || app.run.tracked) && (await workbench.load()).inspect(opens),
      },
      showState: { needs: 'picture', act: (_, node) => workbench.value?.showState(node) },
      toggleLink: { commands: true, act: async (_, a, b) => (await workbench.load()).toggleLink(a, b) },
      letGo: { needs: 'picture', act: () => app.track(null) },
      forgetRuns: { needs: 'nothing', act: () => workbench.value?.forgetRuns() },
    },
    overrides: { any: { newRun: { due: () => settings.isPending, act: newRun } } },
    async prepare() {
      if (wasOpen()) await workbench.loadInBackground(app);
      if (wasOpen() && workbench.value) app.session.modes.set('workbench', true);
    },
    opened() {
      settings.forget();
      workbench.value?.opened();
    },
    frame: () => workbench.value?.frame(),
    paint: () => workbench.value?.paint(),
    read: async () => workbench.value?.read(),
    figures: async () => (await workbench.load()).figures(),
    exports: () => exportsOf(app),
  };
};
