/** Lets the one-file page run the engine in a pkg/ folder instead of its own. */
import { OUTDATED_ENGINE } from '../../engine/version.js';
import { isServedAs, takeParameter } from '../../session/address.js';
import { el } from '../../ui/dom.js';
import { words } from '../../words/words.js';
import { EngineNote, messageFor } from './note.js';
import { forgetEngine, readPackage, storeEngine } from './package.js';

/** @import { Actions } from '../../actions/gate.js' */
/** @import { App } from '../../app.js' */
/** @import { LocalEngine } from './package.js' */

function usePrebuiltEngine() {
  forgetEngine();
  location.reload();
}

/**
 * Shows the note, and returns the part with the actions. The note does not wait for the app, because it is the way
 * back from a loaded engine that keeps the app from starting.
 * @param {object} page
 * @param {LocalEngine | null} page.local The engine in use, unless it is the prebuilt one.
 * @param {(engine: LocalEngine) => Promise<unknown>} page.verify Rejects if the engine does not start.
 * @returns {import('../../app.js').Part}
 */
export function setUpLocalEngine({ local, verify }) {
  // Real nodes run the engine of the gossip-node that serves the page.
  if (isServedAs('node') || isServedAs('phone')) return () => ({});
  const picker = el('input', { id: 'engine-folder', type: 'file', webkitdirectory: true, hidden: true });
  document.body.append(picker);
  const loadEngine = () => picker.click();

  /** @type {Actions} */
  const actions = { loadEngine: { needs: 'nothing', place: 'more', act: loadEngine } };
  if (local) actions.usePrebuiltEngine = { needs: 'nothing', place: 'more', act: usePrebuiltEngine };

  const message = messageFor(local, takeParameter('instead'));
  /** @type {ConstructorParameters<typeof EngineNote>[1]} */
  const offer = local ? { name: 'usePrebuiltEngine', act: usePrebuiltEngine } : { name: 'loadEngine', act: loadEngine };
  const note = message && new EngineNote(message, offer);

  // The user can choose a folder before the app has started, so an error waits for the app's notice.
  /** @type {(app: App) => void} */
  let onStart;
  /** @type {Promise<App>} */
  const started = new Promise((resolve) => {
    onStart = resolve;
  });

  picker.addEventListener('change', async () => {
    try {
      const engine = await readPackage([...(picker.files ?? [])]);
      await verify(engine);
      storeEngine(engine);
      location.reload();
    } catch (error) {
      // Otherwise, choosing the same folder again would fire no event.
      picker.value = '';
      const { notice } = await started;
      const { message: cause } = /** @type {Error} */ (error);
      notice.show(() => words.localEngine.failed(cause === OUTDATED_ENGINE ? words.localEngine.outdated : cause), []);
    }
  });

  return (app) => {
    // The language is known by now.
    note?.update();
    return {
      actions,
      started: () => onStart(app),
      acted: () => note?.dismissUnlessError(),
      restyle: () => note?.update(),
    };
  };
}
