// In free play, a tally, a bubble or a timer's label must be read as its own node's.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { distanceTo, MIN_RADIUS_FOR_VALUE, withTags } from '../../../www/stage/layout/boxes.js';
import { placeWithTallyRoom } from '../../../www/stage/layout/tally-room.js';
import { FreePlay } from '../frames/free-play.js';
import { textsOf } from '../frames/page.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

/** One side of This run, in windows of 1093 by 500 and 390 by 844, and in the latter's workbench. */
const SMALL_SIDES = [
  { width: 346, height: 238, letters: 14.9 },
  { width: 187, height: 354, letters: 11.7 },
  { width: 187, height: 256, letters: 11.7 },
];

/** Paints a run at each step of its last question. */
function picturesOf(scenario, size = STAGES.lesson, settings = { countsAside: true }) {
  const { engine } = play(`seed 1; ${scenario.includes('nodes') ? '' : 'nodes 6; '}protocol ${scenario}`, 40);
  const paint = stageOf(engine, size, { asks: true, ...settings });
  return engine.narrative(engine.questions().questions[0].id).steps.map((step) => {
    engine.seek(step.at);
    return { step, ...paint() };
  });
}

/** Returns the box of each tally, timer label and client's bubble, with the index of its node. */
function notesIn(scene) {
  const notes = [...textsOf(scene)].flatMap(([key, box]) => {
    if (box && /^(timer|value) /.test(key)) return { box, index: Number(key.split(' ')[1]) };
    return key === 'client' ? { box, index: scene.question.store.client.node - 1 } : [];
  });
  return [...notes, ...scene.attached.panels.map(({ placed, index }) => ({ box: placed.box, index }))];
}

test('on a phone, no note or arrowhead reaches across a wall, and the newest cause has a label', () => {
  const scenario = 'dynamo; at 1s partition 1-3 | 4-6; at 1s kill 5; at 1.1s put 4';
  const pictures = picturesOf(scenario, { ...STAGES.phone, height: 420 }, { hasFooter: true });
  for (const { scene, heads } of pictures) {
    const [[wall]] = scene.walls;
    for (const { box } of notesIn(scene)) assert.ok(box.x + box.width / 2 < wall);
    for (const head of heads) assert.equal(new Set(head.map(({ x }) => x < wall)).size, 1);
  }
  assert.equal(notesIn(pictures.at(-1).scene).length, 2);
  assert.ok(pictures.at(-1).texts.some(({ text }) => text === 'write ack'));
});

test('a note is nearer to its own node than to any other', () => {
  for (const scenario of [
    'cassandra; at 5s partition 1-3 | 4-6',
    'cassandra; at 1s put 2',
    'consul; at 1s kill 3',
    'redis; at 1s kill 3',
    'swim; at 1s kill 3',
  ]) {
    const notes = picturesOf(scenario).flatMap(({ scene }) => notesIn(scene).map((note) => ({ ...note, scene })));
    assert.ok(notes.length > 0, scenario);
    for (const { box, index, scene } of notes) {
      const distances = Array.from(scene.layout.x, (x, i) => distanceTo(box, x, scene.layout.y[i]));
      assert.equal(distances.indexOf(Math.min(...distances)), index, scenario);
    }
  }
});

/** One side of This run in a window of 1366 by 768. */
const PROJECTOR_SIDE = { width: 434, height: 424, letters: 20 };

/** Returns the last picture of a Redis failover beside a second run, and checks that its tally hides no node. */
function failoverOf(nodes, master, size) {
  const settings = { hasSecondRun: true, showsRule: false };
  const { scene, texts } = picturesOf(`redis; nodes ${nodes}; at 1s kill ${master}`, size, settings).at(-1);
  const { box, mayCoverArrows } = scene.attached.panels[0].placed;
  const { x, y, radius } = scene.layout;
  assert.ok(x.every((_, i) => distanceTo(box, x[i], y[i]) >= radius));
  const inBox = texts.filter((one) => distanceTo(box, one.x, one.y) === 0).map(({ text }) => text);
  return { inBox, mayCoverArrows };
}

test('beside a second run, a tally names its voters, and covers no arrow', () => {
  for (const size of [PROJECTOR_SIDE, ...SMALL_SIDES]) {
    for (const nodes of [6, 8, 12, 16]) {
      for (const master of [1, 3]) {
        const where = `${nodes} nodes, master ${master}, ${size.height} px`;
        const { inBox, mayCoverArrows } = failoverOf(nodes, master, size);
        const voters = inBox.map(Number).filter(Number.isInteger);
        // Half of the nodes are masters, and a replica needs the votes of a majority of them.
        assert.equal(new Set(voters).size, Math.floor(nodes / 4) + 1, where);
        assert.ok(
          voters.every((voter) => voter <= nodes / 2 && voter !== master),
          where,
        );
        assert.ok(!mayCoverArrows, where);
      }
    }
  }
});

