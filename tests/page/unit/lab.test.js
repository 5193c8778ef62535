// The page's lab: the numbers are those of the command line, which tests/engine/lab.rs holds to the same table; what is absurd is refused.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { Queue } from '../../../www/tools/lab/sweep.js';
import { excesses } from '../../../www/tools/lab/bounds.js';
import { commandLine } from '../../../www/tools/lab/command.js';
import { placeOf } from '../../../www/tools/lab/question.js';
import { pictureOf, unitOf } from '../../../www/tools/lab/results.js';
import { valuesIn } from '../../../www/tools/lab/values.js';
import { sentenceOf, theoryOf } from '../../../www/tools/lab/wording.js';
import { answer, glue, worker } from '../what-if/lab.js';

const { metrics, protocols } = glue.catalog();
const knobs = protocols.find(({ name }) => name === 'rumor').knobs;
const knobNamed = (wanted) => knobs.find(({ name }) => name === wanted);
const golden = await readFile(new URL('../../snapshots/golden-sweep.csv', import.meta.url), 'utf8');

/** What the golden table was made from. */
const QUESTION = {
  setup: { protocol: 'rumor', nodes: 20, seed: 5, topology: 'mesh', knobs: { stop: 'coin', k: '4', latency: 'lognormal(20ms,0.5)' }, commands: ['0ms inject 1', '1s kill 2'] },
  knob: 'fanout', values: '1, 2', nodes: '20, 60', runs: '6', until: '', horizon: '', measure: 'metric:rounds_to_all',
};

const numbers = (csv) => csv.trim().split('\n').map((row) => row.split(/,(?![^(]*\))/).map((field) => (field === '' || Number.isNaN(Number(field)) ? field : Number(field))));

test('the table of a sweep is that of gossip-lab', async () => {
  const { result } = await answer(QUESTION);
  assert.deepEqual(numbers(await result.csv(worker)), numbers(golden));
});

test('the line for the shell says all that varies', () => {
  assert.equal(commandLine({ question: QUESTION }), 'gossip-lab sweep --protocol rumor --preset classroom --nodes 20,60 --seed 5 --runs 6 ' +
    '--set fanout=1,2 --set k=4 --set "latency=lognormal(20ms,0.5)" --set stop=coin --at "0ms inject 1" --at "1s kill 2" --csv');
  const ring = { ...QUESTION, knob: '', until: '60s', setup: { ...QUESTION.setup, topology: 'random 4', knobs: {}, commands: [] } };
  assert.equal(commandLine({ question: ring }), 'gossip-lab sweep --protocol rumor --preset classroom --nodes 20,60 --seed 5 --runs 6 --topology "random 4" --until 60s --csv');
});

test('what is absurd is refused before anything runs', () => {
  const fields = (change) => excesses({ ...QUESTION, ...change }).map(({ field }) => field);
  assert.deepEqual(fields({}), []);
  assert.deepEqual(fields({ runs: '1000000000' }), ['runs']);
  assert.deepEqual(fields({ horizon: 'soon' }), ['horizon']);
  assert.deepEqual(fields({ runs: 'many' }), ['runs']);
  assert.deepEqual(fields({ setup: { ...QUESTION.setup, seed: 4294967295 } }), ['runs']);
  assert.deepEqual(fields({ nodes: '20000', runs: '1000', values: '1,2,3,4' }), ['nodes']);
  assert.deepEqual(fields({ values: '1,2,3,4,5,6,7,8' }), ['values']);
  assert.deepEqual(fields({ nodes: Array.from({ length: 61 }, (_, i) => i + 2).join(), knob: '' }), ['nodes']);
  const refused = (setup, until = '') => {
    try {
      glue.trials({ ...QUESTION.setup, ...setup }, until, 0, 0);
    } catch (problems) {
      return [problems].flat()[0].field;
    }
    return 'nothing';
  };
  assert.equal(refused({}), 'nothing');
  assert.equal(refused({ nodes: '1000000000' }), 'nodes');
  assert.equal(refused({ knobs: { fanout: '99' } }), 'fanout');
  assert.equal(refused({ commands: ['1s kil 2'] }), 'command');
  assert.equal(refused({}, 'quite'), 'until');
});

test('values are read as they lie on an axis', () => {
  assert.deepEqual(valuesIn('20ms, lognormal(20ms,0.5)'), ['20ms', 'lognormal(20ms,0.5)']);
  assert.equal(placeOf('share', '10%'), 0.1);
  assert.equal(placeOf('duration', '500ms'), 500_000);
  assert.equal(placeOf('latency', '10ms..20ms'), null);
  assert.equal(placeOf('choice', 'push'), null);
});

test('clusters of several sizes lie along the axis, a line for each value; alone, the values do', async () => {
  const points = async (question) => (await answer({ ...question, runs: '1' })).reading.points;
  const cells = async (question) => (await points(question)).map(({ cell }) => cell);
  const view = { knob: knobNamed('fanout'), log: true, y: 'Time' };
  const sizes = pictureOf(await points(QUESTION), view);
  assert.deepEqual(sizes.lines.map(({ label, dots }) => [label, dots.map(({ x }) => x)]), [['Fanout 1', [20, 60]], ['Fanout 2', [20, 60]]]);
  assert.ok(sizes.x.log);
  const modes = { ...QUESTION, knob: 'mode', values: 'push, pull', nodes: '20' };
  const words = pictureOf(await points(modes), { ...view, knob: knobNamed('mode') });
  assert.deepEqual([words.lines.length, words.x.words, words.x.log], [1, ['push', 'pull'], false]);
  assert.match(sentenceOf(words), /Time versus mode/);
  const delay = metrics.find(({ name }) => name === 'delay_mean');
  assert.equal(unitOf(delay, await cells(QUESTION), () => 'timers'), 'seconds');
  assert.equal(unitOf(delay, await cells({ ...QUESTION, knob: 'clock', values: 'rounds, sweep' }), () => 'timers'), 'rounds');
});

test('theory is drawn where there is one, else a sentence says why not', () => {
  const setup = (knobs) => ({ ...QUESTION.setup, nodes: '1000', knobs, commands: ['0ms inject 1'] });
  const rounds = glue.expected(setup({ mode: 'push', clock: 'rounds', fanout: '3' }), '', 'rounds_to_all');
  assert.ok(Math.abs(rounds.value - 8.173) < 0.03, `${rounds.value}`);
  assert.ok(Math.abs(rounds.leading - (Math.log(1000) / Math.log(4) + Math.log(1000) / 3)) < 1e-9);
  const timers = glue.expected(setup({}), '', 'rounds_to_all');
  assert.equal(timers.value, null);
  assert.match(theoryOf({ points: [{ expected: rounds }, { expected: timers }] }), /^Dashed lines show the theory: .*Dotted.*No theory applies to the other points: Periodic timers/);
  for (const { name } of metrics) assert.match(glue.expected(setup({}), '60s', name).sentence, /\.$/);
});

test('the runs of all points are handed out side by side, each once', () => {
  const queue = new Queue(3, 10, 2);
  const seen = [new Set(), new Set(), new Set()];
  const order = [];
  for (let take = queue.take(); take; take = queue.take()) {
    order.push(take.cell);
    for (let i = 0; i < take.count; i += 1) seen[take.cell].add(take.from + i);
    queue.took(take.cell, take.count, 100 * take.count);
  }
  assert.deepEqual(order.slice(0, 3), [0, 1, 2]);
  assert.deepEqual(seen.map((seeds) => [...seeds].sort((a, b) => a - b)), Array(3).fill([...Array(10).keys()]));
});
