// A seeded sample of tests/page/what-if/check.mjs, which `cargo xtask release` runs in full.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadEngine } from '../lessons/engine.js';
import { accuracy, answersTo, contradictions, describe } from '../what-if/audit.js';
import { protocolsOf, stepsOf } from '../what-if/steps.js';

const SEED = Number(process.env.SEED ?? 1);
const REFERENCE_SEEDS = 40;
const MAX_NODES = 10;

const glue = await loadEngine();
const steps = protocolsOf(glue).map((protocol) => stepsOf(glue, protocol));

test('every main setting declares what it gains or costs, in two measures or more', () => {
  for (const { control, setting, to, before, after } of steps.flat()) {
    const { measures, offer } = glue.question(before, after, setting);
    const isDeclared = measures.length >= 2 && measures.some(({ role }) => role === 'cost');
    // The cost of last writer is not modeled.
    assert.ok(
      isDeclared || to === 'last-writer',
      `${control}: trade_offs must declare two measures or more, including a cost`,
    );
    assert.equal(offer, null, `${control}: the offered action is enough`);
  }
});

test('measures move as declared, and the answers hold for other seeds', async () => {
  let state = SEED;
  const pick = (list) => {
    state = (state * 48_271) % 2_147_483_647;
    return list[state % list.length];
  };
  const small = steps.map((all) => all.filter(({ before, after }) => Math.max(before.nodes, after.nodes) <= MAX_NODES));
  const sample = small.map(pick);
  const answers = await answersTo(glue, sample, REFERENCE_SEEDS);
  assert.deepEqual(contradictions(answers).map(describe), []);
  const { claims, reversed, overlooked, isSound, isSensitive } = accuracy(answers);
  assert.ok(claims.length >= 10, `only ${claims.length} differences were claimed`);
  assert.ok(isSound, reversed.map(describe).join('\n'));
  assert.ok(isSensitive, overlooked.map(describe).join('\n'));
});
