// Splits the page's code at its `import()` calls into classic scripts, which scripts/bundle/chunk-loader.js runs.
// They cannot stay ES modules: within one file a module has no URL, and the page's policy allows scripts only by hash.
import { readFile } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { build, transform } from 'esbuild';

/**
 * @typedef {object} Chunk
 * @property {string} name
 * @property {string[]} imports The chunks that must run first.
 * @property {string} code
 */

/**
 * Returns a plugin that adds an import of `entry` to each of `files`. esbuild groups modules by the entry points that
 * reach them, so this keeps all startup code in one chunk, where its calls do not go through getters.
 * @param {string} entry
 * @param {string[]} files
 * @returns {import('esbuild').Plugin}
 */
const importingEntry = (entry, files) => ({
  name: 'import-entry',
  setup: ({ onLoad }) =>
    onLoad({ filter: /\.js$/ }, async ({ path }) =>
      files.includes(path) ? { contents: `${await readFile(path, 'utf8')}\nimport ${JSON.stringify(entry)};` } : null,
    ),
});

/**
 * Wraps an ES module as a function of CommonJS's `module` and `require`, and of `importChunk` in place of `import()`.
 * @param {string} source
 * @param {string[]} lazyImports
 * @param {import('esbuild').BuildOptions} options
 */
async function asScript(source, lazyImports, { target, charset }) {
  const rewritten = lazyImports.reduce(
    (text, name) => text.replaceAll(`import("./${name}")`, `importChunk("./${name}")`),
    source,
  );
  const { code } = await transform(rewritten, { format: 'cjs', minify: true, target, charset });
  if (/\bimport\(/.test(code)) throw new Error('A chunk still has an import(), which would fail in the one-file page');
  // The parentheses tell a browser to compile the function at once, instead of parsing it twice.
  return `self.bundled.chunk=(function(module,require,importChunk){"use strict";${code}})`;
}

/**
 * Returns the chunks of `entry`. Its own is named after it.
 * @param {string} entry
 * @param {import('esbuild').BuildOptions & { absWorkingDir: string }} options
 * @returns {Promise<Chunk[]>}
 */
export async function chunksOf(entry, options) {
  const absolute = (/** @type {string} */ path) => resolve(options.absWorkingDir, path);
  const split = (/** @type {import('esbuild').Plugin[]} */ plugins) =>
    build({ ...options, entryPoints: [entry], format: 'esm', splitting: true, metafile: true, write: false, plugins });
  const lazyEntries = Object.values((await split([])).metafile.outputs)
    .flatMap(({ entryPoint }) => (entryPoint && entryPoint !== entry ? entryPoint : []))
    .map(absolute);
  const { metafile, outputFiles } = await split([importingEntry(absolute(entry), lazyEntries)]);
  const sources = new Map(outputFiles.map(({ path, text }) => [path, text]));
  return Promise.all(
    Object.entries(metafile.outputs).map(async ([path, { imports }]) => {
      const named = (/** @type {string} */ kind) =>
        imports.filter((one) => one.kind === kind).map((one) => basename(one.path));
      const code = await asScript(sources.get(absolute(path)), named('dynamic-import'), options);
      return { name: basename(path), imports: named('import-statement'), code };
    }),
  );
}
