// What if in the middle of a lecture, on the real App: the answer does not depend on how the lecturer got there.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OPENING } from '../../../www/session/opening.js';
import { subjectOf } from '../../../www/tools/what-if/own-experiment.js';
import { app, caption, frame, open, press } from '../app/app.js';
import { until } from '../lessons/student.js';
import { EXHAUSTIVE } from '../sampling.js';
import { glue, opened, prepare } from '../what-if/ask.js';

const SEED = Number(process.env.SEED ?? 1);
const HISTORIES = EXHAUSTIVE ? 200 : 12;

const scenario = (text) => glue.parse_scenario(`gossip 8; seed 1; ${text}`);
const textOf = (selector) => document.querySelector(selector)?.textContent.replace(/\s+/g, ' ').trim();
const verbs = () => app.run.acts.map(({ verb }) => verb);

/** Opens a run, and gives each command after a pause. */
async function lecture(setup, commands, pause = 2) {
  await press('closeWhatIf');
  await open(setup);
  for (const command of commands) {
    await app.run.seek(app.run.frame.now + Math.round(pause * 1e6));
    await app.command(command, '');
  }
  app.session.pause();
  await frame(0);
}

/** Changes a setting, and chooses the answer “In general”. */
async function change(name, value) {
  if (!app.session.modes.has('what-if')) await press('whatIf');
  await press('trySetting', name, value);
  if (app.beside) await press('sideBySide', false);
  await frame(0);
}

async function answer(name, value) {
  await change(name, value);
  if (app.gate.can('revealResults')) await press('revealResults');
  await until(() => /^With /.test(caption()));
  return { verdict: caption().replace(/\s+/g, ' '), figures: textOf('.pairs'), experiment: textOf('.experiment') };
}

const EXERCISE = ['inject 1 pizza', 'kill 3', 'inject 1 sushi', 'restart 3', 'anti-entropy on'];

test('after each stage of the exercise, fanout 3 gets the same answer, whatever the pauses', async () => {
  const answers = [];
  // The last stage changes a setting.
  for (let stage = 0; stage < EXERCISE.length; stage += 1) {
    await lecture(OPENING, EXERCISE.slice(0, stage), stage % 2 === 0 ? 1.3 : 40.7);
    answers.push(await answer('fanout', '3'));
    assert.deepEqual(answers.at(-1), answers[0]);
  }
  const { verdict, experiment } = answers[0];
  assert.match(verdict, /^With fanout 3 instead of 1, the spread ends sooner, but the busiest node handles more/);
  // Each of 4 nodes sends 7 times.
  assert.match(verdict, /The total is the same: 28 messages\.$/);
  assert.equal(experiment, 'Inject an update');
});

test('after the opening has switched anti-entropy on, 50% loss misses nobody', async () => {
  await lecture(OPENING, EXERCISE.slice(0, -1));
  assert.match((await answer('loss', '50%')).verdict, /more nodes are missed/);
  await lecture(OPENING, EXERCISE);
  assert.match((await answer('loss', '50%')).verdict, /reaches everyone later\. No node is missed/);
});

test('any history with the same settings, size and last kind of action gets the same two runs', async () => {
  let state = SEED;
  const pick = (list) => {
    state = (state * 48_271) % 2_147_483_647;
    return list[state % list.length];
  };
  const ACTIONS = { 'inject 1': 'update', 'kill 2': 'crash', 'put 1': 'request', 'get 1': 'request' };
  const OTHERS = [
    'restart 2',
    'partition 1 | 2-3',
    'heal',
    'freeze 3',
    'thaw 3',
    'cut 1 > 3',
    'add-node',
    'set loss 10%',
  ];
  const SYSTEMS = { rumor: 'fanout=2', heartbeat: 'timeout=2s', swim: 'indirect=false', dynamo: 'w=3' };
  for (let index = 0; index < HISTORIES; index += 1) {
    const [protocol, own] = pick(Object.entries(SYSTEMS));
    const kept = { nodes: pick(['4', '7', '12']), ...pick([{}, { latency: '300ms' }]) };
    const actions = Object.keys(ACTIONS).filter((text) => protocol === 'dynamo' || ACTIONS[text] !== 'request');
    // Heartbeats have a fixed list of members.
    const others = OTHERS.filter((text) => protocol !== 'heartbeat' || text !== 'add-node');
    const history = Array.from({ length: pick([1, 3, 6]) }, () => pick(pick([actions, others])));
    const [name, value] = pick([own, 'loss=50%', 'latency=1s', 'nodes=20']).split('=');
    await lecture(opened(protocol, kept), history, pick([0.1, 2, 45]));
    const subject = subjectOf(app.run);

    const nodes = String(Number(kept.nodes) + history.filter((text) => text === 'add-node').length);
    const loss = history.includes('set loss 10%') ? { loss: '10%' } : {};
    const fresh = opened(protocol, { ...kept, nodes, ...loss });
    const kind = ACTIONS[history.findLast((text) => text in ACTIONS)] ?? null;
    const runsOf = async (...args) => {
      const { before, after } = await prepare(...args);
      return [before, after].map(glue.scenario_text);
    };
    assert.deepEqual(
      await runsOf(subject.setup, name, value, subject.kind),
      await runsOf(fresh, name, value, kind),
      `${protocol} with ${JSON.stringify(kept)}: ${history.join('; ')}; ${name} ${value}`,
    );
  }
});

