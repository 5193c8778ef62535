// Every relative link in the manual resolves. External links are not fetched.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { PAGES, ROOT, tokensOf } from '../../project/docs/manual.js';

function linksOf(page) {
  const markdown = tokensOf(page, 'link', 'image').map(({ href }) => href);
  const html = tokensOf(page, 'html').flatMap(({ text }) => text.match(/(?<=(?:src|href)=")[^"]+/g) ?? []);
  return [...markdown, ...html];
}

/** The anchor that GitHub gives a heading. */
const anchorOf = ({ text }) =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

function isBroken(page, link) {
  const target = new URL(link, new URL(page, ROOT));
  if (target.protocol !== 'file:') return false;
  if (!existsSync(target)) return true;
  const anchor = decodeURIComponent(target.hash.slice(1));
  return anchor !== '' && !tokensOf(target, 'heading').map(anchorOf).includes(anchor);
}

test('every link and anchor in the manual resolves', () => {
  const links = PAGES.flatMap((page) => linksOf(page).map((link) => [page, link]));
  const broken = links.filter(([page, link]) => isBroken(page, link));
  const pictures = broken.filter(([, link]) => link.startsWith('images/lessons/')).map(([, link]) => link);
  assert.ok(pictures.length === 0, `Missing: ${pictures.join(', ')}. Run "cargo xtask generate".`);
  assert.deepEqual(broken, []);
});

test('a missing file or anchor counts as broken', () => {
  assert.ok(isBroken('README.md', 'docs/missing.md'));
  assert.ok(isBroken('docs/page.md', '../README.md#missing'));
  assert.ok(!isBroken('docs/page.md', '../README.md#license'));
});

test('the README links to every page', () => {
  const linked = ['README.md', ...linksOf('README.md')];
  const unlisted = PAGES.filter((page) => !linked.includes(page));
  assert.deepEqual(unlisted, []);
});

const INDEX = new URL('docs/architecture.md', ROOT);

/** Returns the name that a cell of the index links to, and the text of the linked file. */
function targetOf(cell) {
  const { text, href } = cell.tokens.find(({ type }) => type === 'link');
  return { name: text.replaceAll('`', ''), source: readFileSync(new URL(href, INDEX), 'utf8') };
}

/** Whether a file defines a function, a constant, an object's property or a CSS property of this name. */
const isDefined = ({ name, source }) => new RegExp(`\\b(fn|function|const) ${name}\\b|^ *${name}:`, 'm').test(source);

/** Whether a file has a Rust test of this name, or a JavaScript test whose title begins with it. */
const isTest = ({ name, source }) =>
  source.replaceAll('#[ignore = "slow"]', '').replace(/\s+/g, ' ').includes(`#[test] fn ${name}(`) ||
  source.includes(`test('${name}`);

test('the index of rules names code and tests that exist', () => {
  const { rows } = tokensOf(INDEX, 'table').find(({ header }) => header[0].text === 'Rule');
  assert.ok(rows.length > 0);
  for (const [rule, code, ruleTest] of rows) {
    assert.ok(isDefined(targetOf(code)), `${rule.text}: ${code.text} is not defined there`);
    assert.ok(isTest(targetOf(ruleTest)), `${rule.text}: ${ruleTest.text} is not a test there`);
  }
});

test('a name that is only mentioned counts as neither code nor a test', () => {
  const source = 'fn bored_twice() { bored(); }';
  assert.ok(isDefined({ name: 'bored_twice', source }));
  assert.ok(!isDefined({ name: 'bored', source }));
  assert.ok(!isTest({ name: 'bored_twice', source }));
});
