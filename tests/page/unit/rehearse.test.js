// Playing a lesson's script reads from the engine only what the steps need.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const setupOf = (text) => glue.parse_scenario(`gossip 8; seed 1; ${text}`);

test('the number of frames does not grow with the length of a spread', (t) => {
  const frame = t.mock.method(glue.Workshop.prototype, 'frame');
  const [short, long] = [20, 120].map((nodes) => {
    frame.mock.resetCalls();
    const steps = [{ name: 'spread', does: ['inject 1'], until: 'all know' }];
    const [{ came }] = rehearse(glue, { setup: setupOf(`protocol rumor; nodes ${nodes}`), steps });
    assert.ok(came);
    return frame.mock.callCount();
  });
  assert.equal(long, short);
});

test('each step lists all deliveries so far, from one reading of the log', (t) => {
  const setup = setupOf('protocol rumor; nodes 8');
  const steps = [
    { name: 'first', does: ['inject 1'], until: '2 rounds' },
    { name: 'question' },
    { name: 'rest', until: 'all know' },
  ];
  const log = t.mock.method(glue.Workshop.prototype, 'log');
  const moments = rehearse(glue, { setup, steps });
  const read = log.mock.calls.flatMap(({ result }) => result.map(({ index }) => index));
  assert.equal(new Set(read).size, read.length);

  const engine = new glue.Workshop(setup);
  engine.command('inject 1');
  for (const { at, deliveries } of moments) {
    engine.seek(at);
    const lines = engine.log(0, 1000).filter(({ kind }) => kind === 'useful' || kind === 'redundant');
    assert.ok(lines.length > 0);
    assert.deepEqual(
      deliveries,
      lines.map((line) => ({ from: line.peer, to: line.node, at: line.at_us })),
    );
  }
  engine.free();
});
