// The reference tables in docs/ match the built engine and the glossary.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { generateBlocks, PAGES, updatePage } from '../../../scripts/docs.mjs';
import { loadEngine } from '../lessons/engine.js';

const blocks = generateBlocks(await loadEngine());
const pages = await Promise.all(PAGES.map(async (page) => (await readFile(page, 'utf8')).replaceAll('\r\n', '\n')));

test('the generated tables are current', () => {
  for (const [index, page] of pages.entries()) {
    assert.ok(updatePage(page, blocks) === page, `${PAGES[index]} is out of date. Run "cargo xtask generate".`);
  }
});

test('every protocol and table appears in the manual', () => {
  for (const name of Object.keys(blocks)) {
    const marker = `<!-- npm run docs: ${name} -->`;
    assert.ok(
      pages.join().includes(marker),
      `Add "${marker}<!-- end -->" to docs/protocols.md and run "cargo xtask generate".`,
    );
  }
});

test('SWIM’s table has the defaults of memberlist’s DefaultLANConfig', () => {
  const defaults = { 'probe-interval': '1s', 'probe-timeout': '500ms', 'suspicion-mult': '4' };
  for (const [name, value] of Object.entries(defaults)) {
    assert.ok(blocks.swim.includes(`| \`${name}\` | \`${value}\` (from \`profile\`) |`), name);
  }
});

test('an update replaces a stale block and keeps the text around it', () => {
  const page = (body) => `Before\n<!-- npm run docs: a -->\n\n${body}\n\n<!-- end -->\nAfter`;
  assert.equal(updatePage(page('old'), { a: 'new' }), page('new'));
  assert.throws(() => updatePage(page('old'), {}), /Unknown generated block "a"/);
});
