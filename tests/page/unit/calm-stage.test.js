// The stage shows one thing at a time: what happens now is bold, the past is thin, and a new action clears it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sameMessage } from '../../../www/engine/frame.js';
import { Column } from '../../../www/overlays/events/column.js';
import { openingAt } from '../../../www/session/opening.js';
import { Transit } from '../../../www/stage/transit.js';
import { words } from '../../../www/words/words.js';
import { FreePlay } from '../frames/free-play.js';

// On a busy machine, the worker would run out of time in the middle of a round, and show it without a transit.
performance.now = () => 0;

const STALE = 5;
const ROUNDS = 'protocol rumor; set clock rounds';

async function pageAt(setup, seconds) {
  const page = await FreePlay.start(setup);
  await page.run.seek(seconds * 1e6);
  await page.draw();
  return page;
}

/** Opens the exercise after its restart. */
async function restarted(nodes) {
  const commands = [`0s kill ${STALE}`, '0s inject 1 pizza', `30s restart ${STALE}`];
  return pageAt({ ...openingAt(nodes), commands }, 30.5);
}

/** Plays until a condition holds, and returns the scene of each frame. */
async function filmUntil(page, isDone) {
  const scenes = [];
  while (!isDone()) {
    assert.ok(scenes.length < 300, 'it ends within 30 s');
    await page.tick(100);
    scenes.push(await page.draw());
  }
  return scenes;
}

const causesIn = ({ arrows }) => arrows.filter(({ isCause }) => isCause);

function statusOf(page) {
  const column = new Column(page);
  column.update();
  return column.currentText('');
}

test('only the latest round is bold, and a finished spread is thin with one label', async () => {
  const page = await pageAt(`${ROUNDS}; nodes 12; at 0s inject 1 pizza`, 3.5);
  const spreading = causesIn(page.stage.scene);
  assert.equal(spreading.length, page.question.yes - 1);
  for (const { variant, label, message } of spreading) {
    assert.deepEqual([variant, label], message.sent_at === 3e6 ? ['news', 'pizza'] : ['past', undefined]);
  }
  await page.run.seek(30e6);
  const ended = causesIn(await page.draw());
  assert.deepEqual(
    ended.map(({ variant, label }) => [variant, label]),
    [...Array(10).fill(['past', undefined]), ['past', 'pizza']],
  );
});

test('an action thins the arrows of an open question', async () => {
  const page = await pageAt(`${ROUNDS}; nodes 12; at 0s kill 5; at 0s inject 1; at 3.2s restart 5`, 3.3);
  const variants = causesIn(page.stage.scene).map(({ variant }) => variant);
  assert.deepEqual(variants, Array(page.question.yes - 1).fill('past'));
});

test('an action clears a finished picture, even without a question of its own, and a rewind restores it', async () => {
  for (const nodes of [6, 30]) {
    const page = await pageAt(`protocol swim; nodes ${nodes}; at 1s kill 3; at 40s set loss 1%`, 39);
    // While playing, the legend would keep a mark for some seconds.
    page.playback.playing = false;
    for (const [seconds, isShown] of [
      [41, false],
      [39, true],
    ]) {
      await page.run.seek(seconds * 1e6);
      const scene = await page.draw();
      assert.deepEqual([causesIn(scene).length > 0, scene.drawn.has('ownTimer')], [isShown, isShown]);
    }
  }
});

test('an action at the very instant of the answer clears the last arrow too', async () => {
  const page = await pageAt(`${ROUNDS}; nodes 6; at 0s kill 5; at 0s inject 1`, 30);
  await page.run.seek(page.question.end);
  await page.run.command('restart 5');
  assert.deepEqual(causesIn(await page.draw()), []);
});

