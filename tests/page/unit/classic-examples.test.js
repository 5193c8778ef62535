// Each number and label in the pictures of the classic examples is checked against the run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BELIEF } from '../../../www/engine/frame.js';
import { EarlierFigure } from '../../../www/overlays/load/earlier-figure.js';
import { commandsWithGap, stormSetup } from '../../../www/overlays/load/rolling.js';
import { figureIn } from '../../../www/stage/figures.js';
import { shareAtCrossing } from '../../../www/stage/layout/paths.js';
import { answerText } from '../../../www/stage/question.js';
import { glue } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

const SEEDS = [1, 2, 3];

/** Returns a run, and a function that plays it to a time in seconds and paints it. */
function open(setup) {
  const engine = new glue.Workshop(typeof setup === 'string' ? glue.parse_scenario(`gossip 8; ${setup}`) : setup);
  const paint = stageOf(engine, STAGES.lesson, { asks: true, countsAside: true });
  function at(seconds) {
    engine.seek(Math.round(seconds * 1e6));
    const { scene, texts } = paint({ motion: 'flight', rate: 1.2 });
    return { ...scene, texts: texts.map(({ text }) => text) };
  }
  return { engine, at };
}

const beliefOf = (engine, node, subject) => engine.beliefs(Uint32Array.of(node), Uint32Array.of(subject))[0];

test('the master gets one poll from each other node per interval, at every size', () => {
  for (const [nodes, interval, rate] of [
    [4, '1s', '3'],
    [50, '1s', '49'],
    [50, '500ms', '98'],
    [10000, '1s', '9,999'],
  ]) {
    const { texts } = open(`protocol central; nodes ${nodes}; set interval ${interval}`).at(2.5);
    assert.equal(texts[texts.findIndex((text) => text.endsWith('at the master')) - 1], rate);
  }
});

test('every poll points at the master in the middle, and is lost once that is dead', () => {
  const { at } = open('protocol central; nodes 50; at 3s kill 1');
  const pollsIn = ({ arrows }) => arrows.filter(({ message }) => message.to === 1);
  const before = at(2.5);
  assert.ok(Math.hypot(before.layout.x[0] - before.layout.middle.x, before.layout.y[0] - before.layout.middle.y) < 1);
  assert.equal(new Set(pollsIn(before).map(({ message }) => message.from)).size, 49);
  const after = at(6);
  assert.equal(figureIn(after).value, '0');
  assert.ok(pollsIn(after).filter(({ variant, isFaint }) => variant === 'lost' && !isFaint).length > 40);
});

test('a wall stands between the master and exactly the nodes that are cut off from it', () => {
  const scene = open('protocol central; nodes 12; at 0s partition 1-4,9 | 5-8,10-12').at(3);
  const { x, y } = scene.layout;
  const isWalled = (i) => shareAtCrossing(Float32Array.of(x[0], y[0], x[i], y[i]), scene.walls) !== null;
  assert.deepEqual(
    [...x.keys()]
      .slice(1)
      .filter(isWalled)
      .map((i) => i + 1),
    [5, 6, 7, 8, 10, 11, 12],
  );
});

test('in a storm, the figure, the badges and the story count what the metric does, on a busy stage', () => {
  for (const protocol of glue.catalog().protocols.filter((one) => one.rolling_restart)) {
    const setup = glue.parse_scenario(`gossip 8; protocol ${protocol.name}; nodes 6; seed 2`);
    const { engine, at } = open(stormSetup({ setup, protocol }, protocol.rolling_restart));
    const busy = at(12);
    const { waits, longest, probe_deadline: deadline } = busy.frame.load.queues;
    // memberlist's LAN profile probes once per second.
    assert.equal(deadline, 1e6);
    assert.ok(longest === Math.max(...waits) && longest > deadline);
    assert.equal(engine.gauge({ name: 'queue', since: 11e6 }).values.at(-1), longest / 1e6);
    assert.ok(busy.arrows.length >= 40 && busy.arrows.length < 100, `${busy.arrows.length} arrows`);

    const scene = at(30);
    const accused = engine.gauge({ name: 'load', since: 0 }).marks.map(({ node }) => node);
    assert.ok(accused.length >= 10);
    assert.deepEqual(new Set(scene.frame.questions.rolling.victims), new Set(accused));
    assert.equal(figureIn(scene).value, String(accused.length));
    assert.equal(scene.texts.filter((text) => text === '!').length, accused.length);
    assert.equal(
      scene.frame.story.lines.find(({ event }) => event.type === 'false-death').event.nodes.count,
      accused.length,
    );
    engine.command('kill 9');
    assert.equal(figureIn(at(30)), undefined);
  }
});

