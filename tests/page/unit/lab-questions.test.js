// The Lab measures the experiment that it names, with the stage's settings and What if's measures.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readAct } from '../../../www/engine/acts.js';
import { OPENING } from '../../../www/session/opening.js';
import { Measurement, SampleCache } from '../../../www/tools/workbench/what-if/measurement.js';
import { answer, EXPERIMENTS, glue, plan, pool, questionsFor, runAfter, signal, stageAfter } from '../what-if/lab.js';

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

test('a slow network takes longer, although the stage counts rounds', async () => {
  for (const run of [runAfter({ nodes: '50' }), runAfter({ nodes: '20' }, ['1s set latency 2s'])]) {
    const { medians, reading } = await answer({ ...(await questionsFor(run)).latency, runs: '5' });
    assert.equal(reading.asked.unit, 'seconds');
    assert.ok(medians[3] > 1.3 * medians[0], `${medians}`);
  }
});

test('the caption names the commands and settings that the points have run', async () => {
  const commands = ['1s set loss 90%', '1.04s partition 1-10 | 11-20', '2s inject 1'];
  const { run, size } = await questionsFor(runAfter({ nodes: '20' }, commands), { isFile: true });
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

test('“This run” measures the cluster as it stands, whatever the pauses, and names its experiment', async () => {
  const steps = EXERCISE.map((command) => readAct(command).text);
  const after = async (count, pause) => {
    const commands = steps.slice(0, count).map((text, i) => `${(i + 1) * pause}s ${text}`);
    return (await questionsFor({ ...OPENING, commands })).run;
  };
  for (const count of [1, 2, 3, 4, 5]) assert.deepEqual(await after(count, 2), await after(count, 41));
  const withFault = await answer(await after(3, 2));
  assert.match(withFault.experiment, /\. One update, with node 3 down\./);
  assert.match(withFault.headline, /^Reaching every node takes/);
  const { experiment, medians } = await answer(await after(5, 41));
  assert.match(experiment, /anti-entropy on\. One update, in a fresh cluster\.$/);
  // log2 n + ln n + 1.18 is 4.6 at 4 nodes, and 12.4 at 100.
  assert.ok(medians[0] <= 5 && Math.abs(medians.at(-1) - 12.4) < 1, `${medians}`);
});

test('“This run” names the action that it adds, and a store’s fault', async () => {
  const captionOf = async (run) => (await answer({ ...(await questionsFor(run)).run, runs: '1' })).experiment;
  assert.match(await captionOf(EXPERIMENTS.cut), /\. A crash of a random node, with a cut in the network\./);
  assert.match(
    await captionOf(runAfter({ protocol: 'dynamo', nodes: '8' }, ['1s kill 3', '2s put 1'])),
    /\. 30 writes and then 30 reads through random nodes, with node 3 down\./,
  );
});

test('“This run” keeps the times of a scenario file', async () => {
  const { run } = await questionsFor(EXPERIMENTS['late restart'], { isFile: true });
  assert.deepEqual(run.setup.commands, EXPERIMENTS['late restart'].commands);
  assert.match(
    (await answer({ ...run, runs: '1' })).experiment,
    /kill 3 at 1 s, inject 1 sushi at 2 s, restart 3 at 30 s/,
  );
});

for (const [name, played] of Object.entries(EXPERIMENTS)) {
  test(`“This run” has What if’s samples at the stage’s size: ${name}`, async () => {
    const question = (await questionsFor(played)).run;
    const run = stageAfter(played).situation;
    assert.ok(question.nodes.split(', ').includes(String(run.nodes)));
    const { result, experiment } = await answer({ ...question, nodes: String(run.nodes), runs: '2' });
    const { offer } = glue.question(run, run, 'nodes');
    assert.equal(Boolean(offer), ['late restart', 'cut', 'join'].includes(name));
    assert.equal(experiment.includes('A crash of a random node'), name === 'cut' || name === 'join');

    const measured = offer ? glue.accept_offer(run, run, 'nodes').after : run;
    const whatIf = new Measurement(measured, measured);
    const twoSeeds = { ...pool, ask: (...request) => (request[1] === 'seedCount' ? 2 : pool.ask(...request)) };
    await whatIf.run('nodes', { pool: twoSeeds, cache: new SampleCache(), signal });
    whatIf.inRounds = null;
    for (const [index, id] of whatIf.question.scope.measures.entries()) {
      const own = result.points[0].samples.map(({ results }) => results[result.scope.measures.indexOf(id)]);
      assert.deepEqual(
        own,
        whatIf.after.map(({ results }) => results[index]),
        id,
      );
    }
  });
}
