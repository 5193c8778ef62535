// Plays seeded random actions at the page's own pace, and holds the frames of their questions against the engine.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FreePlay } from '../frames/free-play.js';
import { counts, faultsOfQuestion } from '../frames/question-rules.js';
import { Record } from '../frames/record.js';
import { choicesOf, PROTOCOLS, pickerOf } from '../questions/play.js';

const SEED = Number(process.env.SEED ?? 1);
const ACTIONS = 8;
const FRAME_MS = 500;
/** From an action that is interrupted at once, to one that is watched to its end. */
const LOOKS = [1, 3, 10, 10];

for (const [index, protocol] of PROTOCOLS.entries()) {
  test(`bold arrows are true, changed answers show their cause, and walls hold: ${protocol}`, async () => {
    const page = await FreePlay.start(`protocol ${protocol}; nodes 6; seed ${SEED}`);
    const { run, setup, view } = page;
    const [record, pick] = [new Record(), pickerOf(100 * SEED + index)];
    const look = async () => {
      const faults = faultsOfQuestion(await page.draw(), record.at(setup, run));
      assert.ok(faults.length === 0, `${faults.join('; ')}\nat ${run.clock} us of: ${run.history.commands.join('; ')}`);
    };
    await run.seek(1e6);
    for (let turn = 0; turn < ACTIONS; turn += 1) {
      const choices = choicesOf(record.at(setup, run), pick, turn);
      await run.command((turn === 1 ? choices[0] : pick(choices))[0]);
      view.countsAside = pick([true, true, false]);
      for (let looks = pick(LOOKS); looks > 0; looks = run.isPaced ? looks - 1 : 0) {
        for (let frames = pick([1, 5, 8]); frames > 0; frames -= 1) await page.tick(FRAME_MS);
        await look();
      }
      // The lecturer returns to a step, so that the next action branches the run.
      const steps = page.summary?.narrative.steps.filter(({ at }) => at < run.clock) ?? [];
      if (turn % 4 === 3 && steps.length > 0) await run.seek(pick(steps).at).then(look);
    }
  });
}

test('the frames had something to check', (t) => {
  t.diagnostic(JSON.stringify(counts));
  for (const [name, count] of Object.entries(counts)) assert.ok(count > 0, name);
});
