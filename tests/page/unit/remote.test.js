// A lecturer can walk through the story again, with the remote or by clicking its lines and steps.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Column } from '../../../www/overlays/events/column.js';
import { remoteActions } from '../../../www/overlays/events/remote.js';
import { Exercise } from '../../../www/session/exercise.js';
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
  page.session.pauseFor = (move) => move();
  page.session.exercise = new Exercise(page.session);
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

function stopsOf(column) {
  column.update();
  return column.stops;
}

const timesOf = ({ column }) => stopsOf(column).map(({ at }) => at);
const kindOnStage = ({ run, view }) => questionOf(run.shown, view).kind;
const handlersIn = (part) =>
  typeof part === 'function' ? [part] : (Array.isArray(part) ? part : (part?.values ?? [])).flatMap(handlersIn);

test('Back walks through the steps and lines to the first action; Forward returns the same way, and then plays', async () => {
  const page = await lecture('protocol swim; nodes 6', ['kill 2', 'kill 3', 'restart 2']);
  const { story } = page.column;
  const present = page.run.clock;
  const steps = page.summary.narrative.steps.map(({ at }) => at);
  const placeAfter = async (action) => [await page.press(action), story.current];
  const places = [];
  while (places.at(-1)?.[0] !== 1e6 && places.length < 40) places.push(await placeAfter('backward'));
  assert.deepEqual([...new Set(places.map(([, line]) => line))], [2, 1, 0]);
  const timesIn = (index) => places.filter(([, line]) => line === index).map(([at]) => at);
  assert.deepEqual(timesIn(2), [...new Set(steps)].slice(0, -1).reverse());
  assert.ok(timesIn(0).length > 3 && !page.run.playing);
  assert.deepEqual([story.lines.length, story.happened], [3, 1]);
  assert.deepEqual(await placeAfter('backward'), [1e6, 0]);
  for (const place of places.toReversed().slice(1)) assert.deepEqual(await placeAfter('forward'), place);
  for (const at of new Set([steps.at(-1), present])) assert.equal(await page.press('forward'), at);
  await page.press('forward');
  assert.ok(page.run.playing);
});

test('a line leads to its result and its question, even if that came after the next action', async () => {
  const page = await lecture('protocol consul; nodes 6; at 1s kill 1; at 6s inject 5', []);
  await page.press('seek', 40e6);
  const [{ result }] = page.run.shown.story.lines;
  assert.ok(result.at > 6e6);
  assert.equal(await page.press('earlier'), result.at);
  assert.deepEqual([page.column.story.current, kindOnStage(page)], [0, 'leader']);
  assert.equal(page.gate.can('earlier'), false);
  assert.equal(await page.press('nextStep'), 6e6);
  assert.deepEqual([page.column.story.current, kindOnStage(page)], [1, 'update']);
});

test('after a click on an early line, Forward stops at the steps of the next one', async (t) => {
  // The worker reads a line's steps within a time limit, which a busy machine can miss.
  const now = performance.now();
  t.mock.method(performance, 'now', () => now);
  const page = await lecture('protocol swim; nodes 6; at 1s kill 2; at 20s kill 3; at 40s kill 4', []);
  await page.press('seek', 60e6);
  const { result } = page.run.shown.story.lines[1];
  await page.press('storyLine', 0);
  assert.equal(await page.press('forward'), 20e6);
  assert.ok((await page.press('forward')) < result.at);
  assert.equal(page.run.playing, false);
});

test('going back visits a consequence that followed the only action', async () => {
  const page = await lecture('protocol swim; nodes 4; at 1s set loss 100%', []);
  for (const action of ['earlier', 'backward']) {
    await page.press('seek', 60e6);
    const { at, event } = page.run.shown.story.lines[1];
    assert.deepEqual([event.type, await page.press(action)], ['false-death', at]);
  }
});

test('Backspace visits each of several actions in one instant', async () => {
  const page = await lecture('protocol swim; nodes 6; at 1s set loss 1%; at 1s cut 1 | 2; at 1s set loss 0%', []);
  for (const line of [1, 0]) assert.deepEqual([await page.press('earlier'), page.column.story.current], [1e6, line]);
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

test('the remote walks through the rounds of a stuck update', async () => {
  const page = await lecture('protocol rumor; nodes 50; at 0s isolate 41-50', ['inject 1']);
  const times = timesOf(page);
  assert.ok(page.question.state === 'stuck' && times.length > 5);
  const earlier = times.filter((at) => at < page.run.shown.now);
  for (const at of earlier.toReversed()) assert.equal(await page.press('backward'), at);
  assert.equal(await page.press('forward'), times[1]);
});

test('a click on a step pauses there, and the later steps stay until an action branches the run', async () => {
  const page = await lecture('protocol redis; nodes 6', ['kill 1']);
  const times = timesOf(page);
  for (const index of [0, 2, 1]) {
    // The line's own handler comes first.
    assert.equal(await handlersIn(page.column.render()).slice(-times.length)[index](), times[index]);
    assert.deepEqual([page.run.playing, timesOf(page)], [false, times]);
  }
  await page.run.command('restart 1');
  assert.deepEqual([timesOf(page), page.run.history.branches.length], [[], 1]);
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

test('after reads, Backspace returns to the steps of their write', async () => {
  const page = await lecture('protocol cassandra; nodes 6', ['put 2']);
  const times = timesOf(page);
  for (const command of ['get 5', 'get 4']) await page.watch(command, 500);
  assert.notDeepEqual(timesOf(page), times);
  await page.press('earlier');
  await page.press('earlier');
  assert.deepEqual(timesOf(page), times);
});

test('a round under way has no bar before its first news, and the messages are counted only once everyone knows', async () => {
  const page = await lecture('protocol rumor; nodes 12; set clock rounds; set latency 800ms', ['inject 1']);
  await page.press('seek', page.question.start + 3.5e6);
  const column = new Column(page);
  assert.equal(stopsOf(column).at(-1).round, 3);
  assert.equal(column.currentText(''), '');
});

test('the count of messages ends with the spread, although a node leaves later', async () => {
  // Node 4 is the last to get the word, at 0.399 s. Node 3 exits at 1.603 s, six rounds later.
  const page = await FreePlay.start(
    'protocol serf; nodes 6; seed 6808; at 0.01375s leave 3; at 0.12716s kill 5; at 0.25656s inject 1 pizza',
  );
  await page.run.seek(5e6);
  for (let i = 0; i < 20; i += 1) await page.tick(0);
  const column = new Column(page);
  assert.equal(stopsOf(column).at(-1).round, 7);
  assert.equal(column.currentText(''), '5 messages until all knew');
});
