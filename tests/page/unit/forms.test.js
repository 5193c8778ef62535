// The workbench's and What if's fields on the real App: what a field shows is in force, waits, or is refused.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { settingsAt } from '../../../www/engine/acts.js';
import { isSameValue } from '../../../www/engine/amount.js';
import { candidatesFor } from '../../../www/tools/title/choices.js';
import { Settings } from '../../../www/tools/workbench/settings.js';
import { readSetting } from '../../../www/ui/typed-value.js';
import { words } from '../../../www/words/words.js';
import { app, frame, open, press } from '../app/app.js';
import { choose, click, type, until } from '../app/hand.js';
import { loadEngine } from '../lessons/engine.js';
import { Random } from '../random-play/random.js';

const glue = await loadEngine();
const one = (selector) => document.querySelector(selector);
const all = (selector) => [...document.querySelectorAll(selector)];
const field = (name) => one(`#set-${name}`);
const deck = (action) => one(`#deck [data-action=${action}]`);
const waits = (name) => field(name).closest('.field').querySelector('[data-action=applySettings], .hint') !== null;
const problemOf = (name) => one(`#set-${name}-problem`).textContent;

async function openWorkbench(text) {
  await press('closeWhatIf');
  await open(glue.parse_scenario(`gossip 8; seed 1; ${text}`));
  if (!app.session.modes.has('workbench')) await app.press('workbench');
  await frame(0);
}

/** Returns a setting's value in the run on screen. */
function inForce(name) {
  const { setup, run, protocol } = app;
  const values = { nodes: run.shown.nodes, seed: setup.seed, ...setup.knobs, ...settingsAt(run.acts) };
  return String(values[name] ?? protocol.knobs.find((knob) => knob.name === name).default);
}

test('New run and Inject use what was typed before them', async () => {
  await openWorkbench('nodes 4');
  type(field('nodes'), '20');
  await click(deck('newRun'));
  assert.equal(app.run.shown.nodes, 20);
  type(field('loss'), '100%');
  await click(deck('inject'));
  await until(() => app.run.acts.some(({ verb }) => verb === 'inject'));
  assert.deepEqual(
    app.run.acts.map(({ verb }) => verb),
    ['set', 'inject'],
  );
  assert.equal(inForce('loss'), '100%');
});

test('a click on a node comes after the run that the typed value starts', async () => {
  await openWorkbench('nodes 4');
  type(field('nodes'), '6');
  await click(one('.handle[data-node="2"]'));
  assert.deepEqual([app.run.shown.nodes, app.run.acts.map(({ text }) => text)], [6, ['kill 2']]);
});

test('+ steps from the typed value', async () => {
  await openWorkbench('nodes 4');
  type(field('loss'), '50');
  await click(field('loss').nextElementSibling);
  assert.equal(inForce('loss'), '55%');
});

test('a click gives the keys back from a field or a menu, but selecting text does not', async () => {
  await openWorkbench('nodes 6');
  for (const name of ['loss', 'topology']) {
    field(name).focus();
    await click(deck('kill'));
    assert.ok(document.activeElement !== field(name), name);
  }
  type(field('loss'), '3');
  field('loss').parentElement.click();
  assert.ok(document.activeElement === field('loss'));
  await click(deck('play'));
});

test('an invalid value stops New run, but not playback or Undo, and a valid one beside it says that it waits', async () => {
  await openWorkbench('nodes 6');
  await click(deck('kill'));
  type(field('seed'), '5');
  await click(deck('play'));
  const wasPlaying = app.run.playing;
  type(field('nodes'), 'many');
  await click(deck('play'));
  assert.equal(app.run.playing, !wasPlaying);
  assert.match(problemOf('nodes'), /from 1 to/);
  assert.ok(field('seed').closest('.field').textContent.includes(words.settings.waits));
  await click(deck('newRun'));
  assert.equal(app.run.acts.length, 1);
  await click(one('[data-action=undo]'));
  assert.equal(app.run.acts.length, 0);
});

test('a waiting value still says so when Undo leaves the run untouched', async () => {
  await openWorkbench('nodes 6');
  await click(deck('kill'));
  type(field('nodes'), '9');
  await click(one('[data-action=undo]'));
  assert.deepEqual([app.run.acts.length, app.run.shown.nodes, waits('nodes')], [0, 6, true]);
});