test('beside a second run, a tally with no room for its voters shows their count', () => {
  // A replica needs the votes of five of the eight masters.
  assert.deepEqual(failoverOf(16, 2, { width: 300, height: 300, letters: 18.7 }).inBox, ['Votes: 5']);
});

test('beside a second run, a crowded ring shows the countdown for two killed masters', () => {
  const { engine } = play('seed 1; nodes 12; protocol redis; at 1s kill 1,2', 40);
  engine.seek(5e6);
  const textAt = (size) => {
    const { texts } = stageOf(engine, size, { asks: true, hasSecondRun: true, showsRule: false })();
    return texts.map(({ text }) => text).join(' ');
  };
  assert.match(textAt(PROJECTOR_SIDE), /node timeout( for node [12])?:? [\d.]+\ss left/);
  // On this narrower stage, only the time fits.
  assert.match(textAt({ ...SMALL_SIDES[2], width: 150, letters: 14 }), /\d [\d.]+\ss left/);
});

test('the margin for a tally costs the nodes no value and no tag', () => {
  for (const [width, height, count] of [
    [620, 300, 9],
    [360, 420, 6],
    [700, 480, 18],
    [620, 380, 9],
    [700, 480, 12],
  ]) {
    const size = { width, height, letters: 20, tagWidth: 110, asks: true, isMiddleFree: true, number: false };
    const [plain, compared] = [false, true].map((hasSecondRun) => {
      const { radius, tagWidth } = withTags(placeWithTallyRoom(count, { ...size, hasSecondRun }), size);
      return { hasValues: radius >= MIN_RADIUS_FOR_VALUE * size.letters, tagWidth };
    });
    assert.deepEqual(compared, plain, `${count} nodes in ${width} by ${height}`);
  }
});

/** Returns the nodes that are drawn without a number beside a second run. */
function unnumberedIn(scenario, size) {
  const { scene, texts } = picturesOf(scenario, size, { hasSecondRun: true, showsRule: false }).at(-1);
  const { x, y, radius } = scene.layout;
  const hasNumber = (i) =>
    texts.some((one) => one.text === String(i + 1) && Math.hypot(one.x - x[i], one.y - y[i]) < radius);
  return [...x.keys()].filter((i) => !hasNumber(i)).map((i) => i + 1);
}

test('beside a second run, each of twelve Redis or Consul nodes has its number', () => {
  for (const size of SMALL_SIDES) {
    for (const protocol of ['redis', 'consul']) {
      assert.deepEqual(unnumberedIn(`${protocol}; nodes 12; at 1s kill 2`, size), [], `${protocol}, ${size.height} px`);
    }
  }
});

test('among twelve nodes, a timer’s label covers no bold arrow', () => {
  const labels = picturesOf('serf; nodes 12; at 1s kill 3').flatMap(({ scene }) =>
    [...textsOf(scene)].filter(([key, box]) => box && key.startsWith('timer')).map(([, box]) => ({ box, scene })),
  );
  assert.ok(labels.length > 1);
  for (const { box, scene } of labels) {
    for (const { path } of scene.arrows.filter(({ isCause }) => isCause))
      for (let i = 0; i < path.length; i += 2) assert.ok(distanceTo(box, path[i], path[i + 1]) > 0);
  }
});

test('at the step in which a suspicion runs out, the ring is that suspicion’s and not the next', () => {
  const pictures = picturesOf('swim; at 1s partition 1-3 | 4-6');
  const { step, scene, texts } = pictures.find(({ step }) => step.id === 'suspicion-expired');
  assert.equal(scene.attached.timers.find(({ index }) => index === step.node - 1).left, 0);
  assert.match(texts.map(({ text }) => text).join(' '), new RegExp(`for node ${step.peer} ran out`));
});

test('the countdown is on the node that will find out first', async () => {
  const page = await FreePlay.start('protocol cassandra; nodes 6; seed 1');
  await page.run.seek(5e6);
  await page.run.command('kill 3');
  await page.tick(100);
  const labeled = notesIn(await page.draw()).map(({ index }) => index + 1);
  assert.deepEqual(labeled, [page.summary.narrative.findings[0].node]);
});

test('pings are faint beside the reply to a Get', () => {
  const { engine } = play('protocol redis; nodes 6; seed 1; at 3s get 2', 4);
  const { arrows } = stageOf(engine, STAGES.lesson, { asks: true })({ motion: 'flight' }).scene;
  assert.ok(arrows.length > 0 && arrows.every(({ isFaint }) => isFaint));
});
