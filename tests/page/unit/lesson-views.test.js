// The views of lessons and their tasks show what the captions say.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import merge from '../../../www/lessons/course/merge.js';
import merkle from '../../../www/lessons/course/merkle.js';
import repair from '../../../www/lessons/course/repair.js';
import diagram from '../../../www/lessons/course/textbook.js';
import fanout from '../../../www/lessons/course/what-buys-speed.js';
import { treeOf, treeView } from '../../../www/lessons/gossip-tree.js';
import { informedByRound } from '../../../www/lessons/reading.js';
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { scriptsOf, takesOf } from '../../../www/lessons/takes.js';
import { words } from '../../../www/words/words.js';
import { glue, markupOf, PHONE, PROJECTOR, play, view } from '../views/render.js';

function takesFor(lesson) {
  const scripts = scriptsOf(lesson, glue.parse_scenario(lesson.scenario));
  return takesOf(scripts.map(([name, script]) => [name, rehearse(glue, script)]));
}

function taskView(lesson, commands, seconds, canvas) {
  const source = play(`${lesson.scenario.replace(/^gossip \d+; /, '')}; ${commands}`, seconds);
  source.run.cuts = source.engine.cuts();
  return view(source, { ...lesson.nextShow[0], since: 0 }, canvas);
}

const TASK = 'at 0s inject 1 a; at 5s partition 1 | 2; at 7s inject 1 b; at 8s inject 1 c; at 12s heal';

for (const [screen, canvas] of Object.entries({ projector: PROJECTOR, phone: PHONE })) {
  test(`${screen}: a task draws the wall until Heal`, async () => {
    for (const lesson of [merge, repair, merkle]) {
      assert.match((await taskView(lesson, TASK, 11, canvas)).markup, /data-wall/, lesson.id);
      assert.doesNotMatch((await taskView(lesson, TASK, 13, canvas)).markup, /data-wall/, lesson.id);
    }
  });
}

test('the merge task marks outdated counts as stale, and keeps the merge on screen', async () => {
  const commands = `set merge counter; at 0s inject 2; at 6s inject 2; ${TASK}`;
  const split = await taskView(merge, commands, 11);
  assert.deepEqual(split.all(/data-node="\d" data-truth="running" data-status="(\w+)"/g), ['stale', 'stale']);
  assert.deepEqual(split.all(/data-outcome="([\w-]+)"/g), ['lost', 'lost']);
  const healed = await taskView(merge, commands, 15);
  assert.ok(healed.texts.includes('3 + 2 = 5'));
  assert.deepEqual((await taskView(merge, commands, 90)).texts, healed.texts);
});

test('a card names the merge only if its node has received something', async () => {
  const commands = 'set merge counter; at 0s partition 1 | 2; at 1s inject 2; at 5s heal';
  const labelsAt = async (seconds) =>
    (await taskView(merge, commands, seconds)).texts.filter((text) => ['received', 'counts', 'has'].includes(text));
  assert.deepEqual(await labelsAt(4), ['has', 'has']);
  assert.deepEqual((await labelsAt(15)).slice(0, 2), ['received', 'counts']);
});

test('the repair task keeps both digests on screen', async () => {
  assert.match((await taskView(repair, TASK, 90)).texts.join(' '), /I have version 3.*I have version 1.*entries/);
});

test('the Merkle task compares nothing across a partition', async () => {
  const { data, texts } = await taskView(merkle, TASK, 11);
  assert.ok(data.vertices.every(({ node, status }) => status === 'missing' || (node === 1 && status === 'new')));
  assert.doesNotMatch(texts.join(), /roots|skipped/);
});

test('a gossip tree counts rounds, and draws no receiver of a duplicate hollow', () => {
  const { gossip } = takesFor(diagram).main;
  const { description, body } = treeView.draw(gossip.frame, { data: treeOf(gossip) }, PROJECTOR);
  const { columns, duplicates } = words.figures;
  const { delivered, knows } = gossip.frame;
  assert.equal(description, `${columns(informedByRound(gossip))}. ${duplicates(delivered - knows + 1)}.`);
  assert.doesNotMatch(markupOf(body), /<circle[^>]*fill="var\(--(paper|empty)\)"/);
});

test('the fanout plot labels the two counts that its caption compares', () => {
  const takes = takesFor(fanout);
  const { marks } = fanout.plots.fanouts(takes, String, { step: 'double', cast: 'double', now: Infinity });
  const { first, second } = fanout.facts(takes);
  const labelAt = (round) => marks.find(({ x }) => x === round).label;
  assert.deepEqual([1, 2].map(labelAt), [first, second]);
});
