// What if in the middle of a lecture, on the real App: what it answers, and what it leaves behind.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NODE } from '../../../www/engine/frame.js';
import { COURSE } from '../../../www/lessons/course.js';
import { OPENING } from '../../../www/session/opening.js';
import { app, caption, frame, open, press } from '../app/app.js';
import { loadEngine } from '../lessons/engine.js';
import { openStep, until } from '../lessons/student.js';

const glue = await loadEngine();
const scenario = (text) => glue.parse_scenario(`gossip 8; seed 1; ${text}`);
const textOf = (selector) => document.querySelector(selector)?.textContent.replace(/\s+/g, ' ').trim();
const isOpen = () => !document.getElementById('what-if').hidden;
const verbs = () => app.run.acts.map(({ verb }) => verb);

/** Opens a run, and gives each command after a pause. */
async function lecture(setup, commands, pause = 2) {
  await press('closeWhatIf', { keepsRun: true });
  await open(setup);
  for (const command of commands) {
    await app.run.seek(app.run.frame.now + Math.round(pause * 1e6));
    await app.command(command, '');
  }
  app.session.pause();
  await frame(0);
}

async function change(name, value) {
  if (!app.session.modes.has('what-if')) await press('whatIf');
  await press('trySetting', name, value);
  await frame(0);
}

async function answer(name, value) {
  await change(name, value);
  if (app.gate.can('revealResults')) await press('revealResults');
  await until(() => /^With /.test(caption()));
  return { verdict: caption().replace(/\s+/g, ' '), figures: textOf('.pairs'), experiment: textOf('.experiment') };
}

const standing = () => ({
  commands: app.run.history.commands,
  knobs: app.setup.knobs,
  now: app.run.shown.now,
  isPlaying: app.run.playing,
});

const EXERCISE = ['inject 1 pizza', 'kill 3', 'inject 1 sushi', 'restart 3', 'anti-entropy on'];

test('after each stage of the exercise, fanout 3 is sooner and sends no fewer messages, whatever the pauses', async () => {
  const experiments = [];
  for (let stage = 1; stage <= EXERCISE.length; stage += 1) {
    const answers = [];
    for (const pause of [1.3, 40.7]) {
      await lecture(OPENING, EXERCISE.slice(0, stage), pause);
      answers.push(await answer('fanout', '3'));
    }
    assert.deepEqual(answers[0], answers[1]);
    assert.match(answers[0].verdict, /^With fanout 3 instead of 1, the (spread ends|update reaches everyone) sooner/);
    assert.doesNotMatch(answers[0].verdict, /fewer messages|cannot show/);
    experiments.push(answers[0].experiment);
  }
  const withDeadNode = 'One update, with node 3 down';
  const fresh = 'One update, in a fresh cluster';
  assert.deepEqual(experiments, [fresh, withDeadNode, withDeadNode, fresh, fresh]);
});

test('under the send limit, a node pushes as often with either fanout, as the answer says', async () => {
  await lecture(OPENING, EXERCISE);
  const { verdict } = await answer('fanout', '3');
  assert.match(verdict, /Each node still stops after 7 sends; they only go out sooner\.$/);
  const push = app.protocol.messages.findIndex(({ name }) => name === 'push');
  for (let seed = 1; seed <= 20; seed += 1) {
    for (const fanout of ['1', '3']) {
      const engine = new glue.Workshop({ ...app.done, seed, knobs: { ...app.setup.knobs, fanout } });
      const pushes = new Set();
      for (let us = 0; us <= 30e6; us += 0.5e6) {
        engine.advance(us, Infinity);
        const { kind, from, to, sent_at: sentAt } = engine.frame(us);
        for (const i of kind.keys()) if (kind[i] === push) pushes.add(`${from[i]} ${to[i]} ${sentAt[i]}`);
      }
      const { state } = engine.frame(30e6);
      engine.free();
      const sends = [1, 2, 3, 4].map((node) => [...pushes].filter((one) => one.startsWith(`${node} `)).length);
      // A node that anti-entropy reaches first does not spread the update.
      const expected = Array.from(state, (bits) => (bits & NODE.REPAIRED ? 0 : 7));
      assert.deepEqual(sends, expected, `fanout ${fanout}, seed ${seed}`);
    }
  }
});

test('during a partition, loss is not credited with fewer false verdicts', async () => {
  await lecture(scenario('protocol swim; nodes 6'), ['partition 1-3 | 4-6']);
  const { verdict, figures, experiment } = await answer('loss', '30%');
  assert.match(verdict, /the fault is noticed later/);
  assert.doesNotMatch(`${verdict} ${figures}`, /less often|Gain/);
  assert.equal(experiment, 'A partition');
});

