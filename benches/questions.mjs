// Measures what a question adds to playback: node benches/questions.mjs [OLD_PKG] [--only REGEX]
// Each run plays 60 frames per simulated second, with and without the report. The ratio is of the least CPU times.
// A run always keeps its record, so that cost counts only against an OLD_PKG that keeps none. Look-ahead is not counted.
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { AnswerSummaries } from '../www/engine/answer-summary.js';
import { instantiate } from '../www/engine/load.js';
import { cpuMs } from './cpu-time.mjs';

const REPEATS = 5;
const FRAMES = 600;
const FRAME_US = 1e6 / 60;
const SCENARIOS = [
  ...[50, 250].flatMap((nodes) => [
    `protocol rumor; nodes ${nodes}; at 0s inject 1`,
    `protocol swim; nodes ${nodes}; at 0s inject 1; at 1s kill 3`,
    `protocol swim; nodes ${nodes}; at 1s isolate 1-${nodes / 2}`,
    `protocol consul; nodes ${nodes}; at 1s kill 1`,
    `protocol cassandra; nodes ${nodes}; at 1s put 1`,
  ]),
  'protocol rumor; nodes 10000; at 0s inject 1',
  'protocol push-sum; nodes 10000; at 1s partition 1-5000 | 5001-10000',
  'protocol swim; nodes 10000; at 0s inject 1; at 1s kill 3',
  'protocol swim; nodes 1000; at 1s partition 1-500 | 501-1000',
  'protocol redis; nodes 300; at 1s kill 1',
  'protocol dynamo; nodes 1000; at 1s partition 1-500 | 501-1000; at 2s put 1',
];

/**
 * Returns a function that plays a scenario, and returns the CPU time per frame in milliseconds.
 * @param {string} pkg
 * @param {boolean} asks
 */
async function playerOf(pkg, asks) {
  const glue = await import(`${pathToFileURL(resolve(pkg, 'gossip_workshop_bg.js'))}?${asks}`);
  await instantiate(glue, await readFile(resolve(pkg, 'gossip_workshop_bg.wasm')));
  return (/** @type {string} */ scenario) => {
    const engine = new glue.Workshop(glue.parse_scenario(`gossip 8; ${scenario}`));
    const summaries = new AnswerSummaries(engine);
    const ms = cpuMs(() => {
      for (let frame = 1; frame <= FRAMES; frame++) {
        engine.advance(frame * FRAME_US, 1e9);
        engine.frame(engine.now());
        if (asks) summaries.read(engine.questions().questions);
      }
    });
    engine.free();
    return ms / FRAMES;
  };
}

const { values, positionals } = parseArgs({ options: { only: { type: 'string' } }, allowPositionals: true });
const scenarios = SCENARIOS.filter((scenario) => new RegExp(values.only ?? '').test(scenario));
if (scenarios.length === 0) throw new Error(`--only matches none of these:\n${SCENARIOS.join('\n')}`);
const pkg = fileURLToPath(new URL('../pkg', import.meta.url));
const players = [await playerOf(positionals[0] ?? pkg, false), await playerOf(pkg, true)];
for (const scenario of scenarios) {
  const runs = Array.from({ length: REPEATS }, () => players.map((play) => play(scenario)));
  const [plain, asked] = [0, 1].map((side) => Math.min(...runs.map((pair) => pair[side])));
  console.log(`${scenario}: ${(asked / plain).toFixed(2)} times ${plain.toFixed(2)} ms per frame`);
}