test('Nodes counts an added node, and New run keeps it', async () => {
  await openWorkbench('protocol swim; nodes 6');
  await press('addNode');
  await frame();
  assert.deepEqual([field('nodes').value, waits('nodes')], ['7', false]);
  await click(deck('newRun'));
  assert.equal(Number(app.setup.nodes), 7);
  await press('addNode');
  await frame();
  type(field('nodes'), '7');
  await click(deck('play'));
  assert.ok(waits('nodes'), 'the size at the start is a change');
});

test('a system that takes no topology falls back to the mesh', async () => {
  for (const [topology, waiting] of [
    ['mesh', 'grid'],
    ['ring', 'ring'],
  ]) {
    await openWorkbench(`nodes 9; topology ${topology}; at 0s inject 1`);
    await choose(field('topology'), waiting);
    await choose(field('protocol'), 'redis');
    assert.equal(problemOf('topology'), '');
    await click(one('[data-action=applySettings]'));
    assert.deepEqual([app.setup.protocol, app.setup.topology], ['redis', 'mesh']);
  }
});

test('waiting changes can be stored, and wait again', async () => {
  await openWorkbench('nodes 20; at 0s inject 1');
  const before = new Settings(app);
  await before.change('nodes', '12');
  const after = new Settings(app);
  await after.restore({ ...JSON.parse(JSON.stringify(before.waiting)), retired: '1' });
  const { value, needsNewRun } = after.fields.find(({ name }) => name === 'nodes');
  assert.deepEqual([value, needsNewRun, app.run.shown.nodes], ['12', true, 20]);
  assert.ok(await after.submit());
  assert.equal(app.run.shown.nodes, 12);
});

test('the log’s controls show its filter after another tab', async () => {
  await openWorkbench('nodes 4; at 0s inject 1');
  await click(one('#views-tab-log'));
  await choose(one('.sieve select'), 'yours');
  type(one('.sieve input'), 'node 9');
  await click(one('#views-tab-costs'));
  await click(one('#views-tab-log'));
  assert.equal(one('.sieve input').value, 'node 9');
  assert.equal(all('.sieve option').find(({ selected }) => selected).value, 'yours');
  await click(one('#views-tab-cluster'));
});

test('a choice in the title’s menu can come with a typed size', async () => {
  await openWorkbench('nodes 4');
  for (const choice of [{ protocol: 'swim' }, { topology: 'ring' }, { reset: true }]) {
    const [{ nodes, protocol, topology }] = candidatesFor(
      app.setup,
      { ...choice, nodes: '9' },
      app.catalog,
      () => false,
    );
    assert.deepEqual([nodes, protocol, topology], ['9', choice.protocol ?? 'rumor', choice.topology ?? 'mesh']);
  }
});

test('a system in the title’s menu starts with the size that was typed there', async () => {
  await openWorkbench('nodes 4');
  await app.press('title');
  type(one('.title-menu input'), '9');
  await click(all('.title-menu button').find(({ textContent }) => textContent.trim().startsWith('SWIM')));
  assert.deepEqual([app.setup.protocol, app.run.shown.nodes], ['swim', 9]);
});

test('a reload keeps a setting that waits', async () => {
  await openWorkbench('nodes 20; at 0s inject 1');
  type(field('nodes'), '12');
  await click(deck('play'));
  const stored = JSON.stringify(Object.assign({}, ...app.parts.map(({ remember }) => remember?.())));
  await openWorkbench('nodes 20; at 0s inject 1');
  for (const { recall } of app.parts) recall?.(JSON.parse(stored));
  await frame(0);
  assert.deepEqual([field('nodes').value, waits('nodes'), app.run.shown.nodes], ['12', true, 20]);
});

test('a setting that waits outlasts What if', async () => {
  await openWorkbench('nodes 8; at 0s inject 1');
  type(field('nodes'), '12');
  await click(deck('play'));
  await press('whatIf');
  await press('trySetting', 'loss', '10%');
  await press('closeWhatIf');
  await until(() => field('nodes'));
  assert.deepEqual([field('nodes').value, waits('nodes'), app.run.shown.nodes], ['12', true, 8]);
});

