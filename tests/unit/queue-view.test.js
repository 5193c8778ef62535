// The Queue view, on the storm lesson's run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { traceApi } from '../../www/engine/tracing.js';
import storm from '../../www/lessons/course/storm.js';
import { glue, view } from '../views/render.js';

const specOf = (step) => ({ ...storm.steps.find(({ name }) => name === step).show[0], until: 10e6 });
const spec = specOf('loop');

/** What a queued message says about members, such as "node 4 suspect". */
function contentsOf({ engine }, from, { to, sent }) {
  const cards = engine.contents({ from, to, sent_at: sent });
  return cards.flatMap(({ rows }) => rows.map(({ key, items }) => `${key} ${items[0].text}`));
}

function rollout(gap, seconds, settings = '') {
  const engine = new glue.Workshop(
    glue.parse_scenario(`${storm.scenario}; ${settings}at 0s rolling 11-40 1 ${gap} 10ms`),
  );
  engine.seek(seconds * 1e6);
  const { trace } = traceApi(
    () => glue,
    () => engine,
    () => '',
  );
  const ask = async (name, query) => (name === 'trace' ? trace(query) : engine[name](query));
  return { engine, run: { shown: engine.frame(engine.now()) }, client: { ask } };
}

test('a fast rollout closes the loop, with an ack behind the member lists', async () => {
  const source = rollout('100ms', 4);
  const { all, data } = await view(source, spec);
  assert.deepEqual(all(/data-effect="(\w+)"/g), ['rejoins', 'delay', 'lateAcks', 'suspicions', 'gossip']);
  assert.deepEqual(all(/data-loop="(\w+)"/g), ['closed']);
  assert.deepEqual(new Set(all(/data-queued="(\w+)"/g)), new Set(['memberList', 'gossip', 'ping', 'ack', 'other']));
  const peak = Math.max(...data.delay.y) * 1e6;
  assert.ok(peak > spec.deadline && peak <= source.run.shown.slowest_link + 2000, String(peak));
});

test('a slow rollout stays under the deadline, and no loop is drawn', async () => {
  const { all, data } = await view(rollout('1s', 10), spec);
  assert.ok(Math.max(...data.delay.y) * 1e6 < spec.deadline);
  assert.deepEqual(all(/data-effect="(\w+)"/g), ['rejoins', 'delay']);
  assert.deepEqual(all(/data-loop="(\w+)"/g), []);
});

test('the suspicion timer runs out while the refutation is still queued', async () => {
  const race = specOf('dead');
  const source = rollout('100ms', 9);
  const { all, data } = await view(source, race);
  const { since, verdict, queued: refutation } = data.race;
  assert.ok(since < refutation.sent && verdict.at < data.now && data.now < refutation.leaves);
  const [timer, wait] = all(/data-race="([\d.]+)"/g).map(Number);
  assert.equal(Math.round(timer / 1e6), specOf('guess').timeout / 1e6, 'the timeout that the lesson states');
  assert.ok(wait > timer);
  assert.ok(all(/data-queued="(\w+)"/g).includes('refutation'));
  const [{ rows }] = source.engine.contents({ from: race.node, sent_at: refutation.sent, since: 0 });
  assert.equal(rows.find(({ key }) => key === `node ${race.node}`).version, 2, 'it carries the new incarnation');
});

test('each restarted node is drawn asking for its member list', async () => {
  const [restarts] = storm.steps.find(({ name }) => name === 'roll').show;
  const { all } = await view(rollout('100ms', 0.55), restarts);
  assert.deepEqual(all(/data-request="(\d+)"/g), ['11', '12', '13', '14', '15']);
});

test('the gossip in the queue comes from suspicions: without probes there is next to none', async () => {
  const gossip = async (settings) => (await view(rollout('100ms', 15, settings), spec)).data.totals.gossip;
  const [probed, unprobed] = [await gossip(''), await gossip('set probe-interval 60min; ')];
  assert.ok(unprobed < probed / 10, `${unprobed} against ${probed}`);
});

test('a queue can follow no message', async () => {
  const { texts } = await view(rollout('100ms', 4), { ...spec, follow: 'none' });
  assert.ok(texts.includes('server') && !texts.some((text) => /^(ack waits|refutation)/.test(text)));
});

test('a queued suspicion is labeled with the other node that it is about', async () => {
  const source = rollout('100ms', 9);
  const { texts, data } = await view(source, specOf('relay'));
  const { suspect, queued } = data.suspicion;
  assert.ok(contentsOf(source, 1, queued).includes(`node ${suspect} suspect`));
  assert.ok(texts.includes(`“node ${suspect} is suspect”`));
});

test('the server suspects a peer while its ping to that peer is still queued', async () => {
  const source = rollout('100ms', 2.25);
  const { node, deadline } = specOf('ping');
  const { all, data } = await view(source, specOf('ping'));
  const { suspect, since, verdict, queued } = data.race;
  assert.ok(!verdict.adopted && verdict.at - since === deadline && queued.leaves > data.now);
  assert.ok(contentsOf(source, node, data.suspicion.queued).includes(`node ${suspect} suspect`));
  assert.ok(all(/data-queued="(\w+)"/g).includes('suspicion'));
  const ahead = data.waiting.filter(({ leaves }) => leaves < queued.leaves);
  assert.ok(ahead.some(({ category }) => category === 'memberList'));
});

test('the question shows the queued refutation against the suspicion timeout', async () => {
  const { texts, data } = await view(rollout('100ms', 2.25), specOf('guess'));
  assert.ok(texts.includes('suspicion timeout: about 6 s') && texts.includes('refutation queued'));
  assert.ok(!texts.some((text) => text.startsWith('deadline')));
  assert.ok(data.refutation.leaves - data.refutation.sent > specOf('guess').timeout);
});

test('the marked ack is labeled with its wait', async () => {
  const { texts } = await view(rollout('100ms', 15), spec);
  assert.ok(texts.includes('ack waits 5.0 s'));
});

test('the legend lists only what is in the queue', async () => {
  const { texts } = await view(rollout('100ms', 0.55), specOf('roll'));
  assert.ok(texts.includes('member list') && !texts.includes('gossip'));
});

test('a chart without the loop counts the live nodes that were declared dead', async () => {
  const source = rollout('100ms', 30);
  const { texts } = await view(source, { ...specOf('compare'), until: 30e6 });
  assert.ok(texts.includes(`${source.run.shown.falsely_accused} live nodes declared dead`));
});

test('the loop can count the live nodes that were declared dead', async () => {
  const source = rollout('100ms', 15);
  const { data, texts } = await view(source, { ...spec, countDead: true });
  assert.ok(data.totals.dead > 0);
  assert.ok(texts.join(' ').includes(`${source.run.shown.falsely_accused} live node`));
});
