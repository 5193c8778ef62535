// The CPU time of grading a runaway program, as a multiple of the model solution's, in the page's engine.
// After a build: node benches/grade.mjs
import { readFileSync } from 'node:fs';
import { loadEngine } from '../tests/page/lessons/engine.js';

const RUNS = 20;
const RUNAWAYS = ['storm-a', 'storm-b', 'storm-c', 'storm-d', 'loop-a', 'loop-b', 'steps-a', 'memory-a'];
const engine = await loadEngine();
const [challenge] = engine.challenges();

/** @param {string} path */
function cpuTime(path) {
  const program = readFileSync(new URL(`../tests/fixtures/${path}.py`, import.meta.url), 'utf8');
  const start = process.cpuUsage();
  for (const row of challenge.rows) engine.grade(program, challenge.name, row.name, RUNS);
  const { user, system } = process.cpuUsage(start);
  return user + system;
}

cpuTime('challenges/anti_entropy'); // warms up the compiler
const model = cpuTime('challenges/anti_entropy');
for (const name of RUNAWAYS) console.log(name.padEnd(10), (cpuTime(`cases/programs/wrong-${name}`) / model).toFixed(2));
console.log(`peak memory of the process: ${Math.round(process.resourceUsage().maxRSS / 1024)} MB`);
