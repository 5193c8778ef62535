// Measures Find a failure with the page's engine and search, on one worker: node benches/find-failure.mjs
// On two cores, that is what the page has while a run plays. Each figure is the worst of three search seeds.
import { readFile } from 'node:fs/promises';
import * as glue from '../pkg/gossip_workshop_bg.js';
import { instantiate } from '../www/engine/load.js';
import { findFailure } from '../www/tools/find-failure/search.js';
import { whatIfRequests } from '../www/tools/what-if/requests.js';

const SEEDS = [1, 2001, 4001];
const BUDGET_MS = { failure: 3000, nothing: 10_000 };
const FAULTS = ['crash', 'partition', 'loss', 'pause'];
const RUMOR = 'protocol rumor; set stop counter; set k 4';
/** @type {[expected: keyof typeof BUDGET_MS, cluster: string, promise: string, faults: string[]][]} */
const CASES = [
  ['failure', RUMOR, 'delivery', FAULTS],
  ['failure', 'protocol swim', 'no-false-death', ['crash', 'pause']],
  ['failure', 'protocol cassandra; set consistency one', 'fresh-reads', FAULTS],
  ['failure', 'protocol dynamo', 'fresh-reads', FAULTS],
  ['failure', 'protocol cassandra', 'fresh-reads', [...FAULTS, 'clock']],
  ['nothing', `${RUMOR}; set anti-entropy true`, 'delivery', FAULTS],
  ['nothing', 'protocol swim', 'no-false-death', ['crash']],
  ['nothing', 'protocol cassandra', 'fresh-reads', FAULTS],
];

await instantiate(glue, await readFile(new URL('../pkg/gossip_workshop_bg.wasm', import.meta.url)));
const requests = whatIfRequests(() => glue);
const pool = { ask: async (_, name, ...args) => requests[name](...args) };

for (const [expected, cluster, promise, faults] of CASES) {
  let [worst, isRight] = [0, true];
  for (const seed of SEEDS) {
    const setup = glue.parse_scenario(`gossip 8; ${cluster}; nodes 8; seed ${seed}`);
    const start = performance.now();
    const { found } = await findFailure(setup, { promise, faults }, { pool, workers: 1 });
    worst = Math.max(worst, performance.now() - start);
    isRight &&= (found !== null) === (expected === 'failure');
  }
  const share = worst / BUDGET_MS[expected];
  const figures = `${Math.round(worst)} ms, ${Math.round(100 * share)}% of the budget`;
  console.log(`${cluster}: ${isRight ? expected : 'UNEXPECTED RESULT'}, ${figures}`);
  if (share > 1 || !isRight) process.exitCode = 1;
}
