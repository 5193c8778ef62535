// The engine as Node loads it: what `wasm-pack build` made, without a browser.
import { readFile } from 'node:fs/promises';
import { instantiate } from '../../../www/engine/load.js';

/** If pkg/ is out of date, `cargo xtask test` sets `ENGINE_DIR`, and `test quick` sets `DEV_ENGINE`. */
export const ENGINE_FOLDER = new URL(`../../../${process.env.DEV_ENGINE ?? process.env.ENGINE_DIR ?? 'pkg'}/`, import.meta.url);

async function load() {
  const glue = await import(new URL('gossip_workshop_bg.js', ENGINE_FOLDER).href);
  await instantiate(glue, await readFile(new URL('gossip_workshop_bg.wasm', ENGINE_FOLDER)));
  return glue;
}

let loading;

/**
 * Every caller gets the same engine, because the glue can serve only one instance.
 * @returns {Promise<import('../../../www/engine/types.js').Glue>}
 */
export function loadEngine() {
  loading ??= load();
  return loading;
}
