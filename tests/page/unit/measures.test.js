// What the engine measures for What if agrees with the run itself, and says why when there is nothing to show.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const SECOND = 1e6;
const setupOf = (scenario) => glue.parse_scenario(`gossip 8\n${scenario.replaceAll('; ', '\n')}\n`);
const withKnob = (setup, name, value) => ({ ...setup, knobs: { ...setup.knobs, [name]: value } });

/** Returns one measure's results for some seeds from 1 on. */
function results(scenario, id, { seeds = 1, window = 10, horizon = 120 } = {}) {
  const scope = { measures: [id], window: window * SECOND, horizon: horizon * SECOND };
  return glue.measure(setupOf(scenario), scope, 1, seeds).map((sample) => sample.results[0]);
}

function outcome(scenario, id, options) {
  const [{ kind, value, reason }] = results(scenario, id, options);
  return [kind === 'value' ? value : kind, reason];
}

/** Returns the comparisons for a change, by measure. Adds the offered action, if there is one. */
function whatIf(scenario, name, value, seeds = 20) {
  let before = setupOf(scenario);
  const offered = glue.question(before, withKnob(before, name, value), name).offer?.commands ?? [];
  before = {
    ...before,
    commands: [...before.commands, ...offered.map(({ after, text }) => `${after / 1000}ms ${text}`)],
  };
  const after = withKnob(before, name, value);
  const { scope } = glue.question(before, after, name);
  const sides = [before, after].map((setup) => glue.measure(setup, scope, 1, seeds));
  const comparison = (index) => glue.compare(...sides.map((samples) => samples.map((one) => one.results[index])));
  return Object.fromEntries(scope.measures.map((id, index) => [id, comparison(index)]));
}

/** Returns what `read` finds in the run on stage at a time. */
function onStage(scenario, us, read) {
  const run = new glue.Workshop(setupOf(`seed 1; ${scenario}`));
  run.advance(us, Infinity);
  const found = read(run);
  run.free();
  return found;
}

test('the times to converge and to detect are those of the lab', () => {
  const metrics = glue.catalog().metrics.map(({ name }) => name);
  for (const [scenario, id, metric] of [
    ['nodes 20; set loss 30%; at 1s inject 1', 'spread-time', 'rounds_to_all'],
    ['nodes 8; at 0s kill 3; at 1s inject 1; at 20s restart 3', 'spread-time', 'rounds_to_all'],
    ['nodes 50; set stop counter; set k 1; at 1s inject 1', 'missed', 'residue'],
    ['protocol swim; nodes 10; at 3.3s kill 2', 'detection-time', 'detect_all'],
    ['protocol heartbeat; at 3.3s kill 2', 'detection-time', 'detect_all'],
  ]) {
    const injects = scenario.includes('inject') ? scenario : `${scenario}; at 0s inject 1`;
    for (const [index, { value }] of results(injects, id, { seeds: 5 }).entries()) {
      const expected = glue.trials(setupOf(injects), '', index + 1, 1)[metrics.indexOf(metric)];
      assert.ok(Math.abs(value - expected) < 1e-9, `${scenario}: ${value}, not ${expected}`);
    }
  }
});

test('under heavier loss, live nodes are believed dead for longer, although they are forgotten', () => {
  const at = (loss) => results(`protocol swim; nodes 6; set loss ${loss}`, 'believed-dead', { seeds: 20, window: 120 });
  assert.equal(glue.compare(at('70%'), at('90%')).verdict, 'more');
  assert.deepEqual(outcome('protocol consul; nodes 8; set zones 2', 'believed-dead'), [0, 'no-loss']);
});

test('an outage counts although a later crash causes none', () => {
  for (const protocol of ['redis', 'consul']) {
    const scenario = `protocol ${protocol}; nodes 6; at 5s kill 1`;
    const [[alone], [both]] = [scenario, `${scenario}; at 60s kill 6`].map((one) => outcome(one, 'outage-time'));
    assert.ok(alone > 5);
    assert.equal(both, alone);
  }
});

