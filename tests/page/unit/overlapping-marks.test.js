// Bubbles, rings, tags, glows and the status line stay true when actions overlap.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NODE } from '../../../www/engine/frame.js';
import { ANSWER } from '../../../www/engine/questions.js';
import { keysStory } from '../../../www/overlays/keys/story.js';
import { Glows } from '../../../www/stage/glows.js';
import { ownerOf } from '../../../www/stage/roles.js';
import { statusSentence } from '../../../www/words/words.js';
import { at } from '../frames/moment.js';

/** Returns the nodes that a narrative flags as the first to find out. */
const firstNodes = ({ arrows, findings }) =>
  [...arrows, ...findings].filter((one) => one.is_first).map((one) => one.to ?? one.node);

test('a node that took a leave for a crash was not the first to know of it', async () => {
  const scenario = 'serf; nodes 6; seed 14; at 0.100884s add-node; at 0.125294s kill 1; at 0.373054s leave 4';
  const { narrative } = await at(2, scenario);
  assert.deepEqual(firstNodes(narrative), [6]);
  assert.ok(!narrative.arrows.some(({ role, from, to }) => role === 'cause' && from === 4 && to === 2));
});

test('the status line still counts a crash that nodes have forgotten', async () => {
  const scenario =
    'heartbeats; nodes 6; seed 9; at 0.103799s kill 2; at 8.453019s partition 1-3 | 4-6; at 13.304839s kill 5';
  for (const seconds of [51.3, 52.7])
    assert.match(statusSentence((await at(seconds, scenario)).frame), /2 of 2 down no longer thought to be up/);
});

test('a replica names no master while two nodes claim its slots', async () => {
  const faults = 'at 1.142864s pause 1; at 1.271264s partition 1 | 2-9; at 1.358264s resume 1';
  const { frame } = await at(70, `redis; nodes 9; seed 913; ${faults}`);
  assert.deepEqual([ownerOf(frame, 8), ownerOf(frame, 5)], [0, 2]);
});

test('a ring does not show a timer that fires every second as one long wait', async () => {
  const faults = 'at 0.100004s kill 2; at 6.456984s kill 4; at 18.493164s restart 2';
  const { narrative } = await at(57, `cassandra; nodes 5; seed 314; ${faults}; at 18.979324s decommission 5`);
  assert.deepEqual(narrative.timers, []);
});

test('a late verdict of a cut-off node is not “first” if others have heard of the leave', async () => {
  const { narrative } = await at(30, 'consul; nodes 6; seed 2617; at 0.105309s isolate 5; at 0.153449s leave 4');
  assert.ok(narrative.findings.some(({ node }) => node === 5));
  assert.ok(!firstNodes(narrative).includes(5));
});

test('no later node is “first” if the first to learn of a leave had taken it for a crash', async () => {
  // Node 9 declares node 1 failed at 1.818 s and learns of its leave at 1.979 s. Node 4 learns of it at 2.042 s.
  const scenario = 'serf; nodes 9; seed 4120; at 0.01595s cut 1 | 2; at 1.44372s kill 7,8; at 1.47082s leave 1';
  for (const seconds of [3.2, 4.5]) {
    const { narrative } = await at(seconds, scenario);
    assert.ok(narrative.arrows.some(({ role, to }) => role === 'cause' && to === 4));
    assert.ok(!firstNodes(narrative).includes(4));
  }
});

test('a reply to a client points at the client', async () => {
  const { page } = await at(1.02, 'redis; nodes 6; seed 4817; at 0.165716s kill 2; at 1.009676s get 6');
  await page.journal.read();
  const { labels, layout } = await page.draw();
  const { path } = labels.find(({ label }) => label === 'reply: MOVED 8058 to node 2');
  const distance = (i) => Math.hypot(path.at(i) - layout.x[5], path.at(i + 1) - layout.y[5]);
  assert.ok(distance(0) < distance(-2));
});

test('a node stops glowing when it loses its answer, although its estimate has come to rest', () => {
  const glows = new Glows();
  const strengths = [ANSWER.NO, ANSWER.YES, ANSWER.NO].map((answer, now) => {
    glows.note({ nodes: 1, now, state: [NODE.UP], group: [now] }, now, 1, {
      id: 0,
      kind: 'average',
      answers: [answer],
    });
    return glows.strength(0, now);
  });
  assert.deepEqual(strengths, [0, 1, 0]);
});

