// What a lesson can put on the stage, checked against the engine: cards, timers, tallies, places and labeled arrows.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FATE, fateOf } from '../../../www/engine/frame.js';
import { previewOf } from '../../../www/engine/preview.js';
import { View } from '../../../www/session/view.js';
import { NodeMap } from '../../../www/stage/layout/map.js';
import { pathBetween, pointAt } from '../../../www/stage/layout/paths.js';
import { legendOf } from '../../../www/stage/legend.js';
import { describeAttachments } from '../../../www/stage/marks/attached.js';
import { faceOf } from '../../../www/stage/marks/nodes.js';
import { Repertoire } from '../../../www/stage/repertoire.js';
import { queryOf } from '../../../www/stage/staged.js';
import { decimal, seconds, words } from '../../../www/words/words.js';
import { glue, play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

const SPLIT_VOTE =
  'protocol redis; nodes 10; seed 509; set masters 5; set node-timeout 2s; set latency 5ms..15ms; at 2s kill 1,2';

function paint(scenario, seconds, view = {}, stage = STAGES.lesson) {
  const { engine } = play(scenario, seconds);
  const { scene, texts } = stageOf(engine, stage, view)();
  return { engine, scene, texts: texts.map(({ text }) => text) };
}

test('an unstaged run asks the engine for nothing more', () => {
  assert.equal(queryOf(new View(), [{ name: 'push' }]), null);
});

test('an arrow keeps its own update after a newer one is written', () => {
  const scenario = 'protocol rumor; nodes 4; seed 1; set latency 5s; at 0s inject 1 pizza; at 2s inject 2 sushi';
  const { scene } = paint(scenario, 3.5);
  const labels = new Set(scene.arrows.map(({ message, label, variant }) => `${message.from} ${label} ${variant}`));
  assert.ok(labels.has('2 sushi news'));
  assert.deepEqual(
    [...labels].filter((one) => one.startsWith('1 sushi')),
    [],
  );
  assert.ok([...labels].some((one) => one.startsWith('1 pizza')));
});

test('an update without text has one name, in circles and on arrows', () => {
  const { scene } = paint('protocol rumor; nodes 4; seed 1; set latency 5s; at 0s inject 1', 2);
  assert.deepEqual(faceOf(scene, 0).lines, ['A']);
  assert.deepEqual([...new Set(scene.arrows.map(({ label }) => label))], ['A']);
});

test('a card shows the chosen rows, and those that changed during the step glow', () => {
  const rows = [4, 8].map((about) => ({ row: 'catalog', about, label: `web${about}` }));
  const view = { cards: [{ node: 2, title: 'Catalog', rows }], labels: { web4: 'on 4', web8: 'on 8' }, since: 1e6 };
  const at = (seconds, more) =>
    paint('protocol consul; nodes 8; seed 1; at 1s kill 8', seconds, { ...view, ...more }).scene.attached;
  const lines = ({ panels }) => panels[0].rows.map(({ name, value, glows }) => `${name} ${value} ${glows}`);
  assert.deepEqual(lines(at(2)), ['on 4 passing false', 'on 8 passing false']);
  assert.deepEqual(lines(at(20)), ['on 4 passing false', 'on 8 critical true']);
  assert.deepEqual(lines(at(20, { since: 19e6 })), ['on 4 passing false', 'on 8 critical false']);
  assert.deepEqual(describeAttachments(at(20), 2), ['Catalog', 'on 4 passing', 'on 8 critical']);
});

test('every card is drawn, even without room, and marks for missing nodes or rows do no harm', () => {
  const cards = [1, 2, 3, 4, 5, 6, 99].map((node) => ({ node, title: `card ${node}`, rows: ['member', 'unknown'] }));
  const view = { cards, timers: [{ node: 99, id: 'probe' }], tallies: [{ node: 1, id: 'unknown' }] };
  const { texts } = paint('protocol swim; nodes 6; seed 1', 1, view, STAGES.phone);
  assert.equal(texts.filter((text) => text.startsWith('card')).length, 6);
});

test('a tally lists the votes that have arrived, against the majority of all masters', () => {
  const view = { tallies: [6, 7].map((node) => ({ node, id: 'votes' })) };
  const dotsAt = (seconds) => paint(SPLIT_VOTE, seconds, view).scene.attached.panels.map(({ dots }) => dots.join());
  assert.deepEqual(dotsAt(5), []);
  assert.deepEqual(dotsAt(5.52), ['0,0,0', '0,0,0']);
  assert.deepEqual(dotsAt(5.56), ['5,3,0', '4,0,0']);
});

test('a master’s own suspicion counts as a failure report', () => {
  const scenario = 'protocol redis; nodes 6; seed 6; set node-timeout 2s; at 2s kill 1';
  const view = { tallies: [{ node: 2, id: 'failure-reports', subject: 1 }] };
  const dotsAt = (seconds) => paint(scenario, seconds, view).scene.attached.panels.map(({ dots }) => dots.join());
  assert.deepEqual([3, 4.2, 4.4].map(dotsAt), [[], ['2,0'], ['2,3']]);
});

test('a replica asks for votes at its first check after the ring has run out', () => {
  const { engine, scene } = paint(SPLIT_VOTE, 5, { timers: [{ node: 6, id: 'election-delay' }] });
  const [{ left, duration }] = scene.attached.timers;
  assert.ok(duration >= 500_000 && duration < 1_000_000 && left < duration);
  engine.seek(6e6);
  const kind = engine.protocol().messages.findIndex(({ name }) => name === 'ask-vote');
  const late = engine.contents({ from: 6, kind, since: 5e6 })[0].sent_at - (5e6 + left);
  assert.ok(late > -1000 && late <= 100_000, `${late} µs`);
});

test('a probe’s timeout is reported only until its ack arrives', () => {
  const { engine } = play('protocol swim; nodes 5; seed 1; set latency 50ms', 3);
  const [ping] = engine.protocol().messages.flatMap(({ name }, kind) => (name === 'ping' ? [kind] : []));
  const { sent_at: sent, to } = engine.contents({ from: 1, kind: ping, since: 1e6 })[0];
  const timersAt = (us) => {
    engine.seek(us);
    return engine.progress(1).timers.filter(({ id }) => id === 'probe-timeout');
  };
  assert.deepEqual(
    timersAt(sent + 10_000).map(({ subject, end, length }) => [subject, end - length]),
    [[to, sent]],
  );
  assert.deepEqual(timersAt(sent + 110_000), []);
});

test('a trail keeps the step’s arrows of the chosen kinds, labeled from their contents', () => {
  const messages = { 'ask-vote': { row: 'epoch', label: 'epoch {value}', to: [3] } };
  const view = { traffic: { kinds: ['ask-vote', 'vote'] }, messages, since: 5e6 };
  const arrowsOf = (more) =>
    paint(SPLIT_VOTE, 9, { ...view, ...more })
      .scene.arrows.map(({ message, label }) => `${message.from}>${message.to} ${label}`)
      .sort();
  assert.deepEqual(arrowsOf({}), []);
  assert.deepEqual(arrowsOf({ trail: ['ask-vote'] }), ['6>3 epoch 11', '7>3 epoch 11']);
  assert.equal(arrowsOf({ trail: true }).length, 5);
  assert.deepEqual(arrowsOf({ trail: true, since: 6e6 }), []);
});

test('a message and its reply keep apart when both bend around a node', () => {
  const places = { 1: [20, 50], 2: [80, 50], 3: [50, 46] };
  const { layout } = paint('protocol rumor; nodes 3', 0, { places }).scene;
  const [there, back] = [pathBetween(layout, 0, 1), pathBetween(layout, 1, 0)].map((path) => pointAt(path, 0.5));
  assert.ok(Math.min(there.y, back.y) > layout.y[2] + layout.radius);
  assert.ok(Math.abs(there.y - back.y) >= layout.letters);
});

test('nodes without a place are left out with their messages, and the legend says so', () => {
  const places = { 3: [50, 20], 6: [20, 60] };
  const { scene, texts } = paint(SPLIT_VOTE, 5.56, { places, dim: [3], trail: true, since: 5e6 });
  assert.deepEqual(texts.filter((text) => /^\d+$/.test(text)).sort(), ['3', '6']);
  assert.deepEqual([...new Set(scene.arrows.flatMap(({ message }) => [message.from, message.to]))].sort(), [3, 6]);
  assert.equal(legendOf(scene).at(-1).label, words.marks.omitted(8));
  assert.deepEqual([faceOf(scene, 2).isPale, faceOf(scene, 5).isPale], [true, false]);
});

test('a phone keeps its places when a question takes some of its height', () => {
  const view = { places: { 1: [20, 50], 2: [80, 50] }, upright: { 1: [50, 20], 2: [50, 80] } };
  for (const height of [484, 300]) {
    const { layout } = paint('protocol rumor; nodes 2', 0, view, { ...STAGES.phone, height }).scene;
    assert.equal(layout.x[0], layout.x[1]);
  }
});

test('in a lesson, nodes glide when the stage gets narrower, unless motion is unwanted', () => {
  const { engine, run } = play('protocol rumor; nodes 4', 0);
  const view = Object.assign(new View(), { places: { 1: [80, 50] }, since: 0 });
  const xsOf = (isStill) => {
    const map = new NodeMap(new Repertoire());
    const look = (width, now) =>
      map.look({ ...run, zones: engine.zones() }, view, { width, height: 400 }, now, isStill);
    return [look(1000, 0), look(600, 10), look(600, 200), look(600, 2000)].map(({ x }) => x[0]);
  };
  const [before, start, midway, end] = xsOf(false);
  assert.deepEqual([before, start, end], [800, 800, 480]);
  assert.ok(midway < start && midway > end);
  assert.deepEqual(xsOf(true), [800, 480, 480, 480]);
});

test('when the stage gets shorter, nodes start to glide from inside it', () => {
  const { engine, run } = play('protocol rumor; nodes 4', 0);
  const view = Object.assign(new View(), { places: { 1: [50, 90] }, since: 0 });
  const map = new NodeMap(new Repertoire());
  const look = (height, now) => map.look({ ...run, zones: engine.zones() }, view, { width: 390, height }, now, false);
  assert.ok(look(500, 0).y[0] > 300);
  const { y, radius } = look(300, 10);
  assert.ok(Math.round(y[0] + radius) <= 300, String(y[0]));
});

test('push-sum’s circles show each estimate, and are blue within 1% of the average', () => {
  const looks = new Set();
  for (const seconds of [1, 30]) {
    const { scene } = paint('protocol push-sum; nodes 6; seed 1', seconds);
    for (const [i, estimate] of scene.frame.estimates.entries()) {
      const { lines, look } = faceOf(scene, i);
      assert.deepEqual(lines, [decimal(estimate, 2, 1)]);
      assert.equal(look.fill === 'knows', Math.abs(estimate / scene.frame.true_value - 1) <= 0.01);
      looks.add(look.fill);
    }
  }
  assert.equal(looks.size, 2);
});

test('a topology draws its links, and the full mesh none', () => {
  const { scene } = paint('protocol rumor; nodes 5; topology line', 0);
  assert.deepEqual(scene.frame.edges.map(String), ['1,2', '2,3', '3,4', '4,5']);
  assert.ok(scene.drawn.has('link'));
  assert.ok(!paint('protocol rumor; nodes 5', 0).scene.drawn.has('link'));
});

test('a message that TCP resends is first drawn as lost, and then says how late it is', () => {
  const scenario = 'gossip 8; protocol redis; nodes 6; seed 1; set loss 30%; set latency 50ms';
  const engine = new glue.Workshop(glue.parse_scenario(scenario));
  engine.seek(5e6);
  const { from, to, kind, fate, sent_at: sent, resent_after: after } = engine.frame(0);
  const i = after.findIndex((us, k) => us > 0 && fateOf(fate[k]) === FATE.ARRIVES);
  const name = engine.protocol().messages[kind[i]].label;
  const labelsAt = (us) => {
    engine.seek(us);
    const { arrows } = stageOf(engine, STAGES.lesson)().scene;
    return arrows.filter(({ message }) => message.from === from[i] && message.to === to[i]).map(({ label }) => label);
  };
  assert.deepEqual(labelsAt(sent[i] - after[i] + 45_000), [`${name} (lost)`]);
  assert.deepEqual(labelsAt(sent[i] + 10_000), [`${name} (resent after ${seconds(after[i])})`]);
});

test('a long partition shows two of the connections that wait at it', () => {
  const engine = new glue.Workshop(
    glue.parse_scenario('gossip 6; protocol cassandra; nodes 6; at 1s partition 1-3 | 4-6'),
  );
  engine.seek(9e6);
  const { scene } = stageOf(engine, STAGES.lesson)();
  assert.ok(scene.frame.waiting.length > 6);
  assert.equal(scene.labels.filter(({ label }) => label.endsWith('(waiting)')).length, 2);
  assert.ok(scene.arrows.every(({ variant }) => variant !== 'lost'));
});

test('under loss, every change that a message causes is traced to the attempt that arrived', () => {
  const setup = glue.parse_scenario('gossip 8; protocol redis; nodes 6; seed 1; set loss 40%; set node-timeout 2s');
  const query = { setup, from: 0, until: 20e6, since: 0, shown: [], tallies: [], beliefs: null };
  const { causes, flights } = previewOf(glue, query, (engine) => (from) => engine.frame(from));
  const told = causes.filter(({ kind }) => kind === 'message');
  assert.deepEqual(
    told.filter(({ message, node }) => flights.to[message] !== node),
    [],
  );
  assert.ok(told.some(({ message }) => flights.resent_after[message] > 0));
});
