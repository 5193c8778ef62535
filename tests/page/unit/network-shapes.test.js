// The stage shows a network as its topology links it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NetworkReader } from '../../../www/engine/network.js';
import { project } from '../../../www/overlays/closer/camera.js';
import { cutLinks } from '../../../www/overlays/network/links.js';
import { linkAt } from '../../../www/overlays/network/splits.js';
import { advanceForce, forcePoints, isForcePending } from '../../../www/stage/layout/force.js';
import { lineCells, ringCells } from '../../../www/stage/layout/lattice.js';
import { NodeMap } from '../../../www/stage/layout/map.js';
import { lengthOf, pathBetween, pointAt } from '../../../www/stage/layout/paths.js';
import { forceLayout, foundingGraph } from '../../../www/stage/layout/shaped.js';
import { crossingOf } from '../../../www/stage/layout/wall-cost.js';
import { targetAt } from '../../../www/stage/picking.js';
import { Repertoire } from '../../../www/stage/repertoire.js';
import { layOut } from '../../../www/views/topology/graph-layout.js';
import { glue, play, view } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

await forceLayout.load();

const PLANAR = ['ring', 'line', 'star', 'tree', 'grid'];
const OTHERS = ['cube', 'imperfect grid', 'imperfect cube', 'random 1'];

function sceneOf(scenario, seconds = 0, size = STAGES.lesson) {
  const engine = new glue.Workshop(glue.parse_scenario(`gossip 7; ${scenario}`));
  engine.seek(seconds * 1e6);
  const { scene } = stageOf(engine, size, { asks: true, countsAside: size === STAGES.lesson })();
  engine.free();
  return scene;
}

const pointsOf = ({ layout }) => Array.from(layout.x, (x, i) => ({ x, y: layout.y[i] }));
const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);
const pairsOf = (all) => all.flatMap((a, i) => all.slice(0, i).map((b) => [a, b]));

function crossings(scene) {
  const points = pointsOf(scene);
  return pairsOf(scene.frame.edges).filter((links) => {
    const [a, b, c, d] = links.flat().map((node) => points[node - 1]);
    return new Set([a, b, c, d]).size === 4 && crossingOf(a, b, [c.x, c.y, d.x, d.y]) !== null;
  });
}

test('every shape fits the stage, with separate discs and visible links', () => {
  for (const shape of [...PLANAR, ...OTHERS]) {
    for (const [i, nodes] of [2, 3, 12, 12, 50, 50, 61, 120, 121].entries()) {
      const scene = sceneOf(`nodes ${nodes}; topology ${shape}`, 0, i % 2 ? STAGES.phone : STAGES.lesson);
      const [{ layout, frame }, points, name] = [scene, pointsOf(scene), `${shape} of ${nodes}`];
      const { radius, bounds } = layout;
      assert.ok(layout.isShaped && scene.drawn.has('link'), name);
      for (const { x, y } of points) assert.ok(Math.min(x, y, bounds.x - x, bounds.y - y) >= radius, name);
      for (const [a, b] of pairsOf(points)) assert.ok(distance(a, b) > 2 * radius, name);
      for (const [a, b] of frame.edges) assert.ok(lengthOf(pathBetween(layout, a - 1, b - 1)) > radius, name);
      if (PLANAR.includes(shape)) assert.deepEqual(crossings(scene), [], name);
    }
  }
});

test('a ring of 20 shows 20 links, and a line has two distant ends', () => {
  const { layout, frame } = sceneOf('nodes 20; topology ring');
  assert.equal(frame.edges.filter(([a, b]) => lengthOf(pathBetween(layout, a - 1, b - 1, true)) > 25).length, 20);
  const line = pointsOf(sceneOf('nodes 20; topology line'));
  assert.ok(distance(line[0], line[19]) > 3 * distance(line[0], line[1]));
});

test('a tree has levels, and a grid of 400 has 20 columns', () => {
  const levels = Map.groupBy(pointsOf(sceneOf('nodes 15; topology tree')), ({ y }) => y);
  assert.equal([...levels.values()].map(({ length }) => length).join(), '1,2,4,8');
  for (const shape of ['grid', 'imperfect grid']) {
    const { x, y, pitch } = sceneOf(`nodes 400; topology ${shape}`).layout;
    const cellOf = (i) => [x[i] - x[0], y[i] - y[0]].map((offset) => Math.round(offset / pitch));
    for (const i of x.keys()) assert.deepEqual(cellOf(i), [i % 20, Math.floor(i / 20)]);
  }
});

