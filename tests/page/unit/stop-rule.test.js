// Free play says whether a rumor is still being spread, and counts rounds from the update.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { receivedRounds } from '../../../www/engine/rounds.js';
import { factsOf } from '../../../www/overlays/card/facts.js';
import { placeRounds } from '../../../www/overlays/looks/rounds.js';
import { ruleLineOf } from '../../../www/stage/rule.js';
import { FreePlay } from '../frames/free-play.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

const RULE = 'set stop sends; set k 8; set latency 700ms..900ms; set clock rounds';
const EXERCISE = 'at 1.490885s inject 1 pizza; at 4.472252s kill 3; at 6.072213s inject 1 sushi';

async function pageAt(scenario, seconds) {
  const page = await FreePlay.start(`nodes 6; ${scenario}`);
  await page.run.seek(seconds * 1e6);
  return page;
}

const captionAt = async (...args) => (await pageAt(...args)).caption;

test('a screen reader hears when the gossip has died down, which it never does without a stop rule', async () => {
  // The last node hears at 10 s, and then sends in eight more rounds.
  assert.equal((await pageAt(`${RULE}; ${EXERCISE}`, 17)).spoken, 'All five say sushi.');
  const ended = await pageAt(`${RULE}; ${EXERCISE}`, 19);
  assert.deepEqual(
    [ended.caption, ended.spoken],
    ['All five say sushi.', 'All five say sushi. The gossip has died down.'],
  );
  assert.equal((await pageAt(EXERCISE, 60)).spoken, 'All five say sushi.');
});

test('only a restarted node that heard the rumor itself is said to have been early', async () => {
  assert.match(
    await captionAt(`${RULE}; ${EXERCISE}; at 11s restart 3`, 30),
    /^Node 3 caught up: node \d was still spreading sushi\./,
  );
  const repaired = `${RULE}; ${EXERCISE}; at 20s anti-entropy on; at 25s restart 3`;
  assert.match(await captionAt(repaired, 90), /All six say sushi\.$/);
});

test('cards and the layout by rounds count from the update, also after a late repair and without bars', async () => {
  const page = await pageAt(`${RULE}; ${EXERCISE}; at 24.896351s restart 3; at 111.053558s anti-entropy on`, 125);
  const { shown } = page.run;
  const { blocks } = placeRounds(shown, { width: 1200, height: 600, ratio: 1 });
  const names = blocks.map(({ name, nodes }) => `${name}: ${nodes.map((index) => index + 1)}`.replace('\u00a0', ' '));
  assert.deepEqual(names, ['round 0: 1', 'round 1: 6', 'round 2: 2', 'round 3: 5', 'round 4: 4', 'round 115: 3']);
  assert.deepEqual(receivedRounds({ ...shown, summaries: {} }).rounds, receivedRounds(shown).rounds);
});

const lineOf = (scenario, seconds, size = STAGES.lesson) => {
  const view = { asks: true, countsAside: size !== STAGES.phone, showsStopRule: true };
  return ruleLineOf(stageOf(play(scenario, seconds).engine, size, view)().scene)?.texts[0];
};

test('the line explains the dots where they are legible, and counts the spreading nodes where the count does not', () => {
  const inject = 'at 0.5s inject 1 pizza';
  assert.equal(lineOf(`nodes 12; ${RULE}; ${inject}`, 1), 'sends left: each node stops after 8');
  assert.equal(lineOf(`nodes 4; ${RULE}; ${inject}`, 1, STAGES.phone), 'sends left: each node stops after 8');
  assert.equal(lineOf(`nodes 1000; ${RULE}; ${inject}`, 1), 'Each node stops after 8 sends.');
  assert.match(
    lineOf(`nodes 1000; ${RULE}; ${inject}`, 12),
    /^\d+ nodes are spreading pizza \(limit: 8 sends per node\)$/,
  );
  assert.equal(lineOf(`nodes 4; set stop coin; set clock rounds; ${inject}`, 1), '2 nodes are spreading pizza');
  assert.equal(lineOf(`nodes 4; ${inject}`, 1), undefined);
});

test('a paused node’s write gets its version when the node resumes', async () => {
  const run = `${RULE}; at 0s pause 2; at 1s inject 2 pizza; at 2s inject 1 sushi; at 30s resume 2`;
  assert.doesNotMatch(await captionAt(run, 1.5), /version/);
  assert.match(await captionAt(run, 2), /^You gave node 1 sushi, as version\s1\./);
  const [{ says, version }] = (await pageAt(run, 31)).run.tables[1].known;
  assert.deepEqual([says, version], ['pizza', 2]);
});

test('only the shared value has a version in captions and on cards', async () => {
  for (const run of ['at 1s inject 1', 'set merge union; at 1s inject 1 tea', 'protocol consul; at 1s inject 5']) {
    assert.doesNotMatch(await captionAt(run, 1), /version/, run);
  }
  const cardOf = (run) => factsOf(play(run, 1).engine.cards({ nodes: [1] })[0])[0][1];
  assert.deepEqual([cardOf('at 0s inject 1 tea'), cardOf('at 0s inject 1')], ['tea · version 1', 'A']);
});

test('the inspector counts the sends beside the stop counter', () => {
  assert.deepEqual(play(`${RULE}; at 0.5s inject 1 pizza`, 3.5).engine.inspect(1).facts, [
    ['Stop counter for 0:1', '3'],
    ['Sent', '3 of 8'],
  ]);
});

test('a node that restarts with an empty disk catches up, or is repaired, a second time', async () => {
  const wipedAt = (seconds) => `${RULE}; at 0s inject 1 pizza; at 5.5s kill 1; at ${seconds}s restart 1 empty`;
  assert.match(await captionAt(wipedAt(5.6), 30), /^Node 1 caught up/);
  assert.match(await captionAt(wipedAt(30), 31), /Node 1 lacks pizza, and the others have no sends left/);
  const { rumor } = (await pageAt(`${wipedAt(30)}; at 31s anti-entropy on`, 60)).run.shown;
  assert.ok(rumor.late_repair_at > 31e6);
});

test('a restart is offered only while a send can reach the node, and as the only next step', async () => {
  const captionAfter = async (more) => {
    const page = await pageAt(`${RULE}; ${EXERCISE}; ${more}`, 11.5);
    page.view.showsStopRule = true;
    await page.draw();
    return page.caption;
  };
  assert.equal(
    await captionAfter('at 11.2s kill 2'),
    'You killed node 2. Restart node 3 now, or wait until the sends run out.',
  );
  assert.doesNotMatch(await captionAfter('at 11.2s partition 3 | 1,2,4-6'), /Restart node/);
});
