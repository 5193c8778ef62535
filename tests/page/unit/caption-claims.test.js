// Captions on the real App claim only what holds, and a screen reader hears their final counts.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { restartableInTime } from '../../../www/captions/stop-rule.js';
import { words } from '../../../www/words/words.js';
import { app, caption, frame, open, press } from '../app/app.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const openScenario = (text) => open(glue.parse_scenario(`gossip 8; seed 1; ${text}`));
const spoken = () => document.getElementById('spoken-caption').textContent;

async function seek(seconds) {
  app.session.pause();
  await app.run.seek(seconds * 1e6);
  await frame();
}

test('no restart is offered to a node that the remaining sends may not reach', async () => {
  const offers = {
    'at 0s kill 1': 1,
    'topology line; at 0s cut 1 | 2; at 0s kill 1': 0,
    'topology line; at 0s kill 1-2': 0,
    'at 0s cut 2-4 > 1; at 0s kill 1': 0,
  };
  for (const [faults, node] of Object.entries(offers)) {
    await openScenario(`nodes 4; set stop sends; set k 7; ${faults}; at 1s inject 4 pizza`);
    await seek(6);
    assert.equal(restartableInTime(app), node, faults);
  }
});

test('an action in the past names no timeline, which free play hides', async () => {
  await openScenario('nodes 12; at 0s inject 1 pizza; at 3s kill 2');
  await seek(4);
  await seek(2);
  await press('strike', 1);
  await frame();
  assert.match(caption(), /previous branch/);
  assert.doesNotMatch(caption(), /timeline/);
});

test('a storm’s count is spoken once the queues have drained, and again if it ends higher', async () => {
  await openScenario('protocol serf; nodes 50; set contacts 1; set capacity 8000; at 5s rolling 4-50 1 100ms 80ms');
  await seek(10);
  await seek(18);
  assert.equal(spoken(), words.load.rolling.storm);
  await seek(26);
  await seek(29);
  assert.match(spoken(), /26 running nodes/);
  await seek(35);
  await seek(40);
  assert.match(spoken(), /27 running nodes/);
});

test('a slow restart’s few late queues are not called a storm', async () => {
  await openScenario('protocol consul; nodes 50; set contacts 1; set capacity 16000; at 5s rolling 4-50 1 2s 80ms');
  await seek(97.5);
  const { load, questions } = app.run.shown;
  assert.ok(load.queues.longest > load.queues.probe_deadline && questions.rolling.victims.length > 0);
  assert.match(caption(), /^The restarts took/);
});
