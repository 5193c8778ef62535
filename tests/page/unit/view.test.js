// What the visitor sees of a run, as pure functions: camera, arrangements, colors, whom we follow.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { namesOf } from '../../../www/engine/acts.js';
import { NODE } from '../../../www/engine/frame.js';
import { badgesOf } from '../../../www/overlays/beliefs/badges.js';
import beliefs, { eyesSentence } from '../../../www/overlays/beliefs/index.js';
import { OVERVIEW, between, closest, kept, project, stretch, zoomed } from '../../../www/overlays/closer/camera.js';
import looks from '../../../www/overlays/looks/index.js';
import { familyOf, kinOf } from '../../../www/overlays/looks/tree.js';
import { placeDisc } from '../../../www/overlays/thousands/disc.js';
import { place } from '../../../www/stage/layout/layout.js';
import { nodesWithin } from '../../../www/stage/picking.js';
import { Repertoire } from '../../../www/stage/repertoire.js';
import { View } from '../../../www/session/view.js';
import { statusSentence } from '../../../www/words/words.js';

const SIZE = { width: 1200, height: 800, ratio: 1 };
const { ABSENT, KNOWS, UP } = NODE;

/** Node 1 wrote it and told 2 and 3; 3 told 4; 5 has not heard, 6 is down. */
const FRAME = {
  nodes: 6, updates: 1, knows: 4, up: 5, interval: 1, believes: false, anti_entropy: null,
  state: Uint8Array.of(UP | KNOWS, UP | KNOWS, UP | KNOWS, UP | KNOWS, UP, 0),
  heard_round: Uint16Array.of(1, 2, 2, 4, 0, 0),
  heard_at: Float64Array.of(0, 1, 1, 3, NaN, NaN),
  times_heard: Uint16Array.of(0, 1, 3, 40, 0, 0),
  parent: Uint32Array.of(0, 1, 1, 3, 0, 0),
  inbox: Uint16Array.of(0, 0, 1, 2, 0, 0),
  estimates: new Float64Array(),
};
const NOW = 3.5;
const stage = new Repertoire();
for (const part of [looks, beliefs]) stage.add(part(/** @type {any} */ ({})).stage);
stage.add({ arrangements: [{ name: 'heard', place: placeDisc }] });
const colorsFor = (frame, groups = []) => stage.colorsFor(frame, groups);
const COLORINGS = colorsFor(FRAME);
/** @param {number} count @param {number} zones */
const zonesOf = (count, zones) => Uint16Array.from({ length: count }, (_, i) => 1 + Math.floor((i * zones) / count));

test('zooming keeps the point under the hand, and the stage filled', () => {
  const near = zoomed(OVERVIEW, 3, 400, 300, 40);
  assert.deepEqual(near, { scale: 3, x: 400 - 1200, y: 300 - 900 });
  assert.equal(zoomed(near, 0.01, 5, 5, 40).scale, 1);
  assert.equal(zoomed(near, 1000, 5, 5, 40).scale, 40);
  assert.deepEqual(kept({ scale: 2, x: 50, y: -5000 }, SIZE), { scale: 2, x: 0, y: -800 });
});

test('a flight of the camera starts and ends where it should, and a stretched picture lies on the new one', () => {
  const to = { scale: 4, x: -600, y: -900 };
  assert.deepEqual(between(OVERVIEW, to, 0), OVERVIEW);
  const end = between(OVERVIEW, to, 1);
  assert.ok(Math.abs(end.x - to.x) < 1e-9 && Math.abs(end.scale - 4) < 1e-9);
  const painted = { scale: 2, x: -100, y: -50 };
  const { scale, x } = stretch(painted, to);
  const [mapX] = [333];
  assert.ok(Math.abs(scale * (painted.scale * mapX + painted.x) + x - (to.scale * mapX + to.x)) < 1e-9);
});

test('ten thousand nodes seen close are a dozen with room for tables', () => {
  const field = place(10_000, SIZE);
  const middle = zoomed(OVERVIEW, closest(field), 600, 400, closest(field));
  assert.equal(field.style, 'dots');
  assert.equal(project(field, middle).style, 'grid');
  assert.equal(project(field, zoomed(OVERVIEW, 4, 600, 400, 99)).style, 'dots');
});

for (const [count, zones] of [[300, 4], [1000, 3], [10_000, 8], [10_000, 64]]) {
  test(`${count} nodes in ${zones} zones stand apart, each zone in its own block`, () => {
    const layout = place(count, SIZE, zonesOf(count, zones));
    assert.equal(layout.blocks.length, zones);
    for (const { nodes, left, top, width, height } of layout.blocks) {
      for (const i of nodes) {
        assert.ok(layout.x[i] > left && layout.x[i] < left + width && layout.y[i] > top && layout.y[i] < top + height);
      }
      assert.ok(left >= 0 && top >= 0 && left + width <= SIZE.width && top + height <= SIZE.height);
    }
    const [a, b] = layout.blocks;
    assert.ok(a.left + a.width < b.left || a.top + a.height < b.top, 'a gutter lies between');
  });
}

