// A lecturer can walk through a question again, with the remote or by clicking its steps.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Column } from '../../../www/overlays/events/column.js';
import { remoteActions } from '../../../www/overlays/events/remote.js';
import { questionOf } from '../../../www/stage/question.js';
import { FreePlay } from '../frames/free-play.js';

// These need the test page's document as they load.
const { Gate } = await import('../../../www/actions/gate.js');
const { default: onward } = await import('../../../www/overlays/onward/index.js');

/** Watches some commands to their end. Returns the page, still playing, with the app's own actions. */
async function lecture(scenario, commands, mode = '') {
  const page = await FreePlay.start(`seed 1; ${scenario}`);
  const [gate, column] = [new Gate(page), new Column(page)];
  const setPlaying = (playing) => Object.assign(page.playback, { playing });
  const modes = { has: (...names) => names.includes(mode) };
  Object.assign(page.session, { modes, activity: { name: 'free' }, setPlaying, pause: () => setPlaying(false) });
  page.session.play = () => setPlaying(true);
  Object.assign(page, { gate, column, say() {}, refresh() {}, region: () => ({ append() {} }) });
  page.press = async (...action) => {
    await gate.now(...action);
    await page.tick(0);
    column.update();
    return page.run.shown.now;
  };
  for (const { actions, overrides } of [remoteActions(page, column), onward(page)]) gate.add(actions, overrides);
  gate.add(page.pacingActions);
  await page.run.seek(1e6);
  for (const command of commands) await page.watch(command, 500);
  column.update();
  return page;
}

const timesOf = ({ column }) => column.update().stops.map(({ at }) => at);
const kindOnStage = ({ run, view }) => questionOf(run.shown, view).kind;
const handlersIn = (part) =>
  typeof part === 'function' ? [part] : (Array.isArray(part) ? part : (part?.values ?? [])).flatMap(handlersIn);

test('Back pauses and walks to the earlier question; Forward returns the same way, and then plays', async () => {
  const page = await lecture('protocol swim; nodes 6', ['inject 1', 'kill 3']);
  const [present, times] = [page.run.clock, page.summary.narrative.steps.map(({ at }) => at)];
  assert.ok(page.run.playing && times.length > 3);
  for (const at of times.slice(0, -1).reverse()) assert.equal(await page.press('backward'), at);
  await page.press('backward');
  assert.equal(kindOnStage(page), 'update');
  await page.draw();
  assert.equal(page.run.shown.summaries[0].narrative.arrows.filter(({ role }) => role === 'cause').length, 5);
  for (const at of [...times, present]) {
    assert.deepEqual([await page.press('forward'), kindOnStage(page), page.run.playing], [at, 'dead', false]);
  }
  await page.press('forward');
  assert.ok(page.run.playing);
});

/** Gives a command while paused. */
async function asked(scenario, command, mode) {
  const page = await lecture(scenario, [], mode);
  await page.press('play');
  await page.run.command(command);
  await page.tick(0);
  return page;
}

/** Presses a key, and returns the time at which playback stops, or undefined if it plays on. */
async function stopAfter(page, action = 'forward') {
  await page.press(action);
  for (let i = 0; i < 150 && page.run.playing; i += 1) await page.tick(250);
  return page.run.playing ? undefined : page.run.clock;
}

test('while an open question is paused, Forward plays to its next step, at any speed', async () => {
  for (const [protocol, command, speed] of [
    ['swim', 'kill 3'],
    ['swim', 'kill 3', 20],
    ['redis', 'kill 1'],
    ['dynamo', 'get 2'],
  ]) {
    const page = await asked(`protocol ${protocol}; nodes 6`, command);
    if (speed) [page.session.hasDefaultSpeed, page.playback.speed] = [false, speed];
    const steps = page.summary.narrative.steps.slice(1);
    assert.ok(steps.length > 2, protocol);
    for (const { at } of steps) assert.equal(await stopAfter(page), at, protocol);
    assert.equal(await stopAfter(page), undefined);
  }
});

test('Forward plays one round of a spread or an average, also in a large cluster', async () => {
  for (const scenario of ['nodes 12', 'nodes 200', 'protocol push-sum; nodes 6']) {
    const page = await asked(`${scenario}; set clock rounds`, 'inject 1');
    const first = await stopAfter(page);
    assert.ok([2e6, 3e6].includes(first), `${scenario}: ${first}`);
    assert.equal(await stopAfter(page), first + 1e6, scenario);
  }
});

