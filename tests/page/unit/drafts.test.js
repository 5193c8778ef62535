// A student's program survives other tabs and a storage that fails.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Drafts } from '../../../www/tools/program/drafts.js';
import { GuardedStorage } from '../../../www/ui/storage.js';

/** Two tabs on a storage that holds a program as earlier releases stored it. */
function twoTabs() {
  const items = new Map([['program:quiet', 'old']]);
  const storage = {
    limit: Infinity,
    getItem: (key) => items.get(key) ?? null,
    setItem(key, value) {
      if (value.length > this.limit) throw new Error('quota exceeded');
      items.set(key, value);
    },
  };
  return [new Drafts(new GuardedStorage(() => storage)), new Drafts(new GuardedStorage(() => storage)), storage];
}
const kept = (drafts) => [drafts.current('quiet'), ...drafts.versions('quiet').map(({ text }) => text)];

test('an edit replaces its base, and anything else keeps the old program as a version', () => {
  const [first, stale] = twoTabs();
  first.save('quiet', 'work', 'old');
  assert.deepEqual(kept(first), ['work']);
  stale.save('quiet', 'old!', 'old');
  stale.save('quiet', 'starter', null);
  assert.deepEqual(kept(first), ['starter', 'old!', 'work']);
});

test('a full storage keeps its program, and the tab keeps the new one until there is room', () => {
  const [first, second, storage] = twoTabs();
  storage.limit = 10;
  first.save('quiet', 'new', null);
  first.save('quiet', 'newer', 'new');
  assert.deepEqual([first.isUnsaved('quiet'), kept(first), kept(second)], [true, ['newer', 'old'], ['old']]);
  second.save('quiet', 'other', 'old');
  storage.limit = Infinity;
  first.save('quiet', 'newest', 'newer');
  assert.deepEqual([first.hasUnsaved, kept(second)], [false, ['newest', 'other', 'old']]);
});
