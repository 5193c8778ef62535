// Answers that once hid a harm, or blamed a change for what both values share.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { captionOf, findingsOf } from '../../../www/tools/what-if/wording.js';
import { ask, glue, measured, opened } from '../what-if/ask.js';

const mediansOf = ({ findings }, id) => {
  const { before, after } = findings.find(({ asked }) => asked.id === id).comparison;
  return [before.value, after.value];
};

test('with W = 3, hinted handoff off fails writes, and gains nothing by that', async () => {
  const { caption, rows } = await ask(opened('dynamo', { w: '3' }), 'hinted-handoff', 'false');
  assert.match(caption, /more requests fail/);
  assert.doesNotMatch(caption, /^[^.]*catch up sooner/);
  assert.match(rows['failed-requests'], /^0% → \d\d% cost$/);
  assert.doesNotMatch(rows['out-of-date-time'] ?? '', /gain/);
});

test('with the default W, hinted handoff off fails the writes that lose two replicas', async () => {
  const { rows } = await ask(opened('dynamo'), 'hinted-handoff', 'false');
  assert.match(rows['failed-requests'], /0% → .* cost$/);
  assert.match(rows['out-of-date-time'], /→ not within .* cost$/);
});

test('heavy loss is a cost for two nodes, although the crash would leave nobody to suspect', async () => {
  const { rows, experiment } = await ask(opened('heartbeat', { nodes: '2' }), 'loss', '70%');
  assert.match(rows['believed-dead'], /^0% → .* cost$/);
  assert.doesNotMatch(Object.values(rows).join(), /gain|–/);
  assert.match(experiment, /\d nodes/);
});

test('Redis’s node timeout is judged by the outage, which does not shrink as far as the detection', async () => {
  const answer = await ask(opened('redis'), 'node-timeout', '500ms', 'crash');
  assert.match(answer.caption, /^With x, service returns sooner/);
  assert.match(answer.rows['outage-time'], /gain$/);
  // A replica waits 0.5 to 1 s before it asks for votes, whatever the timeout (Redis Cluster specification).
  const [before, after] = mediansOf(answer, 'outage-time');
  assert.ok(before > 15.5 && after > 1 && after < 3, `${before} and ${after}`);
});

test('an outcome that both values share is not blamed on the change', async () => {
  // Two of three servers are no quorum, and neither are two of four.
  const { caption, rows } = await ask(opened('consul'), 'servers', '4');
  assert.match(caption, /service never returns either way/);
  assert.match(rows['outage-time'], /^never either way$/);

  // A link may leave What if only its own commands.
  const split = glue.parse_scenario('gossip 8; protocol redis; nodes 6; at 5s kill 1,2');
  const measurement = await measured(glue.change(split, 'node-timeout', '5s'), 'node-timeout');
  assert.match(captionOf('x', findingsOf(measurement)), /do not detect the crash within 3\smin either way/);
});

test('a higher fanout is not said to leave the message rate as it was', async () => {
  const answer = await ask(opened('rumor', { nodes: '25', fanout: '2' }), 'fanout', '6');
  assert.doesNotMatch(answer.caption, /about the same/);
  assert.deepEqual(Object.keys(answer.rows), ['last-delivery', 'busiest-node', 'total-messages']);
  const [before, after] = mediansOf(answer, 'busiest-node');
  assert.ok(after > 1.5 * before, `${before} and ${after}`);
});

test('the central server is not recommended without its load', async () => {
  const answer = await ask(opened('rumor', { nodes: '100' }), 'protocol', 'central', 'update');
  assert.match(answer.rows['busiest-node'], /cost$/);
  // Each of the 99 others asks once per round, and gets an answer.
  assert.ok(mediansOf(answer, 'busiest-node')[1] >= 198);
});

test('a write quorum above the number of replicas says which value takes effect', async () => {
  assert.match((await ask(opened('dynamo'), 'w', '4')).caption, /any value above 3 acts as 3\.$/);
  assert.doesNotMatch((await ask(opened('dynamo'), 'w', '3')).caption, /acts as/);
});

test('more loss is not credited with fewer stale reads, when nearly all reads fail', async () => {
  const { caption, rows } = await ask(opened('dynamo', { loss: '30%' }), 'loss', '50%');
  assert.equal(caption, 'With x, requests are slower and more requests fail.');
  assert.doesNotMatch(Object.values(rows).join(), /gain/);
});

test('a cluster that cannot fail over with either value says why', async () => {
  // Six nodes with two replicas each have only two masters.
  const { caption } = await ask(opened('redis', { replicas: '2' }), 'latency', '1s');
  assert.match(caption, /service never returns either way\. .* a failover needs at least three\.$/);
});