for (const { name, place: arrange } of stage.arrangements) {
  for (const nodes of [6, 150, 10_000]) {
    test(`${nodes} nodes arranged ${name} all stand on the stage`, () => {
      const heard = Uint16Array.from({ length: nodes }, (_, i) => (i % 7 === 6 ? 0 : 1 + Math.floor(Math.log2(i + 1))));
      const parent = Uint32Array.from({ length: nodes }, (_, i) => (i === 0 || heard[i] === 0 ? 0 : Math.ceil(i / 2)));
      const layout = arrange({ ...FRAME, nodes, heard_round: heard, heard_at: Float64Array.from(heard), parent }, SIZE, zonesOf(nodes, 3));
      for (let i = 0; i < nodes; i += 1) {
        assert.ok(layout.x[i] >= 0 && layout.x[i] <= SIZE.width && layout.y[i] >= 0 && layout.y[i] <= SIZE.height, `node ${i + 1}: ${layout.x[i]}, ${layout.y[i]}`);
      }
    });
  }
}

test('of two runs side by side, the same color means the same rounds', () => {
  const heard = /** @type {any} */ (COLORINGS.find(({ name }) => name === 'heard'));
  const [early, late] = [{ ...FRAME }, { ...FRAME, heard_round: Uint16Array.of(1, 2, 2, 20, 0, 0), heard_at: Float64Array.of(0, 1, 1, 19, NaN, NaN) }];
  const labels = (frame) => heard.legend(frame).map(({ label }) => label);
  assert.notEqual(labels(early)[1], labels(late)[1]);
  early.latest = late.latest = 20;
  assert.equal(labels(early)[1], labels(late)[1]);
  for (const node of [0, 1, 2]) assert.equal(heard.look(early, node), heard.look(late, node));
  assert.deepEqual(labels({ ...FRAME }).slice(1, 3), ['round 0', 'round 1']); // alone, a run has a scale of its own
});

test('by round, whoever heard earlier stands further left', () => {
  const { x } = /** @type {any} */ (stage.arrangements.find(({ name }) => name === 'rounds')).place(FRAME, SIZE, zonesOf(6, 1));
  assert.ok(x[0] < x[1] && x[1] === x[2] && x[2] < x[3] && x[3] < x[4]);
});

test('who told whom: each below its teller, and whom nobody told apart from all, below a name', () => {
  const { x, y, radius, blocks } = /** @type {any} */ (stage.arrangements.find(({ name }) => name === 'tree')).place(FRAME, SIZE, zonesOf(6, 1));
  assert.ok(y[0] < y[1] && y[1] === y[2] && y[2] < y[3]);
  assert.deepEqual([blocks.length, blocks[0].name, blocks[0].nodes], [1, 'not reached', [4, 5]]);
  for (const i of [4, 5]) assert.ok(y[i] - radius - 2 * blocks[0].label > y[3] + radius, 'between them is more than the way to a child');
  for (let i = 1; i < 6; i += 1) for (let j = 0; j < i; j += 1) assert.ok(Math.hypot(x[i] - x[j], y[i] - y[j]) > 2 * radius, `${j + 1} and ${i + 1} touch`);
});

test('the family of an update: generations, and the way to one node', () => {
  assert.deepEqual([...familyOf(FRAME).depth], [1, 2, 2, 3, 0, 0]);
  assert.deepEqual(kinOf(FRAME, 4).way, [1, 3, 4]);
  assert.deepEqual([...kinOf(FRAME, 3).of], [1, 0, 1, 1, 0, 0]);
  assert.deepEqual(kinOf(FRAME, 5).way, [5]);
});

test('every coloring counts every node once, the dead among them', () => {
  for (const { legend } of COLORINGS) {
    const rows = legend(FRAME, NOW);
    assert.equal(rows.reduce((sum, { nodes }) => sum + nodes, 0), FRAME.nodes);
    assert.equal(rows.find(({ look }) => look.cross)?.nodes, 1);
  }
});

test('who was never there is told from who is down by more than color, in every coloring', () => {
  const state = FRAME.state.slice();
  state[5] = ABSENT;
  const frame = { ...FRAME, state };
  for (const { look, word, legend } of COLORINGS) {
    const row = legend(frame, NOW).find(({ label }) => label === 'absent');
    assert.deepEqual([row?.nodes, row?.look, look(frame, 5, NOW).ghost, look(frame, 5, NOW).cross, word(frame, 5)], [1, look(frame, 5, NOW), true, undefined, 'absent']);
    assert.equal(legend(FRAME, NOW).find(({ label }) => label === 'absent'), undefined);
  }
});

