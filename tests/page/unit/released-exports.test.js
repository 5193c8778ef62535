import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ENGINE_FOLDER } from '../lessons/engine.js';

const read = (path) => readFileSync(new URL(path, import.meta.url));

for (const release of ['2bcfa64', '210a2ea', '4931014', '782aa22', '612d7fb', 'b8884bb', 'ee7a223', 'c9f01bf']) {
  test(`the wasm still has every export of release ${release}`, async () => {
    const module = await WebAssembly.compile(read(new URL('gossip_workshop_bg.wasm', ENGINE_FOLDER)));
    const names = WebAssembly.Module.exports(module).map(({ name }) => name);
    const released = String(read(`../../fixtures/released/${release}/wasm-exports.txt`))
      .trim()
      .split('\n');
    assert.deepEqual(
      released.filter((name) => !names.includes(name)),
      [],
    );
  });
}
