// The end of the opening exercise, with the page's own run and stage.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exchangeCaption } from '../../../www/captions/exchange.js';
import { words } from '../../../www/words/words.js';
import { FreePlay } from '../frames/free-play.js';

// This needs the test page's document as it loads.
const { default: onward } = await import('../../../www/overlays/onward/index.js');

/** Returns a page that is paused just after anti-entropy has repaired node 2. */
async function pageAfterRepair() {
  const page = await FreePlay.start(
    'protocol anti-entropy; nodes 2; topology lists 1:2; set interval 20s; at 0s inject 1 pizza',
  );
  page.playback.playing = false;
  await page.run.seek(30e6);
  await page.journal.read();
  await page.run.seek(page.journal.lines.find(({ kind }) => kind === 'repaired').at_us + 1);
  return page;
}

test('a hidden stage has no exchange for the caption to name', async (t) => {
  const page = await pageAfterRepair();
  const caption = async () => exchangeCaption((await page.draw()).exchanges, false);
  assert.equal(await caption(), words.story.repaired([1, 2], 2));
  // A browser computes no styles in a hidden frame.
  t.mock.method(globalThis, 'getComputedStyle', () => ({ fontSize: '', getPropertyValue: (name) => name }));
  page.stage.restyle();
  assert.equal(await caption(), '');
});

test('an action leaves the exercise only on a branch that has the repair, also after a reload', async () => {
  for (const [now, hasLeft] of [
    [0, false],
    [20e6, true],
  ]) {
    const app = {
      gate: { declared() {} },
      region: () => ({ append() {} }),
      run: { shown: { now } },
      session: { hasLeftExercise: false },
    };
    const before = onward(app);
    before.recall({ isOnwardDone: true, repairedAt: 16e6 });
    const part = onward(app);
    part.recall(before.remember());
    await part.command();
    assert.equal(app.session.hasLeftExercise, hasLeft);
  }
});