test('a long line or ring winds without a break, at any length', () => {
  for (const count of [61, 62, 121, 122, 123, 999, 1000]) {
    for (const aspect of [0.6, 1.6, 4]) {
      const [line, ring] = [lineCells(count, aspect), ringCells(count, aspect)];
      for (const cells of [line, ring]) {
        assert.equal(new Set(cells.map(({ x, y }) => `${x} ${y}`)).size, count);
        assert.ok(cells.slice(1).every((cell, i) => distance(cell, cells[i]) === 1));
      }
      assert.ok(distance(ring[0], ring.at(-1)) < 1.5);
    }
  }
});

test('the force layout untangles a custom cycle', () => {
  const lists = Array.from({ length: 24 }, (_, i) => `${i + 1}:${((i + 7) % 24) + 1}`);
  assert.deepEqual(crossings(sceneOf(`nodes 24; topology lists ${lists.join(' ')}`)), []);
});

/** Links each node to the next ones around a circle, `links` times in all. */
function circulant(nodes, links) {
  const rows = Array.from({ length: links }, (_, i) => `${i % nodes} ${(i + 1 + Math.floor(i / nodes)) % nodes}\n`);
  return `nodes ${nodes}; topology ${glue.readEdgeList(rows.join('')).topology}`;
}

test('two stars of 65 nodes are drawn as two stars, joined at their hubs', () => {
  const leaves = [1, 66].flatMap((hub) => Array.from({ length: 64 }, (_, i) => [hub, hub + i + 1]));
  const { topology } = glue.readEdgeList([[1, 66], ...leaves].map((ends) => ends.join(' ')).join('\n'));
  const scene = sceneOf(`nodes 130; topology ${topology}`);
  const points = pointsOf(scene);
  assert.equal(scene.frame.edges.length, 129);
  assert.ok(scene.drawn.has('link'));
  for (const [hub, leaf] of leaves) {
    const [own, other] = [hub, 67 - hub].map((node) => distance(points[node - 1], points[leaf - 1]));
    assert.ok(own < other, `node ${leaf}`);
  }
});

test('300 nodes and 1,500 links are drawn, with messages, and each node can be pointed at', () => {
  const scene = sceneOf(`${circulant(300, 1500)}; set latency 800ms; at 0s inject 1`, 4.5);
  assert.ok(scene.drawn.has('link') && scene.arrows.length > 0);
  assert.equal(scene.frame.edges.length, 1500);
  for (const [i, { x, y }] of pointsOf(scene).entries())
    assert.deepEqual(targetAt(scene, {}, x, y), { nodes: [i + 1] });
  assert.notEqual(project(scene.layout, { scale: 1.1, x: 0, y: 0 }).style, 'dots');
});

test('one more node or link is too large to draw', () => {
  for (const scenario of [circulant(301, 301), circulant(300, 1501)]) {
    const { frame, drawn } = sceneOf(scenario);
    assert.deepEqual([frame.network.isTooLarge, drawn.has('link')], [true, false]);
  }
});

test('the stage and the Topology view draw graphs up to the same size', () => {
  for (const scenario of [circulant(300, 1500), circulant(301, 301), circulant(300, 1501)]) {
    const { engine, run } = play(scenario, 0);
    const { network } = new NetworkReader(engine).read(run.shown.nodes);
    assert.equal(engine.graph({ name: 'neighbors' }).omitted > 0, network.isTooLarge);
  }
});

test('asking for a layout again does not sort its edges again', (t) => {
  const path = () => [1, 2, 3].map((node) => [node, node + 1]);
  const points = advanceForce(4, path(), Infinity);
  const sort = t.mock.method(Uint32Array.prototype, 'sort');
  assert.deepEqual([advanceForce(4, path()), isForcePending(4, path()), sort.mock.callCount()], [points, false, 0]);
  assert.equal(advanceForce(4, path().reverse()), points, 'the order of the edges does not matter');
});

test('the stage does not wait for a layout in progress, and slices give the same points', (t) => {
  const scenario = circulant(40, 80);
  const engine = new glue.Workshop(glue.parse_scenario(`gossip 7; ${scenario}`));
  const graph = foundingGraph(new NetworkReader(engine).read(40));
  let ms = 0;
  t.mock.method(performance, 'now', () => ms++);
  assert.equal(advanceForce(...graph), undefined);
  assert.ok(sceneOf(scenario).layout.isProvisional && isForcePending(...graph));
  while (isForcePending(...graph)) advanceForce(...graph);
  assert.ok(sceneOf(scenario).drawn.has('link'));
  const sliced = forcePoints(...graph, 1);
  // Other graphs push it out of the cache.
  for (let count = 2; count < 12; count += 1) forcePoints(count, [[1, 2]], 1);
  assert.equal(advanceForce(...graph, 0), undefined);
  assert.deepEqual(forcePoints(...graph, 1), sliced);
});

