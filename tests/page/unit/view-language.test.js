// Every view keeps to the visual language, for every protocol.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MIN_TEXT_PX } from '../../../www/stage/visual-language.js';
import { everyNth } from '../sampling.js';
import { EXAMPLES } from '../views/examples.js';
import { overlaps, textBoxes } from '../views/overlaps.js';
import { PHONE, play, view, WORKBENCH } from '../views/render.js';
import { eventful, PROTOCOLS, traced } from '../views/tracing.js';

function specsOf(source) {
  const { gauges, graphs } = source.engine.reports();
  return [
    { kind: 'state' },
    { kind: 'state', nodes: [1, 2] },
    { kind: 'sequence' },
    { kind: 'sequence', why: { node: 1 } },
    ...gauges.map(({ name }) => ({ kind: 'chart', gauge: name })),
    ...graphs.map(({ name }) => ({ kind: 'topology', graph: name })),
  ];
}

function assertLanguage({ markup }, what) {
  assert.deepEqual(overlaps(markup), [], what);
  assert.ok(
    textBoxes(markup).every(({ size }) => size >= MIN_TEXT_PX),
    what,
  );
  assert.doesNotMatch(markup, /--fresh/, what);
}

for (const protocol of everyNth(3, PROTOCOLS, 1)) {
  test(`${protocol}: no text is small or covers other text, and nothing stays orange`, async () => {
    const crash = (nodes) => `protocol ${protocol}; nodes ${nodes}; seed 1; at 1s inject 1; at 2s kill 3`;
    for (const scenario of [crash(4), eventful(protocol), crash(12)]) {
      const source = traced(scenario, 24);
      for (const spec of specsOf(source)) {
        for (const canvas of [WORKBENCH, PHONE]) {
          assertLanguage(await view(source, spec, canvas), `${scenario} ${JSON.stringify(spec)} ${canvas.width}`);
        }
      }
    }
  });

  test(`${protocol}: no node or value is blue before anything is written`, async () => {
    const source = traced(`protocol ${protocol}; nodes 5`, 3);
    for (const spec of [{ kind: 'state' }, { kind: 'topology' }, { kind: 'sequence' }]) {
      assert.doesNotMatch((await view(source, spec)).markup, /fill="var\(--knows\)"/, spec.kind);
    }
  });
}

test('only a suspicion is amber, and a verdict is purple', async () => {
  const source = play('protocol heartbeat; nodes 4; seed 1; at 5s kill 3', 17);
  for (const spec of [{ kind: 'state' }, { kind: 'chart', gauge: 'detector', observer: 1, subject: 3 }]) {
    const { markup } = await view(source, spec);
    assert.match(markup, /var\(--verdict\)/);
    assert.doesNotMatch(markup, /var\(--suspect\)/);
  }
});

test('the lessons’ kinds of picture keep to it too', async () => {
  for (const [name, [scenario, seconds, spec]] of Object.entries(EXAMPLES)) {
    assertLanguage(await view(play(scenario, seconds), spec), name);
  }
});

test('an arrow says what it carries, or that it was lost', async () => {
  const source = traced('protocol mail; nodes 3; at 0s kill 3; at 1s inject 1 tea', 2);
  const { all, texts } = await view(source, { kind: 'sequence' });
  assert.deepEqual(all(/data-arrow="(\w+)"/g), ['news', 'lost']);
  assert.deepEqual(
    texts.filter((text) => text.startsWith('update')),
    ['update: “tea”', 'update (lost)'],
  );
});

test('descent between versions has open heads, and a neutral graph gives no verdict', async () => {
  const [scenario, , spec] = EXAMPLES.versions;
  const source = play(scenario, 9);
  const judged = await view(source, spec);
  assert.equal(judged.all(/data-head="(open)"/g).length, judged.data.edges.length);
  assert.match(judged.texts.join(), /siblings/);
  assert.doesNotMatch((await view(source, { ...spec, neutral: true })).markup, /siblings|--knows/);
});

test('a threshold keeps its name when badges stand at its start', async () => {
  const source = play('protocol redis; nodes 6; set node-timeout 1s; at 0s kill 3', 6);
  assert.ok((await view(source, { kind: 'chart' }, { width: 330, height: 260 })).texts.includes('timeout'));
});

test('two verdicts at almost the same time are both visible on a chart', async () => {
  const { markup } = await view(
    play('protocol redis; nodes 6; seed 1; at 6s kill 3', 36),
    { kind: 'chart' },
    { width: 330, height: 260 },
  );
  const [first, second] = textBoxes(markup).filter(({ text }) => text === '?' || text === '!');
  assert.ok(Math.max(Math.abs(first.x - second.x), Math.abs(first.y - second.y)) >= 27);
});
