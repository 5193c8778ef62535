// Two writes at once under each merge rule: the colors, labels and numbers agree with what the nodes hold.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AnswerSummaries } from '../../../www/engine/answer-summary.js';
import { sameMessage } from '../../../www/engine/frame.js';
import { ANSWER } from '../../../www/engine/questions.js';
import { faceOf } from '../../../www/stage/marks/nodes.js';
import { messageOf } from '../../../www/stage/narrative.js';
import { countLabels } from '../../../www/stage/question.js';
import { words } from '../../../www/words/words.js';
import { at } from '../frames/moment.js';
import { play } from '../views/render.js';

const BOTH = { value: 'A B', label: 'have A and B' };
const RULES = {
  union: BOTH,
  'or-set': BOTH,
  siblings: BOTH,
  tombstones: BOTH,
  counter: { value: '2', label: 'have both increments' },
  'last-writer': { value: 'B', label: 'have seen B' },
};

const scenarioOf = (rule, nodes, protocol = 'anti-entropy') =>
  `${protocol}; nodes ${nodes}; seed ${nodes}; set merge ${rule}; set latency 100ms..300ms;
   at 0s inject 1 A; at 0s inject ${nodes} B`;

/** Returns a function that reads a node's inspector in a second run. */
function witnessOf(scenario) {
  const { engine } = play(`protocol ${scenario}`, 20);
  return (node, us) => {
    engine.seek(us);
    return engine.inspect(node);
  };
}

async function sceneAt(page, us) {
  await page.run.seek(us);
  await page.draw();
  for (let i = 0; i < 20; i += 1) await page.tick(0);
  return page.draw();
}

for (const [rule, { value, label }] of Object.entries(RULES)) {
  test(`${rule}: an arrow names what its receiver lacked, and only a node with the result is counted`, async () => {
    for (const scenario of [scenarioOf(rule, 4), scenarioOf(rule, 12), scenarioOf(rule, 4, 'rumor')]) {
      const { page, narrative, question } = await at(20, scenario);
      const inspect = witnessOf(scenario);
      assert.equal(countLabels(question)[0], label);
      const causes = narrative.arrows.filter(({ role }) => role === 'cause');
      assert.ok(causes.length >= question.total - 1);
      let labeled = 0;
      for (const arrow of causes) {
        const [before, after] = [arrow.arrives - 1, arrow.arrives].map((us) => inspect(arrow.to, us).holds);
        const lacked =
          rule === 'counter' ? [`+${after[0] - (before[0] ?? 0)}`] : after.filter((one) => !before.includes(one));
        assert.deepEqual(arrow.news, lacked, scenario);
        const scene = await sceneAt(page, arrow.arrives);
        assert.equal(scene.question.answers[arrow.to - 1] === ANSWER.YES, after.join(' ') === value, scenario);
        assert.deepEqual(
          faceOf(scene, arrow.to - 1).lines,
          [rule === 'counter' ? `= ${after}` : after.join(' ')],
          scenario,
        );
        const drawn = scene.arrows.find(({ message }) => sameMessage(message, messageOf(arrow)));
        // An exchange that shares its band with another has no labels.
        if (!drawn.label) continue;
        // A counter sends its counts, and not their change.
        assert.equal(drawn.label, rule === 'counter' ? 'counts' : lacked.join(', '), scenario);
        labeled += 1;
      }
      assert.ok(labeled > causes.length / 2, scenario);
    }
  });
}

test('an item that both nodes wrote is news to neither', async () => {
  const writes = 'at 0s inject 1 A; at 0s inject 1 B; at 0s inject 2 B; at 0s inject 2 C';
  const { narrative, page } = await at(9, `anti-entropy; nodes 2; set merge union; ${writes}`);
  assert.deepEqual(narrative.arrows.map(({ to, news }) => `${to} ${news}`).sort(), ['1 C', '2 A']);
  assert.match(page.caption, /Both nodes have all 4 writes\./);
});