test('for loss, the last update, crash, request or rolling restart chooses the experiment', async () => {
  const experiments = {
    'Crash a node': ['inject 1', 'kill 2', 'restart 2'],
    'Inject an update': ['kill 2', 'inject 1', 'partition 1-3 | 4-6'],
    'Start a fast rolling restart': ['inject 1', 'rolling 4-6 1 2s 1s'],
  };
  for (const [experiment, commands] of Object.entries(experiments)) {
    await lecture(scenario('protocol swim; nodes 6'), commands);
    await change('loss', '10%');
    assert.equal(textOf('.experiment'), experiment);
  }
  await lecture(scenario('protocol cassandra; nodes 6'), ['kill 2', 'put 1']);
  await change('loss', '10%');
  assert.equal(textOf('.experiment'), 'Write some keys, then read them');
});

test('each setting plays its own experiment, and the title names the setting', async () => {
  await lecture(scenario('protocol dynamo; nodes 8'), ['partition 1-4 | 5-8', 'put 1']);
  await answer('hinted-handoff', 'false');
  assert.equal(textOf('.experiment'), 'Crash 2 nodes, write, then restart them');
  assert.deepEqual([...new Set(verbs())], ['kill', 'put', 'restart']);
  await answer('r', '1');
  assert.equal(textOf('.experiment'), 'Cut off a node, then write and read on both sides');
  assert.match(textOf('#title .changes'), /read quorum 1$/);
});

test('a scenario file gets the setting’s own experiment', async () => {
  await lecture(OPENING, []);
  await app.files.handlers.scenario('gossip 8; nodes 6; at 1s inject 1; at 2s kill 3; at 9s restart 3');
  await answer('fanout', '2');
  assert.deepEqual(app.run.history.commands, ['3s inject 1 pizza']);
});

test('there are no figures before a change, and Details closes with What if', async () => {
  await lecture(OPENING, ['inject 1']);
  await press('whatIf');
  await frame();
  assert.equal(textOf('.pairs'), undefined);
  const { figures } = await answer('fanout', '3');
  await press('resultDetails');
  await frame(0);
  const times = [...document.querySelectorAll('.measure[data-measure="last-delivery"] .value')];
  assert.ok(figures.includes(times.map(({ textContent }) => textContent.replace(/\s/g, ' ')).join(' → ')), figures);
  assert.equal(times.length, 2);
  await press('closeWhatIf');
  await change('fanout', '2');
  assert.ok(document.querySelector('.what-if-details').hidden);
});

test('the workbench gets the lecturer’s run, however far a change has come', async () => {
  // The engine answers in microtasks, so each gap opens the workbench at another point of the change.
  for (const gap of [0, 3, 10, 20, 40, 80, 160]) {
    await lecture(scenario('nodes 4; set loss 10%'), ['inject 1']);
    await press('whatIf');
    const changed = app.press('trySetting', 'loss', '30%');
    for (let i = 0; i < gap; i += 1) await null;
    await press('workbench');
    await changed;
    await frame(0);
    assert.deepEqual([app.setup.knobs.loss, verbs()], ['10%', ['inject']], `${gap} microtasks later`);
    await press('workbench');
  }
});

test('while the stage waits for a typical run, it counts the runs, and the bar moves with each', async (t) => {
  await lecture(scenario('protocol swim; nodes 7'), []);
  // Each request for runs waits until the test lets it go.
  const held = [];
  const ask = app.pool.ask.bind(app.pool);
  t.mock.method(app.pool, 'ask', async (signal, name, ...args) => {
    if (name === 'measure') await new Promise((resolve) => held.push(resolve));
    return ask(signal, name, ...args);
  });
  const note = () => textOf('.measuring:not([hidden])');
  const share = () => Number(document.querySelector('#what-if-panel progress').getAttribute('value'));
  const finishRequest = async () => {
    await until(() => held.length > 0);
    held.shift()();
    await frame(0);
  };
  await change('loss', '10%');
  assert.deepEqual([note(), share()], ['Measuring the first run', 0]);
  await finishRequest();
  // That is one of 20 seeds with one of two values.
  assert.deepEqual([note(), share()], ['Measuring the first run', 1 / 40]);
  await finishRequest();
  assert.deepEqual([note(), share()], ['Measuring: 1 of 9 runs', 2 / 40]);
  while (!app.run.playing) await finishRequest();
  await frame(0);
  assert.equal(note(), undefined);
  assert.ok(share() >= 10 / 40);
  await press('closeWhatIf');
});
