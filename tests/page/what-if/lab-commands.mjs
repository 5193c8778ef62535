// Prints the Lab's command and CSV for each kind of question, as JSON, for tests/page/browser/lab-command.spec.js.
import { commandLine } from '../../../www/tools/lab/command.js';
import { answer, EXPERIMENTS, questionsFor, runAfter, worker } from './lab.js';

const readyFor = async (choices) => Object.values(await questionsFor(runAfter(choices)));
const ready = [...(await readyFor({})), ...(await readyFor({ protocol: 'swim' }))];
ready.push((await readyFor({ protocol: 'dynamo', nodes: '8' }))[0]);

const runs = [
  ...Object.values(EXPERIMENTS),
  runAfter({ nodes: '20', loss: '10%' }, [
    '1s partition 1-10 | 11-20',
    "2s inject 1 it's$5!",
    '3s set loss 0',
    '9s heal',
  ]),
];
const others = await Promise.all(runs.map(async (run) => (await questionsFor(run)).run));
const [size, shape] = ready;
others.push(
  { ...size, nodes: '10, 50', measure: 'metric:rounds_to_all', until: 'all' },
  { ...shape, measure: 'metric:rounds_to_all', horizon: '' },
  { ...size, nodes: '10, 50', values: '2' },
);

const cases = [];
for (const question of [...ready, ...others]) {
  const { result } = await answer({ ...question, runs: '2' });
  cases.push({ command: commandLine(result), csv: await result.csv(worker), isReady: ready.includes(question) });
}
console.log(JSON.stringify(cases));
