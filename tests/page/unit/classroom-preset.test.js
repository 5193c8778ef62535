// The engine's classroom preset gives an experiment the settings of the stage.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { presetRulesOf } from '../../../www/engine/classroom.js';
import { OPENING, openingAt, presetOf } from '../../../www/session/opening.js';
import { changeSetup, explicitSettingsOf } from '../../../www/session/setup.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const catalog = glue.catalog();
const knobsOf = (protocol) => catalog.protocols.find(({ name }) => name === protocol).knobs;
const defaultsOf = (protocol) => Object.fromEntries(knobsOf(protocol).map((knob) => [knob.name, knob.default]));
const SHAPES = catalog.topologies.map(({ name }) => name);

/** The preset as release 0.2.9 computed it. Saved runs and the manual's figures rely on these values. */
function releasedPreset(nodes, topology) {
  const stopRule = topology === 'mesh' && { stop: 'sends', k: String(Math.ceil(Math.log(nodes) + 5.5)) };
  return { latency: '700ms..900ms', ...stopRule, ...(nodes !== 4 && { clock: 'rounds' }) };
}

test('the page’s copy of the table is the catalog’s', () => {
  for (const { name, classroom } of catalog.protocols) assert.deepEqual(presetRulesOf(name), classroom, name);
});

test('the table has the released values at every size on the page, and in every shape', () => {
  for (const topology of SHAPES) {
    for (let nodes = 1; nodes <= catalog.limits.nodes_on_page[1]; nodes += 1) {
      assert.deepEqual(presetOf({ protocol: 'rumor', nodes, topology }), releasedPreset(nodes, topology));
    }
  }
});

test('the engine applies the table as the page does, on both sides of every step', () => {
  const steps = presetRulesOf('rumor').flatMap((rule) => rule.from_size.flatMap(([from]) => [from - 1 || 1, from]));
  for (const topology of SHAPES) {
    for (const nodes of steps) {
      const [{ setup }] = glue.experiment({ ...OPENING, nodes, topology, knobs: {} }, []);
      assert.deepEqual(setup.knobs, releasedPreset(nodes, topology));
    }
  }
});

const chosen = (setup, choices) =>
  changeSetup(setup, choices, knobsOf(choices.protocol ?? setup.protocol), () => false);
const explicitOf = (setup, isLocked = () => false) => explicitSettingsOf(setup, knobsOf(setup.protocol), isLocked);

/** Each run on stage, with the settings that are explicit in it. */
const STAGES = [
  [OPENING, {}],
  [openingAt(1000), {}],
  [chosen(openingAt(50), { topology: 'ring' }), {}],
  [chosen(OPENING, { k: '3', fanout: '2' }), { k: '3', fanout: '2' }],
  [chosen(OPENING, { stop: 'never' }), { stop: 'never' }],
  [chosen(openingAt(50), { latency: '3s' }), { latency: '3s' }],
  [chosen(openingAt(50), { clock: 'timers' }), { clock: 'timers' }],
  [{ ...openingAt(50), commands: ['2s set latency 3s'] }, { clock: 'rounds' }],
  [
    { ...openingAt(50), knobs: {} },
    { stop: 'never', k: '4', latency: '10ms..100ms' },
  ],
  [chosen(OPENING, { protocol: 'dynamo' }), {}],
  // A link from before the protocol declared a preset.
  [{ ...OPENING, protocol: 'dynamo', knobs: {} }, { 'retry-interval': '10s' }],
];

test('only what the preset would not give is explicit', () => {
  for (const [setup, explicit] of STAGES) assert.deepEqual(explicitOf(setup), explicit);
  assert.deepEqual(
    explicitOf(OPENING, (name) => name === 'k'),
    { stop: 'sends', k: '7' },
  );
});

test('at the stage’s size, an experiment has the stage’s settings, whatever the link locks', () => {
  for (const isLocked of [() => false, () => true, (name) => name === 'latency']) {
    for (const [stage] of STAGES) {
      const cells = glue.experiment({ ...stage, knobs: explicitOf(stage, isLocked) }, []);
      const inEffect = ({ protocol, knobs }) => ({ ...defaultsOf(protocol), ...knobs });
      assert.deepEqual(
        cells.map(({ setup }) => inEffect(setup)),
        [inEffect(stage)],
      );
    }
  }
});
