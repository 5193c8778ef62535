// What the stage says stays true when actions follow one another at once.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { questionEvents } from '../../../www/overlays/events/question-events.js';
import { answerText, countText, stopwatchOf } from '../../../www/stage/question.js';
import { FreePlay } from '../frames/free-play.js';

/** Gives all commands in one instant, and returns the page some seconds later. */
async function after(protocol, commands, seconds = 0) {
  const page = await FreePlay.start(`protocol ${protocol}; nodes 6; seed 1`);
  await page.run.seek(1e6);
  for (const command of commands) await page.run.command(command);
  await page.run.seek((1 + seconds) * 1e6);
  return page;
}

const faceOf = ({ question, run }, node) => answerText(question, run.shown, node - 1);

test('nobody sees everyone while a node is dead', async () => {
  const page = await after('swim', ['isolate 1-3', 'kill 5', 'heal']);
  assert.equal(countText(page.question), '5 of 5 see all running nodes');
  assert.equal(faceOf(page, 1), 'sees 5 of 5');
});

test('nor while a node is paused, because they may take it for dead', async () => {
  const page = await after('swim', ['pause 3', 'cut 1 | 2']);
  assert.match(countText(page.question), /see all running nodes$/);
});

test('a leaving node says so during a later question, but not after its restart', async () => {
  assert.equal(faceOf(await after('serf', ['leave 3', 'kill 4']), 3), 'leaves');
  assert.equal(faceOf(await after('serf', ['leave 3', 'kill 3', 'restart 3', 'kill 4']), 3), 'says absent');
});

test('a failover or an election is attributed only to its cause', async () => {
  for (const protocol of ['redis', 'consul']) {
    assert.match((await after(protocol, ['kill 1', 'pause 2', 'resume 2'], 40)).caption, /^Node \d (took over|leads)/);
    assert.match((await after(protocol, ['kill 1'], 40)).lines[0], /^Killed (master|leader) 1: node \d /);
  }
});

test('a heal does not end refusals that never began', async () => {
  const { caption } = await after('redis', ['isolate 1-3', 'heal']);
  assert.equal(caption, 'You healed the network. All three shards are served.');
});

test('an empty read says why it is not stale', async () => {
  const { caption } = await after('dynamo', ['put 1 item rice', 'kill 1', 'get 2'], 2);
  assert.match(caption, /got nothing, but missed no earlier successful write/);
});

test('a stopwatch that stops before the acknowledgment says what it timed', async () => {
  const { question, run } = await after('dynamo', ['put 1 item rice'], 2);
  assert.ok(question.store.client.answered_at > question.end);
  assert.equal(stopwatchOf(question, run.shown).label, 'until all had it');
});

test('a write that a kill sends to stand-ins is not acknowledged with too few acks', async () => {
  const page = await after('dynamo', ['put 1 item rice', 'kill 5', 'kill 6'], 2);
  for (let i = 0; i < 20; i += 1) await page.tick(100);
  const { shown } = page.run;
  assert.match(questionEvents(shown.questions.questions[1], shown).at(-1).text, /^Write acknowledged: 2 of 2 acks$/);
});

test('a result counts the nodes behind a partition that take a crashed node for dead', async () => {
  const page = await after('swim', ['isolate 1-3', 'kill 3'], 30);
  await page.tick(100);
  assert.match(page.lines[1], /^Killed node 3: all 5 marked it dead/);
});

test('a write that another overtakes at its coordinator is not acknowledged with too few acks', async () => {
  const page = await FreePlay.start('protocol riak; nodes 6; seed 1');
  await page.run.seek(110e3);
  for (const command of ['put 1 item rice', 'put 2 item beans', 'kill 4']) await page.run.command(command);
  await page.run.seek(2e6);
  await page.tick(100);
  const { shown } = page.run;
  const events = questionEvents(shown.questions.questions[1], shown);
  assert.equal(page.lines[0], 'Wrote rice at node 1: accepted');
  assert.doesNotMatch(events.map(({ text }) => text).join(), /acks/);
  // In the log, the stand-in gets beans at 0.29 s, and rice at 0.38 s.
  assert.equal((events.find(({ text }) => /hint/i.test(text)).at / 1e6).toFixed(2), '0.29');
});

test('an update is stuck if an added node’s only contact died before answering', async () => {
  for (const protocol of ['swim', 'serf']) {
    const { question } = await after(protocol, ['add-node via 1', 'kill 1', 'inject 2 pizza'], 100);
    assert.deepEqual([question.state, question.yes, question.total], ['stuck', 5, 6], protocol);
  }
});
