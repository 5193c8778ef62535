// The script of the one-file page. It holds the engine and the page's code, both gzipped, and starts them.
// The Content Security Policy lists the hash of the unpacked code, so nothing else can run.
import { gunzip } from './gunzip.js';

/* global PACKED_PAGE, PACKED_WASM */
const code = gunzip(PACKED_PAGE).text();
self.bundled = { script: document.currentScript, wasm: gunzip(PACKED_WASM).arrayBuffer() };
code.then((textContent) => {
  const script = Object.assign(document.createElement('script'), { textContent });
  // Outside head and body, which saved copies of the page are made from.
  document.documentElement.append(script);
  script.remove();
});
