// What if and the Lab measure the cluster as it stands, whatever its history and its pauses.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { experimentName } from '../../../www/captions/experiment-name.js';
import { actsOf } from '../../../www/engine/acts.js';
import { NODE } from '../../../www/engine/frame.js';
import { markAsFile, situationOf, spacedFor } from '../../../www/session/situation.js';
import { glue } from '../views/render.js';

/** Returns a run that has played its setup until some time. */
function played(setup, seconds) {
  const engine = new glue.Workshop(setup);
  engine.advance(seconds * 1e6, Infinity);
  const history = { commands: engine.setup().commands, decoded: engine.commands() };
  const run = { setup, protocol: engine.protocol(), history, acts: actsOf(history), shown: engine.frame(0) };
  engine.free();
  return run;
}

/** Returns the situation after steps that are `pause` seconds apart. “+” joins simultaneous commands. */
function after(cluster, steps, pause = 2) {
  const commands = steps.flatMap((step, i) =>
    step.split(' + ').map((text) => `at ${Math.round((i + 1) * 1000 * pause)}ms ${text}`),
  );
  const setup = glue.parse_scenario(['gossip 8', cluster, ...commands].join('; '));
  return situationOf(played(setup, (steps.length + 0.5) * pause));
}

const RUMOR = 'protocol rumor; nodes 6';
const SWIM = 'protocol swim; nodes 6';
const HISTORIES = [
  [RUMOR, [], [], 'A new cluster, without faults'],
  [RUMOR, ['inject 1 pizza', 'inject 2 sushi'], ['3s inject 2 sushi'], 'One update, in a fresh cluster'],
  [RUMOR, ['inject 1 pizza', 'kill 3'], ['30s kill 3'], 'A crash of node 3'],
  [RUMOR, ['inject 1', 'kill 3', 'inject 2'], ['30s kill 3', '33s inject 2'], 'One update, with node 3 down'],
  [RUMOR, ['inject 1', 'kill 3', 'inject 2', 'restart 3', 'anti-entropy on'], [], 'A new cluster, without faults'],
  [RUMOR, ['inject 1 A + inject 6 B'], ['3s inject 1 A', '3s inject 6 B'], '2 updates at once, in a fresh cluster'],
  [RUMOR, ['kill 2-4', 'restart 3'], ['30s kill 2,4'], 'Crashes of nodes 2 and 4'],
  [RUMOR, ['kill 2', 'restart 2', 'kill 5', 'kill 2'], ['30s kill 5', '60s kill 2'], 'Crashes of nodes 2 and 5'],
  [RUMOR, ['kill 2-5', 'inject 1'], ['30s kill 2-5', '33s inject 1'], 'One update, with 4 nodes down'],
  [RUMOR, ['kill all', 'restart all'], [], 'A new cluster, without faults'],
  [
    RUMOR,
    ['partition 1-3 | 4-6', 'inject 1'],
    ['30s partition 1-3 | 4-6', '33s inject 1'],
    'One update, with the network partitioned',
  ],
  [RUMOR, ['partition 1-3 | 4-6', 'inject 1', 'heal'], [], 'A new cluster, without faults'],
  [SWIM, ['cut 1 | 2', 'cut 3 | 4', 'heal 2 | 1'], ['30s cut 3 | 4'], 'A cut in the network'],
  [SWIM, ['cut 1 | 2', 'heal 1 | 2'], [], 'A new cluster, without faults'],
  [SWIM, ['cut 1 | 2', 'isolate 3', 'heal 3 | 1-2,4-6'], ['30s cut 1 | 2'], 'A cut in the network'],
  [SWIM, ['cut 4 | 5', 'cut 3 | 2', 'isolate 3', 'heal 3 | 1-2,4-6'], ['30s cut 4 | 5'], 'A cut in the network'],
  [SWIM, ['isolate 3', 'heal 3 | 1-2,4-6', 'add-node'], [], 'A new cluster, without faults'],
  [
    RUMOR,
    ['partition 1-3 | 4-6', 'add-node via 1'],
    ['30s partition 1-3 | 4-6', '60s add-node via 1'],
    'A partition and one added node',
  ],
  [SWIM, ['isolate 3', 'heal 3 | 1-2'], ['30s isolate 3', '60s heal 3 | 1-2'], 'A partition'],
  [SWIM, ['freeze 2-3', 'thaw 2', 'kill 5'], ['30s freeze 3', '60s kill 5'], 'A crash of node 5 and a pause of node 3'],
  [SWIM, ['kill 2', 'restart 2', 'leave 2'], [], 'A new cluster, without faults'],
  [SWIM, ['rolling 2-6 1 60s 50s'], ['3s rolling 2-6 1 60s 50s'], 'A rolling restart, in a fresh cluster'],
];

