// A store's nodes stand on its hash ring in free play, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { distanceTo } from '../../../www/stage/layout/boxes.js';
import { sidesOf } from '../../../www/stage/layout/sides.js';
import { app, frame, open, press } from '../app/app.js';
import { GLIDE_MS } from '../lessons/student.js';
import { play } from '../views/render.js';
import { stageOf } from '../views/stage.js';

const STORES = ['dynamo', 'riak', 'cassandra'];
const SIZES = [
  { width: 1366, height: 570, letters: 22 },
  { width: 1093, height: 340, letters: 18 },
  { width: 390, height: 520, letters: 14 },
];

const start = (protocol, nodes = 8) => open({ protocol, nodes, seed: 1, topology: 'mesh', knobs: {}, commands: [] });

async function layoutAfter(...action) {
  await press(...action);
  await frame();
  await frame(GLIDE_MS);
  return app.stage.scene.layout;
}

/** Returns a scenario's scene, and functions that locate a node on its ring. */
function drawn(scenario, seconds, size = SIZES[0]) {
  const { engine } = play(scenario, seconds);
  const { scene, texts } = stageOf(engine, size, { asks: true, countsAside: size.width > size.height })();
  const { x, y, middle, track } = scene.layout;
  /** 1 for a node on the ring, and more for one outside it. */
  const distanceOf = (node) => Math.hypot((x[node - 1] - middle.x) / track.rx, (y[node - 1] - middle.y) / track.ry);
  const angleOf = (node) => Math.atan2((y[node - 1] - middle.y) / track.ry, (x[node - 1] - middle.x) / track.rx);
  return { engine, scene, texts: texts.map(({ text }) => text), distanceOf, angleOf };
}

const groundWith = (methods) =>
  new Proxy({ ...methods, measureText: () => ({ width: 10 }) }, { get: (target, name) => target[name] ?? (() => {}) });

/** Returns the angle at which the widest arc on the ground ends, or undefined if only the thin ring is drawn. */
function bandEnd(engine) {
  const ends = [];
  const ground = groundWith({ ellipse: (...numbers) => ends.push(numbers.at(-1)) });
  stageOf(engine, SIZES[0], { asks: true, countsAside: true }, { ground })();
  assert.ok(ends.length > 0, 'the ring is drawn');
  return ends[1];
}

const isSameAngle = (a, b) => Math.abs(Math.sin((a - b) / 2)) < 1e-3;

test('the band ends at the holder of a hint in Dynamo and Riak, and at the third replica in Cassandra', () => {
  for (const protocol of STORES) {
    const ring = play(`protocol ${protocol}; nodes 8`, 0).engine.questions().ring.nodes;
    const commands = `at 1s kill ${ring[2]}; at 100s put ${ring[6]}`;
    const { engine, scene, angleOf } = drawn(`protocol ${protocol}; nodes 8; ${commands}`, 105);
    const holder = scene.question.store.copies.find(({ hints }) => hints.length > 0).node;
    assert.ok(isSameAngle(bandEnd(engine), angleOf(protocol === 'cassandra' ? ring[2] : holder)), protocol);
  }
});

test('a key that meets the nodes in another order moves none, and has no band', () => {
  const [usual, other] = ['', 'cart party'].map((key) => drawn(`protocol dynamo; nodes 8; at 0s put 2 ${key}`, 5));
  assert.notDeepEqual(other.scene.question.store.replicas, usual.scene.question.store.replicas);
  assert.deepEqual([other.scene.layout.x, other.scene.layout.y], [usual.scene.layout.x, usual.scene.layout.y]);
  assert.equal(bandEnd(other.engine), undefined);
});

test('a new node waits outside the ring, and touches neither the ring nor another node', () => {
  for (const size of SIZES) {
    for (let nodes = 5; nodes < 15; nodes += 1) {
      const { scene, distanceOf } = drawn(`protocol cassandra; nodes ${nodes}; at 1s add-node`, 2, size);
      const { x, y, radius, members, middle } = scene.layout;
      const where = `${nodes} nodes, ${size.width} wide`;
      const offRing = Math.hypot(x[nodes] - middle.x, y[nodes] - middle.y) * (1 - 1 / distanceOf(nodes + 1));
      assert.ok(offRing > radius && members.every((node) => distanceOf(node) < 1.01), where);
      const nearest = Math.min(...members.map((node) => Math.hypot(x[node - 1] - x[nodes], y[node - 1] - y[nodes])));
      assert.ok(nearest > 2.2 * radius, `${where}: ${nearest / radius} radii`);
    }
  }
});

