// Nodes keep the names of an edge list, and show them as text where there is room.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodeNamesOf } from '../../../www/engine/node-names.js';
import { changeSetup } from '../../../www/session/setup.js';
import { distanceTo, overlaps } from '../../../www/stage/layout/boxes.js';
import { forceLayout } from '../../../www/stage/layout/shaped.js';
import { glue, view } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

await forceLayout.load();

const TREES =
  'Alder Birch Cedar Dogwood Elm Fir Ginkgo Hazel Ironwood Juniper Kapok Larch Maple Nutmeg Oak Pine Quince Rowan';

/** Returns the setup of a line of nodes with these names. */
function lineOf(names) {
  const rows = names.slice(1).map((name, i) => `"${names[i]}","${name}"\n`);
  const { nodes, named_topology: topology } = glue.readEdgeList(`source,target\n${rows.join('')}`);
  return { protocol: 'rumor', nodes, seed: 1, topology, knobs: {}, commands: [] };
}

function paint(setup, size) {
  const engine = new glue.Workshop(setup);
  engine.seek(2e6);
  const { scene, texts } = stageOf(engine, size, { asks: true, countsAside: size === STAGES.lesson })();
  return { engine, scene, labels: texts.filter(({ text }) => !/^\d+$/.test(text)) };
}

test('each name stands nearest to its own node, and covers nothing', () => {
  const crowd = Array.from({ length: 60 }, (_, i) => `Person ${i + 1}`);
  for (const [names, size, least] of [
    [TREES.split(' '), STAGES.lesson, 18],
    [TREES.split(' '), STAGES.phone, 12],
    [crowd, STAGES.lesson, 10],
  ]) {
    const { scene, labels } = paint(lineOf(names), size);
    const { x, y, radius } = scene.layout;
    const shown = labels.filter(({ text }) => names.includes(text));
    assert.ok(shown.length >= least, `${shown.length} of ${names.length}`);
    for (const label of shown) {
      const distances = Array.from(x, (_, i) => distanceTo(label, x[i], y[i]));
      assert.equal(names[distances.indexOf(Math.min(...distances))], label.text);
      assert.ok(Math.min(...distances) > radius && label.size >= size.letters, label.text);
      assert.ok(label.x >= label.width / 2 && label.x + label.width / 2 <= size.width, label.text);
      assert.ok(!labels.some((other) => other !== label && overlaps(label, other)), label.text);
    }
  }
});

test('names stay text on the stage and in the Topology view', async () => {
  const setup = lineOf(['<b>Bo</b>', 'names', '\u202eשלום\u001b', 'Long '.repeat(400), '50% #1; Jr.']);
  const names = nodeNamesOf(setup.topology);
  assert.deepEqual(names, ['<b>Bo</b>', 'names', 'שלום', `${'Long '.repeat(40)}…`, '50% #1; Jr.']);
  const { engine, scene, labels } = paint(setup, STAGES.lesson);
  assert.ok(labels.some(({ text }) => text === '<b>Bo</b>'));
  assert.ok(labels.some(({ text }) => /^Long [Long ]{5,20}…$/.test(text)));
  const client = { ask: async (name, query) => engine[name](query) };
  const { texts } = await view({ client, run: scene.run }, { kind: 'topology' });
  assert.ok(texts.includes('&lt;b>Bo&lt;/b>') && texts.includes('שלום'));
});

test('names survive saving, another setting and an added node, but not another size or shape', () => {
  const names = ['Ann', 'Bob Jr.', 'Cy'];
  const setup = { ...lineOf(names), commands: ['1s add-node via 2'] };
  const { engine, scene, labels } = paint(setup, STAGES.lesson);
  assert.equal(scene.layout.count, 4);
  assert.ok(names.every((name) => labels.some(({ text }) => text === name)));
  assert.deepEqual(nodeNamesOf(glue.parse_scenario(glue.scenario_text(engine.setup())).topology), names);
  const namesAfter = (choices) =>
    nodeNamesOf(changeSetup(setup, choices, engine.protocol().knobs, () => false).topology);
  assert.deepEqual(namesAfter({ fanout: '2', nodes: '3' }), names);
  assert.deepEqual(namesAfter({ nodes: '4' }), []);
  assert.deepEqual(namesAfter({ topology: 'ring' }), []);
});
