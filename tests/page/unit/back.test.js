// The browser's Back with dialogs, This run and tasks, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COURSE } from '../../../www/lessons/course.js';
import { words } from '../../../www/words/words.js';
import { app, frame, press } from '../app/app.js';
import { loadEngine } from '../lessons/engine.js';
import { beginTask, pressInLesson, until } from '../lessons/student.js';

const glue = await loadEngine();
const state = app.navigation.experiment;
const openDialogs = () => [...document.querySelectorAll('dialog[open]')].map(({ id }) => id);
const screen = () => [app.run.shown.nodes, ...openDialogs()];

/** Plays enough frames for the browser to pass over an entry, and for a small run to come back. */
async function rest() {
  for (let frames = 0; frames < 6; frames += 1) await frame(0);
}

async function go(steps) {
  history.go(steps);
  await rest();
}

/** Opens a run of 5 nodes, and then one of 6 in which node 3 is down. */
async function twoRuns() {
  await press('closeWhatIf');
  for (const nodes of [5, 6]) {
    await app.open(glue.parse_scenario(`gossip 8; seed 1; protocol swim; nodes ${nodes}`), { paused: true });
  }
  await press('strike', 3);
  await rest();
}

async function openDialog(action) {
  await press(action);
  await until(() => openDialogs().length > 0);
}

async function closeDialog() {
  document.querySelector('dialog[open] .close').click();
  await rest();
}

async function compareLoss() {
  await press('compare');
  await press('trySetting', 'loss', '10%');
  await until(() => app.beside);
}

async function chooseLesson() {
  await openDialog('lessons');
  document.querySelector('#course li button').click();
  await until(() => document.querySelector('.lesson[data-step]:not([data-step=""])') && !app.beside);
}

for (const dialog of ['lab', 'cluster']) {
  test(`Back closes #${dialog} and keeps the run, and Forward opens it again`, async () => {
    await twoRuns();
    await openDialog(dialog);
    await go(-1);
    assert.deepEqual(screen(), [6]);
    await go(1);
    assert.deepEqual(screen(), [6, dialog]);
    await go(-1);
  });

  test(`#${dialog} costs no Back once it is closed, however often it was open`, async () => {
    await twoRuns();
    const entries = history.length;
    for (let visits = 0; visits < 3; visits += 1) {
      await openDialog(dialog);
      await closeDialog();
    }
    assert.equal(history.length, entries + 1);
    await go(-1);
    assert.deepEqual(screen(), [5]);
    await go(1);
    assert.deepEqual(screen(), [6]);
  });
}

test('no other dialog stays open over the run that Back brings', async () => {
  for (const action of ['share', 'help', 'lessons', 'title']) {
    await twoRuns();
    await openDialog(action);
    await go(-1);
    assert.deepEqual(screen(), [5], action);
  }
});

test('Back closes the Lab, then the experiment under it, and then leaves the run', async () => {
  for (const isClosedByBack of [true, false]) {
    await twoRuns();
    await compareLoss();
    await openDialog('lab');
    await (isClosedByBack ? go(-1) : closeDialog());
    assert.deepEqual([screen(), state.is('comparing')], [[6], true]);
    await go(-1);
    assert.deepEqual([screen(), state.is('closed')], [[6], true]);
    await go(-1);
    assert.deepEqual(screen(), [5]);
  }
});

const WAYS_BACK = { Back: () => history.back(), Leave: () => pressInLesson(words.lesson.leave) };

for (const [way, leave] of Object.entries(WAYS_BACK)) {
  for (const hasActed of [false, true]) {
    test(`${way} from a lesson restores This run, ${hasActed ? 'with' : 'without'} an action in it`, async () => {
      await twoRuns();
      await compareLoss();
      if (hasActed) await press('strike', 5);
      const { commands } = app.run.history;
      await chooseLesson();
      leave();
      await until(() => app.beside);
      assert.equal(app.beside.words, 'packet loss 10%');
      assert.deepEqual([app.run.history.commands, app.beside.run.history.commands], [commands, commands]);
      await go(-1);
      assert.deepEqual([app.beside, app.session.isIn('free'), app.run.history.commands], [null, true, commands]);
    });
  }
}

test('Forward still leads to the lesson after Back has restored This run', async () => {
  await twoRuns();
  await compareLoss();
  await chooseLesson();
  history.back();
  await until(() => app.beside);
  history.forward();
  await until(() => app.session.isIn('lesson') && !app.beside);
});

test('the run from before an action in This run comes back without the comparison', async () => {
  await twoRuns();
  await compareLoss();
  await press('strike', 5);
  await press('goBack');
  await rest();
  assert.deepEqual([app.beside, app.run.history.commands.length], [null, 1]);
});

test('Undo and Redo in a task lead to its own runs, and to no other lesson’s', async () => {
  const [, earlier, later] = COURSE;
  const offers = () => ['undo', 'redo'].filter((action) => app.gate.can(action));
  await beginTask(earlier);
  await press('strike', 2);
  await beginTask(later);
  assert.deepEqual(offers(), []);

  await press('strike', 2);
  const { commands } = app.run.history;
  await press('newRun');
  await press('undo');
  await rest();
  assert.deepEqual([app.run.history.commands, offers()], [commands, ['undo', 'redo']]);

  await press('goBack');
  await rest();
  assert.deepEqual([app.view.lesson.hasTask, offers()], [true, ['undo']]);
});
