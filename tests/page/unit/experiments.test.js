// What if, Find a failure and This run on the real App: what they play, and what they leave behind.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { spreadOf } from '../../../www/engine/rounds.js';
import { COURSE } from '../../../www/lessons/course.js';
import { openingAt } from '../../../www/session/opening.js';
import { typicalOf } from '../../../www/tools/what-if/in-general/typical.js';
import { words } from '../../../www/words/words.js';
import { app, caption, frame, open, press } from '../app/app.js';
import { settle } from '../app/worker.js';
import { loadEngine } from '../lessons/engine.js';
import { beginTask, openStep, pressInLesson, until } from '../lessons/student.js';

const glue = await loadEngine();
const scenario = (text) => glue.parse_scenario(`gossip 8; seed 1; ${text}`);
const textOf = (selector) => document.querySelector(selector)?.textContent.replace(/\s+/g, ' ').trim();
const state = app.navigation.experiment;
const SWIM = scenario('protocol swim; nodes 6');

/** Opens a run, and gives each command after a pause. */
async function lecture(setup, commands) {
  await press('closeWhatIf');
  app.notice.clear();
  await open(setup);
  app.session.pause();
  for (const command of commands) {
    await app.run.seek(app.run.frame.now + 2e6);
    await app.command(command, '');
  }
  await app.run.seek(app.run.frame.now + 1e6);
  await frame(0);
  return standing();
}

async function change(name, value) {
  if (!app.session.modes.has('what-if')) await press('whatIf');
  await press('trySetting', name, value);
  await frame(0);
}

async function reveal() {
  if (app.gate.can('revealResults')) await press('revealResults');
  await until(() => /^With |× the nodes/.test(caption()));
}

async function findFailure() {
  await press('findFailure');
  await frame(0);
  await press('startSearch');
  await until(() => state.is('failure'));
  await frame(0);
}

const standing = () => ({
  commands: app.run.history.commands,
  knobs: app.setup.knobs,
  nodes: app.run.shown.nodes,
  now: app.run.shown.now,
  undo: app.session.gestures.nextUndo?.texts,
});

const barActions = () => [...document.querySelectorAll('#deck button')].map(({ dataset }) => dataset.action);

test('each way of closing a trial restores the run', async () => {
  const browserInputs = {
    Escape: () => document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true })),
    Back: () => history.back(),
  };
  for (const action of ['whatIf', 'closeWhatIf', 'undoChange', 'workbench', 'title', 'compare', 'Escape', 'Back']) {
    const before = await lecture(SWIM, ['kill 3', 'restart 3']);
    await change('loss', '30%');
    await change('nodes', '9');
    if (action in browserInputs) {
      browserInputs[action]();
      await until(() => app.run.shown.nodes !== 9);
    } else {
      await press(action);
    }
    await frame(0);
    assert.deepEqual(standing(), before, action);
    assert.ok(state.is(['undoChange', 'compare'].includes(action) ? 'choosing' : 'closed'), action);
    await press('closeWorkbench');
  }
});

test('closing overtakes a change that is on its way, and the next action finds the user’s run', async () => {
  const before = await lecture(SWIM, ['kill 3']);
  await press('whatIf');
  app.press('trySetting', 'loss', '30%');
  app.press('closeWhatIf');
  await press('strike', 4);
  await frame(0);
  assert.deepEqual(app.setup.knobs, before.knobs);
  assert.deepEqual(app.run.history.commands, [...before.commands, '3s kill 4']);
});

test('an answer that is chosen while the previous one’s run is opening takes the stage', async () => {
  await lecture(SWIM, ['kill 3']);
  await change('loss', '30%');
  await reveal();
  const typical = app.navigation.openExperiment(scenario('protocol swim; nodes 7'));
  const own = app.navigation.openExperiment(scenario('protocol swim; nodes 8'));
  await typical;
  assert.deepEqual([await own, app.run.shown.nodes], [true, 8]);
});

test('the run takes commands until a setting changes, and a trial takes none', async () => {
  await lecture(SWIM, []);
  await press('whatIf');
  await press('strike', 2);
  assert.equal(app.run.acts.length, 1);
  await change('loss', '30%');
  assert.deepEqual(barActions(), ['play', 'back', 'step', 'whatIf']);
  const { commands } = app.run.history;
  for (const action of [['strike', 4], ['kill'], ['partition'], ['newRun'], ['undo']]) {
    await press(...action);
    await frame(0);
    assert.deepEqual([app.run.history.commands, caption()], [commands, words.whatIf.watchOnly], action[0]);
  }
});

