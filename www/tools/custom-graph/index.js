/** The user's own graph: drawn in the link editor, or read from an edge list. */
import { failLoad } from '../../ui/on-demand.js';
import { words } from '../../words/words.js';

const load = () => import('./custom-graph.js').catch(failLoad);

/**
 * Says once that a graph is too large to draw, even if it came from a saved run or has just grown.
 * @param {import('../../app.js').App} app
 */
function undrawnNotice(app) {
  let announcedTopology = '';
  return () => {
    const { notice, run, setup } = app;
    const isUndrawn = run.shown.network?.shape === 'lists' && run.shown.network.isTooLarge;
    const isShown = notice.id === 'undrawn';
    if (!isUndrawn) {
      if (isShown) notice.clear();
      announcedTopology = '';
    } else if (isShown) {
      announcedTopology = setup.topology;
    } else if (announcedTopology !== setup.topology && !notice.sentence) {
      notice.dock(() => words.customGraph.undrawn, 'undrawn');
      announcedTopology = setup.topology;
    }
  };
}

/** @type {import('../../app.js').Part} */
export default (app) => ({
  paint: undrawnNotice(app),
  actions: {
    customTopology: { needs: 'picture', act: async () => (await load()).offerCustom(app) },
    pickEdgeList: { needs: 'picture', act: async () => (await load()).pickEdgeList(app) },
  },
  files: { graph: async (text, name) => (await load()).openEdgeList(app, text, name) },
});
