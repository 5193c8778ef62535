// The picture of a question: its geometry, and whether its labels and values are true of the run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { distanceToPath, lengthOf, pathBetween, pointAt } from '../../../www/stage/layout/paths.js';
import { arrowScale, headAt, offset } from '../../../www/stage/marks/arrow.js';
import { valuesOf } from '../../../www/stage/marks/values.js';
import { answerText, describeAnswer, timedCountText } from '../../../www/stage/question.js';
import { ARROWHEAD, ARROWS } from '../../../www/stage/visual-language.js';
import { nodeName, statusSentence } from '../../../www/words/words.js';
import { FreePlay } from '../frames/free-play.js';
import { textsOf } from '../frames/page.js';
import { Record } from '../frames/record.js';
import { PROTOCOLS } from '../questions/play.js';

async function sceneAt(page, us) {
  page.playback.playing = false;
  await page.run.seek(us);
  await page.tick(0);
  page.playback.playing = true;
  return page.draw();
}

/** Returns a page that has played a scenario until `seconds`. */
async function played(scenario, seconds) {
  const page = await FreePlay.start(scenario);
  await sceneAt(page, seconds * 1e6);
  return page;
}

const stepOf = (page, id) => page.summary.narrative.steps.find((step) => step.id === id);
const boldArrows = ({ arrows }) => arrows.filter(({ isCause, opacity }) => isCause && opacity === 1);

/** Returns whether the first half of an arrow touches a corner of another's head. */
function hidesHead(scene, tail, other) {
  const scale = arrowScale(scene);
  const head = headAt(other.path, 1, ARROWS.news.head * scale);
  const corners = ARROWHEAD.map(([along, aside]) => offset(head, along * head.length, aside * head.length));
  const shaft = Array.from({ length: 200 }, (_, i) => pointAt(tail.path, i / 400));
  return corners.some(([x, y]) => shaft.some((at) => Math.hypot(at.x - x, at.y - y) < (ARROWS.news.width * scale) / 2));
}

for (const [protocol, command] of [
  ['rumor', 'inject 1 pizza'],
  ['swim', 'kill 3'],
  ['redis', 'kill 2'],
]) {
  test(`no tail hides an arrowhead: ${protocol}`, async () => {
    let pairs = 0;
    for (const setup of [6, 12].flatMap((nodes) => [1, 2, 3].map((seed) => `nodes ${nodes}; seed ${seed}`))) {
      const page = await played(`protocol ${protocol}; ${setup}; at 1s ${command}`, 30);
      for (const { at } of page.summary.narrative.steps) {
        const scene = await sceneAt(page, at);
        const tails = scene.arrows.filter(({ labelRank }) => labelRank);
        const earlierNews = scene.arrows.filter(({ variant, color }) => variant === 'past' && color === 'knows');
        for (const head of [...boldArrows(scene), ...earlierNews]) {
          for (const tail of tails.filter(({ message }) => message.from === head.message.to)) {
            pairs += 1;
            assert.ok(!hidesHead(scene, tail, head), `${setup}: ${tail.key} hides ${head.key}`);
          }
        }
      }
    }
    assert.ok(pairs > 10);
  });
}

test('votes are bold in their step, and pale beside the announcements', async () => {
  const page = await played('protocol redis; nodes 12; at 1s kill 2', 30);
  const { at, node } = stepOf(page, 'elected');
  assert.deepEqual([...new Set(boldArrows(page.stage.scene).map(({ message }) => message.from))], [node]);
  assert.deepEqual(
    boldArrows(await sceneAt(page, at)).map(({ message }) => message.to),
    Array(4).fill(node),
  );
});

test('the spread of a suspicion stays pale after its confirmations have gone', async () => {
  const page = await played('protocol swim; nodes 6; at 1s kill 3', 30);
  const [spread, verdict] = ['suspicion-spread', 'suspicion-expired'].map((id) => stepOf(page, id).at);
  assert.ok(boldArrows(await sceneAt(page, spread)).length > 0);
  assert.ok(boldArrows(await sceneAt(page, verdict)).every(({ message }) => message.sent_at > spread));
});

test('an arrow accuses a node only if its message does', async () => {
  let accusations = 0;
  for (const scenario of [
    'protocol cassandra; at 1s kill 3; at 2s restart 3',
    'protocol swim; at 1s kill 3',
    'protocol consul; at 1s kill 5',
    'protocol serf; at 1s partition 1-3 | 4-6; at 12s heal',
  ]) {
    const page = await played(`nodes 6; ${scenario}`, 40);
    const engine = new Record().at(page.setup, page.run);
    for (const { arrives } of page.summary.narrative.arrows) {
      for (const { label, message } of (await sceneAt(page, arrives)).arrows) {
        const [, subject, belief] = /^(\d+) is (dead|suspect)/.exec(label) ?? [];
        if (!subject) continue;
        accusations += 1;
        const rows = engine.contents(message).flatMap((card) => card.rows);
        const isCarried = rows.some((row) => row.node === Number(subject) && row.belief === belief);
        assert.ok(isCarried, `${scenario}: ${label}`);
      }
    }
  }
  assert.ok(accusations > 10);
});