test('Keep takes a value that was only typed, and none while the field’s is refused', async () => {
  await openWorkbench('nodes 6; at 0s inject 1');
  await press('whatIf');
  await until(() => one('#what-if-loss'));
  const keep = async (text) => {
    type(one('#what-if-loss'), text);
    await frame(0);
    assert.equal(one('[data-action=keepSetting]').disabled, false);
    await click(one('[data-action=keepSetting]'));
  };
  await keep('20');
  await until(() => app.session.keptSetting === 'loss');
  assert.equal(inForce('loss'), '20%');
  await press('whatIf');
  await press('trySetting', 'loss', '30%');
  await frame(0);
  await keep('150');
  assert.ok(one('[data-action=keepSetting]').disabled && one('#what-if .note').textContent.trim());
  assert.ok(app.navigation.experiment.isOpen);
});

test('New run with a refused value shows its field among the main settings', async () => {
  await openWorkbench('nodes 6; at 0s inject 1');
  type(field('loss'), '150');
  await click(deck('newRun'));
  await frame(0);
  assert.ok(field('loss').closest('.overview') && problemOf('loss'));
});

test('a button in What if acts on the typed value', async () => {
  await openWorkbench('nodes 6; at 0s inject 1');
  await press('whatIf');
  await until(() => one('#what-if-loss'));
  type(one('#what-if-loss'), '30');
  await click(one('#what-if-loss').nextElementSibling);
  await until(() => !one('#what-if [data-action=keepSetting]').disabled);
  type(one('#what-if-loss'), '40');
  await click(one('#what-if [data-action=keepSetting]'));
  await until(() => !app.session.modes.has('experiment'));
  assert.ok(isSameValue(inForce('loss'), '40%'), inForce('loss'));
});

/** Texts for each kind of setting. Some are out of a setting's range, which the engine then says. */
const TEXTS = {
  int: ['2', '3', '7', '9'],
  number: ['2', '3.5'],
  share: ['10', '35%'],
  duration: ['300 ms', '2s', '7 s'],
  latency: ['20 ms', '5–50 ms'],
};
const INVALID = ['soon', '-1', '1.000,0,0'];
const BUTTONS = ['#deck [data-action=play]', '#deck [data-action=newRun]', '.handle[data-node="1"]', '#views-tab-log'];

test('whatever is typed is in force, waits or is refused', async () => {
  const random = new Random(177);
  const outcomes = { inForce: 0, waits: 0, refused: 0 };
  const tried = new Set();
  await openWorkbench('nodes 6');
  await click(one('.switch-settings'));
  for (const { name: protocol, knobs } of app.catalog.protocols.filter(({ name }) => name !== 'program')) {
    await openWorkbench(`protocol ${protocol}; nodes 6`);
    const names = all('#side [type=text]:not([disabled])').map(({ id }) => id.replace('set-', ''));
    assert.ok(names.length > 4, protocol);
    // Most systems share the network's fields.
    for (const name of names.filter((one) => !tried.has(one))) {
      tried.add(name);
      await openWorkbench(`protocol ${protocol}; nodes 6; ${random.chance(50) ? 'at 0s kill 2' : ''}`);
      const { kind = 'int' } = knobs.find((knob) => knob.name === name) ?? {};
      const text = random.pick(random.chance(80) ? (TEXTS[kind] ?? INVALID) : INVALID);
      const button = random.pick(BUTTONS);
      const step = `${protocol}: ${text} in ${name}, then ${button}`;
      const { value } = readSetting(text, kind, inForce(name));
      type(field(name), text);
      await click(one(button));
      assert.ok(document.activeElement !== field(name), step);
      const isInForce = isSameValue(inForce(name), value);
      assert.ok(isInForce || waits(name) || problemOf(name), step);
      if (button.includes('newRun')) assert.ok(!waits(name), step);
      outcomes[isInForce ? 'inForce' : waits(name) ? 'waits' : 'refused'] += 1;
    }
  }
  for (const [outcome, count] of Object.entries(outcomes)) assert.ok(count > 0, `${outcome}: ${count}`);
});