test('mistakes count from the first command, also after a partition has healed', () => {
  const scenario = 'protocol heartbeat; nodes 6; at 2s partition 1-3 | 4-6; at 30s heal; at 40s kill 3';
  const { before, verdict } = whatIf(scenario, 'timeout', '25s')['believed-dead'];
  assert.ok(before.value > 0.1);
  assert.equal(verdict, 'less');
});

test('testing after every 20 seeds claims about 5% of differences that are chance', () => {
  let state = 1;
  const draw = () => {
    state = (state * 48_271) % 2_147_483_647;
    return { kind: 'value', value: -Math.log(state / 2_147_483_647), reason: null, from: 0, at: 0 };
  };
  const isClaimed = () => {
    const sides = [[], []];
    for (;;) {
      for (const side of sides) side.push(...Array.from({ length: 20 }, draw));
      const { verdict, needs_more } = glue.compare(...sides);
      if (!needs_more) return verdict !== 'same';
    }
  };
  // At 5%, more than 17 of 200 would happen once in a hundred tries.
  assert.ok(Array.from({ length: 200 }, isClaimed).filter(Boolean).length <= 17);
});

test('a rate covers the window from the action on', () => {
  const scenario = 'protocol heartbeat; nodes 10';
  assert.deepEqual(outcome(scenario, 'messages'), [90, null]);
  const scope = { measures: ['detection-time', 'messages'], window: 10 * SECOND, horizon: 120 * SECOND };
  const [sample] = glue.measure(setupOf(`${scenario}; at 5.5s kill 1`), scope, 1, 1);
  assert.equal(sample.results[1].value, 81);
});

test('false alarms are the ones that the stage counts', () => {
  const scenario = 'protocol heartbeat; set loss 30%; set timeout 1s';
  const counted = onStage(scenario, 60 * SECOND - 1, (run) => run.frame(0).false_positives);
  assert.ok(counted > 0);
  assert.deepEqual(outcome(scenario, 'false-alarms', { window: 60 }), [counted, null]);
});

test('“never” needs the word of the protocol', () => {
  const lossy = 'set stop sends; set k 7; set latency 700ms..900ms; set loss 90%; at 1s inject 1 pizza';
  assert.deepEqual(outcome(lossy, 'spread-time'), ['never', 'spread-stopped']);
  const repaired = `${lossy}; at 2s anti-entropy on`;
  assert.deepEqual(outcome(repaired, 'spread-time', { horizon: 5 }), ['not-within', null]);
  assert.ok(results(repaired, 'spread-time', { seeds: 5, horizon: 3600 }).every(({ kind }) => kind === 'value'));

  for (const [scenario, id, expected] of [
    ['protocol mail; nodes 20; set loss 90%; at 0s inject 1', 'spread-time', ['never', 'spread-stopped']],
    ['at 0s partition 1-2 | 3-4; at 1s inject 1', 'spread-time', ['not-within', null]],
    ['at 0s partition 1-2 | 3-4; at 1s inject 1', 'missed', [0.5, null]],
    ['at 0s isolate 1; at 1s inject 1; at 5s kill 1', 'spread-time', ['never', 'update-lost']],
    ['protocol redis; nodes 6; set replicas 0; at 1s kill 1', 'outage-time', ['never', 'no-replica']],
    ['protocol redis; nodes 6; at 1s kill 1-2', 'outage-time', ['never', 'no-majority']],
    ['protocol redis; nodes 6; at 1s kill 6', 'outage-time', [0, 'no-outage']],
    ['protocol redis; nodes 6; set replicas 2; at 1s kill 1', 'outage-time', ['never', 'too-few-masters']],
    ['protocol dynamo; at 0s isolate 1; at 1s get 1', 'stale-reads', ['none', 'no-answers']],
    ['protocol consul; nodes 8; at 1s kill 2-3', 'outage-time', ['never', 'no-majority']],
    ['protocol swim; at 1s kill 1; at 2s restart 1', 'detection-time', ['none', 'restarted']],
    ['protocol swim', 'detection-time', ['none', 'no-crash']],
    ['at 1s kill 1', 'detection-time', ['none', 'unsupported']],
  ]) {
    assert.deepEqual(outcome(scenario, id), expected, scenario);
  }
});

