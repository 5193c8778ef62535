import assert from 'node:assert/strict';
import { test } from 'node:test';
import { described, recipe, shaped } from '../../../www/tools/share/shape.js';

const ALL = /** @type {const} */ ({ show: 'page', only: null, lock: [] });

test('a link says readably what it shows, and keeps how the page looked', () => {
  assert.equal(shaped('https://x.org/g/?theme=dark&embed#run=1.a', 'run=1.b', ALL), 'https://x.org/g/?theme=dark#run=1.b');
  assert.equal(shaped('https://x.org/g/', 'run=1.b', { show: 'embed', only: ['inject', 'kill'], lock: ['all'] }), 'https://x.org/g/?embed&only=inject,kill&lock=all#run=1.b');
});

test('the lines for another page are whole, whatever stands in the link', () => {
  assert.match(recipe('https://x.org/?a="&b#c'), /^<iframe src="https:\/\/x\.org\/\?a=&quot;&amp;b#c" [^<>]*><\/iframe>$/);
});

test('a run is described in the address by the names of its settings, and by nothing else', () => {
  const catalog = /** @type {any} */ ({ protocols: [{ name: 'rumor', knobs: [{ name: 'fanout' }] }, { name: 'swim', knobs: [{ name: 'loss' }] }] });
  const read = (/** @type {string} */ query) => described(new URLSearchParams(query), catalog);
  assert.equal(read('theme=dark&utm_source=letter'), null);
  assert.equal(read('protocol=swim&nodes=50&loss=10%&fanout=3'), 'gossip 8\nprotocol swim\nnodes 50\nset loss 10%\n');
  assert.equal(read('fanout=2%0Aat 1s kill all;x'), 'gossip 8\nset fanout 2 at 1s kill all x\n');
});
