/** My cluster: a configuration goes in, and what that cluster would do comes out. Nothing of it leaves the browser. */
import { OnDemand } from '../../ui/on-demand.js';
import { readAddress } from './address.js';
import { loadSession } from './session.js';

/** @type {import('../../app.js').Part} */
export default (app) => {
  const panel = new OnDemand(() => import('./panel.js'), ({ Panel }) => new Panel(app));
  const open = async (/** @type {ReturnType<typeof readAddress>} */ link) => (await panel.load()).open(link);
  const wasOpen = () => loadSession()?.openAt === location.hash;
  return {
    actions: {
      cluster: { needs: 'turn', place: 'more', act: () => open(undefined) },
    },
    routes: {
      async cluster(hash) {
        await panel.load();
        if (hash !== location.hash) return false;
        await open(wasOpen() ? undefined : readAddress(hash));
        return true;
      },
    },
    started() {
      if (!panel.value && wasOpen()) app.gate.now('cluster');
    },
  };
};