test('a counter has increments, counts per node and a total', async () => {
  const writes = 'at 0s inject 1 4; at 0s inject 1 5; at 0s inject 2 7';
  const { page, question, lines } = await at(9, `anti-entropy; nodes 2; set merge counter; ${writes}`);
  assert.match(lines[2], /^Injected \+1 at node 2: both.* in /);
  assert.match(page.caption, /^Both nodes have a total of 3\.$/);
  const { card } = (await sceneAt(page, question.end)).exchanges.find(({ isFeatured }) => isFeatured);
  assert.deepEqual(card.rows.map((row) => `${row.holder} ${row.value}`).sort(), ['1 had 2 + 0 = 2', '2 had 0 + 1 = 1']);
  assert.equal(card.more, 'counts of nodes 1 + 2');
});

test('a count of several writes says so, and names no word that was written twice', async () => {
  const writes = 'at 0s inject 1 milk; at 0.1s inject 1 eggs; at 4s partition 1-2 | 3-4; at 4.1s inject 3 milk';
  const { question } = await at(20, `anti-entropy; nodes 4; seed 1; set merge or-set; ${writes}`);
  assert.equal(countLabels(question)[0], 'have all 3 writes');
  const split = 'at 0s partition 1-2 | 3-4; at 0s inject 1 A; at 0s inject 3 B; at 9s kill 4; at 10s restart 4';
  const { lines } = await at(20, `anti-entropy; nodes 4; set merge union; ${split}`);
  assert.match(lines[1], /^Injected A at node 1: stuck, 2 of 4 have the write/);
  assert.match(lines[2], /^Injected B at node 3: stuck, 2 of 4 have the write/);
  assert.match(lines[4], /stuck, .* A and B/);
});

test('a counter says that an increment was lost', async () => {
  const writes = 'at 0s inject 1; at 3s kill 1; at 4s restart 1 empty; at 4s inject 1';
  const { page, question, lines } = await at(9, `anti-entropy; nodes 2; set merge counter; ${writes}`);
  assert.equal(countLabels(question)[0], 'have the surviving increment (1 lost)');
  for (const text of [page.caption, lines.at(-1)]) assert.match(text, /a total of 1 \(1 increment lost\)/);
});

test('an emptied set shows no word, and an add wins over a concurrent removal', async () => {
  const script = 'at 0s inject 1 milk; at 4s partition 1 | 2; at 5s inject 1 milk; at 6s remove 2; at 9s heal';
  const { page } = await at(20, `anti-entropy; nodes 2; set merge or-set; ${script}`);
  assert.deepEqual(faceOf(await sceneAt(page, 8e6), 1).lines, [words.stage.deleted]);
  assert.deepEqual(faceOf(await sceneAt(page, 20e6), 1).lines, ['milk']);
});

test('without a look-ahead, an arrow that brings only one of the writes appears within a round', () => {
  const { engine } = play(`protocol ${scenarioOf('union', 50)}`, 0);
  const summaries = new AnswerSummaries(engine);
  const { interval } = engine.frame(0);
  for (const round of [0.5, 1, 2]) {
    engine.seek(round * interval);
    const { questions } = engine.questions();
    const [{ id }] = questions;
    assert.equal(summaries.read(questions)[id].narrative.arrows.length, engine.narrative(id).arrows.length);
  }
});

test('no arrow of a counter says “+1”', async () => {
  const writes = 'at 0s inject 1; at 0s inject 1; at 0s inject 1; at 3s inject 1';
  for (const protocol of ['anti-entropy', 'rumor', 'mail']) {
    const { page } = await at(9, `${protocol}; nodes 2; set merge counter; set latency 200ms; ${writes}`);
    const labels = new Set();
    for (let us = 0; us < 6e6; us += 1e5) {
      await page.run.seek(us);
      for (let i = 0; i < 3; i += 1) await page.tick(0);
      for (const { label } of (await page.draw()).arrows) labels.add(label ?? '');
    }
    assert.ok(labels.has('counts') && ![...labels].some((label) => /\d/.test(label)), `${protocol}: ${[...labels]}`);
  }
});
