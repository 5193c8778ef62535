// What the State, Chart and Topology views draw is what the engine holds.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KNOWS, LOOKS } from '../../../www/stage/colors.js';
import { stepped } from '../../../www/tools/workbench/values.js';
import { parseNodes } from '../../../www/views/focus.js';
import { VIEW_KINDS } from '../../../www/views/kinds.js';
import { layOut } from '../../../www/views/topology/graph-layout.js';
import { withLinkToggled } from '../../../www/views/topology/link-editor.js';
import { EXAMPLES } from '../views/examples.js';
import { glue, PHONE, PROJECTOR, play, view, WORKBENCH } from '../views/render.js';

async function example(name, canvas) {
  const [scenario, seconds, spec] = EXAMPLES[name];
  const source = play(scenario, seconds);
  return { ...source, ...(await view(source, spec, canvas)) };
}

function assertLegible({ markup, all, title, description, height }, what) {
  assert.doesNotMatch(`${markup} ${description} ${height}`, /NaN|undefined|Infinity|\[object/, what);
  assert.ok(title && description, what);
  assert.ok(Math.min(...all(/font-size="([\d.]+)"/g)) >= 20, what);
}

for (const { name, deeds } of glue.catalog().protocols) {
  test(`every view of ${name} is legible, before and after a write and a crash`, async () => {
    const put = deeds.some((deed) => deed.name === 'put') ? '; at 1s put 1 item tea' : '';
    for (const seconds of [0, 25]) {
      const source = play(`protocol ${name}; nodes 6; seed 1; at 1s inject 1${put}; at 2s kill 3`, seconds);
      const { gauges, graphs } = source.engine.reports();
      const specs = [
        ...[undefined, [1], [1, 3]].map((nodes) => ({ kind: 'state', nodes })),
        ...gauges.map((gauge) => ({ kind: 'chart', gauge: gauge.name })),
        ...graphs.map((graph) => ({ kind: 'topology', graph: graph.name })),
      ];
      for (const spec of specs) {
        for (const canvas of [WORKBENCH, PHONE]) assertLegible(await view(source, spec, canvas), JSON.stringify(spec));
      }
    }
  });
}

test('each kind of picture fits a projector without scrolling', async () => {
  for (const name of Object.keys(EXAMPLES)) {
    const drawing = await example(name);
    assertLegible(drawing, name);
    assert.ok(drawing.height <= PROJECTOR.height + 1, `${name}: ${drawing.height}`);
  }
});

test('State shows the value that each node holds, and marks the stale one', async () => {
  const source = play('protocol mail; nodes 3; at 0s inject 1 tea; at 1s partition 1-2 | 3; at 2s inject 1 pie', 5);
  for (const node of [1, 2, 3]) {
    const { texts, all } = await view(source, { kind: 'state', nodes: [node] });
    const [{ says, version }] = source.engine.inspect(node).known;
    assert.ok(texts.some((text) => text.endsWith(says)) && texts.includes(`v${version}`), String(texts));
    assert.equal(all(/data-status="(\w+)"/g)[0], node === 3 ? 'stale' : 'current');
  }
});

test('State finds the crashed node of a large cluster, and keeps the verdict on a short card', async () => {
  const source = play('protocol swim; nodes 200; seed 1; at 0s kill 150', 25);
  const { all, texts } = await view(source, { kind: 'state' }, WORKBENCH);
  assert.deepEqual(all(/data-node="(\d+)" data-truth="crashed"/g), ['150']);
  assert.equal(source.run.shown.dead[149], 199);
  assert.equal(texts.filter((text) => text === 'dead').length, 3);
});

test('State draws a message to a crashed node as not delivered', async () => {
  const source = play('protocol mail; nodes 2; at 0s kill 2; at 1s inject 1 pie', 2);
  assert.equal(source.run.shown.undeliverable, 1);
  assert.deepEqual((await view(source, { kind: 'state' })).all(/data-outcome="(\w+)"/g), ['lost']);
});

test('a merge reads had, received, result', async () => {
  const { texts } = await example('merge');
  assert.match(texts.join(' '), /2 had A C received A B union A B C .*\{A, B, C\}/);
});

test('a merged counter shows the maximum count per writer, and their sum', async () => {
  const writes = 'at 0s partition 1 | 2; at 0s inject 1; at 1s inject 2; at 2s inject 2; at 3s heal';
  const source = play(`protocol anti-entropy; nodes 2; set merge counter; set mode push; ${writes}`, 5);
  const spec = { kind: 'state', nodes: [1, 2], keys: ['update:1:0', 'update:2:0'], merge: 'keeps', since: 3e6 };
  assert.match(
    (await view(source, spec)).texts.join(' '),
    /had n1: 1 n2: 0 received n1: 0 n2: 2 keeps n1: 1 n2: 2.*1 \+ 2 = 3/,
  );
});

test('a counter that has received nothing keeps its zero count', async () => {
  const writes = 'at 0s cut 1 > 2; at 0s inject 1; at 0s inject 2';
  const source = play(`protocol anti-entropy; nodes 2; set merge counter; set mode push; ${writes}`, 3);
  const spec = { kind: 'state', nodes: [1, 2], keys: ['update:1:0', 'update:2:0'], merge: 'keeps', since: 1 };
  assert.match((await view(source, spec)).texts.join(' '), /had n1: 0 n2: 1 has n1: 0 n2: 1/);
});

test('a node that left does not look like one that crashed', () => {
  const { shown } = play('protocol swim; nodes 5; at 1s leave 2; at 1s kill 3', 20).run;
  assert.equal(KNOWS.look(shown, 1, shown.now), LOOKS.left);
  assert.equal(KNOWS.look(shown, 2, shown.now), LOOKS.down);
});

test('a node that left keeps its look after the others forget it, until it runs again', () => {
  const script = 'protocol swim; nodes 6; seed 2; at 1s leave 3; at 2s isolate 1; at 200s restart 3; at 201s kill 3';
  const [forgotten, crashed] = [199, 300].map((seconds) => play(script, seconds).run.shown);
  assert.equal(forgotten.left[2], 0);
  assert.equal(KNOWS.look(forgotten, 2, forgotten.now), LOOKS.left);
  assert.equal(KNOWS.look(crashed, 2, crashed.now), LOOKS.down);
});

test('Chart marks the verdict when the engine reached it, on the threshold', async () => {
  const { engine, all } = await example('phi');
  const [zero, ten] = all(/<text x="([\d.]+)"[^>]*>1?0 s</g).map(Number);
  const [x] = all(/d="M([\d.]+) [\d.]+V[^>]*>\s*<g data-badge="dead"/g);
  const [y] = all(/d="M[\d.]+ ([\d.]+)V[^>]*>\s*<g data-badge="dead"/g);
  const [threshold] = all(/d="M[\d.]+ ([\d.]+)h[^>]*stroke-dasharray="9 9"/g);
  // The detector checks once a second, so φ has passed the threshold by up to a second's growth.
  assert.ok(threshold - y >= 0 && threshold - y < 15, `${y} ${threshold}`);
  const beliefAt = (offset) => {
    engine.seek(Math.round(((x - zero) / (ten - zero)) * 10e6) + offset);
    return engine.beliefs(Uint32Array.of(1), Uint32Array.of(3))[0];
  };
  assert.deepEqual([beliefAt(-1000), beliefAt(1000)], [1, 3]);
});

test('charts of one gauge share their scale', async () => {
  const spec = { kind: 'chart', gauge: 'informed' };
  const [small, large] = [10, 100].map((nodes) => play(`protocol rumor; nodes ${nodes}; at 0s inject 1`, 20));
  const peers = [(await view(large, spec)).data];
  assert.ok(!(await view(small, spec)).texts.includes('100'));
  assert.ok((await view(small, spec, { ...PROJECTOR, peers })).texts.includes('100'));
});

const linksOf = ({ engine }) =>
  engine.tables().flatMap(({ node, neighbours }) => neighbours.filter((to) => to > node).map((to) => `${node} ${to}`));

test('Topology draws exactly the links of the engine, and an edit changes exactly one', async () => {
  const layouts = new Set();
  for (const topology of ['mesh', 'line', 'star', 'grid', 'tree', 'random 2']) {
    const source = play(`protocol rumor; nodes 9; topology ${topology}`, 0);
    const { all, data } = await view(source, { kind: 'topology' });
    const links = linksOf(source);
    assert.deepEqual(all(/data-edge="([^"]+)"/g).sort(), links.sort());
    layouts.add(JSON.stringify([...layOut(data, 700, 400).centers]));
    const edited = linksOf(play(`protocol rumor; nodes 9; topology ${withLinkToggled(data, 3, 2).topology}`, 0));
    const expected = links.includes('2 3') ? links.filter((link) => link !== '2 3') : [...links, '2 3'];
    assert.deepEqual(edited.sort(), expected.sort());
  }
  assert.equal(layouts.size, 6);
});

test('every node that can be linked has a visible number', async () => {
  for (const topology of ['mesh', 'ring', 'line', 'star', 'grid', 'cube', 'tree', 'random 4']) {
    const source = play(`protocol rumor; nodes 30; topology ${topology}`, 0);
    const { texts } = await view(source, { kind: 'topology', title: '' }, WORKBENCH);
    assert.equal(texts.filter((text) => /^\d+$/.test(text)).length, 30, topology);
  }
});

test('Merkle trees show every hash that was compared, on a phone too', async () => {
  for (const canvas of [PROJECTOR, PHONE]) {
    const { data, texts } = await example('merkle', canvas);
    const compared = data.vertices.filter(({ status }) => status !== 'missing');
    assert.equal(compared.length, 14);
    for (const { label } of compared) assert.ok(texts.includes(label), label);
  }
});

test('the ring shows the hint, the versions their clocks, and the tree its graft', async () => {
  assert.match((await example('ring')).texts.join(' '), /Hint for node 3 pizza soup/);
  assert.match((await example('versions')).texts.join(' '), /pizza salad tea \[n2: 3, n4: 1\]/);
  assert.match((await example('graft')).description, /12 → 3 \(GRAFT\)/);
});

test('replaced versions are marked, hashes have a legend, and byte counts can be left out', async () => {
  assert.equal((await example('versions', PROJECTOR)).texts.filter((text) => text === 'replaced').length, 3);
  const [scenario, seconds, spec] = EXAMPLES.merkle;
  assert.match((await example('merkle')).texts.join(' '), /not compared.*bytes/);
  assert.doesNotMatch((await view(play(scenario, seconds), { ...spec, bars: false })).texts.join(' '), /bytes/);
});

test('leaves list their entries, and only the new one is marked', async () => {
  const knobs = 'set compare merkle; set merkle-fanout 2; set merkle-depth 3; set keys 20';
  const source = play(`protocol anti-entropy; nodes 2; ${knobs}; at 0s inject 1 pizza; at 5s inject 1 sushi`, 5.001);
  const { data, texts } = await view(source, { kind: 'topology', graph: 'merkle', since: 4e6 }, PROJECTOR);
  assert.deepEqual(texts.filter((text) => /pizza|sushi/.test(text)).sort(), ['pizza', 'pizza', 'sushi']);
  const marked = data.vertices.flatMap(({ card }) => card?.rows ?? []).filter(({ status }) => status === 'new');
  assert.deepEqual(
    marked.map(({ items }) => items[0].text),
    ['sushi'],
  );
});

test('siblings that the counters cannot explain are still named', async () => {
  const split = 'at 1s partition 1-3 | 4-8; at 1s put 2 item salad; at 7s put 4 item tea; at 8s put 4 item rice';
  for (const writes of [`${split}; at 13s heal`, 'at 0s put 2 item salad']) {
    const source = play(`protocol dynamo; nodes 8; seed 3995; set tokens 1; at 0s put 2 item pizza; ${writes}`, 50);
    const drawn = (await view(source, { kind: 'topology', graph: 'versions' }, PROJECTOR)).texts.join(' ');
    assert.match(drawn, /siblings/, writes);
    assert.doesNotMatch(drawn, /n\d: \d (<|>|&lt;|&gt;)/, writes);
  }
});

test('siblings are compared counter by counter, and a merge shows where its counters come from', async () => {
  const writes = 'at 0s put 2 item pizza; at 1s partition 1-3 | 4-8; at 1s put 2 item salad; at 7s put 4 item tea';
  const scenario = `protocol dynamo; nodes 8; seed 3995; set tokens 1; ${writes}; at 13s heal; at 44s put 2 item tea`;
  const drawn = async (seconds, options) =>
    (await view(play(scenario, seconds), { kind: 'topology', graph: 'versions', ...options }, PROJECTOR)).texts.join(
      ' ',
    );
  assert.match(await drawn(0.9, { clocks: [2, 4] }), /\[n2: 1, n4: 0\]/);
  assert.match(await drawn(43), /n2: 2 (>|&gt;) 1 n4: 0 (<|&lt;) 1/);
  assert.match(await drawn(46), /n2: max\(2, 1\) \+ 1 = 3 n4: max\(0, 1\) = 1/);
});

test('a Merkle root can be written as the hash of its children', async () => {
  const [scenario, seconds, spec] = EXAMPLES.merkle;
  const { texts } = await view(play(scenario, seconds), { ...spec, formula: true }, PROJECTOR);
  const [, left, right] = /= hash\((\w+), (\w+)\)/.exec(texts.join(' '));
  assert.ok(texts.includes(left) && texts.includes(right));
});

test('a hash ring explains the styles of its copies', async () => {
  const [scenario, seconds, spec] = EXAMPLES.ring;
  const { texts } = await view(play(scenario, seconds), spec, PROJECTOR);
  assert.match(texts.join(' '), /just changed stale/);
});

test('a list of nodes is read whole or refused', () => {
  assert.deepEqual(parseNodes(' 5, 1 – 3 2', 6, 4), [5, 1, 2, 3]);
  for (const text of ['0', '7', '3-1', '1.5', 'x', '1-', '1-5']) assert.equal(parseNodes(text, 6, 4), null, text);
});

test('a stepper stays within its range', () => {
  const share = (value, direction) => stepped({ value, kind: 'share', range: [0, 1] }, direction);
  assert.deepEqual([share('0', -1), share('0.1', 1), share('98%', 1), share('x', 1)], [null, '15%', '100%', null]);
});

test('the State tab says when it shows only some nodes', async () => {
  const spec = { kind: 'state', ...VIEW_KINDS.state.tab.spec({}), title: '' };
  const noteAt = async (nodes) => {
    const { texts } = await view(play(`protocol swim; nodes ${nodes}; at 1s kill 3`, 5), spec);
    return texts.find((text) => text.startsWith('Showing'));
  };
  assert.equal(await noteAt(7), 'Showing 4 of 7 nodes');
  assert.equal(await noteAt(4), undefined);
});

test('the State tab shows all of six nodes whole, and full cards for those in focus', async () => {
  const spec = (choices) => ({ kind: 'state', ...VIEW_KINDS.state.tab.spec(choices), title: '' });
  const canvas = { width: 670, height: 370 };
  for (const protocol of ['swim', 'heartbeat', 'cassandra']) {
    const source = play(`protocol ${protocol}; nodes 6; at 1s kill 3`, 40);
    const { all, texts, height } = await view(source, spec({}), canvas);
    assert.deepEqual(all(/data-node="(\d)"/g), ['1', '2', '3', '4', '5', '6'], protocol);
    assert.equal(texts.filter((text) => text === '5 nodes').length, 5, protocol);
    assert.doesNotMatch(texts.join(), /more|Showing/, protocol);
    assert.ok(height <= canvas.height, `${protocol}: ${height}`);
  }
  const { description } = await view(play('protocol swim; nodes 6', 5), spec({ nodes: [2] }), canvas);
  assert.match(description, /node 6: alive.*Incarnation/);
});
