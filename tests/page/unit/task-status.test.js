// A task always says where it stands, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COURSE } from '../../../www/lessons/course.js';
import { words } from '../../../www/words/words.js';
import { app, caption, frame, press } from '../app/app.js';
import { beginTask, openStep, pressInLesson, solutionText, student, taskLine, until } from '../lessons/student.js';

const { pressNow, waitFor } = student;
const lessonOf = (id) => COURSE.find((lesson) => lesson.id === id);
const primary = () => document.querySelector('.lesson .primary')?.textContent;

async function beginPaused(id) {
  await beginTask(lessonOf(id));
  app.session.pause();
}

async function slideTo(id, value) {
  const slider = document.getElementById('lesson-slider');
  slider.value = String(lessonOf(id).slider.values.indexOf(value));
  slider.dispatchEvent(new window.Event('input'));
  await until(() => location.hash.includes(`value=${value}`));
  await frame();
}

async function lockIn() {
  pressInLesson(words.lesson.lock);
  await until(solutionText);
  await frame();
}

test('every task but the editor’s has exactly one way to end', () => {
  for (const { id, nextIn, nextGoal, nextActions, slider } of COURSE.filter(({ nextIn }) => nextIn !== 'program')) {
    const ways = [nextGoal, nextActions, nextIn === 'slider' && slider.goal];
    assert.equal(ways.filter(Boolean).length, 1, id);
  }
});

test('a dictated task keeps its question until the result has come, and then opens its answer', async () => {
  const { next, nextAnswer } = lessonOf('riak').words;
  await beginPaused('riak');
  await pressNow('restart');
  assert.deepEqual([taskLine(), solutionText()], [words.lesson.underway(next), '']);
  const { from } = await waitFor('all know');
  assert.equal(taskLine(), words.lesson.done(next));
  assert.ok(solutionText().includes(nextAnswer));
  await app.run.seek(from);
  await frame();
  assert.equal(taskLine(), words.lesson.underway(next));
});

test('where the picture has the result, the caption tells the story, and the answer waits for a press', async () => {
  await beginPaused('replica-takes-over');
  await pressNow('restart');
  app.say('');
  await frame();
  assert.equal(caption(), 'Restarted node 1.');
  await waitFor('1 s');
  assert.match(caption(), /^Restarted node 1: all 5 marked it alive/);
  assert.match(taskLine(), /^✓/);
  assert.deepEqual([solutionText(), primary()], ['', words.lesson.showAnswer]);
  pressInLesson(words.lesson.showAnswer);
  await frame();
  assert.match(solutionText(), /becomes a replica/);
  assert.equal(primary(), undefined);
});

test('an action that the task does not dictate is a miss, and Try again starts over', async () => {
  await beginPaused('dynamo');
  const { commands } = app.run.history;
  await pressNow('strike', 4);
  app.say('');
  await frame();
  assert.match(taskLine(), /^Not yet/);
  assert.equal(caption(), `Killed node 4. ${words.lesson.missed}`);
  pressInLesson(words.lesson.tryAgain);
  await until(() => app.run.playing && caption().startsWith('Your turn'));
  assert.deepEqual(app.run.history.commands, commands);
  await pressNow('strike', 3);
  assert.match(taskLine(), /^In progress/);
  await pressNow('put');
  await waitFor('1 s');
  assert.match(taskLine(), /^✓/);
});

test('a task stays done when the student plays on', async () => {
  for (const [id, dictated, later] of [
    ['one-way', ['partition'], 'join'],
    ['merkle', ['partition', 'inject', 'inject'], 'partition'],
    ['two-masters-die', ['kill', 'kill', 'kill'], 'restart'],
    ['poisoned', ['kill', 'kill', 'kill', 'restart', 'restart', 'restart'], 'kill'],
    ['join-and-leave', ['restart'], 'kill'],
  ]) {
    await beginPaused(id);
    for (const action of dictated) await pressNow(action);
    await waitFor('10 s');
    assert.match(taskLine(), /^✓/, id);
    await press(later);
    await waitFor('10 s');
    assert.match(taskLine(), /^✓/, `${id}, after ${later}`);
  }
});

test('a try that falls short of a goal is no miss', async () => {
  await beginPaused('merge');
  await pressNow('partition');
  await waitFor('10 s');
  assert.match(taskLine(), /^Keep going/);
});

test('a slider’s position counts only once it is locked in, and a miss can be tried again', async () => {
  await openStep(lessonOf('tombstones'), lessonOf('tombstones').steps.at(-1).name);
  pressInLesson(words.lesson.playOn);
  await until(() => primary() === words.lesson.lock);
  await slideTo('tombstones', '35s');
  await slideTo('tombstones', '30s');
  assert.deepEqual([caption().startsWith('Your turn'), solutionText()], [true, '']);
  await lockIn();
  assert.match(solutionText(), /30\ss misses the goal/);
  await slideTo('tombstones', '45s');
  assert.equal(solutionText(), '');
  await lockIn();
  assert.match(solutionText(), /45\ss works, but so does a lower value/);
  await slideTo('tombstones', '35s');
  await lockIn();
  assert.match(solutionText(), /^✓ Goal reached\. 35 s/);
  await slideTo('tombstones', '30s');
  assert.deepEqual([caption().startsWith('✓'), primary()], [true, words.lesson.nextLesson]);
});

test('the nodes of push-pull stand still from the question to its answer', async () => {
  const xs = [];
  for (const step of ['start', 'guess', 'pushTail']) {
    await openStep(lessonOf('push-pull'), step);
    xs.push([...app.stage.scene.layout.x]);
  }
  assert.deepEqual(xs.slice(1), [xs[0], xs[0]]);
});

test('the dictated kill does not make up for a wrong one just before it', async () => {
  await beginPaused('swim');
  await pressNow('strike', 4);
  await waitFor('1 s');
  await pressNow('strike', 5);
  await waitFor('30 s');
  assert.match(taskLine(), /^Not yet/);
});
