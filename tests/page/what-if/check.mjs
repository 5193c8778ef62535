// Steps every main setting of every protocol, without a browser. It needs a build.
// Usage: node tests/page/what-if/check.mjs [--verbose] [--seeds N] [PROTOCOL...]
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { loadEngine } from '../lessons/engine.js';
import { accuracy, answersTo, contradictions, describe, unexplained } from './audit.js';
import { protocolsOf, stepsOf } from './steps.js';

const glue = await loadEngine();
if (isMainThread) await main();
else parentPort.on('message', async ({ steps, seeds }) => parentPort.postMessage(await answersTo(glue, steps, seeds)));

async function main() {
  const options = { verbose: { type: 'boolean' }, seeds: { type: 'string', default: '200' } };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const steps = (positionals.length > 0 ? positionals : protocolsOf(glue)).flatMap((name) => stepsOf(glue, name));
  const controls = [...Map.groupBy(steps, ({ control }) => control).values()];
  const answers = (await inWorkers(controls, Number(values.seeds))).flat();
  if (values.verbose) list('All answers', answers.map(describe));
  const { claims, reversed, large, overlooked, isSound, isSensitive } = accuracy(answers);
  const [wrong, inert] = [contradictions(answers), unexplained(answers)];
  console.log(`${steps.length} steps of ${controls.length} controls, against ${values.seeds} other seeds`);
  list('Against the declaration', wrong.map(describe));
  list('Neither moved nor explained', inert);
  list(`Reversed, of ${claims.length} claimed differences`, reversed.map(describe));
  list(`Not reported, of ${large.length} large differences in time`, overlooked.map(describe));
  process.exitCode = wrong.length === 0 && inert.length === 0 && isSound && isSensitive ? 0 : 1;
}

/**
 * Returns the answers for each control, in order.
 * @param {import('./steps.js').Step[][]} controls
 * @param {number} seeds
 */
async function inWorkers(controls, seeds) {
  const [jobs, answers] = [controls.entries(), []];
  let finished = 0;
  const work = async () => {
    const worker = new Worker(new URL(import.meta.url));
    for (const [index, steps] of jobs) {
      worker.postMessage({ steps, seeds });
      [answers[index]] = await once(worker, 'message');
      finished += 1;
      console.error(`Checked ${finished} of ${controls.length} controls`);
    }
    await worker.terminate();
  };
  await Promise.all(Array.from({ length: Math.min(controls.length, availableParallelism()) }, work));
  return answers;
}

/**
 * @param {string} title
 * @param {string[]} lines
 */
function list(title, lines) {
  console.log([`${title}: ${lines.length}`, ...lines].join('\n  '));
}
