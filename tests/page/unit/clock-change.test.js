// The remark that a new run has another clock, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { OPENING, openingAt } from '../../../www/session/opening.js';
import { words } from '../../../www/words/words.js';
import { app, caption, frame, open } from '../app/app.js';

test('a new run in rounds says so after one with timers', async () => {
  await open(OPENING);
  await app.fresh(openingAt(50));
  await frame();
  assert.equal(caption(), words.title.nowRounds);
});

test('a saved run that is replayed before the first paint keeps its own remark', async () => {
  await open(OPENING);
  const file = new URL('../../fixtures/released/b8884bb/opening-with-50-nodes.gossip', import.meta.url);
  await app.files.handlers.scenario(readFileSync(file, 'utf8'));
  await frame();
  assert.equal(caption(), words.share.same);
});
