// The page's engine makes the same runs as the native one: tests/engine/determinism.rs holds that one to the same digests.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();

/**
 * Reads runs that are separated by blank lines. Each begins with its digest and its length in seconds.
 * @param {string} path
 */
async function readRuns(path) {
  const text = await readFile(new URL(path, import.meta.url), 'utf8');
  return text.trim().split('\n\n').map((paragraph) => {
    const [head, ...lines] = paragraph.split('\n');
    const [digest, seconds] = head.split(' ');
    return { digest, end: Number(seconds) * 1e6, scenario: lines.join('\n') };
  });
}

const golden = await readRuns('../../snapshots/golden.txt');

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

test('a run with each Python module keeps the digest that 0.2.13 gave it', async () => {
  const runs = await readRuns('../../fixtures/released/505d77e/python-modules.txt');
  assert.equal(runs.length, 25);
  for (const { digest, end, scenario } of runs) assert.equal(digestAfter(scenario, (engine) => engine.seek(end)), digest, scenario);
});
