// Labels, captions and buttons that once contradicted the run, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lineCaption, lineWords } from '../../../www/captions/story-lines.js';
import { storeIn } from '../../../www/engine/questions.js';
import { nodeCard } from '../../../www/overlays/card/node-card.js';
import { loadLanguage, speak } from '../../../www/words/words.js';
import { app, frame, open, press } from '../app/app.js';
import { glue } from '../views/render.js';

async function start(scenario, seconds = 0) {
  await open(glue.parse_scenario(`gossip 7; ${scenario}`));
  await app.run.seek(seconds * 1e6);
  for (let i = 0; i < 3; i += 1) await frame(0);
}

const besideStage = () => document.querySelector('.stage-events').textContent.replaceAll('\u00a0', ' ');
const lastLine = () => app.run.shown.story.lines.at(-1);
const onReplicas = () => storeIn(app.run.shown).copies.flatMap(({ values }) => values);

test('each write to a store has an item that no replica shows, while any is left', async () => {
  for (const protocol of ['riak', 'cassandra', 'dynamo']) {
    await start(`protocol ${protocol}; nodes 6; at 0s put 1`, 5);
    const items = [];
    for (let write = 0; write < 15; write += 1) {
      const before = onReplicas();
      await press('put');
      await app.run.seek(app.run.shown.now + 1e6);
      await frame(0);
      const item = app.run.acts.at(-1).command.words.at(-1);
      assert.ok(before.length > 0 && !before.includes(item), `${protocol}: ${item} was written over ${before}`);
      assert.ok(onReplicas().includes(item), `${protocol}: no replica has ${item}`);
      items.push(item);
    }
    assert.equal(new Set(items).size, 15, `${protocol}: ${items}`);
  }
});

test('two nodes that write at once write different items', async () => {
  await start('protocol riak; nodes 6');
  await press('put', [1, 2]);
  await app.run.seek(5e6);
  const [{ result }] = app.run.shown.story.lines;
  assert.equal(new Set(result.clients.flatMap(({ values }) => values)).size, 2);
});

test('after a switch of language, the next update is another word', async () => {
  await start('protocol rumor; nodes 4; at 0s inject 1 pizza', 1);
  await loadLanguage('de');
  speak('de');
  await press('inject').finally(() => speak('en'));
  assert.equal(app.run.acts.at(-1).command.word, 'Sushi');
});

test('a line of the story says what it counts when it becomes the caption', async () => {
  const split = 'protocol anti-entropy; nodes 3; at 0s partition 1 | 2-3; at 2s inject 3 soup';
  await start(`${split}; set merge counter; at 1s inject 1`, 25);
  assert.equal(lineCaption(app.run, lastLine()), 'Injected +1 at node 3: stuck, 2 of 3 have the increment.');
  await start(split, 25);
  assert.equal(lineCaption(app.run, lastLine()), 'Injected soup at node 3: stuck, 2 of 3 have soup.');
});

test('a line of the story calls a node a node', async () => {
  await start('protocol rumor; nodes 1000; at 0s inject 1 pizza; at 3s kill 954', 4);
  assert.match(lineWords(app.run, lastLine()).what, /^Killed node 954 while \d+ of 1,000 had pizza$/);
});

test('after a read in Redis, Kill takes the master that answered, and the next read has failed', async () => {
  for (let tries = 0; tries < 5; tries += 1) {
    await start('protocol redis; nodes 6; at 3s get 6', 4);
    await press('kill');
    // Node 2 serves slot 8058, which has the key “lunch”.
    assert.equal(app.run.acts.at(-1).text, 'kill 2');
  }
  await start('protocol redis; nodes 6; at 3s kill 2; at 4s get 6', 5);
  const { result, tone } = lineWords(app.run, lastLine());
  assert.deepEqual([result, tone], ['failed, no answer after “MOVED 8058 to node 2”', 'worrying']);
});

test('the card of a Redis node offers no Inject, and SWIM keeps its buttons', async () => {
  await start('protocol redis; nodes 6', 3);
  const { form, buttons } = await nodeCard(app, app, [1], false);
  assert.ok(!form && buttons.some(Boolean) && !JSON.stringify(buttons).includes('Inject'));
  await start('protocol swim; nodes 6');
  assert.deepEqual([app.gate.placeOf('inject'), app.gate.placeOf('antiEntropy')], ['deck', 'deck']);
});

test('playback counts down to the expiry of tombstones, and reaches it within 20 seconds', async () => {
  const commands = 'at 0s inject 1 pizza; at 4s kill 3; at 5s remove 1';
  await start(`protocol anti-entropy; nodes 3; set merge tombstones; ${commands}`, 15);
  assert.match(besideStage(), /Tombstones expire in 50\.0 s/);
  app.session.play();
  for (let ms = 0; ms < 20_000 && lastLine().event.type === 'action'; ms += 100) await frame(100);
  assert.equal(lineWords(app.run, lastLine()).what, 'Tombstones expired at nodes 1 and 2');
});

test('a rumor that dies out shows its messages', async () => {
  // `gossip-lab run` counts 6,748 messages with these settings.
  await start('protocol rumor; nodes 1000; set clock rounds; set stop counter; set k 2; at 0s inject 1 pizza', 60);
  assert.equal(app.stage.scene.question.yes, 977);
  assert.match(besideStage(), /6,748 messages until it stopped/);
  await start('protocol rumor; nodes 50; set clock rounds; set loss 100%; set stop sends; set k 4; at 0s inject 1', 9);
  assert.match(besideStage(), /\b4 messages until it stopped/);
});