test('with nothing to measure, the setting’s own experiment plays, and the next setting gets its own', async () => {
  await lecture(scenario('protocol dynamo; nodes 8'), ['kill 3', 'put 1', 'restart 3']);
  await change('hinted-handoff', 'false');
  assert.equal(textOf('.experiment'), 'Crash a node, write, then restart it');
  assert.deepEqual([...new Set(verbs())], ['kill', 'put', 'restart']);
  await change('r', '1');
  assert.equal(textOf('.experiment'), 'Cut off a node, then write and read on both sides');
  assert.match(textOf('#title .changes'), /read quorum 1 · hinted handoff off/);
});

test('an experiment that the user has asked for stays for later changes', async () => {
  await lecture(scenario('protocol swim; nodes 6'), ['kill 3']);
  await answer('detector', 'plain');
  await press('acceptOffer');
  for (const choice of [
    ['detector', 'suspicion'],
    ['nodes', '7'],
  ]) {
    await change(...choice);
    assert.equal(textOf('.experiment'), 'Lose 30% of packets, then crash a node');
  }
});

test('an experiment that no longer fits the cluster gives way to the setting’s own', async () => {
  await lecture(scenario('protocol redis; nodes 9; set replicas 2'), ['kill 1']);
  await answer('replicas', '1');
  await press('acceptOffer');
  assert.ok(verbs().filter((verb) => verb === 'kill').length > 1);
  await change('nodes', '3');
  assert.deepEqual([textOf('.experiment'), verbs()], ['Crash a node', ['kill']]);
  await change('nodes', '20');
  assert.ok(verbs().length > 1, 'the experiment returns where it fits');
});

test('the workbench also goes on with a change that is still on its way', async () => {
  for (const gap of [3, 10, 20, 40, 80, 160]) {
    await lecture(OPENING, ['inject 1']);
    await press('whatIf');
    const changed = app.press('trySetting', 'loss', '30%');
    for (let i = 0; i < gap; i += 1) await null;
    await press('workbench');
    await changed;
    await press('workbench');
    const { loss } = app.setup.knobs;
    await press('whatIf');
    await press('closeWhatIf');
    assert.equal(app.setup.knobs.loss, loss, `${gap} microtasks later`);
  }
});

test('while one setting is stepped, its baseline stays', async () => {
  await lecture(OPENING, ['inject 1']);
  const own = standing();
  await answer('loss', '50%');
  assert.match((await answer('loss', '30%')).verdict, /^With packet loss 30% instead of 0%/);
  await change('fanout', '2');
  await change('fanout', '1');
  assert.deepEqual([app.setup.knobs.loss, app.setup.knobs.fanout], ['30%', undefined]);
  await press('undoChange');
  assert.deepEqual(standing(), own);
  await change('loss', '10%');
  await change('loss', '0%');
  assert.deepEqual(standing(), own);
  assert.ok(isOpen());
});

test('two changes and then closing restore the commands, the settings and the moment', async () => {
  await lecture(OPENING, EXERCISE.slice(0, 3));
  const own = standing();
  await answer('loss', '50%');
  await change('fanout', '3');
  await press('closeWhatIf');
  await frame(0);
  assert.deepEqual(standing(), own);
  assert.ok(app.isOpening && !isOpen());
});

test('closing also overtakes a change that is still on its way', async () => {
  // The engine answers in microtasks, so each gap closes at another point of the change.
  for (const gap of [0, 3, 10, 20, 40, 80, 160]) {
    await lecture(OPENING, ['inject 1']);
    const own = standing();
    await press('whatIf');
    for (const loss of ['10%', '30%']) app.press('trySetting', 'loss', loss);
    for (let i = 0; i < gap; i += 1) await null;
    await press('closeWhatIf');
    await frame(0);
    assert.deepEqual([standing(), isOpen()], [own, false], `${gap} microtasks later`);
  }
});

test('an action or a second return right after closing finds the user’s run back', async () => {
  await lecture(OPENING, EXERCISE.slice(0, 3));
  const own = standing();
  await change('loss', '30%');
  app.press('closeWhatIf');
  await press('kill', [2]);
  assert.deepEqual(app.run.history.commands.slice(0, -1), own.commands);
  assert.deepEqual([app.run.acts.at(-1).text, app.run.acts.at(-1).at], ['kill 2', own.now]);

  await app.fresh(scenario('protocol swim; nodes 5'));
  await change('loss', '30%');
  app.press('undoChange');
  await press('closeWhatIf');
  assert.deepEqual([app.setup.protocol, app.setup.knobs.loss], ['swim', undefined]);
});

