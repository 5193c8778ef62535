// Captions quote what a user wrote, but not the page's own words.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { quoteIn } from '../../../www/words/values.js';
import { words } from '../../../www/words/words.js';

test('a caption quotes an update, unless it is a word of the opening', () => {
  assert.equal(words.did.injected([1], 'The exam is moved'), 'You told node 1 about “The exam is moved”.');
  for (const word of words.news) assert.equal(words.did.injected([1], word), `You told node 1 about ${word}.`);
});

test('each language has its own marks', () => {
  assert.deepEqual(['Tee', 'Pizza', 'pizza'].map(quoteIn('de')), ['„Tee“', 'Pizza', 'pizza']);
  assert.equal(quoteIn('es')('té'), '«té»');
});
