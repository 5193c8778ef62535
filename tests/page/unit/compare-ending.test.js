// What Compare says of its two runs, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { questionOf } from '../../../www/stage/question.js';
import { differInTime } from '../../../www/tools/compare/ending.js';
import { app, caption, frame, open, press } from '../app/app.js';
import { glue } from '../views/render.js';

const parse = (scenario) => glue.parse_scenario(`gossip 7; seed 1; protocol ${scenario}`);
const RUMOR = 'rumor; nodes 50; set clock rounds; at 1s inject 1 pizza';

async function compare(scenario, name, value) {
  await press('closeWhatIf');
  await open(parse(scenario));
  await press('compare');
  await press('trySetting', name, value);
}

/** Moves both runs to a second, and returns the caption. */
async function captionAt(second) {
  app.session.pause();
  for (const { run } of [app, app.beside]) await run.seek(second * 1e6);
  await frame(0);
  await frame(0);
  return caption().replaceAll('\u00a0', ' ');
}

const roundsOf = ({ run }) => run.shown.story.lines[0].result.rounds;

test('Compare’s last caption names both sides, and rewinding takes their results back', async () => {
  await compare(RUMOR, 'fanout', '3');
  const ending = await captionAt(40);
  const [slow, fast] = [app, app.beside].map(roundsOf);
  assert.ok(fast < slow);
  assert.equal(ending, `Fanout 1: all 50 in ${slow} rounds. Fanout 3: all 50 in ${fast} rounds.`);
  assert.equal(await captionAt(fast + 1.5), `Fanout 1: no result yet. Fanout 3: all 50 in ${fast} rounds.`);
  assert.equal(await captionAt(2), 'Injected pizza at node 1.');
  assert.equal(await captionAt(0), 'Fanout 1 versus fanout 3.');
});

/** A scenario, the change on the right, and the caption after 40 s. */
const ENDINGS = [
  [RUMOR, 'loss', '0.3', /^Packet loss 0%: all 50 in \d+ rounds\. Packet loss 30%: all 50 in \d+ rounds\.$/],
  [RUMOR, 'nodes', '200', /^50 nodes: all 50 in [^:]+ 200 nodes: all 200 in /],
  [RUMOR, 'topology', 'random 4', /^Mesh: all 50 in [^:]+ Random graph 4: /],
  [`${RUMOR}; at 3s kill 4`, 'fanout', '3', /^Injected pizza at node 1\. Fanout 1: all 49 [^:]+ Fanout 3: all 49 /],
  ['swim; nodes 8; at 1s kill 3', 'protocol', 'cassandra', /^SWIM: all 7 marked it dead [^:]+ Cassandra: all 7 /],
  ['swim; nodes 8; at 1s kill 3', 'loss', '40%', /^Packet loss 0%: [^:]+ Packet loss 40%: .* Live nodes .* dead\.$/],
  ['redis; nodes 6; at 1s kill 1,2', 'nodes', '12', /^6 nodes: stuck, no majority\. 12 nodes: node 7 replaced 1, /],
  ['dynamo; nodes 3; at 1s kill 1; at 2s put 3 item tea', 'w', '3', /\. W = 2: accepted\. W = 3: failed after /],
  ['consul; nodes 6; at 30s ask 5 1', 'seed', '2', /^Looked up web at 5\. Seed 1: on [^:]+ Seed 2: on /],
];

for (const [scenario, name, value, expected] of ENDINGS) {
  test(`Compare’s ending with ${name} ${value} after “${scenario}”`, async () => {
    await compare(scenario, name, value);
    assert.match(await captionAt(40), expected);
  });
}

test('both sides end on the same action, although only one has a result for a later one', async () => {
  // At the restart, only the nodes with fanout 1 still have sends left. With fanout 3, anti-entropy repairs node 3.
  const commands =
    'at 0.3s inject 1 pizza; at 4s kill 3; at 4.3s inject 1 sushi; at 10s restart 3; at 15s anti-entropy on';
  await compare(`rumor; set stop sends; set k 7; set latency 700ms..900ms; ${commands}`, 'fanout', '3');
  assert.match(await captionAt(40), /^Restarted node 3\. Fanout 1: all 4 [^:]+ Fanout 3: /);
});

test('without indirect probes, SWIM’s cut link gets a running node suspected', async () => {
  await compare('swim; nodes 6; at 1s cut 1 | 4', 'indirect', 'false');
  assert.match(await captionAt(32), /on: no false alarm so far\. Indirect probes off: a running node was suspected\./);
});

test('a shared action is named once, and its results can be asked for at once', async () => {
  await compare('swim; nodes 6; at 1s cut 1 > 3', 'loss', '60%');
  await captionAt(1);
  assert.ok(app.gate.can('skipToResults'));
  assert.match(await captionAt(40), /^Cut link 1→3\. Packet loss 0%: [^:]+ Packet loss 60%: Live nodes? [^:]+$/);
});

test('a command that overrides the setting on both sides leaves them their names', async () => {
  await compare(RUMOR, 'anti-entropy', 'true');
  await press('antiEntropy');
  await frame(0);
  assert.match(document.querySelector('.versus.right').textContent, /^anti-entropy.* at first$/i);
});

test('two branches name their own actions', async () => {
  await open(parse('swim; nodes 8; at 1s kill 3'));
  await press('runBoth', parse('swim; nodes 8; at 1s kill 4'));
  assert.equal(await captionAt(2), 'This branch: Killed node 3. The other branch: Killed node 4.');
  assert.match(
    await captionAt(40),
    /^This branch: Killed node 3 \(all 7 .*\)\. The other branch: Killed node 4 \(all 7 /,
  );
});

test('the time leads only if both runs have stopped, and nothing else tells them apart', async () => {
  const leadsAt = async (second) => {
    await captionAt(second);
    const { view } = app;
    const sceneOf = ({ run }) => {
      const question = questionOf(run.shown, view);
      return { run, view, question, frame: run.shown, layout: { countRoom: {} } };
    };
    return differInTime([app, app.beside].map(sceneOf));
  };
  await compare(RUMOR, 'fanout', '3');
  assert.equal(await leadsAt(40), true);
  assert.equal(await leadsAt(roundsOf(app.beside) + 1.5), false, 'the left run is still spreading');
  await compare(RUMOR, 'nodes', '1000');
  assert.equal(await leadsAt(40), true, 'everyone knows on both sides');
  await press('closeWhatIf');
  await press('runBoth', app.done);
  assert.equal(await leadsAt(40), false, 'the results are equal');
  await compare(`${RUMOR}; set stop sends; set k 20`, 'k', '1');
  assert.equal(await leadsAt(40), false, 'the counts differ');
});