test('loss is not compared with an experiment’s own burst of loss', async () => {
  await lecture(scenario('protocol swim; nodes 6'), ['kill 3']);
  await answer('detector', 'plain');
  await press('acceptOffer');
  await change('loss', '10%');
  assert.deepEqual([textOf('.change'), textOf('.experiment')], ['Packet loss 0% → 10%', 'Crash a node']);
});

test('closing also returns from a failure that was found with a change', async () => {
  await lecture(OPENING, ['inject 1']);
  const own = standing();
  await change('loss', '50%');
  await press('findFailure');
  await until(() => app.gate.can('startSearch'));
  await press('startSearch');
  await until(() => app.view.failure !== '');
  await press('closeWhatIf');
  await frame(0);
  assert.deepEqual([standing(), isOpen(), app.view.failure], [own, false, '']);
});

test('Compare keeps the setting, also after it has closed', async () => {
  await lecture(OPENING, ['inject 1']);
  await answer('loss', '50%');
  await press('sideBySide');
  await until(() => app.beside);
  await press('compare');
  await press('closeWhatIf');
  assert.deepEqual([app.setup.knobs.loss, app.beside], ['50%', null]);
});

test('Keep this setting, acting, New run and the workbench go on with the change, and Undo still returns', async () => {
  for (const action of ['keepSetting', 'kill', 'newRun', 'workbench']) {
    await lecture(OPENING, ['inject 1']);
    await change('loss', '50%');
    await press(action);
    await press('closeWhatIf');
    await frame(0);
    assert.deepEqual([app.setup.knobs.loss, isOpen()], ['50%', false], action);
    if (action === 'workbench') await press('workbench');
    if (action === 'newRun') continue;
    await press('undoChange');
    assert.equal(app.setup.knobs.loss, undefined, action);
  }
});

test('a new run or the next question keeps the changed setting, but not the experiment’s burst of loss', async () => {
  const ways = {
    newRun: () => press('newRun'),
    title: () => press('title').then(() => press('startChosen', { nodes: 12 })),
    question: () => press('keepSetting').then(() => change('nodes', '8')),
  };
  for (const [way, goOn] of Object.entries(ways)) {
    await lecture(scenario('protocol swim; nodes 6'), []);
    await change('detector', 'suspicion');
    await frame();
    assert.match(textOf('#title .changes'), /packet loss 30%/);
    const replay = app.setup;
    await goOn();
    assert.notEqual(app.setup, replay, way);
    assert.deepEqual([app.setup.knobs.detector, app.setup.knobs.loss], ['suspicion', undefined], way);
  }
});

test('a setting that was kept is the baseline of the next question', async () => {
  await lecture(OPENING, ['inject 1']);
  await change('loss', '50%');
  await press('keepSetting');
  await change('loss', '70%');
  assert.equal(textOf('.change'), 'Packet loss 50% → 70%');
  await press('closeWhatIf');
  assert.equal(app.setup.knobs.loss, '50%');
});

test('a scenario file keeps its times, and says so', async () => {
  await lecture(OPENING, []);
  await app.files.handlers.scenario('gossip 8; nodes 6; at 1s inject 1; at 2s kill 3; at 9s restart 3');
  await change('fanout', '2');
  assert.deepEqual(app.run.history.commands, ['1s inject 1', '2s kill 3', '9s restart 3']);
  assert.equal(textOf('.experiment'), 'The run’s commands, at their own times');
  await press('keepSetting');
  await change('loss', '10%');
  assert.equal(app.run.history.commands.length, 3);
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

test('two changes and then closing return to a lesson’s step', async () => {
  await lecture(OPENING, []);
  const lesson = COURSE.find(({ id }) => id === 'swim');
  await openStep(lesson, lesson.steps[2].name);
  await until(() => !app.run.playing);
  const own = standing();
  const isAtStep = () => document.querySelector('.lesson[data-step="swim/3"]') && app.session.modes.has('lesson');
  await change('loss', '30%');
  await press('undoChange');
  await until(() => isAtStep() && !app.run.playing);
  await frame();
  assert.ok(isOpen());
  await change('loss', '30%');
  await change('nodes', '8');
  assert.equal(app.run.shown.nodes, 8);
  await press('closeWhatIf');
  await until(() => document.querySelector('.lesson:not(.exploring)[data-step="swim/3"]') && !app.run.playing);
  assert.deepEqual([standing(), isOpen()], [own, false]);
});