test('a rolling restart names the node that is down', () => {
  const { frame } = open('protocol swim; nodes 12; at 1s rolling 4-12 1 2s 80ms').at(5.04);
  const { restarted, total, latest } = frame.questions.rolling;
  assert.deepEqual([restarted, total, latest], [3, 9, 6]);
  assert.equal(frame.state.findIndex((state) => !(state & 1)) + 1, 6);
});

test('the other pace changes only the gap', () => {
  for (const command of ['1s rolling 4-6 1 100ms 80ms', '1s rolling zone 2 1 100ms 80ms empty']) {
    const run = { history: { commands: [command] }, acts: [{ at: 1e6 }], shown: { now: 2e6 } };
    assert.deepEqual(commandsWithGap(run, 2e6), [command.replace('100ms', '2000ms')]);
  }
});

test('only a finished rolling restart is compared with the other pace', () => {
  const figures = new EarlierFigure();
  function show(gap, seconds) {
    const command = `1s rolling 4-6 1 ${gap} 80ms`;
    const { frame, view } = open(`protocol swim; nodes 6; at ${command}`).at(seconds);
    const run = { history: { commands: [command] }, acts: [{ at: 1e6 }], shown: frame };
    return figures.update({ run, view, setup: {} });
  }
  show('100ms', 3);
  assert.equal(show('2s', 41), undefined);
  // A rewind does not take the result back.
  show('2s', 3);
  assert.equal(show('100ms', 3).notes.at(-1), 'after 40 s');
});

test('a partition or a pause is not put down to a rolling restart', () => {
  for (const fault of ['freeze 2', 'partition 1-3 | 4-6'])
    assert.equal(
      figureIn(open(`protocol swim; nodes 6; at 0s ${fault}; at 1s rolling 4-6 1 100ms 80ms`).at(30)),
      undefined,
    );
});

test('across a partition, each node names those that it considers dead, and is not blue', () => {
  for (const seed of SEEDS) {
    const { engine, at } = open(`protocol swim; nodes 6; seed ${seed}; at 1s partition 1-3 | 4-6`);
    for (const seconds of [4, 8, 10]) {
      const { question } = at(seconds);
      assert.deepEqual(
        question.considered_dead[0],
        [4, 5, 6].filter((node) => beliefOf(engine, 1, node) === BELIEF.DEAD),
      );
    }
    const { question, frame, coloring } = at(90);
    assert.deepEqual(
      [0, 5].map((i) => answerText(question, frame, i)),
      ['4–6 are dead', '1–3 are dead'],
    );
    assert.equal(coloring.look(frame, 0, frame.now).fill, 'verdict');
  }
});

test('the arrows of a Cassandra join are the gossip that makes each node send its first echo', () => {
  for (const [seed, nodes] of [
    [1, 6],
    [2, 6],
    [3, 30],
  ]) {
    const { at, engine } = open(`protocol cassandra; nodes ${nodes}; seed ${seed}; at 2s add-node`);
    const { arrows, kinds, question, texts } = at(20);
    const added = nodes + 1;
    const { introductions } = engine.narrative(question.id);
    const all = engine.frame(0);
    const informed = new Set([added]);
    for (const { from, to, arrives } of introductions) {
      assert.ok(informed.has(from) && !informed.has(to));
      informed.add(to);
      const echo = all.from.findIndex(
        (node, i) => node === to && all.to[i] === added && kinds[all.kind[i]].shape === 'probe',
      );
      // The echo may wait for a TCP handshake, which is two hops of at most 100 ms.
      assert.ok(arrives <= all.sent_at[echo] && all.sent_at[echo] <= arrives + 200_000);
    }
    assert.equal(arrows.filter(({ isCause }) => isCause).length, nodes);
    assert.ok(introductions.some(({ from }) => from !== added));
    assert.ok(arrows.some(({ label }) => label === `${added} is here`) && texts.includes('seed'));
  }
});

