// What free play says, and for how long, about cut links, shapes, one word from several nodes, and added nodes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FATE } from '../../../www/engine/frame.js';
import { longSpreadSpeed } from '../../../www/overlays/hurry/long-spread.js';
import { arrowsAt } from '../../../www/stage/narrative.js';
import { countText } from '../../../www/stage/question.js';
import { FreePlay } from '../frames/free-play.js';
import { glue } from '../views/render.js';

const FRAME_MS = 250;

/** Gives a command 2 s after the scenario's last, and watches its story. */
async function watched(scenario, command) {
  const page = await FreePlay.start(scenario.includes('nodes') ? scenario : `nodes 6; ${scenario}`);
  await page.run.seek((page.run.acts.at(-1)?.at ?? 0) + 2e6);
  const frames = await page.watch(command, FRAME_MS);
  return { page, frames, story: [...new Set(frames.map(({ caption }) => caption))].join(' | ') };
}

/** A run, a command, and what the captions then say, in order. */
const STORIES = [
  [
    'protocol swim',
    'cut 1 | 3',
    /^You cut link 1–3.*stops node 3’s ping.*3 helpers.*relays the ack.*probe succeeds\.$/,
  ],
  ['protocol swim; set indirect off', 'cut 1 | 3', /stops node.*No ack means suspicion.*A false alarm/],
  ['protocol swim; nodes 51', 'cut 1 | 3', /only about every 25\.0 s/],
  ['protocol swim; at 0s cut 1 | 3', 'heal 1 | 3', /^You restored link 1–3\. All six see everyone\.$/],
  ['protocol heartbeat', 'cut 1 > 3', /link from node 1 to node 3.*Without news of node 1, node 3.*A false alarm/],
  ['protocol heartbeats', 'cut 1 | 3', /No false alarm: others pass/],
  ['protocol cassandra', 'cut 1 | 3', /No false alarm: others pass/],
  ['protocol redis', 'cut 1 | 3', /suspects it\. A false alarm/],
  ['protocol dynamo', 'cut 1 | 3', /A false alarm/],
  ['protocol riak', 'cut 1 | 3', /A false alarm/],
  ['protocol push-sum', 'cut 1 | 3', /sent over it are lost/],
  ['protocol central', 'cut 2 | 3', /Nothing changes: nodes talk only to the master/],
  ['protocol mail; at 0s cut 1 | 3', 'inject 1', /stops node 1’s message to node 3/],
  ['topology line', 'cut 1 | 3', /Nothing changes: they are not neighbors/],
  ['topology line; at 0s kill 4', 'inject 1', /tells a neighbor.*only path to the rest goes through dead node 4\.$/],
  ['topology line; at 0s cut 3 | 4', 'inject 1', /Every path to the rest uses a cut link\.$/],
  ['topology lists 1:2 2:1,3 3:2 4:5 5:4,6 6:5', 'inject 1', /No link leads to the rest\.$/],
  ['nodes 5; topology lists 1:2,3 2:3 3:4 4:5', 'inject 4', /The links are one-way/],
  ['nodes 121; topology star; set clock rounds', 'inject 1', /Only the center can tell the others\. Try push-pull/],
  ['protocol mail; at 0s inject 1', 'add-node', /given node 7’s address.*needs anti-entropy/],
  ['protocol anti-entropy; at 0s inject 1', 'add-node', /^You added node 7\. It starts empty.*address.*caught up/],
  ['protocol central; at 0s inject 1', 'add-node', /starts empty.*caught up/],
  ['protocol push-sum', 'add-node', /With its number, .*the average is/],
  ['protocol swim', 'add-node via 2', /contacts node 2.*Node 2 is the first.*All six know that node 7 is here\.$/],
  ['protocol redis', 'add-node', /tells node \d about node 7.*no slots/],
  ['protocol cassandra', 'add-node', /serves \d+% of the ring\.$/],
  ['protocol dynamo', 'add-node', /serves \d+% of the ring\.$/],
  ['protocol riak; at 0s kill 4', 'add-node', /cannot change until node 4 is back/],
  ['protocol riak', 'add-node', /plan is committed.*serves \d+% of the ring\.$/],
];

