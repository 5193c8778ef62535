import { readWasm } from '#read-wasm';
import * as glue from './gossip_workshop_bg.js';

const bytes = await readWasm(new URL('./gossip_workshop_bg.wasm', import.meta.url));
const { instance } = await WebAssembly.instantiate(bytes, { './gossip_workshop_bg.js': glue });
glue.__wbg_set_wasm(instance.exports);
instance.exports.__wbindgen_start?.();

// scripts/pack-npm.mjs appends the engine's exports.
