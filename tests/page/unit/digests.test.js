// The page's engine makes the same runs as the native one: tests/engine/determinism.rs holds that one to the same digests.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const golden = (await readFile(new URL('../../snapshots/golden.txt', import.meta.url), 'utf8')).trim().split('\n\n').map((paragraph) => {
  const [head, ...lines] = paragraph.split('\n');
  const [digest, seconds] = head.split(' ');
  return { digest, end: Number(seconds) * 1e6, scenario: lines.join('\n') };
});

/** The digest at the end, however one gets there. @param {string} scenario @param {(engine: import('../../../www/engine/types.js').Workshop) => void} go */
function digestAfter(scenario, go) {
  const engine = new glue.Workshop(glue.parse_scenario(scenario));
  go(engine);
  const digest = engine.digest();
  engine.free();
  return digest;
}

test('each run has its native digest', () => {
  assert.ok(golden.length >= 6);
  for (const { digest, end, scenario } of golden) assert.equal(digestAfter(scenario, (engine) => engine.seek(end)), digest, scenario);
});

test('so it has in small steps, and after seeking back and forth', () => {
  for (const { digest, end, scenario } of golden) {
    const inSteps = digestAfter(scenario, (engine) => {
      while (engine.advance(end, 7) >= 7);
    });
    const backAndForth = digestAfter(scenario, (engine) => [end, end / 3, end / 2, 0, end].forEach((at) => engine.seek(Math.floor(at))));
    assert.deepEqual([inSteps, backAndForth], [digest, digest], scenario);
  }
});
