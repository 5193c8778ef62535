// What Rust is held to (tests/tidy.rs) holds for the page, too: how long things get, who imports whom, and nothing that nobody uses.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { parse } from 'acorn';

const LONGEST_FILE = 500;
const LONGEST_FUNCTION = 70;

/** The page proper runs without any part; parts hang themselves in, and don't know one another. */
const PROPER = ['*', 'actions/', 'engine/', 'stage/', 'views/', 'words/'];
/** Who may import whom, beside itself and what is vendored; the first row that fits counts. What ends in a slash is a folder. */
const MAY_IMPORT = [
  // The worker runs it, so it knows no page. What parts compute beside a run, they compute there.
  ['engine/', ['parts/worker.js']],
  ['words/', []],
  // It draws a run, and knows of no control.
  ['stage/', ['engine/', 'words.js', 'dom.js']],
  ['boot.js', ['main.js']],
  ['parts/index.js', ['parts/']],
  ['parts/worker.js', ['parts/']],
  // A program travels as a run does.
  ['parts/program/', ['parts/share/link.js', ...PROPER]],
  // Its runs are made as the lab's are.
  ['parts/cluster/', ['parts/lab/', ...PROPER]],
  // A lesson's figures are drawn as the lab's are, and a plan is packed like a run.
  ['parts/lessons/', ['parts/lab/', 'parts/share/link.js', ...PROPER]],
  ['main.js', ['app.js', 'dom.js', 'engine/', 'language.js', 'look.js', 'parts/index.js', 'words.js']],
];
const root = fileURLToPath(new URL('../../', import.meta.url));
const scripts = (/** @type {string} */ folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.m?js$/.test(file) && !/^(?:vendor|dist)\//.test(file))
    .map((file) => join(folder, file));

/** Each file with its tree. @type {Map<string, { text: string, tree: any }>} */
const FILES = new Map(['www', 'scripts', 'tests'].flatMap(scripts).map((file) => {
  const text = readFileSync(join(root, file), 'utf8');
  return [file, { text, tree: parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true }) }];
}));
const PAGE = [...FILES].filter(([file]) => file.startsWith('www/'));

/** Every node of a tree. @param {any} node @returns {Generator<any>} */
function* nodesOf(node) {
  if (typeof node?.type === 'string') yield node;
  for (const child of Object.values(node ?? {})) if (child && typeof child === 'object') yield* nodesOf(child);
}

/** @param {string} file @param {any} tree @returns {{ from: string, names: string[] }[]}  With `*` for all. */
function importsOf(file, tree) {
  return [...nodesOf(tree)].flatMap((node) => {
    const source = node.source?.value;
    if (!/^\.\.?\//.test(source ?? '')) return [];
    const names = (node.specifiers ?? []).map((/** @type {any} */ one) => one.imported?.name ?? (one.type === 'ImportDefaultSpecifier' ? 'default' : one.local?.name && node.type === 'ExportNamedDeclaration' ? one.local.name : '*'));
    return [{ from: join(dirname(file), source), names: node.type === 'ImportDeclaration' || node.type === 'ExportNamedDeclaration' ? names : ['*'] }];
  });
}

/** @param {any} tree @returns {string[]} */
function exportsOf(tree) {
  return tree.body.flatMap((/** @type {any} */ node) => {
    if (node.type === 'ExportDefaultDeclaration') return ['default'];
    if (node.type !== 'ExportNamedDeclaration' || node.source) return [];
    const { declaration, specifiers } = node;
    if (!declaration) return specifiers.map((/** @type {any} */ one) => one.exported.name);
    return declaration.declarations?.map((/** @type {any} */ one) => one.id.name) ?? [declaration.id.name];
  });
}

test(`no file of the page has more than ${LONGEST_FILE} lines, no function more than ${LONGEST_FUNCTION}`, () => {
  const long = PAGE.flatMap(([file, { text, tree }]) => {
    // A language is one file, however much there is to say.
    const lines = file.startsWith('www/words/') ? 0 : text.trimEnd().split('\n').length;
    const functions = [...nodesOf(tree)].filter(({ type }) => /Function/.test(type)).map(({ loc }) => ({ at: loc.start.line, lines: loc.end.line - loc.start.line + 1 }));
    return [
      ...(lines > LONGEST_FILE ? [`${file}: ${lines} lines`] : []),
      ...functions.filter((one) => one.lines > LONGEST_FUNCTION).map((one) => `${file}:${one.at}: a function of ${one.lines} lines`),
    ];
  });
  assert.deepEqual(long, []);
});

test('who imports whom is as the table says', () => {
  const wrong = PAGE.flatMap(([file, { tree }]) => importsOf(file, tree)
    .filter(({ from }) => from.startsWith('www/') && !from.startsWith('www/vendor/'))
    .filter(({ from }) => !mayImport(file.slice('www/'.length), from.slice('www/'.length)))
    .map(({ from }) => `${file} imports ${from}`));
  assert.deepEqual(wrong, []);
});

/** @param {string} file @param {string} other */
function mayImport(file, other) {
  const within = (/** @type {string} */ one) => (one === '*' ? !other.includes('/') && other !== 'main.js' : one.endsWith('/') ? other.startsWith(one) : other === one);
  const home = /^(?:parts\/)?[^/]+\//.exec(file)?.[0];
  if (home && within(home)) return true;
  const row = MAY_IMPORT.find(([who]) => (who.endsWith('/') ? file.startsWith(who) : file === who));
  return /** @type {string[]} */ (row?.[1] ?? PROPER).some(within);
}

test('no name stands twice in one table, where the second would hide the first', () => {
  const nameOf = (/** @type {any} */ { computed, key }) => (computed ? undefined : key?.name ?? key?.value);
  const twice = PAGE.flatMap(([file, { tree }]) => [...nodesOf(tree)].filter(({ type }) => type === 'ObjectExpression').flatMap(({ properties }) => {
    const names = properties.map(nameOf);
    return names.filter((/** @type {string} */ name, /** @type {number} */ i) => name !== undefined && names.indexOf(name) < i).map((/** @type {string} */ name) => `${file}: ${name}`);
  }));
  assert.deepEqual(twice, []);
});

test('the worker carries no languages, which would stand in the one-file page twice', () => {
  const reached = new Set(['www/engine/worker.js']);
  // What is added while it goes on is visited, too.
  for (const file of reached) for (const { from } of importsOf(file, FILES.get(file)?.tree)) if (FILES.has(from)) reached.add(from);
  assert.ok(reached.has('www/parts/lessons/rehearse.js'));
  assert.deepEqual([...reached].filter((file) => file.startsWith('www/words')), []);
});

test('what is exported is used by the page, not by its tests alone', () => {
  const used = new Set([...FILES].filter(([file]) => !file.startsWith('tests/')).flatMap(([file, { tree }]) => importsOf(file, tree).flatMap(({ from, names }) => names.map((name) => `${from} ${name}`))));
  const dead = PAGE.flatMap(([file, { tree }]) => exportsOf(tree).filter((name) => !used.has(`${file} ${name}`) && !used.has(`${file} *`))
    .filter((name) => [...nodesOf(tree)].filter((node) => node.type === 'Identifier' && node.name === name).length < 2).map((name) => `${file}: ${name}`));
  assert.deepEqual(dead, []);
});
