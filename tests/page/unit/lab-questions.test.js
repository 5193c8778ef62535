// The Lab measures the experiment that it names, with the stage's settings and What if's measures.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readAct } from '../../../www/engine/acts.js';
import { OPENING } from '../../../www/session/opening.js';
import { experimentOf, warningOf } from '../../../www/tools/lab/wording.js';
import { answer, EXPERIMENTS, glue, plan, pool, questionsFor, runAfter, signal, worker } from '../what-if/lab.js';

const EXERCISE = ['1s inject 1 pizza', '12s kill 3', '13s inject 1 sushi', '30s restart 3', '35s anti-entropy on'];

test('the opening’s Lab shows 6, 12 and 18 rounds, also after the whole exercise', async () => {
  const { size } = await questionsFor(OPENING);
  assert.deepEqual((await questionsFor({ ...OPENING, commands: EXERCISE })).size, size);
  const { result, reading, medians, headline, experiment } = await answer({ ...size, values: '1, 2' });
  // log2 n + ln n + 1.18 (Doerr and Künnemann 2014) is 6.8, 12.4 and 18.1.
  assert.deepEqual([medians[0], medians[2], medians[4]], [6, 12, 18]);
  assert.equal(
    headline,
    'At fanout 1, reaching every node takes 6 rounds with 10 nodes, and 18 rounds with 1,000 nodes.',
  );
  assert.equal(experiment, 'Rumor mongering, nodes stop after 8–13 sends, synchronous rounds. One update at node 1.');
  const { points, dropsStopRule } = await result.withTheory(pool, signal, reading);
  assert.ok(dropsStopRule && Math.abs(points[4].expected.value - 18.05) < 0.1);
});

test('a point where most runs did not finish has no median, and says so', async () => {
  const { size } = await questionsFor(OPENING);
  const setup = { ...size.setup, knobs: { k: '7', clock: 'timers' } };
  const { medians, headline, method } = await answer({ ...size, setup, knob: '', values: '' });
  assert.equal(medians[2], null);
  assert.match(headline, /but with 1,000 nodes, 13 of 20 runs did not reach every node\.$/);
  assert.match(method, /With 1,000 nodes, 13 of 20 did not finish\./);
});

test('the saved table has the medians and the unfinished runs of the screen', async () => {
  const { run } = await questionsFor(runAfter({ nodes: '12' }, ['1.06s inject 1', '2s kill 7', '3.06s inject 1']));
  const axes = { knob: 'loss', values: '0%, 60%', nodes: '10, 100', measure: 'spread-time' };
  const { result, reading, medians } = await answer({ ...run, ...axes });
  const [head, ...lines] = (await result.csv(worker)).trim().split('\n');
  const rowOf = (line) => Object.fromEntries(line.split(',').map((cell, i) => [head.split(',')[i], cell]));
  const rows = lines.map(rowOf).filter(({ metric }) => metric === 'spread-time');
  assert.ok(medians[0] > 0 && medians[3] === null, `${medians}`);
  rows.forEach((row, i) => {
    const unfinished = reading.points[i].results.filter(({ value }) => value === null).length;
    assert.deepEqual([row.runs, row.unfinished, row.unit], ['20', String(unfinished), 'seconds']);
    assert.equal(row.p50_rounds, String(medians[i] ?? ''));
    assert.deepEqual([row.p50 === '', row.mean === ''], [medians[i] === null, unfinished > 0]);
  });
  assert.equal(rows.length, 4);
});

test('a crash that is not detected in time counts as the slowest among the metrics too', async () => {
  const { crash } = await questionsFor(runAfter({ protocol: 'heartbeat' }));
  const { reading } = await answer({ ...crash, nodes: '4', runs: '3', measure: 'metric:detect_all', until: '11s' });
  assert.equal(reading.points[0].summary.unfinished, 3);
});

test('a slow network takes longer, although the stage counts rounds', async () => {
  for (const run of [runAfter({ nodes: '50' }), runAfter({ nodes: '20' }, ['1s set latency 2s'])]) {
    const { medians, reading } = await answer({ ...(await questionsFor(run)).latency, runs: '5' });
    assert.equal(reading.asked.unit, 'seconds');
    assert.ok(medians[3] > 1.3 * medians[0], `${medians}`);
  }
});

test('the caption names the commands and settings that the points have run', async () => {
  const commands = ['1s set loss 90%', '1.04s partition 1-10 | 11-20', '2s inject 1'];
  const { run, size } = await questionsFor(runAfter({ nodes: '20' }, commands));
  const captionOf = async (question) => (await answer({ ...question, runs: '1' })).experiment;
  assert.match(
    await captionOf({ ...run, knob: 'loss', values: '0%, 10%' }),
    /Commands for 20 nodes, adapted to each size: partition 1-10 \| 11-20 at 1.04 s, inject 1 at 2 s\.$/,
  );
  assert.match(await captionOf({ ...size, nodes: '10, 20', knob: 'topology', values: 'line' }), /, a line, /);
  assert.match(await captionOf({ ...size, nodes: '10, 20', values: '3' }), /, fanout 3, /);
});

