// Free play shows the fact that decides an outcome, and offers the faults whose results it can show. On the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isSettled } from '../../../www/engine/questions.js';
import { describeNode } from '../../../www/stage/describe-node.js';
import { words } from '../../../www/words/words.js';
import { app, caption, frame, press } from '../app/app.js';
import { all, cardButtons, click, visit } from '../app/restricted.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

const question = () => app.stage.scene.question;
const skipButton = () => document.querySelector('#deck [data-action=skip]');
const textsOf = (elements) => elements.map(({ textContent }) => textContent.trim().replace(/\s+/g, ' '));
const commands = () => app.run.acts.map(({ text }) => text);

async function seek(seconds) {
  await press('seek', seconds * 1e6);
  await frame(0);
  await frame(0);
}

async function give(command) {
  await app.command(command, '');
  await frame(0);
}

async function choose(node, label) {
  const buttons = await cardButtons({ nodes: [node] });
  await click(buttons[textsOf(buttons).indexOf(label)]);
}

/** Returns the texts that free play draws for a scenario. */
function drawn(scenario, seconds, size = STAGES.besideEvents) {
  const { engine } = play(`seed 1; ${scenario}`, seconds);
  return stageOf(engine, size, { asks: true, countsAside: size.width > size.height })().texts.map(({ text }) => text);
}

for (const [setup, command] of [
  ['nodes 50', 'inject 1 pizza'],
  ['protocol swim; nodes 12', 'kill 3'],
  ['protocol redis; nodes 6', 'kill 1'],
  ['protocol cassandra; nodes 6', 'add-node'],
  ['protocol dynamo; nodes 6', 'put 1'],
]) {
  test(`Skip is offered while the result of “${command}” is pending, and one press settles it: ${setup}`, async () => {
    await visit('', setup);
    await seek(1);
    app.session.play();
    await frame(0);
    assert.equal(skipButton(), null);
    await give(command);
    assert.ok(skipButton() && !isSettled(question()));
    await press('skip');
    await frame(0);
    assert.ok(isSettled(question()) && app.run.playing);
    assert.equal(skipButton(), null);
  });
}

test('after a cut, Skip stops at the last known step, and does not chase a false alarm', async () => {
  await visit('', 'protocol swim; nodes 6; at 1s cut 1 | 2');
  await seek(1);
  for (let left = 20; left > 0 && !app.gate.can('skip'); left--) await frame(0);
  const last = app.run.shown.summaries[question().id].narrative.steps.at(-1);
  await press('skip');
  assert.equal(app.run.shown.now, last.at);
});

test('a join’s donors add up to the new node’s share; one token has one donor', () => {
  const joined = (settings) =>
    play(`seed 1; nodes 6; ${settings}; at 1s add-node`, 200).engine.questions().questions[0];
  const [one, sixteen] = [1, 16].map((tokens) => `protocol cassandra; set num-tokens ${tokens}`);
  for (const settings of [one, sixteen, 'protocol dynamo', 'protocol riak']) {
    const { donors, newcomer } = joined(settings);
    const total = donors.reduce((sum, { share }) => sum + share, 0);
    assert.ok(total > 0 && Math.abs(total - newcomer.ring_share) < 1e-9, settings);
  }
  assert.equal(joined(one).donors.length, 1);
  assert.ok(joined(sixteen).donors.length >= 4);
});

test('each donor says what it gave, also on a stage that never saw the join begin', () => {
  const gifts = (tokens, seconds) =>
    drawn(`protocol cassandra; nodes 6; set num-tokens ${tokens}; at 1s add-node`, seconds).filter(
      (text) => text === 'gave',
    );
  assert.deepEqual([gifts(1, 5).length, gifts(1, 200).length], [0, 1]);
  assert.ok(gifts(16, 200).length >= 4);
});

test('a node that has left runs no service', () => {
  const services = (seconds) =>
    drawn('protocol consul; nodes 6; at 10s leave 5', seconds).filter((text) => text.startsWith('runs '));
  assert.deepEqual([services(9).length, services(10.1).length, services(60).length], [3, 2, 2]);
});

