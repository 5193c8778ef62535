// Every relative link in the manual resolves. External links are not fetched.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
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