for (const nodes of [6, 12, 50]) {
  test(`all ${nodes} nodes compare before the stale one is repaired, and only the repair remains`, async () => {
    const page = await restarted(nodes);
    assert.deepEqual(page.stage.scene.arrows, []);
    assert.equal(statusOf(page), words.how.nobodyTellsTheRest);
    await page.run.command('anti-entropy on');
    assert.equal(statusOf(page), words.how.pairsCompare);
    const scenes = await filmUntil(page, () => page.question.state === 'answered');
    const first = scenes.find(({ exchanges }) => exchanges.length > 0);
    assert.ok(first.exchanges.every(({ isPale }) => isPale));
    assert.equal(first.exchanges.flatMap((one) => [one, ...one.overlaid]).length, nodes);
    assert.equal(first.question.yes, nodes - 1);

    const peer = page.run.shown.parent[STALE - 1];
    const pair = [STALE, peer].sort((a, b) => a - b);
    assert.ok(page.caption.startsWith(words.story.repaired(pair, STALE)), page.caption);
    assert.equal(statusOf(page), `${nodes} comparisons, 1 repair in one round`);

    scenes.push(...(await filmUntil(page, () => page.stage.scene.exchanges.length === 1)));
    const bold = scenes.at(-1).arrows.filter(({ variant }) => variant === 'news');
    assert.deepEqual(
      bold.map(({ message }) => [message.from, message.to]),
      [[peer, STALE]],
    );
    const cards = scenes.flatMap(({ exchanges }) => exchanges.flatMap(({ card }) => card ?? []));
    assert.equal(new Set(cards.map(({ box }) => `${box.x} ${box.y}`)).size, 1, 'the card stays in one place');
  });
}

test('an exchange with a dead node is no comparison, and a later command ends the repair’s caption', async () => {
  const page = await restarted(12);
  for (const command of ['kill 6-9', 'anti-entropy on']) await page.run.command(command);
  await filmUntil(page, () => page.question.state === 'answered');
  const round = page.run.shown.exchanges.filter(({ messages }) => messages[0].sent_at === page.question.end);
  const reached = round.filter(({ peer }) => peer < 6 || peer > 9);
  assert.ok(reached.length < round.length);
  assert.equal(statusOf(page), `${reached.length} comparisons, 1 repair in one round`);
  await page.run.command('anti-entropy off');
  assert.equal(page.caption, 'All eight say pizza.');
});

for (const nodes of [12, 50]) {
  test(`among ${nodes} nodes, a request travels, then its reply, and only then does the count change`, async () => {
    const page = await pageAt(`${ROUNDS}; nodes ${nodes}; set mode pull`, 0.5);
    await page.run.command('inject 1 pizza');
    const scenes = await filmUntil(page, () => page.question.yes > 1);
    const [{ message: reply }] = causesIn(scenes.at(-1));
    const kind = page.protocol.messages.findIndex(({ shape }) => shape === 'request');
    const request = { ...reply, from: reply.to, to: reply.from, kind };
    const [asked, answered] = [request, reply].map((wanted) =>
      scenes.findIndex(({ arrows }) => arrows.some(({ message }) => sameMessage(message, wanted))),
    );
    assert.ok(asked >= 0 && asked + 3 < answered && answered + 3 < scenes.length, `${asked}, ${answered}`);
  });
}

test('a pause, a command or a rewind ends a transit, and shows the engine’s own state', async () => {
  const pause = (page) => {
    page.playback.playing = false;
    return page.tick(1);
  };
  for (const interrupt of [pause, ({ run }) => run.command('kill 2'), ({ run }) => run.seek(0.7e6)]) {
    const page = await pageAt(`${ROUNDS}; nodes 6`, 0.5);
    const { run } = page;
    await run.command('inject 1 pizza');
    await filmUntil(page, () => run.frame !== run.shown);
    await interrupt(page);
    assert.equal(run.shown, run.frame);
    assert.ok(run.transit?.isOver ?? true);
  }
});

test('messages that a partition blocks do not hold back a timeout', async () => {
  const { run, protocol } = await pageAt('protocol heartbeat; nodes 2; at 1s partition 1 | 2', 2);
  const before = run.shown;
  await run.seek(60e6);
  await run.step(run.shown.questions.questions[0].end);
  assert.ok(run.frame.sent_at.some((at) => at > before.now));
  assert.equal(Transit.between(before, run.frame, protocol.messages, null), null);
});
