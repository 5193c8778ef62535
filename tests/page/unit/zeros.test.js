// Where zero stands for another value or for no limit, the page shows what takes effect.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { amountOf } from '../../../www/engine/amount.js';
import { changedSettings } from '../../../www/session/changed-settings.js';
import { usualValues } from '../../../www/tools/lab/proposals.js';
import { pictureOf } from '../../../www/tools/lab/results.js';
import { tableOf } from '../../../www/tools/lab/table.js';
import { valuesIn } from '../../../www/tools/lab/values.js';
import { Settings } from '../../../www/tools/workbench/settings.js';
import { app, caption, frame, open } from '../app/app.js';
import { answer, glue, questionsFor, runAfter, worker } from '../what-if/lab.js';

const { protocols } = glue.catalog();
const knobOf = (protocol, name) =>
  protocols.find((one) => one.name === protocol).knobs.find((knob) => knob.name === name);

/** Returns the values that the Lab proposes for a setting of a run. */
function proposed(setup, knob) {
  const { knobs } = protocols.find(({ name }) => name === setup.protocol);
  return valuesIn(usualValues(knob, { knobs, values: setup.knobs, nodes: setup.nodes, zeros: glue.zeros(setup) }));
}

test('for every setting, the proposed values resolve to distinct settings', () => {
  for (const { name: protocol, knobs } of protocols.filter(({ name }) => name !== 'program')) {
    // The defaults, because the preset's rounds rule out some settings of the network.
    const setup = { ...runAfter({ protocol, nodes: '30' }), knobs: {} };
    for (const knob of knobs) {
      const values = proposed(setup, knob);
      const label = `${protocol}, ${knob.name}: ${values}`;
      const setups = values.map((value) => ({ ...setup, knobs: { ...setup.knobs, [knob.name]: value } }));
      const zero = glue.zeros(setup).find(({ setting }) => setting === knob.name);
      const amounts = values.map((value) => (Number.isNaN(amountOf(value)) ? value : amountOf(value)));
      assert.ok(values.length > 1 && new Set(amounts).size === values.length, label);
      assert.ok(!zero || !amounts.includes(0), label);
      // The engine caps these at the cluster's size.
      if (['contacts', 'masters'].includes(knob.name)) assert.ok(Math.max(...amounts) <= 30, label);
      for (const [i, one] of setups.entries()) {
        assert.deepEqual(
          glue.check(one).filter(({ field }) => field === knob.name),
          [],
          label,
        );
        const measures = i > 0 ? glue.question(setups[i - 1], one, knob.name).measures : [];
        assert.ok(
          measures.every(({ reason }) => reason !== 'capped'),
          label,
        );
      }
    }
  }
});

test('the proposed values lie around the one that takes effect', () => {
  const valuesFor = (name, choices = {}) =>
    proposed(runAfter({ protocol: 'swim', nodes: '16', ...choices }), knobOf('swim', name)).join(', ');
  // memberlist's ProbeInterval is 1 s in DefaultLANConfig, and 5 s in DefaultWANConfig.
  assert.equal(valuesFor('probe-interval'), '500ms, 1s, 2s');
  assert.equal(valuesFor('probe-interval', { profile: 'wan' }), '2500ms, 5s, 10s');
  assert.equal(valuesFor('probe-interval', { 'probe-interval': '4s' }), '2s, 4s, 8s');
  assert.equal(valuesFor('indirect-checks'), '1, 2, 3, 4, 5');
  assert.equal(valuesFor('contacts'), '4, 8, 16');
  assert.equal(valuesFor('packet-bytes'), '700, 1400, 2800');
});

/** Runs SWIM's question about false alarms with another varied setting. */
async function swimSweep(knob, values, fixed = {}) {
  const { falseAlarms } = await questionsFor(runAfter({ protocol: 'swim', nodes: '16' }));
  const setup = { ...falseAlarms.setup, knobs: { loss: '30%', 'tcp-fallback': 'false', ...fixed } };
  const kept = { id: 'false-alarms', unit: 'per-minute' };
  const answered = await answer({ ...falseAlarms, setup, knob, values, kept, runs: '3' });
  const view = { knob: knobOf('swim', knob), zero: answered.result.zeroIn(knob), y: '', title: '' };
  return { ...answered, picture: pictureOf(answered.reading.points, view), table: tableOf(answered.reading, view) };
}

test('a chart plots 0 indirect checks as the profile’s 3, says so, and keeps 0 in its CSV', async () => {
  const { result, picture, table, headline, method, medians } = await swimSweep('indirect-checks', '0, 1, 2', {
    detector: 'plain',
  });
  assert.ok(medians[1] > medians[2] && medians[2] > medians[0], `${medians}`);
  assert.deepEqual(
    picture.lines[0].dots.map(({ x }) => x),
    [1, 2, 3],
  );
  assert.deepEqual(picture.x.named, { at: 3, text: '3 (profile)' });
  assert.match(headline, /with indirect checks 3 \(profile\)/);
  assert.match(table.textContent, /3 \(profile\)/);
  assert.match(method, /Indirect checks: 0 stands for the profile’s value, 3\. To turn this off, set indirect=false\./);
  assert.match(await result.csv(worker), /^swim,16,0,/m);
});

test('no limit is plotted last, and a fixed zero is explained too', async () => {
  const { picture, method } = await swimSweep('capacity', '0, 8000, 16000', { 'gossip-nodes': '0' });
  assert.deepEqual(picture.x.words, ['8000', '16000', 'no limit']);
  assert.match(method, /Link capacity: 0 means no limit\./);
  assert.match(method, /Fanout: 0 stands for the profile’s value, 3\. To turn this off, set gossip=false\./);
});

test('SWIM’s chart names the probe interval of each profile that it has run', async () => {
  const { experiment, method } = await swimSweep('profile', 'lan, wan');
  assert.match(experiment, /probe interval 1–5 s \(profile\), suspicion multiplier 4–6 \(profile\)/);
  assert.doesNotMatch(method, /stands for/);
});

test('the workbench shows the value that takes effect, and explains a zero that was just set', async () => {
  await open(runAfter({ protocol: 'swim', nodes: '6' }));
  const settings = new Settings(app);
  const shown = async (wanted) => {
    // The first look asks the engine.
    assert.ok(settings.fields.length > 0);
    await frame();
    const { value, meaning } = settings.fields.find(({ name }) => name === wanted);
    return [value, meaning];
  };
  assert.deepEqual(await shown('probe-interval'), ['1s', 'Set by the profile']);
  assert.deepEqual(await shown('capacity'), ['0', 'No limit']);
  await settings.change('profile', 'wan');
  assert.deepEqual(await shown('probe-interval'), ['5s', 'Set by the profile']);
  await settings.change('indirect-checks', '1');
  assert.deepEqual(await shown('indirect-checks'), ['1', undefined]);
  await settings.change('indirect-checks', '0');
  assert.deepEqual(await shown('indirect-checks'), [
    '3',
    '0 stands for the profile’s value, 3. To turn this off, set indirect=false.',
  ]);
  assert.equal(caption(), 'Indirect checks is now 3 (profile).');
});

test('the title names what a zero stands for', async () => {
  await open(runAfter({ protocol: 'cassandra', nodes: '6', 'tcp-connect-timeout': '0s' }));
  assert.deepEqual(changedSettings(app), ['TCP connect timeout 131s (automatic)']);
});