test('a lookup is stale until the catalog knows of a crash, and then leaves the node out', () => {
  for (const seed of SEEDS) {
    const { at } = open(
      `protocol consul; nodes 8; seed ${seed}; set latency 50ms; at 1s kill 5; at 1.5s ask 6 2; at 40s ask 6 2`,
    );
    assert.equal(at(3).question.kind, 'dead', 'the detection that the lookup interrupted returns');
    for (const [seconds, reply, health] of [
      [1.8, 'on 2, 5, 8 (5 is stale)', 'passing'],
      [50, 'on 2, 8', 'critical'],
    ]) {
      const { frame, texts, attached, tags } = at(seconds);
      const { result, messages } = frame.questions.lookup;
      assert.ok(
        frame.story.lines
          .at(-1)
          .result.text.includes(`nodes ${result.passing.join(', ')} (from server ${result.server}`),
      );
      assert.deepEqual(
        messages.map(({ from, to }) => [from, to]),
        [
          [6, result.server],
          [result.server, 6],
        ],
      );
      assert.ok(texts.includes(reply) && texts.includes('where is db?'), `${texts}`);
      assert.equal(attached.panels[0].index, result.server - 1);
      assert.deepEqual(
        attached.panels[0].rows.map(({ name, value }) => `${name} ${value}`),
        ['on 2 passing', `on 5 ${health}`, 'on 8 passing'],
      );
      assert.deepEqual(tags.slice(3, 6), ['runs web', 'runs db', 'runs mail']);
      // The catalog appears with the reply, and not before.
      assert.equal(at((messages[0].arrives - 1) / 1e6).attached.panels.length, 0);
      const inFlight = at((messages[1].arrives - 1) / 1e6);
      assert.equal(inFlight.attached.panels.length, 1);
      assert.deepEqual(inFlight.frame.questions.lookup.result.down, health === 'passing' ? [5] : []);
    }
  }
});

test('a renewal starts at its client, even if a follower forwards it', () => {
  for (const seed of SEEDS) {
    const { arrows } = open(`protocol consul; nodes 8; seed ${seed}; at 1s inject 4`).at(5);
    assert.ok(arrows.some(({ message, isFaint }) => message.from === 4 && !isFaint));
  }
});

test('the heartbeats that are drawn are those that restart a timer, each with the counter that it brings', () => {
  for (const seed of SEEDS) {
    const { engine, at } = open(`protocol heartbeats; nodes 6; seed ${seed}; at 10s kill 3`);
    const { heartbeats } = engine.narrative(at(60).question.id);
    assert.ok(heartbeats.length > 0);
    for (const observer of [1, 2, 4, 5, 6]) {
      const { ticks } = engine.gauge({ name: 'detector', observer, subject: 3, since: 10e6 });
      assert.deepEqual(
        heartbeats.filter(({ to }) => to === observer).map(({ arrives }) => arrives),
        ticks,
      );
    }
    const { from, to, kind, sent, arrives } = heartbeats[0];
    const { arrows, attached } = at(arrives / 1e6);
    const [card] = engine.contents({ from, to, kind, sent_at: sent });
    const { version } = card.rows.find(({ node }) => node === 3);
    assert.ok(arrows.some(({ label }) => label === `3’s heartbeat #${version}`));
    const ring = attached.timers.find(({ index }) => index === to - 1);
    assert.deepEqual([ring.name, ring.left], ['3 is silent', ring.duration]);
  }
});