test('Keep this setting replays the user’s own commands, and one Undo takes it back', async () => {
  const before = await lecture(scenario('protocol dynamo; nodes 8'), ['put 1 cart milk', 'put 2 cart eggs']);
  await change('loss', '10%');
  await press('keepSetting');
  assert.deepEqual(standing(), { ...before, knobs: { ...before.knobs, loss: '10%' }, undo: undefined });
  assert.ok(state.is('closed'));
  // Another question, which is not kept, leaves that step of Undo in place.
  await change('loss', '30%');
  await press('closeWhatIf');
  await frame(0);
  assert.equal(textOf('#top > [data-action=undo]'), 'Undo: packet loss 10%');
  await press('undo');
  assert.deepEqual(standing(), before);
});

test('Keep this setting names the commands that no longer apply, and a kept size is the size on stage', async () => {
  await lecture(scenario('nodes 8'), ['inject 1 pizza', 'kill 7', 'add-node']);
  await change('nodes', '5');
  await press('keepSetting');
  assert.deepEqual([app.run.history.commands, app.run.shown.nodes], [['2s inject 1 pizza'], 5]);
  assert.match(app.notice.sentence, /add-node.*kill 7/);
});

test('a kept size does not bring rounds that would ignore a latency that the user has set', async () => {
  await lecture(openingAt(4), ['set latency 3s']);
  await change('nodes', '5');
  await press('keepSetting');
  assert.deepEqual([app.setup.knobs.clock, app.run.history.commands], [undefined, ['2s set latency 3s']]);
});

test('a second setting replaces the first, and says so', async () => {
  await lecture(openingAt(50), ['inject 1 pizza']);
  await change('loss', '30%');
  await change('fanout', '2');
  await change('fanout', '3');
  assert.deepEqual(app.setup.changed, ['fanout']);
  assert.doesNotMatch(textOf('#title'), /loss/);
  assert.equal(textOf('#what-if .note'), words.whatIf.dropped('Packet loss', '0%'));
});

test('a setting that was kept is the baseline of the next question', async () => {
  await lecture(openingAt(1000), ['inject 1 pizza']);
  await change('fanout', '3');
  await press('keepSetting');
  await change('nodes', '10000');
  await reveal();
  // Pittel's log4(n) + ln(n) / 3 rounds grow by 2.4 with ten times the nodes.
  assert.match(textOf('.pairs dd'), /^8 → 10 rounds/);
});

test('at 50 nodes and 30% loss, the stage plays a run that ends in the median round, beside the old value’s bars', async () => {
  await lecture(openingAt(50), ['inject 1 pizza']);
  await change('loss', '30%');
  await reveal();
  const [, before, after] = /(\d+) → (\d+) rounds/.exec(textOf('.pairs')).map(Number);
  assert.match(app.run.acts[0].text, /pizza/);
  app.session.pause();
  await app.run.seek(60e6);
  await frame(0);
  assert.equal(spreadOf(app.run.shown).rounds.at(-1).round, after);
  // Round 0 has a bar too.
  const lastRound = (side) => document.querySelector(`.spread path.${side}`).getAttribute('d').split('M').length - 2;
  assert.deepEqual([lastRound('old'), lastRound('new')], [before, after]);
});

test('the verdict says when a shape has ended the stop rule, and tells a size as scaling', async () => {
  await lecture(openingAt(20), []);
  await change('topology', 'ring');
  await reveal();
  assert.ok(caption().endsWith(words.whatIf.stopRule()), caption());
  // Das, Gupta and Motivala: SWIM's load per member does not depend on the group's size.
  await lecture(scenario('protocol swim; nodes 12'), ['kill 5']);
  await change('nodes', '50');
  await reveal();
  assert.match(caption(), /^4\.2× the nodes: .+ time, and (the same|(0\.9\d?|1\.1)× the) load per node\.$/);
  assert.doesNotMatch(textOf('.pairs'), /Gain|Cost/);
  // Each client polls the server once a second, so its load grows from 2 × 19 to 2 × 199 messages.
  await lecture(scenario('protocol central; nodes 20'), ['inject 1 pizza']);
  await change('nodes', '200');
  await reveal();
  assert.match(caption(), /^10× the nodes: .+ time, and 10× the load on the busiest node\.$/);
});

/** Tries a setting with eight nodes, and returns the typical one of the samples that What if measures. */
async function typicalSample(protocol, name, value) {
  const start = scenario(`protocol ${protocol}; nodes 8`);
  await lecture(start, []);
  await change(name, value);
  await reveal();
  const { before, after } = glue.own_experiment(start, glue.with_setting(start, name, value), name);
  const { scope } = glue.question(before, after, name);
  const samples = glue.measure(after, scope, 1, 9);
  const { seed, results } = samples[typicalOf(samples)];
  return { setup: glue.with_seed(after, seed), valueOf: (measure) => results[scope.measures.indexOf(measure)].value };
}

