/** Starts the page: the engine in its worker, then everything that shows it. */
import { setUpPresenting } from './actions/presenting.js';
import { App } from './app.js';
import { isSpeakerWindow } from './session/address.js';
import { Modes } from './session/modes.js';
import { OPENING } from './session/opening.js';
import { EngineClient, moduleWorker } from './engine/client.js';
import { PARTS } from './parts.js';
import { announceDialogs } from './ui/announcer.js';
import { checkBrowser, dismissSlowStartNotice, showStartupFailure } from './ui/browser-support.js';
import { allowPageTranslation } from './ui/page-translation.js';
import { inLanguage, setUpLanguage } from './ui/language.js';
import { setUpLook } from './ui/look.js';
import { watchZoom } from './ui/zoom.js';

/**
 * @param {import('./ui/file-drops.js').FileDrops} drops Has been listening since before this code was loaded.
 * @param {object} [engine]
 * @param {() => Worker} [engine.worker] Given by a bundle, which carries the worker and the wasm.
 * @param {() => Promise<BufferSource | string | null>} [engine.wasm]
 * @param {Worker[]} [engine.startedWorkers] Used before any new one, because they are already loading the engine.
 * @param {import('./app.js').Part[]} [extraParts] Parts that only a bundle has.
 */
export async function start(
  drops,
  { worker = moduleWorker, wasm = async () => null, startedWorkers = [] } = {},
  extraParts = [],
) {
  const isBundled = worker !== moduleWorker;
  try {
    checkBrowser();
    allowPageTranslation();
    if (isSpeakerWindow()) return (await import('./lessons/speaker/speaker-window.js')).startSpeakerWindow();
    const query = new URLSearchParams(location.search);
    const modes = new Modes();
    modes.set('embed', query.has('embed'));
    setUpPresenting(modes, query);
    setUpLook(query);
    // A slide's frame is small without any zoom, whether or not its address says `embed`.
    if (!modes.has('embed') && self === top) watchZoom();
    announceDialogs();
    const bytes = await wasm();
    const engine = async () => {
      const client = new EngineClient(() => startedWorkers.pop() ?? worker());
      return { client, catalog: inLanguage(await client.ask('open', bytes)) };
    };
    const [first, parts] = await Promise.all([engine(), Promise.all(PARTS), setUpLanguage(query)]);
    const onReady = () => {
      dismissSlowStartNotice();
      drops.deliverTo((drop) => app.files.openDropped(drop));
    };
    // A lesson's link still has code to download before its run opens.
    const app = new App(first, engine, OPENING, [...parts, ...extraParts, () => ({ opened: onReady })], modes);
    await app.begin();
    onReady();
  } catch (error) {
    showStartupFailure(error, { isBundled });
  }
}
