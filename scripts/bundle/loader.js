// The script of the one-file page. It starts the engine and the page's code, which data blocks hold gzipped.
// The Content Security Policy lists the hash of the unpacked code, so nothing else can run.

import { gunzip } from '../../www/engine/gunzip.js';
import { checkBrowser, showStartupFailure } from '../../www/ui/browser-support.js';

/* global WORKER_SOURCE */

/** @param {string} name */
function packed(name) {
  const block = document.getElementById(`packed-${name}`);
  if (!block) throw new Error('The file is incomplete');
  return block.textContent;
}

async function load() {
  checkBrowser();
  // The worker starts while the data blocks are parsed, and compiles the engine while this thread compiles the page.
  const worker = new Worker(URL.createObjectURL(new Blob([WORKER_SOURCE], { type: 'text/javascript' })));
  await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
  const wasm = packed('engine');
  worker.postMessage({ id: 0, name: 'open', args: [wasm] });
  self.bundled = { wasm, workerSource: WORKER_SOURCE, startedWorkers: [worker] };
  const code = gunzip(packed('page')).text();
  const script = Object.assign(document.createElement('script'), { textContent: await code });
  // An inline script runs as it is added, and reports its errors only to the window.
  const onError = (/** @type {ErrorEvent} */ event) => showStartupFailure(event.error ?? event.message);
  addEventListener('error', onError);
  // Outside head and body, which saved copies of the page are made from.
  document.documentElement.append(script);
  script.remove();
  removeEventListener('error', onError);
}

load().catch(showStartupFailure);
