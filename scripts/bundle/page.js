// The bundled page, for places where a page may load neither modules nor files. The worker's source is text
// that becomes a Blob; it must be a classic worker, because Chromium refuses module workers from a local Blob. The wasm
// comes from loader.js, and is handed to the worker when the page opens the engine.
import { EngineClient } from '../../www/engine/client.js';
import { setUpLocalEngine } from '../../www/tools/local-engine/index.js';
import { storedEngine } from '../../www/tools/local-engine/package.js';
import { start } from '../../www/main.js';
import { offerCopies } from './copies.js';

/** @typedef {import('../../www/tools/local-engine/package.js').LocalEngine} LocalEngine */

/** @param {LocalEngine | null} local  Replaces the built-in engine. */
function engineOf(local) {
  const { workerSource, startedWorkers, wasm } = self.bundled;
  const source = URL.createObjectURL(new Blob([local?.glue ?? '', workerSource], { type: 'text/javascript' }));
  if (local) startedWorkers.pop()?.terminate();
  return { worker: () => new Worker(source), wasm: async () => local?.wasm ?? wasm, startedWorkers };
}

/** @param {LocalEngine} local */
async function verify(local) {
  const { worker, wasm } = engineOf(local);
  const bytes = await wasm();
  const client = new EngineClient(worker);
  await client.ask('open', bytes).finally(() => client.end());
}

// A saved copy always contains and runs the built-in engine.
const isSavedCopy = Boolean(document.documentElement.dataset.run);
const local = isSavedCopy ? null : storedEngine();
if (!local) offerCopies();
start(self.bundled.drops, engineOf(local), isSavedCopy ? [] : [setUpLocalEngine({ local, verify })]);