test('scales put numbers where their labels say', () => {
  const rowOf = (/** @type {string} */ name, /** @type {number} */ index) => {
    const colouring = /** @type {any} */ (COLORINGS.find((one) => one.name === name));
    return colouring.legend(FRAME).find(({ look }) => look === colouring.look(FRAME, index)).label;
  };
  assert.equal(rowOf('heard', 3), 'round 3');
  assert.equal(rowOf('times', 1), '1');
  assert.equal(rowOf('times', 2), '3 to 4');
  assert.equal(rowOf('times', 3), '33 or more');
  assert.equal(rowOf('inbox', 3), '2');
});

test('nodes are named in ranges', () => {
  assert.equal(namesOf([9, 3, 4, 5, 1]), '1,3-5,9');
});

test('a rectangle selects nodes', () => {
  const layout = place(4, SIZE);
  assert.deepEqual(nodesWithin(layout, { x: 1200, y: 400 }, { x: 0, y: 0 }), [1, 2]);
});

/** Nodes 1 to 3 are up, 4 is down. All know that 4 is dead but 3; and 3 is suspected by 1. We look through the eyes of 1, at 4. */
const BELIEFS = {
  nodes: 4, updates: 0, knows: 0, up: 3, round: 7, interval: 1, believes: true, estimates: new Float64Array(),
  state: Uint8Array.of(UP, UP, UP, 0),
  alive: Uint16Array.of(2, 2, 1, 1), suspect: Uint16Array.of(0, 0, 1, 0), dead: Uint16Array.of(0, 0, 0, 2), left: new Uint16Array(4),
  eyes: 1, sight: Uint8Array.of(1, 1, 2, 3), subject: 4, held: Uint8Array.of(3, 3, 1, 0),
};

test('beliefs have looks of their own, counts, and words', () => {
  const [about] = colorsFor(BELIEFS).slice(COLORINGS.length);
  const words = (colouring) => [0, 1, 2, 3].map((i) => colouring.word(BELIEFS, i));
  assert.deepEqual(badgesOf(BELIEFS, []).map(({ node, rows: [{ badge, text }] }) => [node, badge, text]), [[3, 'suspect', 'node 1’s view: suspect'], [4, 'dead', 'node 1’s view: dead']]);
  assert.deepEqual(words(about), ['4: dead', '4: dead', '4: alive', 'down']);
  for (const colouring of [COLORINGS[0], about]) {
    const rows = colouring.legend(BELIEFS);
    assert.equal(rows.reduce((sum, { nodes }) => sum + nodes, 0), 4, colouring.name);
    for (let i = 0; i < 4; i += 1) assert.ok(rows.some(({ look }) => look === colouring.look(BELIEFS, i)), colouring.name);
  }
  assert.deepEqual(colorsFor({ ...BELIEFS, believes: false }), COLORINGS);
});

test('what is believed against the truth is told in a sentence', () => {
  assert.equal(eyesSentence(BELIEFS), 'Node 1’s view: 2 alive, 1 suspect, 1 dead. 1 of these beliefs is wrong.');
  assert.match(statusSentence(BELIEFS), /3 of 4 up, 0 of 1 down no longer thought to be up, 1 wrongly suspected$/);
});

test('a group is chosen node by node while one looks around; without one, the selected node is meant', () => {
  const view = new View();
  view.select(1);
  assert.deepEqual(view.chosen, [1]);
  view.mark(1);
  view.select(4);
  assert.deepEqual(view.chosen, [1]);
  view.mark(4);
  assert.deepEqual(view.chosen, [1, 4]);
  view.mark(1);
  assert.deepEqual(view.chosen, [4]);
  view.choose([7]);
  view.select(8);
  assert.deepEqual(view.chosen, [8]);
  view.choose([2, 3]);
  view.select(0);
  assert.deepEqual(view.chosen, []);
});

test('nodes can be told apart by the groups that their protocol names, each counted once', () => {
  const groups = [{ name: 'server', label: 'servers' }, { name: 'client', label: 'clients' }];
  const frame = { ...FRAME, group: Uint8Array.of(0, 1, 1, 1, 1, 0) };
  const coloring = /** @type {any} */ (colorsFor(frame, groups).find(({ name }) => name === 'group'));
  assert.equal(coloring, colorsFor(frame, groups).find(({ name }) => name === 'group'), 'a look stays the same from frame to frame');
  assert.deepEqual(coloring.legend(frame).map(({ label, nodes }) => [label, nodes]), [['servers', 1], ['clients', 4], ['down', 1]]);
  assert.notEqual(coloring.look(frame, 0), coloring.look(frame, 1));
  assert.equal(coloring.word(frame, 1), 'client');
  assert.equal(colorsFor(frame, []).some(({ name }) => name === 'group'), false);
});
