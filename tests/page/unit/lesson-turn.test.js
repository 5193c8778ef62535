// After “Your turn”, free play does not present what the lesson did as the user's doing.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lessonCommandHooks, updateLessonCommands } from '../../../www/lessons/lesson-commands.js';
import { FreePlay } from '../frames/free-play.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

test('a caption says “You” only about the actions that follow the lesson’s', async () => {
  const page = await FreePlay.start('protocol swim; nodes 6; seed 1');
  await page.run.command('kill 3');
  assert.match(page.caption, /^You killed node 3\./);
  page.view.lessonActs = 1;
  assert.doesNotMatch(page.caption, /You/);
  await page.run.seek(1000);
  await page.run.command('kill 5');
  assert.deepEqual([...page.question.subjects], [3, 5]);
  assert.match(page.caption, /^You killed node 5\./);
});

test('the arrows of messages from before the handover are left out', () => {
  const { engine } = play('protocol rumor; nodes 8; seed 1; at 0s inject 1 pizza', 30);
  const causesAfter = (turnStart) =>
    stageOf(engine, STAGES.lesson, { asks: true, turnStart })().scene.arrows.filter(({ isCause }) => isCause);
  const all = causesAfter(null);
  assert.equal(all.length, 7);
  assert.deepEqual(causesAfter(30e6), []);
  const lastSent = Math.max(...all.map(({ message }) => message.sent_at));
  const later = causesAfter(lastSent - 1).length;
  assert.ok(later > 0 && later < all.length, `${later} arrows`);
});

test('a lesson’s commands stay its own after a visit to another branch, but not in a new run', () => {
  const script = ['0s inject 1', '2s kill 3'];
  const app = { run: {}, view: { lessonCommands: script } };
  const countIn = (commands) => {
    app.run.history = { commands };
    updateLessonCommands(app, null);
    return app.view.lessonActs;
  };
  assert.deepEqual([['0s inject 1', '1s kill 2'], script, []].map(countIn), [1, 2, 0]);
  lessonCommandHooks(app).opened();
  assert.equal(countIn(script), 0);
});