test('siblings show their clocks on the stage', async () => {
  await visit('', 'protocol dynamo; nodes 6; at 1s put 1 item pizza; at 1s put 6 item soup');
  await seek(5);
  await frame(0);
  const card = app.stage.scene.attached.panels.find(({ title }) => title === words.marks.concurrent);
  const values = card.rows.map(({ value }) => value).sort();
  assert.match(values.join(' | '), /^pizza · \[\d:1\] \| soup · \[\d:1\]$/);
});

test('after New run, the previous bars remain as an outline, but not in a cluster of another size', async (t) => {
  // New run draws its seed. Under some seeds, the new chart has a gap in place of a round that the old one shows.
  t.mock.method(Math, 'random', () => 0.5);
  const spread = async () => {
    await give('inject 1 pizza');
    await press('skip');
    await frame(0);
    await frame(0);
  };
  const shares = (selector) => all(`.round-bars ${selector}`).map(({ style }) => style.getPropertyValue('--share'));
  await visit('', 'nodes 50');
  await spread();
  const first = shares('button');
  assert.ok(first.length > 5);
  assert.deepEqual(shares('u'), []);
  await press('newRun');
  await spread();
  assert.deepEqual(shares('u'), first);
  await visit('', 'nodes 60');
  await spread();
  assert.deepEqual(shares('u'), []);
});

test('an action after a click on a bar resumes playback', async () => {
  await visit('', 'nodes 50; at 0s inject 1 pizza');
  await seek(5);
  app.session.play();
  await click(all('.round-bars button')[2]);
  assert.equal(app.run.playing, false);
  await press('kill');
  assert.equal(app.run.playing, true);
});

test('a card restarts a node with an empty disk, blocks what comes in, and undoes that', async () => {
  await visit('', 'nodes 6; at 0s kill 2');
  await choose(2, 'Restart with an empty disk');
  await choose(3, 'Block incoming');
  await choose(3, 'Reconnect');
  assert.deepEqual(commands().slice(1), ['restart 2 empty', 'cut 1-2,4-6 > 3', 'heal']);
});

test('a card counts all the members that a node considers alive, in one line', async () => {
  await visit('', 'protocol dynamo; nodes 50');
  await seek(5);
  await cardButtons({ nodes: [1] });
  const lines = textsOf(all('#card :is(dt, dd)')).join(' | ');
  assert.match(lines, /\b50 nodes \| alive/);
  assert.doesNotMatch(lines, /more/);
});

test('Slow down is on the card only where nodes probe each other, and unless a link forbids it', async () => {
  const isOffered = async (protocol, query = '') => {
    await visit(query, `protocol ${protocol}; nodes 6`);
    return textsOf(await cardButtons({ nodes: [3] })).includes('Slow down');
  };
  for (const protocol of ['swim', 'serf', 'consul']) assert.ok(await isOffered(protocol), protocol);
  for (const protocol of ['rumor', 'heartbeats', 'redis', 'cassandra']) assert.ok(!(await isOffered(protocol)));
  assert.deepEqual([await isOffered('swim', '?only=kill'), await isOffered('swim', '?only=slowDown')], [false, true]);
});

test('a slowdown asks who is wrongly declared dead, and its end asks when all see each other again', async () => {
  await visit('', 'protocol swim; nodes 12');
  await seek(2);
  await choose(3, 'Slow down');
  assert.equal(caption(), 'You slowed down node 3. Is anyone wrongly declared dead?');
  assert.match(describeNode(app.stage.scene, 3), /, slow$/);
  await seek(14);
  await choose(3, 'End slowdown');
  assert.deepEqual(app.run.shown.questions.slow_nodes, []);
  await press('skip');
  await frame(0);
  assert.deepEqual([question().action, question().state], ['speed-up', 'answered']);
});

// Dadgar, Phillips and Currey (2018): a slow member accuses healthy ones, and Lifeguard gives those time to refute.
test('within 12 s, a slow node has healthy ones declared dead only without Lifeguard', () => {
  for (const seed of [1, 2, 3]) {
    const declaredDead = (detector) => {
      const { engine } = play(
        `protocol swim; nodes 12; seed ${seed}; set detector ${detector}; at 2s slow 3 300ms`,
        14,
      );
      const { steps } = engine.narrative(engine.questions().questions[0].id);
      return steps.filter(({ id }) => id === 'suspicion-expired').map(({ peer }) => peer);
    };
    assert.deepEqual(declaredDead('lifeguard'), [3]);
    assert.ok(declaredDead('suspicion').some((node) => node !== 3));
  }
});