test('a ready question has the settings that commands have set, but none of the commands', async () => {
  const { size } = await questionsFor(runAfter({ nodes: '50' }, ['1s set loss 30%', '2s kill 4']));
  const { points } = await plan(size);
  assert.equal(points.length, 9);
  for (const { setup } of points.map(({ cell }) => cell)) {
    assert.equal(setup.knobs.loss, '30%');
    assert.deepEqual(
      setup.commands.map((command) => readAct(command).text),
      ['inject 1'],
    );
  }
});

test('a failure detector is asked about one crash', async () => {
  const { crash } = await questionsFor(EXPERIMENTS.crash);
  const { headline, experiment } = await answer({ ...crash, runs: '3' });
  assert.match(headline, /^Detecting the failure takes [\d.]+ s with 10 nodes, and [\d.]+ s with 100 nodes\.$/);
  assert.equal(
    experiment,
    'SWIM (memberlist), probe interval 1 s (profile), suspicion multiplier 4 (profile). One random node crashes at 10 s.',
  );
});

test('every ready question of every protocol is valid, and takes the measure that it names', async () => {
  for (const { name } of glue.catalog().protocols.filter(({ name }) => name !== 'program')) {
    for (const [id, question] of Object.entries(await questionsFor(runAfter({ protocol: name, nodes: '12' })))) {
      assert.equal((await plan(question)).shown, question.measure, `${name} ${id}`);
    }
  }
});

test('“My commands” plays the commands at their exact times, and lists them', async () => {
  const { run } = await questionsFor({ ...OPENING, commands: EXERCISE });
  assert.deepEqual(run.setup.commands, EXERCISE);
  assert.match(
    (await answer({ ...run, runs: '1' })).experiment,
    /inject 1 pizza at 1 s, kill 3 at 12 s, inject 1 sushi at 13 s, restart 3 at 30 s/,
  );
});

test('“My commands” includes the stage’s size, and says when it adds an action', async () => {
  for (const [name, played] of Object.entries(EXPERIMENTS)) {
    const { run } = await questionsFor(played);
    assert.ok(run.nodes.split(', ').includes(String(played.nodes)), name);
    assert.deepEqual(run.setup.commands.slice(0, played.commands.length), played.commands, name);
    const hasAdded = run.setup.commands.length > played.commands.length;
    assert.equal(hasAdded, name === 'cut' || name === 'join', name);
    assert.equal(experimentOf(await plan(run)).includes('The Lab added the crash'), hasAdded, name);
  }
});

test('a time that includes the wait for a later command gets a warning beside it, and other answers do not', async () => {
  const answerTo = async (commands, changes = {}) =>
    answer({ ...(await questionsFor({ ...OPENING, commands })).run, nodes: '4, 10', runs: '5', ...changes });
  const waited = await answerTo(EXERCISE);
  // Node 3 is down when sushi is written at 13 s, and cannot get it before anti-entropy starts at 35 s.
  assert.ok(waited.medians[0] >= 22, `${waited.medians}`);
  assert.match(waited.headline, /^Reaching every node takes/);
  assert.match(warningOf(waited.reading), /^“restart 3” at 30\ss falls within the measured time in 10 of 10 runs/);
  assert.equal(warningOf((await answerTo(EXERCISE, { measure: 'messages' })).reading), '');
  // What if's experiments choose their own times.
  assert.equal(warningOf((await answerTo(EXERCISE, { isExperiment: true })).reading), '');
  const afterward = await answerTo(['1s inject 1', '60s set loss 30%'], { measure: 'spread-time' });
  assert.equal(warningOf(afterward.reading), '');
});

test('a measure that is kept for other commands is described for those', async () => {
  const { crash } = await questionsFor(EXPERIMENTS.crash);
  const kept = (await plan(crash)).offered.find(({ id }) => id === 'detection-time');
  const setup = { ...crash.setup, commands: ['10s pause 5', '30s resume 5', '40s inject 1'] };
  const { headline } = await answer({ ...crash, setup, kept, nodes: '10', runs: '2' });
  assert.match(headline, /^Noticing the silent nodes takes/);
});

test('a higher fanout costs the busiest node more, although a stop rule keeps the total the same', async () => {
  const { price } = await questionsFor(OPENING);
  const { headline, medians } = await answer({ ...price, values: '1, 3, 5', runs: '5' });
  assert.match(headline, /^The busiest node handles/);
  // In a round, a spreading node sends to `fanout` peers, and at the peak it is sent as many on average.
  assert.ok(medians[0] < medians[1] && medians[1] < medians[2] && medians[2] >= 2 * 5, `${medians}`);
});
