/** The user's own graph: drawn in the link editor, or read from an edge list. */
import { failLoad } from '../../ui/on-demand.js';

const load = () => import('./custom-graph.js').catch(failLoad);

/** @type {import('../../app.js').Part} */
export default (app) => ({
  actions: {
    customTopology: { needs: 'picture', act: async () => (await load()).offerCustom(app) },
    pickEdgeList: { needs: 'picture', act: async () => (await load()).pickEdgeList(app) },
  },
  files: { graph: async (text, name) => (await load()).openEdgeList(app, text, name) },
});
