import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const LABEL = 'Redis Cluster';
/** The same length as the original, so that the wasm stays valid. */
export const CHANGED_LABEL = 'Changed Label';

/** Calls `use` with a copy of pkg/ in which one protocol has another label, as if its source had been edited. */
export async function withChangedEngine(use) {
  const folder = await mkdtemp(join(tmpdir(), 'gossip-pkg-'));
  const [glue, wasm] = ['js', 'wasm'].map((ending) => join(folder, `changed_bg.${ending}`));
  try {
    await copyFile(new URL('../../../pkg/gossip_workshop_bg.js', import.meta.url), glue);
    const bytes = await readFile(new URL('../../../pkg/gossip_workshop_bg.wasm', import.meta.url), 'latin1');
    await writeFile(wasm, bytes.replaceAll(LABEL, CHANGED_LABEL), 'latin1');
    await use(folder, [glue, wasm]);
  } finally {
    await rm(folder, { recursive: true });
  }
}
