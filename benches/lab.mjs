// Compares sweeps, What if and Find a failure in two builds of the engine: node benches/lab.mjs OLD_PKG
// The new build is pkg/. They take turns, and each ratio is of the least CPU times, new to old.
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { instantiate } from '../www/engine/load.js';
import { cpuMs } from './cpu-time.mjs';

/** @import { Glue, Setup } from '../www/engine/types.js' */
/** @typedef {(glue: Glue, setup: Setup) => unknown} Work */

const REPEATS = 9;

/** @type {(setting: string, value: string, seeds: number) => Work} */
const whatIf = (setting, value, seeds) => (glue, setup) => {
  const { before, after } = glue.accept_offer(setup, glue.change(setup, setting, value).after, setting);
  const { scope } = glue.question(before, after, setting);
  return [before, after].map((side) => glue.measure(side, scope, 1, seeds));
};

/** @type {(seeds: number) => Work} */
const sweep = (seeds) => (glue, setup) => glue.trials(setup, '', 1, seeds);

/** @type {Work} */
const search = (glue, setup) =>
  glue.scan_schedules(setup, { promise: 'fresh-reads', faults: ['crash', 'partition', 'loss', 'pause'] }, 0, 60);

const requests = Array.from({ length: 10_000 }, (_, i) => `at ${100 * i}ms ${i % 2 ? 'get' : 'put'} ${1 + (i % 6)}`);

/** @type {[name: string, scenario: string, work: Work][]} */
const CASES = [
  ['What if, rumor', 'rumor; nodes 1000', whatIf('fanout', '2', 10)],
  ['What if, Dynamo', 'dynamo; nodes 8', whatIf('r', '1', 40)],
  ['What if, Cassandra', 'cassandra; nodes 6', whatIf('hinted-handoff-enabled', 'false', 15)],
  ['What if, Redis', 'redis; nodes 6', whatIf('replicas', '0', 30)],
  ['Find a failure, Cassandra', 'cassandra; nodes 5', search],
  ['Sweep, SWIM', 'swim; nodes 100; at 1s kill 2-30', sweep(6)],
  ['Sweep, 10,000 requests', `cassandra; nodes 6; ${requests.join('; ')}`, sweep(1)],
];

const builds = await Promise.all(
  [process.argv[2], fileURLToPath(new URL('../pkg', import.meta.url))].map(async (pkg, index) => {
    const glue = await import(`${pathToFileURL(resolve(pkg, 'gossip_workshop_bg.js'))}?${index}`);
    await instantiate(glue, await readFile(resolve(pkg, 'gossip_workshop_bg.wasm')));
    return glue;
  }),
);
for (const [name, scenario, work] of CASES) {
  const setup = builds[0].parse_scenario(`gossip 8; protocol ${scenario}`);
  const runs = Array.from({ length: REPEATS }, () => builds.map((glue) => cpuMs(() => work(glue, setup))));
  const [oldMs, newMs] = [0, 1].map((side) => Math.min(...runs.map((pair) => pair[side])));
  console.log(`${name}: ${(newMs / oldMs).toFixed(2)} times ${oldMs.toFixed(0)} ms`);
}
