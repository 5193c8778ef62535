/** The lab: the same run many times over, with one thing changed. */
import { dialogRoute, leaveDialog, pushDialog } from '../../session/address.js';
import { Dialog } from '../../ui/dialog.js';
import { failLoad } from '../../ui/on-demand.js';
import { words } from '../../words/words.js';
import { stageOf } from './stage.js';

/** @type {import('../../app.js').Part} */
export default (app) => {
  /** Made when it is first wanted, and anew in another language. @type {{ lab: import('./lab.js').Lab, said: typeof words } | null} */
  let made = null;
  const dialog = new Dialog('lab', {
    size: 'wide',
    isBusy: () => made?.lab.isRunning ?? false,
    onClose() {
      made?.lab.cancel();
      // The browser may have moved on to another dialog's entry, or back to this one.
      if (!dialog.isOpen && dialogRoute()?.name === 'lab') leaveDialog(location.hash);
    },
  });
  /**
   * @param {AbortSignal} signal Of the current navigation.
   * @param {import('./types.js').Handover} [handed]
   */
  async function open(signal, handed) {
    const { Lab } = await import('./lab.js').catch(failLoad);
    if (signal.aborted) return;
    pushDialog('lab', app.navigation.experiment.isOpen);
    const stage = stageOf(app.run);
    const inherited = made?.said === words ? undefined : made?.lab.ownQuestionFor(stage);
    if (made?.said !== words) made = { said: words, lab: new Lab(app, dialog) };
    made.lab.open(stage, handed, inherited);
  }
  return {
    actions: {
      lab: {
        keys: ['q'],
        needs: 'turn',
        needsOwnRun: true,
        chooses: 'nodes',
        place: 'more',
        act: ({ navigation }, handed) => open(navigation.signal, handed),
      },
    },
    routes: {
      async lab(_, signal) {
        await open(signal);
        return true;
      },
    },
  };
};
