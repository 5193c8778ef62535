// Unpacks and runs the chunks of the one-file page, each when it is first imported. scripts/chunks.mjs makes them.
// The Content Security Policy lists the hash of each unpacked chunk, so nothing else can run.

import { gunzip } from '../../www/engine/gunzip.js';

/** @type {Map<string, Promise<object>>} */
const imports = new Map();
/** @type {Map<string, { exports: object }>} */
const modules = new Map();

/**
 * Returns the gzipped data of a block as Base64, and the chunks that it imports.
 * @param {string} name
 */
export function packed(name) {
  const block = /** @type {HTMLTemplateElement | null} */ (document.getElementById(`packed-${name}`));
  if (!block) throw new Error('The file is incomplete');
  return { data: block.content.textContent, needed: block.dataset.imports.split(' ').filter(Boolean) };
}

/** @param {string} path */
const nameOf = (path) => path.replace('./', '');

/**
 * Returns the function that a chunk's script defines.
 * @param {string} source
 */
function compile(source) {
  self.bundled.chunk = null;
  const script = Object.assign(document.createElement('script'), { textContent: source });
  // Outside head and body, which saved copies of the page are made from.
  document.documentElement.append(script);
  script.remove();
  if (!self.bundled.chunk) throw new Error('The browser refused to run the code');
  return self.bundled.chunk;
}

/** @param {string} name */
async function run(name) {
  const { data, needed } = packed(name);
  const [source] = await Promise.all([gunzip(data).text(), ...needed.map(importChunk)]);
  const module = { exports: {} };
  modules.set(name, module);
  compile(source)(module, (/** @type {string} */ path) => modules.get(nameOf(path)).exports, importChunk);
  return module.exports;
}

/**
 * Resolves to a chunk's exports.
 * @param {string} path
 */
export function importChunk(path) {
  const name = nameOf(path);
  if (!imports.has(name)) imports.set(name, run(name));
  return imports.get(name);
}