test('the count calls the halves of a ring left and right, and names other sides by their nodes', () => {
  const ring = play('protocol dynamo; nodes 12', 0).engine.questions().ring.nodes;
  const [right, left] = [ring.slice(1, 7), [ring[0], ...ring.slice(7)]];
  const headings = (sides) =>
    drawn(`protocol dynamo; nodes 12; at 1s partition ${sides}`, 2).texts.filter((text) => /^Nodes |side$/.test(text));
  assert.deepEqual(headings(`${right} | ${left}`), ['Left side', 'Right side']);
  assert.deepEqual(headings('1-6 | 7-12').sort(), ['Nodes 1–6', 'Nodes 7–12']);
});

test('the tally of acknowledgments leaves the key’s dot free', () => {
  for (const [nodes, coordinator, size] of [
    [5, 1, SIZES[0]],
    [6, 3, SIZES[2]],
    [12, 12, SIZES[2]],
  ]) {
    const { engine } = play(`protocol cassandra; nodes ${nodes}; at 1s put ${coordinator}`, 1.12);
    // The stage would give up on a narrative that takes too long.
    engine.narrative(engine.questions().questions[0].id);
    const arcs = [];
    const ground = groundWith({ arc: (x, y, radius) => arcs.push({ x, y, radius }) });
    const { scene } = stageOf(engine, size, { asks: true, countsAside: size.width > size.height }, { ground })();
    const [[dot], [tally]] = [arcs, scene.attached.panels];
    assert.ok(distanceTo(tally.placed.box, dot.x, dot.y) >= dot.radius, `${nodes} nodes`);
  }
});

test('a store’s replicas stand first, and a new Riak node changes nothing until it has a share', async () => {
  await start('riak');
  const { members } = await layoutAfter('put');
  assert.deepEqual(members.slice(0, 3), app.stage.scene.question.store.replicas);
  assert.deepEqual((await layoutAfter('addNode')).members, members);
});

test('Partition puts replicas on both sides, and keeps the ring', async () => {
  for (const protocol of STORES) {
    for (const nodes of [5, 8, 12]) {
      await start(protocol, nodes);
      const { members } = await layoutAfter('put');
      assert.deepEqual((await layoutAfter('partition')).members, members, `${protocol} ${nodes}`);
      const { sides } = sidesOf(app.run.cuts, nodes);
      assert.equal(new Set(members.slice(0, 3).map((node) => sides[node - 1])).size, 2, `${protocol} ${nodes}`);
    }
  }
});

test('a node that is added during a partition waits on its own side, and the ring stays', async () => {
  for (const protocol of STORES) {
    await start(protocol);
    const { members } = await layoutAfter('partition');
    const { members: after, x, middle } = await layoutAfter('addNode');
    assert.deepEqual(after, members, protocol);
    const { sides } = sidesOf(app.run.cuts, 9);
    assert.equal(x[8] > middle.x, sides[8] === sides[members[1] - 1], protocol);
  }
});

test('before any write, Kill takes a replica', async () => {
  for (let tries = 0; tries < 6; tries += 1) {
    await start('dynamo');
    const { members } = await layoutAfter('kill');
    assert.ok(members.slice(0, 3).some((node) => app.run.acts[0].text === `kill ${node}`));
  }
});

test('Write never picks the node after the replicas, where a hint would be ambiguous', async (t) => {
  const writers = [];
  for (let fifth = 0; fifth < 5; fifth += 1) {
    await start('cassandra', 5);
    const random = t.mock.method(Math, 'random', () => (fifth + 0.5) / 5);
    const { members } = await layoutAfter('put');
    random.mock.restore();
    writers.push(members.indexOf(Number(app.run.acts[0].text.split(' ')[1])));
  }
  assert.deepEqual([...new Set(writers)].sort(), [0, 1, 2, 4]);
});

test('Partition splits the replicas of another key too', async () => {
  await start('dynamo');
  await app.command('put 1 cart party', '');
  await layoutAfter('partition');
  const { sides } = sidesOf(app.run.cuts, 8);
  assert.equal(new Set(app.stage.scene.question.store.replicas.map((node) => sides[node - 1])).size, 2);
});