test('zones, large trees and stored runs with an ignored topology stand as in a mesh', () => {
  for (const run of ['nodes 12; set zones 3', 'nodes 301', 'protocol central; nodes 6', 'protocol redis; nodes 6']) {
    const scene = sceneOf(`${run}; topology tree`);
    assert.deepEqual(pointsOf(scene), pointsOf(sceneOf(run)), run);
    assert.equal(scene.drawn.has('link'), run.includes('zones'), run);
  }
});

test('the Topology view orders the nodes as the stage does', async () => {
  const order = (points) => [...points.keys()].sort((a, b) => points[a].x - points[b].x);
  for (const shape of ['tree', 'grid', 'cube', 'random 1']) {
    const scenario = `nodes 27; topology ${shape}`;
    const scene = sceneOf(scenario);
    const { data } = await view({ ...play(scenario, 0), run: scene.run }, { kind: 'topology' });
    assert.deepEqual(order([...layOut(data, 700, 400).centers.values()]), order(pointsOf(scene)), shape);
  }
});

test('arrows run along their links', () => {
  const scene = sceneOf('nodes 15; topology tree; at 0s inject 1', 12);
  assert.ok(scene.arrows.length > 3);
  for (const { path, message } of scene.arrows) {
    const [a, b] = [message.from, message.to].map((node) => pointsOf(scene)[node - 1]);
    const early = pointAt(path, 0.25);
    assert.ok(distance(a, early) + distance(early, b) < distance(a, b) + 0.01);
    assert.ok(distance(a, early) < distance(early, b));
  }
});

test('a partition moves no node, and has a wall or else a cross on each link that it blocks', () => {
  for (const [run, command, walls, crosses] of [
    ['nodes 12; topology ring', 'partition 1-6 | 7-12', 1, 0],
    ['nodes 6; topology ring', 'partition 1,3,5 | 2,4,6', 0, 6],
    ['nodes 9; topology grid', 'isolate 5', 0, 4],
    ['nodes 400; topology grid', 'isolate 210', 4, 0],
  ]) {
    const scene = sceneOf(`${run}; at 0s ${command}`, 1);
    assert.deepEqual(pointsOf(scene), pointsOf(sceneOf(run)));
    assert.deepEqual([scene.walls.length, scene.layout.crosses.length], [walls, crosses], command);
  }
});

test('a cut has one cross, which can be pointed at, and a direction only if it is one-way', () => {
  for (const [command, ends, isOneWay] of [
    ['cut 3 | 1', [1, 3], false],
    ['cut 3 > 1', [3, 1], true],
  ]) {
    for (const shape of ['mesh', 'tree']) {
      const scene = sceneOf(`nodes 6; topology ${shape}; at 0s ${command}`, 1);
      assert.deepEqual(
        scene.layout.crosses.map(({ x, y }) => linkAt(scene, x, y)),
        [ends],
      );
      assert.equal(cutLinks(scene.layout, [], scene.run.cuts.one_way, [])[0].isOneWay, isOneWay);
    }
  }
});

test('only a drawn link can be pointed at', () => {
  const hitIn = (shape) => {
    const scene = sceneOf(`nodes 6; topology ${shape}`);
    const [a, b] = pointsOf(scene);
    return linkAt(scene, (a.x + b.x) / 2, (a.y + b.y) / 2);
  };
  assert.deepEqual(['ring', 'mesh'].map(hitIn), [[1, 2], null]);
});

test('an added node stands beside its contact, and its link crosses no other', () => {
  for (const shape of PLANAR) {
    const scene = sceneOf(`nodes 9; topology ${shape}; at 1s add-node via 5`, 2);
    const points = pointsOf(scene);
    const gaps = points.slice(0, 9).map((point) => distance(point, points[9]));
    assert.ok(gaps[4] < 1.1 * Math.min(...gaps), shape);
    assert.deepEqual(crossings(scene), [], shape);
  }
  const dots = sceneOf('nodes 400; topology grid; at 1s add-node', 2);
  assert.equal(distance(pointsOf(dots)[0], pointsOf(dots)[400]), dots.layout.pitch);
});

test('the others glide aside for an added node', () => {
  const [before, after] = [0, 2].map((seconds) => sceneOf('nodes 6; at 1s add-node', seconds));
  const map = new NodeMap(new Repertoire());
  const xsAt = (scene, ms) => [...map.look(scene.run, scene.view, scene.size, ms, false).x];
  const start = xsAt(before, 0);
  assert.deepEqual(xsAt(after, 0), [...start, after.layout.x[6]]);
  assert.deepEqual(xsAt(after, 1000), [...after.layout.x]);
});