test('a dropped message is not “waiting” because a later one is', async () => {
  const writes = 'at 0.01375s put 1 item pizza; at 0.01411s partition 1-3 | 4-6; at 0.0186s put 6 item soup';
  const isLink = ({ from, to }) => from === 2 && to === 6;
  const labelAt = async (seconds) => {
    const { page, frame } = await at(seconds, `dynamo; nodes 6; seed 1809; ${writes}; at 0.03842s get 2`);
    assert.ok(frame.waiting.some(isLink));
    return (await page.draw()).arrows.find(({ message, label }) => label && isLink(message)).label;
  };
  assert.deepEqual([await labelAt(1), await labelAt(3)], ['read (waiting)', 'read (blocked)']);
});

test('a refusal is the caption while it holds, and leaves the stage with the outage', async () => {
  const actions = 'at 0.142858s kill 2; at 0.833998s kill 5; at 1.146748s restart 2; at 1.719788s get 4';
  const scenario = `redis; nodes 7; seed 1920; ${actions}`;
  const stageAt = async (seconds) => {
    const { page } = await at(seconds, scenario);
    await page.journal.read();
    return { story: keysStory(page), hasClient: (await page.draw()).labels.some(({ key }) => key === 'client 0') };
  };
  // Node 2 replies CLUSTERDOWN at 1.721 s, and accepts clients from 3.174 s.
  assert.deepEqual(await stageAt(1.8), { story: '', hasClient: true });
  assert.equal((await stageAt(3.2)).hasClient, false);
});

test('no node is “first” to miss a leader that was lost before a restart', async () => {
  const actions = 'at 0.01375s leave 1; at 3.91865s inject 5; at 7.08516s kill 3; at 8.08863s restart 3';
  const { narrative } = await at(8.4, `consul; nodes 7; seed 5020; ${actions}`);
  assert.ok(narrative.findings.some(({ node }) => node === 2));
  assert.deepEqual(firstNodes(narrative), []);
});

test('a late suspicion after a heal gets no clock', async () => {
  const actions = 'at 0.01375s partition 1-3 | 4-6; at 0.09058s kill 2; at 1.10842s heal; at 1.14938s restart 2';
  const { page, narrative } = await at(1.69, `serf; nodes 6; seed 1718; ${actions}`, true);
  assert.ok(narrative.findings.some(({ node }) => node === 4));
  assert.ok(!(await page.draw()).drawn.has('ownTimer'));
});

test('a vote does not carry the write that it lets a leader commit', async () => {
  const scenario =
    'consul; nodes 7; seed 2919; at 0.01375s isolate 1; at 0.94729s inject 1; at 2.28565s inject 2; at 11.401378s heal';
  const { page } = await at(11.41, scenario);
  const labels = (await page.draw()).arrows.map(({ label }) => label);
  assert.ok(labels.includes('vote'), String(labels));
});

test('a message that its receiver rejects is not labeled as lost', async () => {
  // The log has “replicate from node 1 to node 3 was rejected” at 9.926 s.
  const scenario = 'consul; nodes 5; seed 7413; at 0.01595s pause 1; at 5.15663s inject 4; at 9.8336s resume 1';
  const labels = (await (await at(9.927, scenario)).page.draw()).arrows.map(({ label }) => label);
  assert.ok(labels.includes('catalog replication (rejected)'), String(labels));
});

test('a replica names its new master only once it has heard of the takeover', async () => {
  // Node 7 takes over from node 1 at 23.236 s. Its pong reaches node 4 at 23.277 s.
  const scenario = 'redis; nodes 7; seed 8514; at 0.142858s isolate 2; at 0.248338s kill 1; at 1.285597s heal';
  const ownerAt = async (seconds) => ownerOf((await at(seconds, scenario)).frame, 3);
  assert.deepEqual([await ownerAt(23.2), await ownerAt(23.24), await ownerAt(23.5)], [1, 0, 7]);
});
