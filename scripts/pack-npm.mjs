// Assembles the npm package from npm/, pkg/ and the page's types in OUTPUT/npm, and packs it into OUTPUT/package.
import { execSync } from 'node:child_process';
import { appendFile, cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { engineNotices } from './notices.mjs';

const COPIED = ['pkg/gossip_workshop_bg.js', 'pkg/gossip_workshop_bg.wasm', 'LICENSE-APACHE', 'LICENSE-MIT'];
const TYPES = [
  'engine/generated.d.ts',
  'engine/ids.d.ts',
  'engine/types.d.ts',
  'tools/program/calls.d.ts',
  'views/listings.d.ts',
  'views/reports.d.ts',
  'views/trace.d.ts',
];
/** Declarations that would pull in the rest of the page. */
const PAGE_ONLY =
  /^(\/\*\*.*\*\/\n)?export interface (WorkerApi|SequenceSpec|CodeSpec) [\s\S]*?^}\n|^import .*BaseSpec.*\n|^.*\n {2}(attached|summaries)\?:.*\n|^( {2}\/\*\*.*\n)? {2}network\?: import.*\n/gm;

const root = fileURLToPath(new URL('..', import.meta.url));
const output = resolve(process.argv[2] ?? join(root, 'target/dist'));
const folder = join(output, 'npm');

/** @param {string} file */
const read = (file) => readFile(join(root, file), 'utf8');

async function addExports() {
  const [statement, names] = /^export \{([^}]+)\}.*/m.exec(await read('pkg/gossip_workshop.js'));
  await appendFile(join(folder, 'index.js'), `${statement}\n`);
  const functions = names.match(/\b[a-z]\w*/g).map((name) => `export const ${name}: engine.Glue['${name}'];\n`);
  await appendFile(join(folder, 'index.d.ts'), functions.join(''));
}

async function addTypes() {
  for (const file of TYPES) {
    const types = (await read(`www/${file}`)).replace(PAGE_ONLY, '').replaceAll('../engine/types.js', '../index.js');
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), types);
  }
}

async function addVersion() {
  const [, version] = /^version = "(.+)"/m.exec(await read('Cargo.toml'));
  const manifest = { ...JSON.parse(await read('npm/package.json')), version };
  await writeFile(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
}

await rm(folder, { recursive: true, force: true });
await cp(join(root, 'npm'), folder, { recursive: true });
for (const file of COPIED) await cp(join(root, file), join(folder, basename(file)));
await writeFile(join(folder, 'THIRD-PARTY-NOTICES.txt'), await engineNotices(root));
await Promise.all([addExports(), addTypes(), addVersion()]);
await mkdir(join(output, 'package'), { recursive: true });
execSync('npm pack --pack-destination ../package', { cwd: folder, stdio: 'inherit' });