test('a fault that is in force and the last update stay, and all else goes', () => {
  for (const [cluster, steps, commands, name] of HISTORIES) {
    const situation = after(cluster, steps);
    assert.deepEqual(situation.commands, commands, steps.join('; '));
    assert.equal(experimentName(situation.commands), name);
    assert.deepEqual(glue.check(situation), []);
  }
});

test('stretching a history’s pauses leaves its situation identical', () => {
  for (const [cluster, steps] of HISTORIES) {
    assert.deepEqual(after(cluster, steps, 1.3), after(cluster, steps, 40.7), steps.join('; '));
  }
});

test('a random kill is repeated on the node that it hit', () => {
  const setup = glue.parse_scenario(`gossip 8; ${SWIM}; at 1s kill random`);
  const run = played(setup, 2);
  const dead = run.shown.state.findIndex((state) => state % 2 === 0) + 1;
  assert.deepEqual(situationOf(run).commands, [`30s kill ${dead}`]);
});

test('settings, the anti-entropy switch and added nodes become part of the setup', () => {
  const { knobs, nodes, commands } = after(RUMOR, ['set loss 30%', 'anti-entropy on', 'add-node', 'kill 7']);
  assert.deepEqual([knobs.loss, knobs['anti-entropy'], nodes, commands], ['30%', 'on', '7', ['30s kill 7']]);
});

test('a node that was added during a partition or to a custom graph has the links that it has on stage', () => {
  for (const [cluster, steps, informed] of [
    ['nodes 4', ['partition 1-2 | 3-4', 'add-node via 1', 'inject 5'], [1, 2, 5]],
    ['nodes 3; topology lists 1:2 2:3', ['add-node via 3', 'kill 2', 'inject 4'], [3, 4]],
  ]) {
    const situation = after(`protocol rumor; ${cluster}`, steps);
    assert.deepEqual(glue.check(situation), []);
    const { state } = played(situation, 120).shown;
    assert.deepEqual(
      Array.from(state.keys(), (i) => i + 1).filter((node) => state[node - 1] & NODE.KNOWS),
      informed,
    );
  }
});

test('after any cuts and repairs, a situation has the links of its run', () => {
  const links = (setup, seconds) => {
    const engine = new glue.Workshop(setup);
    engine.advance(seconds * 1e6, Infinity);
    const pairs = engine
      .cuts()
      .one_way.flatMap(([from, to]) => [...from].flatMap((a) => [...to].map((b) => `${a}>${b}`)));
    engine.free();
    return [...new Set(pairs)].sort();
  };
  const faults = ['isolate 1', 'isolate 2', 'cut 1 | 2', 'cut 1-2 > 3'];
  const steps = [...faults, 'heal 1 | 2-4', 'heal 2 | 1,3-4', 'heal 2 | 1', 'heal 1 > 3', 'heal 3 | 1-2'];
  for (const history of faults.flatMap((a) => steps.flatMap((b) => steps.map((c) => [a, b, c])))) {
    const commands = history.map((text, i) => `at ${i + 1}s ${text}`);
    const setup = glue.parse_scenario(['gossip 8; protocol mail; nodes 4', ...commands].join('; '));
    assert.deepEqual(links(situationOf(played(setup, 4)), 100), links(setup, 4), history.join('; '));
  }
});

test('after a rewind, later commands do not count', () => {
  const setup = glue.parse_scenario(`gossip 8; ${SWIM}; at 1s kill 2; at 5s kill 3; at 6s set loss 10%`);
  const { commands, knobs } = situationOf(played(setup, 2));
  assert.deepEqual([commands, knobs.loss], [['30s kill 2'], undefined]);
});

test('a scenario file keeps its times until the user acts', () => {
  const file = glue.parse_scenario(`gossip 8; ${RUMOR}; at 9000ms restart 3; at 1.50s crash 3; at 2s inject 1`);
  markAsFile(played(file, 0));
  assert.deepEqual(situationOf(played(file, 0)).commands, ['1.5s kill 3', '2s inject 1', '9s restart 3']);
  const acted = { ...file, commands: [...file.commands, '12s inject 2'] };
  assert.deepEqual(situationOf(played(acted, 13)).commands, ['3s inject 2']);
});

test('with a timeout of 60 s, a failover ends before the next crash', () => {
  const situation = after('protocol redis; nodes 6; set node-timeout 60s', ['kill 1', 'kill 2']);
  const { horizon } = glue.question(situation, situation, 'node-timeout').scope;
  const spaced = spacedFor(situation, horizon);
  const secondCrash = Number.parseFloat(spaced.commands[1]);
  const { scope } = glue.question(situation, situation, 'replicas');
  const first = { ...spaced, commands: spaced.commands.slice(0, 1) };
  const [outage] = glue.measure(first, scope, 1, 1)[0].results;
  assert.equal(scope.measures[0], 'outage-time');
  assert.ok(outage.value > 60 && 30 + outage.value < secondCrash, `${outage.value} s, ${secondCrash} s`);
  assert.deepEqual(spacedFor(situation, 120e6), situation);
});