test('every range of slots has its label', () => {
  for (const nodes of [6, 9, 12, 50, 60]) {
    for (const size of [STAGES.besideEvents, STAGES.workbench, STAGES.phone]) {
      const { engine } = play(`protocol redis; nodes ${nodes}`, 1);
      const { scene, texts } = stageOf(engine, size, { asks: true })();
      const { bar, hasBarScale, letters } = scene.layout;
      const [top, bottom] = [bar.y - bar.height / 2, bar.y + bar.height / 2 - (hasBarScale ? letters : 0)];
      const onBar = texts.filter(({ y, text }) => y > top && y < bottom && !text.startsWith('Who serves'));
      const masters = scene.frame.range_answers.filter(Boolean).length;
      assert.equal(onBar.length, masters, `${nodes} nodes at ${size.width} px`);
    }
  }
});

test('a bar with room to wrap shows each range’s slots and master', () => {
  const { engine } = play('protocol redis; nodes 14', 1);
  const texts = stageOf(engine, STAGES.besideEvents, { asks: true })().texts.map(({ text }) => text);
  // Seven masters share 16,384 slots, so each has 2,340 or 2,341.
  assert.ok(texts.includes('0–2340: 1') && texts.includes('14043–16383: 7'), String(texts));
});

test('on a phone, a scale below the bar gives each range’s first slot', () => {
  const { engine } = play('protocol redis; nodes 12', 1);
  const texts = stageOf(engine, { ...STAGES.phone, height: 330 }, { asks: true })().texts.map(({ text }) => text);
  // `redis-cli --cluster create` splits the slots among six masters at these points.
  assert.deepEqual(
    texts.filter((text) => /^(0|\d{4,})$/.test(text)),
    ['0', '2731', '5461', '8192', '10923', '13653'],
  );
});

test('in the workbench, More has the actions that have only a key in free play', async () => {
  await visit('', 'protocol swim; nodes 12');
  const entries = () => all('#more [data-action]').map(({ dataset }) => dataset.action);
  const before = entries();
  await press('workbench');
  await frame(0);
  assert.deepEqual(
    ['oneWay', 'killTenth', 'join'].filter((name) => entries().includes(name) && !before.includes(name)),
    ['oneWay', 'killTenth', 'join'],
  );
  await press('workbench');
});

test('Redis’s Inject says that it stores nothing', async () => {
  await visit('', 'protocol redis; nodes 6; at 1s inject 1 pizza');
  await seek(2);
  assert.match(caption(), /published as a message\. No key was stored\./);
});

test('no Inject repeats a word, even at two nodes at once', async () => {
  await visit('', 'protocol anti-entropy; nodes 6; set merge union');
  for (let i = 0; i < 7; i++) await press('inject', [1 + (i % 6)]);
  await press('inject', [1, 2]);
  assert.deepEqual(
    app.run.acts.map(({ command }) => command.word),
    [...words.news, 'pizza2', 'sushi2', 'curry2'],
  );
});

test('no button is highlighted while a read is waiting', async () => {
  for (const protocol of ['dynamo', 'riak', 'cassandra']) {
    await visit('', `protocol ${protocol}; nodes 6`);
    await seek(1);
    await give(`kill ${app.run.shown.questions.ring.walk[0]}`);
    await press('put');
    await press('skip');
    await press('get');
    await frame(0);
    assert.equal(question().store.client.verdict, 'waiting');
    assert.equal(app.caption.scene.button, undefined, protocol);
  }
});

test('after Look up, a node’s name does not tell of an earlier update', async () => {
  await visit('', 'protocol consul; nodes 6; at 10s inject 5');
  await seek(12);
  await press('lookUp');
  await frame(0);
  for (const node of [1, 4]) assert.doesNotMatch(describeNode(app.stage.scene, node), /update|table/);
});
