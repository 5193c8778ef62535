// Makes www/dist/ from www/ and pkg/:
//   gossip-workshop.html  index.html with its styles and one script with everything inside, to be mailed or put on a stick
//   built.js              says when, so that index.html opens it from a double click unless a newer one came with the repository
// $SITE may name the address at which the page will stand, for the preview that messengers show of a link to it.
// $SOURCE_HASH and $ENGINE_HASH are set by `cargo xtask build`, which knows that pkg/ is current. The page records them.
// $ENGINE_DIR names a folder to use instead of pkg/. With --fast, the page is compressed less.
import { build } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { gzipAsync as zopfli } from '@gfx/zopfli';
import { BUNDLE_TARGETS } from '../www/ui/browser-support.js';
import { chunksOf } from './chunks.mjs';
import { inlined } from './inline.mjs';
import { notices } from './notices.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const engineDir = process.env.ENGINE_DIR ?? 'pkg';
const bindings = `${engineDir}/gossip_workshop_bg.js`;

const OPTIONS = {
  absWorkingDir: root,
  bundle: true,
  minify: true,
  charset: 'utf8',
  write: false,
  outdir: 'www/dist',
  target: BUNDLE_TARGETS,
  alias: { 'engine-bindings': `./${bindings}` },
  loader: { '.woff2': 'dataurl' },
  // Modules find their neighbours by it; a bundle has none and never asks.
  define: { 'import.meta.url': '""' },
};

/**
 * A data block with the gzipped data: a third of its size. Chromium parses a template's text faster than a script's.
 * @param {string} name
 * @param {Uint8Array} gzipped
 * @param {string[]} [imports]
 */
function packed(name, gzipped, imports = []) {
  const base64 = Buffer.from(gzipped).toString('base64');
  return `  <template id="packed-${name}" data-imports="${imports.join(' ')}">${base64}</template>\n`;
}

/** One entry with all that it imports, as text. */
async function bundle(entry, define = {}, target = BUNDLE_TARGETS) {
  const { outputFiles } = await build({ ...OPTIONS, define: { ...OPTIONS.define, ...define }, entryPoints: [entry], format: 'iife', target });
  return outputFiles[0].text;
}

/** When the last commit was made, in seconds: whoever builds the same sources gets the same page. */
function lastCommit() {
  try {
    return Number(execFileSync('git', ['log', '-1', '--format=%ct'], { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }));
  } catch {
    return Math.floor(Date.now() / 1000); // not a clone, but somebody's copy
  }
}

/** What a messenger shows of a link to the page. @param {string} page @param {string} site */
const withPreview = (page, site) =>
  page.replace('</title>', () => `</title>
  <meta property="og:title" content="Gossip Workshop">
  <meta property="og:url" content="${site}/">
  <meta property="og:image" content="${site}/page.png">
  <meta name="twitter:card" content="summary_large_image">`);

const builtAt = lastCommit();
const worker = await bundle('scripts/bundle/worker.js');
const chunks = await chunksOf('scripts/bundle/page.js', OPTIONS);
// The entry comes last, so that a truncated download fails at once and not in the middle of a class.
chunks.sort((a, b) => Number(a.name === 'page.js') - Number(b.name === 'page.js'));
const wasm = await readFile(`${root}/${engineDir}/gossip_workshop_bg.wasm`);
// The loader must parse in browsers that are too old, in order to tell them so.
const loader = await bundle('scripts/bundle/loader.js', { WORKER_SOURCE: JSON.stringify(worker) }, 'es2015');
const script = `/*!\n${(await notices(root)).replaceAll('*/', '* /')}\n*/\n${loader}`;
const hashTag = `<meta name="source-hash" content="${process.env.SOURCE_HASH ?? ''}">
  <meta name="engine-hash" content="${process.env.ENGINE_HASH ?? ''}">`;
/** Zopfli writes gzip that is up to 5% smaller, but it is slow. @param {Uint8Array | string} data */
const compress = async (data) =>
  process.argv.includes('--fast') ? gzipSync(data) : zopfli(Buffer.from(data), { numiterations: 2, blocksplittingmax: 0 });
// The page runs the copy that is minified into its worker. This one is for unpack-engine.mjs.
const extractable = packed('bindings', await compress(await readFile(`${root}/${bindings}`)));
const blocks = [packed('engine', await compress(wasm)), extractable];
for (const { name, code, imports } of chunks) blocks.push(packed(name, await compress(code), imports));
const index = (await readFile(`${root}/index.html`, 'utf8')).replace('<title>', `${hashTag}\n  <title>`).replace('</body>', `${blocks.join('')}$&`);
const single = await inlined(process.env.SITE ? withPreview(index, process.env.SITE) : index, script, bundle, chunks.map(({ code }) => code));

await mkdir(`${root}/www/dist`, { recursive: true });
for (const [name, text] of Object.entries({ 'gossip-workshop.html': single, 'built.js': `// When the page beside this was built, for www/boot.js.\nself.builtAt = ${builtAt};\n` })) {
  await writeFile(`${root}/www/dist/${name}`, text);
  console.log(`www/dist/${name}: ${Buffer.byteLength(text)} bytes`);
}
// By this www/boot.js tells an engine that is in the page from a newer one: `wasm-pack build` writes something else there.
if (engineDir === 'pkg') await writeFile(`${root}/pkg/.gitignore`, '// bundled\n');
