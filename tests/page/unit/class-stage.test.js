// What the projector shows of a class: who has joined, and the students' names.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countBox, distanceTo, overlaps } from '../../../www/stage/layout/boxes.js';
import { exerciseCaption } from '../../../www/tools/real/exercise.js';
import { drawNames } from '../../../www/tools/real/names.js';
import { words } from '../../../www/words/words.js';
import { FreePlay } from '../frames/free-play.js';
import { glue } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

/** The stage between the QR code and the story, in a window of 1280 by 720. */
const BESIDE_CODE = { ...STAGES.lesson, width: 580, height: 490 };

test('a phone’s first start is told as a join', async () => {
  const text = 'gossip 8; protocol recorded; nodes 8; set absent 7; at 1s joined 2 via 1\n| since 0\n| believes';
  const page = await FreePlay.start(glue.parse_scenario(`${text}\n| 1200000 1 does alive:2`));
  await page.run.seek(3e6);
  assert.match(page.lines.join('\n'), /^Node 2 joined[^\n]*$/);
});

test('a phone’s crash and restart are not put down to the teacher', async () => {
  const commands = 'at 1s kill 2; at 3s restart 2';
  const text = `gossip 8; protocol recorded; nodes 2; ${commands}\n| since 0\n| believes\n| 0 1 does alive:2`;
  const page = await FreePlay.start(glue.parse_scenario(text));
  await page.run.seek(1.1e6);
  assert.match(page.caption, /^Node 2 stopped\./);
  await page.run.seek(3.1e6);
  assert.match(page.caption, /^Node 2 restarted\./);
  assert.match(page.lines.join('\n'), /^Node 2 stopped.*\nNode 2 restarted/);
});

test('the exercise neither counts a node that has not started, nor asks to restart it', async () => {
  const lines = ['since 0', '1000000 1 does wrote:1:1', '2000000 2 does learned:1:1'];
  const text = ['gossip 8; protocol recorded; nodes 3; set absent 1', ...lines].join('\n| ');
  const page = await FreePlay.start(glue.parse_scenario(text));
  await page.run.seek(3e6);
  assert.equal(exerciseCaption(page.run.shown, page.view, String), words.real.stop(2, 2));
});

test('names cover neither the count, nor a node, nor each other', () => {
  for (const [nodes, name] of [
    [8, 'Maximiliane Müller-L'],
    [32, 'Ada'],
  ]) {
    const engine = new glue.Workshop(glue.parse_scenario(`gossip 8; nodes ${nodes}; at 0s inject 1`));
    engine.seek(2e6);
    const { scene, context } = stageOf(engine, BESIDE_CODE, { asks: true })();
    const { x, y, radius } = scene.layout;
    context.texts = [];
    drawNames(context, scene, Object.fromEntries(Array.from(x, (_, i) => [i + 1, name])));
    assert.equal(context.texts.length, nodes);
    for (const text of context.texts) {
      const others = [countBox(scene.layout), ...context.texts.filter((other) => other !== text)];
      assert.ok(!others.some((other) => overlaps(text, other)), JSON.stringify(text));
      assert.ok(
        x.every((_, i) => distanceTo(text, x[i], y[i]) >= radius),
        JSON.stringify(text),
      );
      assert.ok(!scene.space.isFree({ ...text, width: 1, height: 1 }), 'labels keep clear of it');
    }
  }
});
