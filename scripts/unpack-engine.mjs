// Extracts the engine and its bindings from a one-file page: node scripts/unpack-engine.mjs PAGE FOLDER
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

const FILES = { engine: 'gossip_workshop_bg.wasm', bindings: 'gossip_workshop_bg.js' };

const [page, folder] = process.argv.slice(2);
const html = await readFile(page, 'utf8');
await mkdir(folder, { recursive: true });
for (const [block, file] of Object.entries(FILES)) {
  const base64 = new RegExp(`<template id="packed-${block}"[^>]*>([^<]+)</template>`).exec(html)?.[1];
  if (!base64) throw new Error(`${page} contains no ${block}; restore it from git, or run “cargo xtask build”`);
  await writeFile(join(folder, file), gunzipSync(Buffer.from(base64, 'base64')));
}
