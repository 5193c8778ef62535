// The style sheets work in the oldest browsers that the manual names.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { BUNDLE_TARGETS, MIN_VERSIONS } from '../../../www/ui/browser-support.js';
import { findUnsupported, isSupported } from '../../project/css-support.js';
import { listFiles } from '../../project/files.js';

const ROOT = new URL('../../../', import.meta.url);
const read = (path) => readFileSync(new URL(path, ROOT), 'utf8');

/** The features that need no fallback, and what a browser does without each. */
const OPTIONAL = {
  'font-family: ui-monospace': 'uses the next font in the list',
  'text-wrap: balance': 'breaks lines less evenly',
  'text-wrap: pretty': 'may leave one word on the last line',
  'scrollbar-width': 'shows its usual scroll bars',
  'forced-color-adjust': 'has no forced colors either',
  'text-size-adjust': 'keeps its own text scaling',
};

const missingIn = (text, versions) =>
  findUnsupported(text, versions).filter(({ feature }) => !Object.hasOwn(OPTIONAL, feature));

test('the style sheets have a fallback for whatever the oldest browsers lack', () => {
  const files = listFiles(new URL('www/', ROOT), { recursive: true }).filter((file) =>
    /^(?!dist\/).*\.css$/.test(file),
  );
  assert.ok(files.includes('style.css'));
  const missing = files.flatMap((file) =>
    missingIn(read(`www/${file}`), MIN_VERSIONS).map(({ feature, line }) => `www/${file}:${line}: ${feature}`),
  );
  assert.deepEqual(missing, []);
});

test('bundling keeps the fallbacks, and removes nesting', async () => {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL('www/style.css', ROOT))],
    bundle: true,
    minify: true,
    write: false,
    target: BUNDLE_TARGETS,
    external: ['*.woff2'],
  });
  assert.deepEqual(missingIn(outputFiles[0].text, MIN_VERSIONS), []);
  assert.ok(!outputFiles[0].text.includes('&'));
});

test('the oldest browsers have the features that the page checks for', () => {
  const { css, api, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data');
  const { Map: map } = javascript.builtins;
  for (const feature of [css.selectors.nesting, api.CSSStyleRule.cssRules, api.HTMLElement.popover, map.groupBy])
    assert.ok(isSupported(feature, MIN_VERSIONS));
});

test('the manual names the same versions', () => {
  const listOf = ({ Safari, Chrome, Edge, Firefox }) => {
    assert.equal(Edge, Chrome);
    return `Safari ${Safari}, Chrome or Edge ${Chrome}, Firefox ${Firefox}`;
  };
  assert.ok(read('README.md').includes(listOf(MIN_VERSIONS)));
});

/** Each case has a feature, a use of it that breaks in Safari 16.4 or Chrome 111, and one that works. */
const CASES = [
  [
    'grid-template-columns: subgrid',
    'a { grid-template-columns: subgrid; grid-template-columns: 1fr }',
    'a { grid-template-columns: 1fr; grid-template-columns: subgrid }',
  ],
  ['content: alternative text', 'a { content: "!" / "" }', 'a { content: "/"; content: "!" / "" }'],
  [':popover-open', ':is(:hover, :has(a, > :popover-open)) {}', ':has(> :is(:popover-open, .open)) {}'],
  ['mask-image', 'a { mask-image: none }', 'a { -webkit-mask-image: none; mask-image: none }'],
  [
    'light-dark()',
    'a { color: red; color: light-dark(var(--a), red) }',
    'a { color: red; color: light-dark(tan, red) }',
  ],
  ['unit cap', 'a { top: 1cap }', 'a { top: 1em }'],
  ['@starting-style', '@starting-style {}', '@layer base {}'],
  ['scripting', '@media (scripting: none) {}', '@media (hover: none) {}'],
  ['a nested selector that starts with an element name', 'a { b {} }', 'a { & b {} }'],
];

for (const [feature, broken, working] of CASES) {
  test(`the check finds ${feature}`, () => {
    const versions = { Safari: '16.4', Chrome: '111' };
    assert.deepEqual(findUnsupported(broken, versions), [{ feature, line: 1 }]);
    assert.deepEqual(findUnsupported(working, versions), []);
  });
}