for (const [scenario, command, expected] of STORIES) {
  test(`the captions tell “${command}”: ${scenario}`, async () => {
    assert.match((await watched(scenario, command)).story, expected);
  });
}

test('each step of a rescue is held, and then the usual speed returns', async () => {
  const { page, frames } = await watched('protocol swim', 'cut 1 | 3');
  const steps = page.summary.narrative.steps.slice(1);
  assert.equal(steps.length, 3);
  for (const { id, at } of steps) assert.ok(FRAME_MS * frames.filter(({ now }) => now === at).length >= 2000, id);
  assert.ok(frames.at(-1).now < steps[2].at + 1e6);
  assert.equal(countText(page.question), '6 of 6 still see everyone');
});

test('the relayed ack is announced once it has arrived', async () => {
  const { page, frames } = await watched('protocol swim', 'cut 1 | 3');
  const { at } = page.summary.narrative.steps.find(({ id }) => id === 'ack-relayed');
  assert.equal(frames.find(({ caption }) => caption.includes('relays the ack')).now, at);
});

test('the story gives no verdict on a cut while a false alarm may still come', async () => {
  const page = await FreePlay.start('protocol heartbeat; nodes 6; at 2s cut 1 > 4');
  await page.run.seek(5.5e6);
  assert.equal(page.run.shown.story.lines[0].result.type, 'no-false-death');
  assert.deepEqual(page.lines, ['Cut link 1→4']);
});

test('a rescue goes from the prober through a helper to the target and back', () => {
  for (const protocol of ['swim', 'serf', 'consul']) {
    for (let seed = 1; seed <= 6; seed += 1) {
      const scenario = `gossip 7; protocol ${protocol}; nodes ${4 * seed}; seed ${seed}; at 2s cut 1 ${'|>'[seed % 2]} 3`;
      const engine = new glue.Workshop(glue.parse_scenario(scenario));
      engine.advance(50e6, Infinity);
      const narrative = engine.narrative(0);
      assert.equal(narrative.steps.map(({ id }) => id).join(), 'action,blocked,helpers-asked,ack-relayed', scenario);
      const { node, peer, from: helper, at } = narrative.steps[3];
      const [lost, ...detour] = arrowsAt(narrative, at);
      assert.deepEqual([lost.fate, lost.from + lost.to, node + peer], [FATE.CUT, 4, 4], scenario);
      assert.deepEqual([detour[0].from, ...detour.map(({ to }) => to)], [node, helper, peer, helper, node], scenario);
      engine.free();
    }
  }
});

test('one word at four nodes is one rumor, which only the other four have to hear', async () => {
  const { page, frames, story } = await watched('nodes 8', 'inject 1-4 exam');
  assert.equal(countText(frames[0].question), '4 of 8 say “exam”');
  assert.match(story, /^You told nodes 1, 2, 3, and 4 about “exam”/);
  assert.deepEqual(page.summary.narrative.arrows.map(({ to }) => to).sort(), [5, 6, 7, 8]);
});

for (const network of ['nodes 24; topology line', 'nodes 200; topology line', 'nodes 120; topology star']) {
  test(`a long spread ends within 30 s of watching: ${network}`, async () => {
    const { page, frames } = await watched(`${network}; set clock rounds`, 'inject 1');
    assert.equal(page.question.state, 'answered');
    assert.ok(frames.at(-1).ms <= 30_000, String(frames.at(-1).ms));
  });
}

test('a line of 1,000, which gains a node every two rounds, starts slowly and ends within 30 s', () => {
  let [rounds, ms] = [0, 0];
  for (; rounds < 2000; ms += 20) {
    const speed = longSpreadSpeed({ rounds, yes: 1 + rounds / 2, total: 1000 }, ms);
    assert.ok(ms > 4000 || speed === 0);
    rounds += 20 * (speed || 1 / 500);
  }
  assert.ok(ms > 15_000 && ms <= 30_000, String(ms));
});
