// Copies the libraries pinned in package.json into www/vendor/, so the page runs from any static server without npm.
// With --check, it writes nothing and fails if a copy is out of date.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const root = fileURLToPath(new URL('..', import.meta.url));

/**
 * @typedef {object} Library
 * @property {string} from The npm package.
 * @property {string} [name] The prefix of the vendored files; the package name by default.
 * @property {Record<string, string>} [copy] Files of the package, by the suffix they get after the version.
 * @property {string} [entry] The source of a module that is bundled with everything it imports.
 * @property {string} [license] The name of the license file, if it is not `LICENSE`.
 * @property {boolean} [hasTypes] Whether the bundle gets a declaration file that re-exports the package's types.
 */

/**
 * Bundles the named exports of a d3 package.
 * @param {string} from
 * @param {string} names
 * @returns {Library}
 */
const d3 = (from, names) => ({
  from,
  entry: `export ${names} from '${from}';`,
  hasTypes: true,
});

/** @type {Library[]} */
const LIBRARIES = [
  { from: 'lean-qr', copy: { '.esm.js': 'index.mjs' } },
  // This build also loads without a document, so that lessons with drawings can be imported under Node.
  { from: 'lit-html', copy: { '.js': 'node/lit-html.js' } },
  {
    from: '@fontsource-variable/inter',
    name: 'inter',
    copy: {
      '-latin.woff2': 'files/inter-latin-wght-normal.woff2',
      '-greek.woff2': 'files/inter-greek-wght-normal.woff2',
    },
  },
  {
    from: 'prism-code-editor',
    copy: { '.layout.css': 'dist/layout.css' },
    entry: `export { createEditor } from 'prism-code-editor';
      export { defaultKeymap, editHistory, editorCommands, setIgnoreTab } from 'prism-code-editor/commands';
      import 'prism-code-editor/prism/languages/python';
      import 'prism-code-editor/languages/python';`,
  },
  { from: 'marked', entry: "export { Lexer } from 'marked';", hasTypes: true },
  { from: 'leven', copy: { '.js': 'index.js', '.d.ts': 'index.d.ts' }, license: 'license' },
  d3('d3-force', '*'),
  d3('d3-hierarchy', '{ cluster, hierarchy, stratify, tree }'),
  d3('d3-scale', '{ scaleLinear, scaleLog }'),
];

/**
 * Returns the bundled module and the packages it contains.
 * @param {string} contents
 */
async function bundle(contents) {
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: root },
    bundle: true,
    minify: true,
    format: 'esm',
    write: false,
    metafile: true,
  });
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.keys(output.inputs));
  const packages = inputs.flatMap((path) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []);
  return { code: Buffer.from(outputFiles[0].contents), packages };
}

/**
 * Returns the contents of a library's vendored files, by file name.
 * @param {Library} library
 * @returns {Promise<Map<string, Buffer>>}
 */
async function filesOf({ from, name = from, copy = {}, entry, hasTypes = false, license = 'LICENSE' }) {
  const read = (/** @type {string[]} */ ...path) => readFile(join(root, 'node_modules', ...path));
  const { version } = JSON.parse(String(await read(from, 'package.json')));
  const files = new Map();
  for (const [suffix, path] of Object.entries(copy)) files.set(`${name}-${version}${suffix}`, await read(from, path));
  const bundled = entry ? await bundle(entry) : undefined;
  if (bundled) files.set(`${name}-${version}.js`, bundled.code);
  if (hasTypes) files.set(`${name}-${version}.d.ts`, Buffer.from(`export * from '${from}';\n`));
  const licenses = await Promise.all([from, ...(bundled?.packages ?? [])].map((one) => read(one, license)));
  return files.set(`${name}-LICENSE`, Buffer.from([...new Set(licenses.map(String))].join('\n')));
}

for (const library of LIBRARIES) {
  for (const [name, contents] of await filesOf(library)) {
    const path = join(root, 'www/vendor', name);
    if (!process.argv.includes('--check')) {
      await writeFile(path, contents);
    } else if (!contents.equals(await readFile(path).catch(() => Buffer.alloc(0)))) {
      console.error(`www/vendor/${name} is out of date. Run: cargo xtask generate`);
      process.exitCode = 1;
    }
  }
}