test('the run on stage has the result of its sample, also where the seed draws the victim', async () => {
  for (const [protocol, name, value, measure] of [
    ['swim', 'loss', '30%', 'detection-time'],
    ['rumor', 'fanout', '2', 'spread-time'],
  ]) {
    const sample = await typicalSample(protocol, name, value);
    app.session.pause();
    await app.run.seek(120e6);
    await frame(0);
    const [{ start, end }] = app.run.shown.questions.questions;
    assert.equal((end - start) / 1e6, sample.valueOf(measure), protocol);
  }
});

test('a store on stage has the seed and the keys of its sample', async () => {
  const { setup } = await typicalSample('dynamo', 'loss', '30%');
  assert.deepEqual([app.setup.seed, app.run.history.commands], [setup.seed, setup.commands]);
});

test('the typical sample is near every median, and counts an outcome that never came as the latest', () => {
  const measured = (value) => (value === null ? { kind: 'never', value } : { kind: 'value', value });
  const samples = (...rows) => rows.map((row) => ({ results: row.map(measured) }));
  assert.equal(typicalOf(samples([1], [9], [null], [4], [null])), 1);
  assert.equal(typicalOf(samples([1], [null], [null])), 1);
  // The median of the first measure is an outlier in the second.
  assert.equal(typicalOf(samples([1, 1], [2, 3], [3, 9], [4, 2], [5, 4])), 1);
});

const answerShown = () => document.querySelector('#what-if .answers :checked').parentElement.textContent;

test('This run plays the user’s commands from the last, and switching back and closing restore the run', async () => {
  const before = await lecture(SWIM, ['kill 3', 'kill 4']);
  await change('loss', '30%');
  await press('sideBySide');
  assert.deepEqual([app.run.history.commands, app.beside.run.history.commands], [before.commands, before.commands]);
  assert.deepEqual([app.setup.knobs.loss, app.beside.run.setup.knobs.loss], [undefined, '30%']);
  for (const { frame: shown } of [app.run, app.beside.run]) assert.equal(shown.now, 4e6);
  await frame(0);
  assert.ok(barActions().includes('skipToResults') && !barActions().includes('newRun'));
  await press('sideBySide');
  assert.deepEqual([state.is('trial'), app.beside], [true, null]);
  await press('closeWhatIf');
  assert.deepEqual(standing(), before);
});

test('What if starts on This run only if the setting’s experiment cannot contain what is on screen', async () => {
  const { own, general } = words.whatIf.answers;
  for (const [commands, name, value, expected] of [
    [['kill 3'], 'loss', '30%', general],
    [['cut 1 | 4'], 'loss', '30%', own],
    [['partition 1-3 | 4-6'], 'loss', '30%', own],
    [['partition 1-3 | 4-6', 'heal'], 'loss', '30%', general],
    [['rolling all 1 2s 1s'], 'loss', '30%', own],
    [['kill 3'], 'suspicion', '10s', general],
    [['kill 3'], 'seed', '5', own],
  ]) {
    await lecture(SWIM, commands);
    await change(name, value);
    assert.equal(answerShown(), expected, `${commands} ${name}`);
  }
  await change('loss', '30%');
  assert.equal(answerShown(), own, 'it does not go back by itself');
});

test('both sides hold their value throughout, and only a command with a third value is said to be skipped', async () => {
  await lecture(openingAt(50), ['set loss 20%', 'inject 1 pizza', 'set loss 50%']);
  await press('compare');
  await change('loss', '10%');
  for (const { run } of [app, app.beside]) assert.deepEqual(run.history.commands, ['4s inject 1 pizza']);
  assert.deepEqual([textOf('.versus.left'), textOf('.versus.right')], ['packet loss 50%', 'packet loss 10%']);
  assert.equal(textOf('#what-if .note'), words.whatIf.skipped(['set loss 20%'], 0));
});

test('another size gets its own send limit, on the clock of the user’s run', async () => {
  await lecture(openingAt(4), ['inject 1 pizza']);
  await press('compare');
  await change('nodes', '1000');
  assert.deepEqual(app.beside.run.setup.knobs, { ...app.setup.knobs, k: openingAt(1000).knobs.k });
});

test('a size that is kept from This run keeps its clock through the next change', async () => {
  await lecture(openingAt(4), ['inject 1 pizza']);
  await press('compare');
  await change('nodes', '50');
  await press('keepSetting');
  await change('fanout', '2');
  await press('keepSetting');
  assert.deepEqual([app.run.shown.nodes, app.setup.knobs.fanout, app.setup.knobs.clock], [50, '2', undefined]);
});

