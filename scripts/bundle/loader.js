// The script of the one-file page. It starts the engine and the page's code, which data blocks hold gzipped.

import { checkBrowser, showLoading, showStartupFailure, watchSecurityPolicy } from '../../www/ui/browser-support.js';
import { FileDrops } from '../../www/ui/file-drops.js';
import { importChunk, packed } from './chunk-loader.js';

/* global WORKER_SOURCE */

async function load() {
  checkBrowser();
  showLoading();
  watchSecurityPolicy();
  const drops = new FileDrops();
  // The worker starts while the data blocks are parsed, and compiles the engine while this thread compiles the page.
  const worker = new Worker(URL.createObjectURL(new Blob([WORKER_SOURCE], { type: 'text/javascript' })));
  await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
  const wasm = packed('engine').data;
  worker.postMessage({ id: 0, name: 'open', args: [wasm] });
  self.bundled = { wasm, workerSource: WORKER_SOURCE, startedWorkers: [worker], drops };
  await importChunk('page.js');
}

load().catch(showStartupFailure);