test('a run tells when its spread is over', () => {
  const endings = (scenario, us) => onStage(scenario, us, (run) => [run.ending('all'), run.ending('quiet')]);
  assert.deepEqual(endings('at 0s inject 1', 0), [null, null]);
  assert.deepEqual(endings('at 0s inject 1; at 99s kill 1', 60 * SECOND), ['all', null]);
  assert.equal(endings('nodes 4', SECOND)[0], null);
  assert.equal(endings('at 0s inject 1; at 0s kill 1; at 1s inject 2', 60 * SECOND)[0], 'all');
  const missed = 'protocol mail; at 0s isolate 2; at 0s inject 1';
  assert.deepEqual(endings(missed, 60 * SECOND), ['quiet', 'quiet']);
  assert.equal(endings(`${missed}; set anti-entropy true`, 60 * SECOND)[0], null);
});

test('a shorter timeout costs false alarms, or says why it does not', () => {
  const lossless = whatIf('protocol heartbeat; at 3s kill 1', 'timeout', '2s');
  assert.deepEqual([lossless['detection-time'].verdict, lossless['false-alarms'].reason], ['less', 'no-loss']);
  assert.equal(whatIf('protocol heartbeat; set loss 30%', 'timeout', '2s')['false-alarms'].verdict, 'more');
  assert.equal(whatIf('protocol heartbeat; set loss 70%', 'timeout', '2s')['believed-dead'].verdict, 'more');
});

test('a smaller quorum gives stale reads, and fewer failed requests unless it counts vnodes', () => {
  for (const [protocol, name, value] of [
    ['dynamo', 'r', '1'],
    ['dynamo', 'w', '1'],
    ['riak', 'r', '1'],
    ['riak', 'w', '1'],
    ['cassandra', 'consistency', 'one'],
  ]) {
    const found = whatIf(`protocol ${protocol}; nodes 8`, name, value, protocol === 'riak' ? 60 : 20);
    const verdicts = [found['stale-reads'].verdict, found['failed-requests'].verdict];
    assert.deepEqual(verdicts, ['more', protocol === 'riak' ? 'same' : 'less'], `${protocol} ${name}`);
  }
});

test('overlapping strict quorums never give a stale read', () => {
  const setup = setupOf('protocol cassandra; nodes 6; set loss 30%');
  const { commands } = glue.question(setup, setup, 'consistency').offer;
  const scenario = commands.map(({ after, text }) => `at ${after / 1000}ms ${text}`).join('; ');
  const stale = results(`protocol cassandra; nodes 6; set loss 30%; ${scenario}`, 'stale-reads', { seeds: 20 });
  assert.deepEqual(new Set(stale.map(({ value, reason }) => `${value} ${reason}`)), new Set(['0 quorums-overlap']));
});

test('other protocols are offered only if the commands mean something there', () => {
  const spread = glue.protocols_for(setupOf('at 1s inject 1'));
  assert.ok(['mail', 'central'].every((name) => spread.includes(name)) && !spread.includes('push-sum'));
  const crash = glue.protocols_for(setupOf('protocol swim; nodes 6; at 1s kill 1'));
  assert.ok(crash.includes('heartbeat') && !crash.includes('rumor'));
});

test('an invalid scope is refused with its cause', () => {
  const refusal = (pattern) => (problems) => pattern.test(problems[0].message);
  assert.throws(() => results('nodes 4', 'speed'), refusal(/Invalid scope.*speed/));
  assert.throws(() => results('nodes 4', 'messages', { window: 0 }), refusal(/window must be more than zero/));
});

// tests/engine/cli/docs.rs holds gossip-lab to the same example.
test('the page gets the figures that gossip-lab prints', () => {
  const manual = readFileSync(new URL('../../../docs/what-if.md', import.meta.url), 'utf8');
  const found = whatIf('protocol heartbeat; set loss 30%; at 3s kill 3', 'timeout', '2s');
  const printed = [...manual.matchAll(/ {2}(?:gain|cost) +([\d.]+) +([\d.]+) /g)].map((row) =>
    row.slice(1).map(Number),
  );
  assert.equal(printed.length, 2);
  assert.deepEqual(
    printed,
    Object.values(found).map(({ before, after }) => [before, after].map(({ value }) => Number(value.toPrecision(4)))),
  );
});
