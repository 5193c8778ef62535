// This run on the real App: what it names, which numbers it chooses, and what it leaves to playback.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chartOf } from '../../../www/tools/what-if/this-run/curves.js';
import { traceBoth } from '../../../www/tools/what-if/this-run/trace.js';
import { HISTORIES } from '../this-run/histories.js';
import { app, frame, open, openThisRun, parse, press, readScreen, seekBoth, showResults } from '../this-run/screen.js';
import { glue } from '../views/render.js';

const RUMOR = 'rumor; seed 1; nodes 50; set clock rounds; at 1s inject 1 pizza';

async function endingOf(scenario, name, value) {
  await openThisRun(parse(scenario), name, value);
  await showResults();
  return readScreen();
}

function historyOf(id) {
  const [, name, value, scenario] = HISTORIES.find(([title]) => title.endsWith(`(${id})`));
  return [scenario, name, value];
}

const resultsOf = ({ rows }) =>
  rows.flatMap(({ periods }) => periods.map(({ values, since }) => `${values.join(' → ')} ${since}`.trim()));

test('of two rows, the collapsed chart shows the one that changed last', async () => {
  const scenario = 'cassandra; nodes 8; seed 1; at 0s put 3; at 5s partition 1-2,5,8 | 3-4,6-7';
  const { rows } = await endingOf(scenario, 'loss', '20%');
  assert.deepEqual(
    rows.map(({ kind }) => kind),
    ['replicas', 'split'],
  );
  assert.equal(document.querySelector('.this-run [data-summary]').dataset.kind, 'split');
});

test('if the sides share no count, the collapsed chart shows a result for each', async () => {
  await endingOf('swim; nodes 6; seed 1; at 1s kill 2', 'protocol', 'redis');
  const kinds = [...document.querySelectorAll('.this-run [data-summary]')].map(({ dataset }) => dataset.kind);
  assert.deepEqual(kinds, ['dead', 'service']);
});

test('after Partition, Inject and Heal, both times count from the update', async () => {
  const screen = await endingOf(...historyOf('E1'));
  assert.equal(screen.caption, 'Fanout 1 versus fanout 3.');
  // Each side's story counts 4 rounds until the heal, and then 6 and 2.
  assert.deepEqual(resultsOf(screen), ['10 rounds → 6 rounds after the update']);
  assert.deepEqual(screen.actions, ['Split 1–6 from 7–12', 'Injected pizza at node 1', 'Healed the network']);
});

test('the side that anti-entropy had to repair is timed from the heal, as the other is', async () => {
  // Send limit 4 reaches everyone in round 32, and 30 in round 23. The heal is in round 20.
  const results = resultsOf(await endingOf(...historyOf('E5')));
  assert.deepEqual(results, ['4 of 8 → 4 of 8', '12 rounds → 3 rounds after healing']);
});

test('rounds of two lengths are shown as seconds', async () => {
  assert.match(resultsOf(await endingOf(RUMOR, 'interval', '500ms'))[0], /^[\d.]+ s → [\d.]+ s after the update$/);
});

