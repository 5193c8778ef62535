// After “Your turn”, free play does not present what the lesson did as the user's doing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import riak from '../../../www/lessons/course/riak.js';
import { LessonRecord } from '../../../www/lessons/task/lesson-commands.js';
import { drawTimerRing } from '../../../www/stage/marks/timer.js';
import { FreePlay } from '../frames/free-play.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

test('a caption says “You” only about the actions that follow the lesson’s', async () => {
  const page = await FreePlay.start('protocol swim; nodes 6; seed 1');
  await page.run.command('kill 3');
  assert.match(page.caption, /^You killed node 3\./);
  page.view.lesson = { ...page.view.lesson, acts: 1 };
  assert.doesNotMatch(page.caption, /You/);
  await page.run.seek(1000);
  await page.run.command('kill 5');
  assert.deepEqual([...page.question.subjects], [3, 5]);
  assert.match(page.caption, /^You killed node 5\./);
});

test('the arrows of messages from before the handover are left out', () => {
  const { engine } = play('protocol rumor; nodes 8; seed 1; at 0s inject 1 pizza', 30);
  const causesAfter = (turnStart) =>
    stageOf(engine, STAGES.lesson, { asks: true, lesson: { turnStart } })().scene.arrows.filter((one) => one.isCause);
  const all = causesAfter(null);
  assert.equal(all.length, 7);
  assert.deepEqual(causesAfter(30e6), []);
  const lastSent = Math.max(...all.map(({ message }) => message.sent_at));
  const later = causesAfter(lastSent - 1).length;
  assert.ok(later > 0 && later < all.length, `${later} arrows`);
});

test('a lesson’s commands stay its own after a visit to another branch, but not in a new run', () => {
  const script = ['0s inject 1', '2s kill 3'];
  const app = { run: {}, view: {} };
  const record = new LessonRecord(app.run, app.view);
  record.load({ lessonCommands: script });
  const countIn = (commands) => {
    app.run.history = { commands };
    record.update(null);
    return app.view.lesson.acts;
  };
  assert.deepEqual([['0s inject 1', '1s kill 2'], script, []].map(countIn), [1, 2, 0]);
  record.opened();
  assert.equal(countIn(script), 0);
});

test('a timer’s ring fills, in a lesson as in free play', () => {
  const { engine } = play('protocol swim; nodes 5; seed 1; at 0s kill 3', 1);
  for (const asks of [false, true]) {
    const { scene } = stageOf(engine, STAGES.lesson, { asks })();
    const turns = [];
    const arc = (_x, _y, _radius, from, to) => turns.push((to - from) / (2 * Math.PI));
    drawTimerRing({ arc, beginPath() {}, stroke() {} }, scene, { index: 0, left: 3, duration: 4 });
    assert.deepEqual(turns, [1, 0.25]);
  }
});

test('once the others know, as in the task on crash recovery, only the restarted node is seen pulling', () => {
  for (const victim of [1, 3, 4]) {
    const commands = `at 0s kill ${victim}; at 1s inject 2 curry; at 20.5s restart ${victim}`;
    const { engine } = play(`nodes 4; seed 114; set mode pull; set clock rounds; ${commands}`, 25);
    const { arrows } = stageOf(engine, STAGES.lesson, { asks: true })().scene;
    const pullers = arrows.filter(({ label }) => label === 'any news?').map(({ message }) => message.from);
    assert.deepEqual(pullers, [victim]);
  }
});

test('the lesson on Plumtree says that its first links are one-way, as they are', () => {
  assert.match(riak.words.steps.first[1], /one-way links/);
  const { engine } = play(`${riak.scenario.replace(/^gossip \d+; /, '')}; at 0s inject 1`, 0.16);
  const log = JSON.stringify(engine.log(0, 100));
  assert.match(log, /broadcast from node 6 to node 1/);
  assert.doesNotMatch(log, /broadcast from node 1 to node 6/);
});