test('without a look ahead, Forward stops when a step appears', async () => {
  const page = await asked('protocol swim; nodes 50', 'kill 3');
  for (const id of ['probe-failed', 'suspicion-spread']) {
    assert.ok(await stopAfter(page));
    assert.equal(page.summary.narrative.steps.at(-1).id, id);
  }
});

test('on the way to a step, Forward pauses, and Play then runs past all steps', async () => {
  const page = await asked('protocol swim; nodes 6', 'kill 3');
  await page.press('forward');
  await page.tick(250);
  assert.ok((await stopAfter(page)) < page.summary.narrative.steps[1].at);
  assert.equal(await stopAfter(page, 'play'), undefined);
  assert.equal(page.question.state, 'answered');
  assert.equal(await stopAfter(await asked('protocol swim; nodes 6', 'kill 3', 'embed')), undefined);
});

test('the remote walks through the rounds of a stuck update, and stays at the first', async () => {
  const page = await lecture('protocol rumor; nodes 50; at 0s isolate 41-50', ['inject 1']);
  const times = timesOf(page);
  assert.ok(page.question.state === 'stuck' && times.length > 5);
  for (const at of [...times.slice(0, -1).reverse(), 1e6]) assert.equal(await page.press('backward'), at);
  assert.equal(await page.press('forward'), times[1]);
});

test('a click on a step pauses there, and the later steps stay until an action branches the run', async () => {
  const page = await lecture('protocol redis; nodes 6', ['kill 1']);
  const times = timesOf(page);
  for (const index of [1, 3, 2]) {
    assert.equal(await handlersIn(page.column.render())[index](), times[index]);
    assert.deepEqual([page.run.playing, timesOf(page)], [false, times]);
  }
  await page.run.command('restart 1');
  // The kill stays listed as the outage's cause, and leads to the restart too.
  assert.deepEqual([timesOf(page), page.run.history.branches.length], [[times[2], times[2]], 1]);
});

test('in What if and in an embed, Back goes to the previous event, and Forward plays', async () => {
  for (const mode of ['what-if', 'embed']) {
    const page = await lecture('protocol swim; nodes 6', ['kill 3'], mode);
    await page.journal.read();
    const previous = page.journal.before(page.run.clock);
    assert.equal(await page.press('backward'), previous);
    await page.press('forward');
    assert.ok(page.run.playing);
  }
});

test('after reads, Earlier returns to the steps of their write, and Forward to the present', async () => {
  const page = await lecture('protocol cassandra; nodes 6', ['put 2']);
  const times = timesOf(page);
  for (const command of ['get 5', 'get 4']) await page.watch(command, 500);
  assert.notDeepEqual(timesOf(page), times);
  const present = page.run.shown.now;
  await page.press('earlier');
  assert.deepEqual(timesOf(page), times);
  await page.press('nextStep');
  assert.equal(page.run.shown.now, present);
});

test('a round under way has an empty bar, and the messages that brought news are counted as they arrive', async () => {
  const page = await lecture('protocol rumor; nodes 12; set clock rounds; set latency 800ms', ['inject 1']);
  await page.press('seek', page.question.start + 3.5e6);
  const column = new Column(page);
  const { round, isPending } = column.update().stops.at(-1);
  assert.deepEqual([round, isPending], [4, true]);
  assert.equal(column.currentText(''), `round 4 · ${page.question.yes - 1} messages brought news so far`);
});

test('the round beside a result is the one in which the spread ended, although a node leaves later', async () => {
  // Node 4 is the last to get the word, at 0.399 s. Node 3 exits at 1.603 s, six rounds later.
  const page = await FreePlay.start(
    'protocol serf; nodes 6; seed 6808; at 0.01375s leave 3; at 0.12716s kill 5; at 0.25656s inject 1 pizza',
  );
  await page.run.seek(5e6);
  for (let i = 0; i < 20; i += 1) await page.tick(0);
  const column = new Column(page);
  assert.equal(column.update().stops.at(-1).round, 7);
  assert.equal(column.currentText(''), 'round 1 · 5 messages until then, 4 brought news');
});