test('an action that occurs twice is numbered where a time counts from it', async () => {
  const [first, second] = resultsOf(await endingOf(`${RUMOR}; at 40s inject 2 sushi`, 'fanout', '3'));
  assert.match(first, /after the update \(#1\)$/);
  assert.match(second, /after the update \(#2\)$/);
});

test('an action keeps its number when earlier panels drop off', async () => {
  const later = [2, 3, 4, 5].map((number) => `at ${40 * number}s inject ${number} word${number}`);
  const results = resultsOf(await endingOf([RUMOR, ...later].join('; '), 'fanout', '3'));
  assert.deepEqual(
    results.map((text) => /#\d/.exec(text)[0]),
    ['#3', '#4', '#5'],
  );
});

test('sides with no count in common get a row each, timed from the same action', async () => {
  const screen = await endingOf('swim; seed 1; nodes 6; at 2s kill 1', 'protocol', 'redis');
  assert.deepEqual(
    screen.rows.map(({ kind }) => kind),
    ['dead', 'service'],
  );
  assert.match(resultsOf(screen).join('; '), /^[\d.]+ s → – after the kill; – → [\d.]+ s after the kill$/);
});

test('a side that has had no request gets a dash for failed ones, not a zero', async () => {
  const { totals } = await endingOf(historyOf('L7')[0], 'protocol', 'swim');
  assert.deepEqual(totals.failed, ['1', '–']);
});

test('a latency that the rounds ignore does not slow down a protocol without rounds', async () => {
  const { totals } = await endingOf(`${RUMOR}; set latency 700ms..900ms`, 'protocol', 'serf');
  assert.deepEqual([app.beside.run.setup.knobs.latency, totals.suspicions], [undefined, undefined]);
});

test('a trace that fails says why, and is not requested again', async (t) => {
  const { mock } = t.mock.method(app.pool, 'ask', () => Promise.reject(new Error('Out of memory.')));
  await openThisRun(parse(RUMOR), 'fanout', '3');
  await showResults();
  assert.deepEqual([document.querySelector('.this-run .empty').textContent, mock.callCount()], ['Out of memory.', 1]);
});

test('a crash during another node’s pause is timed from the crash', async () => {
  const commands = 'at 2s freeze 3; at 4s kill 5; at 9s thaw 3; at 20s restart 5';
  const { rows } = await endingOf(`heartbeat; seed 2; nodes 6; ${commands}`, 'timeout', '10s');
  const [{ values, since }] = rows.find(({ kind }) => kind === 'dead').periods;
  assert.deepEqual([values[1], since], ['4 of 5', 'after the kill']);
});

test('a curve shows every dip that lasts a tenth of a second, however late', () => {
  const scenario = 'swim; seed 1; nodes 6; set indirect false; at 2s cut 1 | 4';
  const { samples, until } = traceBoth(glue, [parse(scenario), parse(scenario)], 0);
  const engine = new glue.Workshop(parse(scenario));
  let [dips, length] = [0, 0];
  for (let at = 2e6; at < until; at += 20_000) {
    engine.advance(at, Infinity);
    const [{ yes, total }] = engine.questions().questions;
    length = yes < total ? length + 20_000 : 0;
    if (length !== 140_000) continue;
    dips += 1;
    assert.ok(samples.members.findLast((sample) => sample.at <= at).counts[0].yes < total, `at ${at}`);
  }
  engine.free();
  assert.ok(dips > 10);
});

test('a side whose count never falls is called unaffected', async () => {
  assert.match(resultsOf(await endingOf(...historyOf('O8'))).join('; '), /unaffected → [\d.]+ s after resuming/);
});

test('the actions that times count from keep their words on a crowded axis', async () => {
  const reads = [5, 6, 7, 8, 9, 10, 11, 12].map((second) => `at ${second}s get 2`).join('; ');
  const { actions } = await endingOf(`redis; seed 1; nodes 6; at 2s kill 1; ${reads}`, 'node-timeout', '3s');
  assert.ok(actions.length < 9 && actions[0] === 'Killed master 1', actions.join());
});

test('rewinding takes the results back', async () => {
  await endingOf(RUMOR, 'fanout', '3');
  await seekBoth(2e6);
  assert.deepEqual(resultsOf(await readScreen()), ['… → …']);
  assert.ok(app.gate.can('skipToResults'));
});

test('a harm is shown only if the sides differ in it', async () => {
  const { totals } = await endingOf(...historyOf('O10'));
  assert.deepEqual(Object.keys(totals), ['returned', 'messages', 'bytes']);
  assert.deepEqual(totals.returned, ['0', '1']);
});

test('the caption names what a setting changes besides itself', async () => {
  // Redis pings a node after half of the node timeout.
  const { caption } = await endingOf(...historyOf('O4'));
  assert.equal(caption, 'Node timeout 15s · ping interval 7.5s versus node timeout 3s · ping interval 1.5s.');
  assert.equal(document.querySelector('.versus.right').textContent, 'node timeout 3s');
});

test('more Redis replicas keep the masters, so the same kills end in a failover', async () => {
  const screen = await endingOf(...historyOf('L7'));
  assert.equal(screen.caption, '6 nodes · replicas 1 versus 9 nodes · replicas 2.');
  assert.match(resultsOf(screen)[0], /^0 of 3 → [\d.]+ s after the kill/);
});

test('a command that overrides the setting on both sides leaves them their names', async () => {
  await openThisRun(parse(RUMOR), 'anti-entropy', 'true');
  await press('antiEntropy');
  await frame(0);
  assert.match(document.querySelector('.versus.right').textContent, /^anti-entropy.* at first$/i);
});

test('an action in This run extends the chart, and Undo takes it out again', async () => {
  const before = resultsOf(await endingOf('swim; seed 1; nodes 8; at 1s kill 3', 'loss', '10%'));
  await press('strike', 3);
  await showResults();
  assert.match(resultsOf(await readScreen()).at(-1), /after the restart$/);
  await press('undo');
  await frame(0);
  await showResults();
  const after = await readScreen();
  assert.deepEqual([resultsOf(after), after.actions], [before, ['Killed node 3']]);
});

test('two branches get the same screen, with each one’s own actions', async () => {
  const branch = (commands) => parse(`swim; seed 1; nodes 8; ${commands}`);
  async function endingWith(other) {
    await press('closeWhatIf');
    await open(branch('at 1s kill 3'));
    await press('runBoth', branch(other));
    await frame(0);
    await showResults();
    return readScreen();
  }
  const screen = await endingWith('at 1s kill 4');
  assert.equal(screen.caption, 'This branch versus the other branch.');
  assert.deepEqual(screen.actions, ['this branch: Killed node 3', 'the other branch: Killed node 4']);
  assert.match(resultsOf(screen)[0], /^[\d.]+ s → [\d.]+ s after the kill$/);
  assert.deepEqual(resultsOf(await endingWith('at 3s kill 4')), ['7 of 7 → 7 of 7'], 'no action is on both sides');
});

test('an update that is still spreading on one side has the same color on both', async () => {
  await openThisRun(parse(historyOf('E6')[0]), 'fanout', '3');
  await seekBoth(9.5e6);
  await frame(0);
  const [left, right] = [app, app.beside].map(({ run }) => run.shown.story.lines[0].result);
  assert.ok(!left && right, 'only fanout 3 had finished with pizza');
  assert.deepEqual([app.stage.scene.rival, app.beside.stage.scene.rival], ['pizza', 'pizza']);
});

test('playback does not wait for the chart, and Show the results does', async (t) => {
  await openThisRun(parse(RUMOR), 'fanout', '2');
  const { promise: released, resolve: release } = Promise.withResolvers();
  const ask = app.pool.ask.bind(app.pool);
  t.mock.method(app.pool, 'ask', (...request) => released.then(() => ask(...request)));
  await openThisRun(parse(RUMOR), 'fanout', '3');
  app.session.play();
  for (let i = 0; i < 30; i += 1) await frame();
  assert.ok(app.run.shown.now > 1e6 && app.beside.run.shown.now > 1e6);
  assert.deepEqual((await readScreen()).rows, []);
  app.session.pause();
  const pressed = app.press('skipToResults');
  await frame(0);
  release();
  await pressed;
  const { end } = traceBoth(glue, [app.run.setup, app.beside.run.setup], 0);
  assert.deepEqual([app.run.shown.now, app.beside.run.shown.now], [end, end]);
});

test('the chart is the same, however far the trace has got', () => {
  const setups = ['0%', '40%'].map((loss) =>
    parse(`swim; seed 1; nodes 6; set loss ${loss}; at 1s isolate 2; at 9s heal`),
  );
  const [short, long] = [0, 400e6].map((us) => traceBoth(glue, setups, us));
  assert.ok(long.samples.members.length > short.samples.members.length);
  for (const now of [1e6, 10e6, short.until]) assert.deepEqual(chartOf(long, now), chartOf(short, now));
});

test('Anti-entropy, the interval and the send limit are in the list, with both answers', async () => {
  await openThisRun(parse('rumor; nodes 12; set stop sends; set k 8; at 1s inject 1 pizza'), 'fanout', '3');
  const listed = [...document.querySelectorAll('#what-if .chooser select > option')].map(({ value }) => value);
  for (const change of ['anti-entropy true', 'interval 500ms', 'k 30']) {
    const [name, value] = change.split(' ');
    await press('trySetting', name, value);
    assert.ok(listed.includes(name) && app.gate.can('sideBySide'), name);
  }
});

test('a setting without a trade-off shows This run, and no switch', async () => {
  await openThisRun(parse(RUMOR), 'seed', '2');
  assert.equal(document.querySelector('#what-if .answers .only').textContent, 'This run');
  assert.equal(document.querySelectorAll('#what-if .answers :disabled').length, 0);
  const others = [...document.querySelectorAll('#what-if optgroup option')].map(({ value }) => value);
  assert.equal(others.at(-1), 'seed');
  assert.ok(others.includes('latency') && others.includes('k'), 'rounds ignore the one, and no stop rule the other');
});
