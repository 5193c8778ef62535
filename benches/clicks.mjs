// Measures whether clicks slow down in a long run: node benches/clicks.mjs [CHECKOUT]
// The page's worker kills or restarts a node every 30 simulated seconds. Times are medians of CPU time, without painting.
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { cpuMs } from './cpu-time.mjs';

const SCENARIOS = ['swim; nodes 6', 'swim; nodes 24', 'dynamo; nodes 24', 'redis; nodes 24'];
const GAP_US = 30e6;
/** The clicks to compare, and how many on each side of them go into the median. */
const [EARLY, LATE, MARGIN] = [10, 100, 5];

const root = resolve(process.argv[2] ?? fileURLToPath(new URL('..', import.meta.url)));
const load = (/** @type {string} */ path) => import(pathToFileURL(resolve(root, path)).href);
const glue = await load('pkg/gossip_workshop_bg.js');
const { instantiate } = await load('www/engine/load.js');
const { runApi } = await load('www/engine/serve.js');
await instantiate(glue, await readFile(resolve(root, 'pkg/gossip_workshop_bg.wasm')));

/**
 * Returns the cost of each click: until its frame, and from there until its steps are known.
 * @param {string} scenario
 */
function play(scenario) {
  const worker = runApi(() => glue);
  worker.create(glue.parse_scenario(`gossip 8; protocol ${scenario}`));
  worker.narrate(true, true);
  return Array.from({ length: LATE + MARGIN }, (_, i) => {
    while (worker.advance((i + 1) * GAP_US, 0).amid);
    const frame = cpuMs(() => worker.command(`${i % 2 ? 'restart' : 'kill'} ${2 + ((i >> 1) % 5)}`, 0));
    const steps = cpuMs(() => {
      while (worker.narrate(true, true).narration === 'behind');
    });
    return { frame, steps };
  });
}

for (const scenario of SCENARIOS) {
  const clicks = play(scenario);
  for (const part of /** @type {const} */ (['frame', 'steps'])) {
    const [early, late] = [EARLY, LATE].map((middle) => {
      const times = clicks.slice(middle - MARGIN - 1, middle + MARGIN).map((click) => click[part]);
      return times.sort((a, b) => a - b)[MARGIN];
    });
    console.log(`${scenario}, ${part}: ${(late / early).toFixed(2)} times ${early.toFixed(1)} ms`);
  }
}
