import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { ENGINE_FOLDER } from '../lessons/engine.js';

test('the one-file page gives back the engine and the bindings that it was built with', () => {
  const folder = test.info().outputPath();
  const cwd = new URL('../../../', import.meta.url);
  execFileSync(process.execPath, ['scripts/unpack-engine.mjs', 'www/dist/gossip-workshop.html', folder], { cwd });
  for (const file of ['gossip_workshop_bg.wasm', 'gossip_workshop_bg.js']) {
    expect(readFileSync(join(folder, file)).equals(readFileSync(new URL(file, ENGINE_FOLDER))), file).toBe(true);
  }
});