test('This run gets its turn behind a change that is still on its way', async () => {
  await lecture(SWIM, ['kill 3']);
  await press('whatIf');
  let isDone = false;
  app.press('trySetting', 'loss', '30%');
  app.press('compare').then(() => {
    isDone = true;
  });
  await until(() => isDone);
  assert.ok(state.is('choosing'));
});

test('a special zero is shown as the value that it stands for', async () => {
  await lecture(SWIM, []);
  await change('seed', '2');
  // memberlist's DefaultLANConfig has IndirectChecks: 3.
  assert.match(textOf('#what-if option[value=indirect-checks]'), /: 3$/);
});

test('Show the results goes on until both sides have theirs', async () => {
  await lecture(scenario('protocol redis; nodes 6'), ['kill 1']);
  await press('compare');
  await change('node-timeout', '3s');
  await press('skipToResults');
  await frame(0);
  for (const { run } of [app, app.beside]) assert.equal(run.shown.story.lines[0].result.takeovers[0].replaced, 1);
  // Redis Cluster's specification: a failover follows within seconds of the node timeout.
  assert.ok(app.run.shown.now < 30e6 && !app.gate.can('skipToResults'));
});

test('a command in This run makes the left run the user’s, and Previous run returns to the earlier one', async () => {
  const before = await lecture(SWIM, ['kill 3']);
  await change('seed', '2');
  await press('strike', 5);
  await change('seed', '3');
  const { commands } = app.run.history;
  assert.deepEqual([commands.length, app.beside.run.history.commands], [2, commands]);
  await press('closeWhatIf');
  assert.deepEqual([app.run.history.commands, app.beside], [commands, null]);
  await press('goBack');
  assert.deepEqual([standing(), app.beside], [before, null]);
});

test('closing a failure that was found with a changed setting restores the run without that setting', async () => {
  for (const action of ['closeSearch', 'closeWhatIf']) {
    const before = await lecture(SWIM, ['kill 3']);
    await change('loss', '50%');
    await findFailure();
    assert.deepEqual(barActions(), ['play', 'back', 'step', 'keepFailure', 'closeSearch']);
    assert.ok(!app.gate.can('startSearch'));
    await press(action);
    await frame(0);
    assert.deepEqual([standing(), app.view.failure], [before, ''], action);
  }
});

test('Keep this run makes a failure the user’s run, with its steps', async () => {
  const before = await lecture(SWIM, ['kill 3']);
  await findFailure();
  const { commands } = app.run.history;
  await press('keepFailure');
  await frame(0);
  assert.ok(barActions().includes('kill') && app.view.failure);
  await press('closeSearch');
  assert.deepEqual(app.run.history.commands, commands);
  await press('undo');
  assert.deepEqual(standing(), before);
});

test('painting changes no state', async () => {
  await lecture(SWIM, ['kill 3']);
  await change('loss', '30%');
  const { run, session } = app;
  const snapshot = () => [state.is('trial'), run.generation, session.modes.has('what-if', 'experiment')];
  const before = snapshot();
  // What if closes for a lesson when that starts, and not when its layout is painted.
  session.modes.set('lesson', true);
  for (const { paint } of app.parts) paint?.();
  session.modes.set('lesson', false);
  await settle();
  assert.deepEqual(snapshot(), before);
});

test('closing restores the speed that the user chose', async () => {
  await lecture(openingAt(4), ['inject 1 pizza']);
  await press('speed', 0.123);
  await change('nodes', '1000');
  await press('closeWhatIf');
  assert.equal(app.run.speed, 0.123);
});

test('closing, undoing or comparing two changes returns to a lesson’s step', async () => {
  await press('closeWhatIf');
  await openStep(COURSE[0], COURSE[0].steps[0].name);
  const [before, said] = [standing(), caption()];
  for (const action of ['undoChange', 'closeWhatIf', 'sideBySide']) {
    await change('nodes', '6');
    await change('loss', '30%');
    await press(action);
    if (action === 'sideBySide') await press('closeWhatIf');
    await until(() => app.session.modes.has('lesson'));
    await frame(0);
    assert.deepEqual([standing(), caption()], [before, said], action);
    assert.ok(state.is(action === 'undoChange' ? 'choosing' : 'closed'), action);
  }
});

test('closing returns to a task, and Leave ends both the trial and the task', async () => {
  await beginTask(COURSE[0]);
  const task = textOf('.lesson-task') || caption();
  await change('loss', '30%');
  await press('closeWhatIf');
  await until(() => app.view.lesson.actions !== null);
  await frame(0);
  assert.equal(textOf('.lesson-task') || caption(), task);
  await change('loss', '30%');
  pressInLesson(words.lesson.leave);
  await until(() => document.querySelector('.lesson').hidden);
  await frame(0);
  assert.deepEqual([state.is('closed'), app.setup.knobs.loss, app.view.lesson.hasTask], [true, undefined, false]);
});
