/** Write the node yourself: twenty lines of Python that the engine runs at every node, and faults judge. */
import { OnDemand } from '../../ui/on-demand.js';
import { words } from '../../words/words.js';
import { solutionIn } from './travel.js';

/** @type {import('../../app.js').Part} */
export default (app) => {
  const editor = new OnDemand(() => import('./desk.js'), ({ Desk }) => new Desk(app));
  /** @type {import('../../session/navigation.js').RouteHandler} */
  async function openAddress(hash, signal) {
    const desk = await editor.load();
    try {
      await desk.open(await solutionIn(hash), signal);
    } catch (error) {
      if (!desk.isOpen) await desk.open(null, signal); // the visitor's own program is still there
      signal.throwIfAborted();
      app.refuse(/** @type {Error} */ (error).message);
    }
    return true;
  }
  /** A file opens the editor only if the link allows that. */
  function deskForFile() {
    if (!editor.value?.isOpen && !app.gate.isAllowed('program')) throw new Error(words.refused.restricted);
    return editor.load();
  }
  return {
    actions: {
      program: {
        keys: ['h'],
        chooses: 'protocol',
        needs: 'turn',
        place: 'more',
        on: () => editor.value?.isOpen ?? false,
        async act() {
          const desk = await editor.load();
          return desk.isOpen ? desk.close() : desk.open();
        },
      },
      openChallenge: { needs: 'turn', chooses: 'protocol', act: async (_, name) => (await editor.load()).openNamed(name) },
      stepProgram: { act: (_, move) => editor.value?.stepper.move(move) },
      editProgram: { needs: 'turn', chooses: 'protocol', act: async (_, source) => (await editor.load()).openExample(source) },
    },
    routes: { editor: openAddress },
    files: {
      program: async (text) => (await deskForFile()).openProgram(text),
      challenge: async (text) => (await deskForFile()).openChallenge(text),
    },
    opened() {
      // The Code view of a program is the stepper, with or without the editor.
      if (app.protocol.name === 'program') editor.loadInBackground(app.notice, () => app.refresh());
      editor.value?.stepper.reset();
    },
    command: async () => editor.value?.hideMissingKey(),
    shared: () => (editor.value?.isOpen ? editor.value.shared() : null),
    headline: () => editor.value?.stepper.caption ?? '',
    key: (event) => editor.value?.stepper.key(event) ?? false,
    paint() {
      editor.value?.paint();
      editor.value?.stepper.paint();
    },
    async read() {
      await Promise.all([editor.value?.read(), editor.value?.stepper.read()]);
    },
    restyle: () => editor.value?.restyle(),
  };
};