test('a message that outruns a partition stays in sight, and one that arrived earlier goes', async () => {
  const scenario = 'nodes 6; at 1s inject 1 pizza';
  const [{ to, sent, arrives }] = (await played(scenario, 10)).summary.narrative.arrows;
  const labelsAt = async (cut, now) => {
    const page = await played(`${scenario}; at ${cut}us isolate ${to}`, 10);
    const arrows = boldArrows(await sceneAt(page, now));
    return arrows.filter(({ message }) => message.to === to).map(({ label }) => label);
  };
  for (const now of [sent + 2, arrives + 2]) assert.deepEqual(await labelsAt(sent + 1, now), ['pizza (already sent)']);
  assert.deepEqual(await labelsAt(arrives + 1, arrives + 2), []);
});

test('an old update that waits at a partition is not shown as news', async () => {
  const page = await played(
    'protocol serf; nodes 6; at 1s inject 1 pizza; at 3s partition 1-3 | 4-6; at 27s inject 1 soup',
    28,
  );
  const { frame, labels } = page.stage.scene;
  assert.ok(frame.waiting.some(({ update }) => update?.name === 'pizza'));
  assert.ok(labels.every(({ label }) => !label.includes('pizza')));
});

test('the cross on one diagonal leaves the other free, and stops its own messages', async () => {
  const page = await played('protocol swim; nodes 4; at 1s cut 1 | 3', 10);
  const { layout, arrows, letters } = await sceneAt(page, stepOf(page, 'blocked').at);
  const [cross] = layout.crosses;
  for (const other of [pathBetween(layout, 1, 3), pathBetween(layout, 3, 1)])
    assert.ok(distanceToPath(cross, other) > 2 * letters);
  const { path, share } = arrows.find(({ variant }) => variant === 'lost');
  const tip = pointAt(path, share);
  assert.ok(Math.hypot(tip.x - cross.x, tip.y - cross.y) < letters);
});

for (const nodes of [12, 50]) {
  test(`an election among ${nodes} nodes has room for its labels`, async () => {
    const { layout, letters } = (await played(`protocol consul; nodes ${nodes}`, 0)).stage.scene;
    for (const i of [0, 1, 2]) assert.ok(lengthOf(pathBetween(layout, i, (i + 1) % 3)) > 8 * letters);
    assert.equal(new Set(Array.from(layout.x, (x, i) => `${x} ${layout.y[i]}`)).size, nodes);
  });
}

test('an election shows no suspicion timer', async () => {
  const { frame, question, drawn } = (await played('protocol consul; nodes 50; at 1s kill 1', 6)).stage.scene;
  assert.deepEqual([question.kind, frame.suspected[0], drawn.has('timer')], ['leader', 1, false]);
});

test('after a late heal, each node still says whom it considers dead', async () => {
  const { question, frame } = (await played('protocol swim; nodes 6; at 1s partition 1-2 | 3-6; at 99s heal', 100))
    .stage.scene;
  assert.deepEqual(
    [0, 5].map((i) => answerText(question, frame, i)),
    ['3–6 are dead', '1–2 are dead'],
  );
});

/** Returns the numbers in the note beside a node. */
async function numbersAt(page, node, us) {
  const scene = await sceneAt(page, us);
  assert.ok(textsOf(scene).get(`value ${node - 1}`));
  const { lines } = valuesOf(scene).find((value) => value.node === node);
  return lines.map((line) => Number(line.split(' ').at(-1)));
}

test('φ passes its threshold on the stage', async () => {
  const page = await played('protocol cassandra; nodes 6; at 10s kill 3', 60);
  const { node, at } = stepOf(page, 'phi');
  const [phi, subject, threshold] = await numbersAt(page, node, at);
  assert.deepEqual([subject, threshold], [3, 8]);
  assert.ok(phi >= 8 && (await numbersAt(page, node, at - 2e6))[0] < 8);
});

test('a refutation raises the incarnation on the stage', async () => {
  const page = await played('protocol swim; nodes 6; at 1s kill 3; at 20s restart 3', 30);
  const { at } = stepOf(page, 'refuted');
  const [[after], [before]] = [await numbersAt(page, 3, at), await numbersAt(page, 3, at - 1)];
  assert.equal(after, before + 1);
});

test('the sum and weight on the stage give the estimate', async () => {
  const page = await played('protocol push-sum; nodes 6; at 1s inject 2', 3);
  const [sum, weight] = await numbersAt(page, 2, 3e6);
  assert.ok(Math.abs(sum / weight / page.run.shown.estimates[1] - 1) < 0.001);
});

test('a screen reader gets the role of a crashed node during a question', async () => {
  const scene = await sceneAt(await FreePlay.start('protocol redis; nodes 6; at 1s kill 1'), 2e6);
  assert.ok(scene.question);
  assert.deepEqual(describeAnswer({ ...scene, tags: ['master'] }, 1), ['master']);
});

for (const protocol of PROTOCOLS) {
  test(`a screen reader gets no missing number when nodes stop: ${protocol}`, async () => {
    const page = await FreePlay.start(
      `protocol ${protocol}; nodes 6; at 1s kill 3; at 2s freeze 2; at 3s kill all; at 4s restart 1`,
    );
    for (const seconds of [1.5, 2.5, 3.5, 4.5]) {
      const scene = await sceneAt(page, seconds * 1e6);
      const { frame, question } = scene;
      const names = [1, 2, 3].flatMap((node) => [nodeName(frame, node), ...describeAnswer(scene, node)]);
      const texts = [...names, statusSentence(frame), page.caption, question && timedCountText(question, frame)];
      assert.doesNotMatch(texts.join('\n'), /NaN|undefined|∞|Infinity/);
    }
  });
}
