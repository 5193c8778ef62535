// Compares how fast two checkouts prepare each lesson, and run its slider: node benches/lessons.mjs OLD [LESSON...]
// OLD is a checkout with a pkg/. Both play this checkout's scripts in turn, with nothing drawn. Ratios are old to new,
// of the least CPU times, so above 1 this checkout is faster. The exit status is 1 if any step ends differently.
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { instantiate } from '../www/engine/load.js';
import { COURSE } from '../www/lessons/course.js';
import { scriptsOf, takesOf } from '../www/lessons/takes.js';
import { runVariation } from '../www/lessons/task/variation.js';
import { cpuMs } from './cpu-time.mjs';

/** @import { Lesson, Moment, Script } from '../www/lessons/types.js' */

const REPEATS = 3;

/**
 * Loads a checkout's engine, and its code that plays a script.
 * @param {string} root
 * @param {number} instance Gives the engine its own copy of the glue.
 */
async function load(root, instance) {
  const importFile = (/** @type {string} */ path) => import(`${pathToFileURL(resolve(root, path))}?${instance}`);
  const glue = await importFile('pkg/gossip_workshop_bg.js');
  await instantiate(glue, await readFile(resolve(root, 'pkg/gossip_workshop_bg.wasm')));
  const { rehearse } = await importFile('www/lessons/rehearsal/rehearse.js');
  /** @type {(script: Script) => Moment[]} */
  const play = (script) => rehearse(glue, script);
  return { glue, play };
}

const [oldRoot, ...wanted] = process.argv.slice(2);
if (!oldRoot) throw new Error('Usage: node benches/lessons.mjs OLD [LESSON...]');
const [old, current] = await Promise.all([oldRoot, fileURLToPath(new URL('..', import.meta.url))].map(load));
const totals = { prepare: { oldMs: 0, newMs: 0 }, slider: { oldMs: 0, newMs: 0 } };

/**
 * Plays a script in both checkouts, adds their times to `sum`, and returns this checkout's moments.
 * @param {Script} script
 * @param {{ oldMs: number, newMs: number, differs?: boolean }} sum
 */
function playBoth(script, sum) {
  /** @type {Moment[][]} */
  const moments = [];
  const timeOf = (/** @type {typeof old} */ { play }) => cpuMs(() => moments.push(play(script)));
  const runs = Array.from({ length: REPEATS }, () => [old, current].map(timeOf));
  sum.oldMs += Math.min(...runs.map(([ms]) => ms));
  sum.newMs += Math.min(...runs.map(([, ms]) => ms));
  const [before, after] = moments;
  sum.differs ||= !isDeepStrictEqual(before, after);
  return after;
}

/**
 * @param {string} name
 * @param {{ oldMs: number, newMs: number, differs?: boolean }} sum
 */
function print(name, { oldMs, newMs, differs }) {
  const figures = [oldMs.toFixed(0), newMs.toFixed(0), (oldMs / newMs).toFixed(2)];
  console.log(name.padEnd(28), ...figures.map((figure) => figure.padStart(7)), differs ? ' DIFFERS' : '');
  if (differs) process.exitCode = 1;
}

/**
 * Returns the times of preparing a lesson, and of all positions of its slider.
 * @param {Lesson} lesson
 */
async function measure(lesson) {
  const setup = current.glue.parse_scenario(lesson.scenario);
  const prepare = { oldMs: 0, newMs: 0 };
  const takes = takesOf(scriptsOf(lesson, setup).map(([name, script]) => [name, playBoth(script, prepare)]));
  if (!lesson.slider) return { prepare };
  const slider = { oldMs: 0, newMs: 0 };
  for (const index of lesson.slider.values.keys()) {
    await runVariation(lesson, { setup, takes, index }, (script) => playBoth(script, slider));
  }
  return { prepare, slider };
}

console.log('lesson'.padEnd(28), ' old ms', ' new ms', 'old/new');
for (const lesson of COURSE.filter(({ id }) => wanted.length === 0 || wanted.includes(id))) {
  for (const [part, sum] of Object.entries(await measure(lesson))) {
    print(`${lesson.id}, ${part}`, sum);
    totals[part].oldMs += sum.oldMs;
    totals[part].newMs += sum.newMs;
  }
}
for (const [part, sum] of Object.entries(totals)) {
  if (sum.newMs > 0) print(`all, ${part}`, sum);
}
