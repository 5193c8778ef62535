/** The lab: the same run many times over, with one thing changed. */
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
    onClose: () => made?.lab.cancel(),
  });
  /** @param {import('./types.js').Handover} [handed] */
  async function open(handed) {
    const { Lab } = await import('./lab.js').catch(failLoad);
    const stage = stageOf(app.run);
    const inherited = made?.said === words ? undefined : made?.lab.ownQuestionFor(stage);
    if (made?.said !== words) made = { said: words, lab: new Lab(app, dialog) };
    made.lab.open(stage, handed, inherited);
  }
  return {
    actions: {
      lab: { keys: ['q'], needs: 'turn', needsOwnRun: true, chooses: 'nodes', place: 'more', act: (_, handed) => open(handed) },
    },
  };
};
