// Times the Code view in the built engine: node benches/code.mjs [NODES] [PROTOCOL...]
// Each run has a write at 10 s and a crash at 20 s. Times are CPU time, the slowest of ten steps from 30 s.
import { loadEngine } from '../tests/page/lessons/engine.js';
import { cpuMs } from './cpu-time.mjs';

const BUDGET = { nodes: 100, ms: 100 };
const STEPS = 10;
const glue = await loadEngine();
const [nodes = BUDGET.nodes, ...chosen] = process.argv.slice(2);

const table = {};
for (const name of chosen.length > 0 ? chosen : glue.catalog().protocols.map((protocol) => protocol.name)) {
  const scenario = `gossip 8; protocol ${name}; nodes ${nodes}; at 10s inject 1; at 20s kill 3`;
  const engine = new glue.Workshop(glue.parse_scenario(scenario));
  engine.seek(30e6);
  const job = engine.code(2);
  const time = (move) =>
    cpuMs(() => {
      move();
      while (!job.advance(engine, 512));
      if (name === 'program') engine.findCall({ node: 2, at: engine.now(), direction: 'next' });
    });
  const slowest = (move) => Math.ceil(Math.max(...Array.from({ length: STEPS }, () => time(move))));
  // The first replay also compiles the engine's code.
  time(() => {});
  const times = {
    'step ms': slowest(() => engine.step()),
    'round ms': slowest(() => engine.seek(engine.now() + 1e6)),
    'step back ms': slowest(() => engine.seek(engine.now() - 0.3e6)),
  };
  table[name] = times;
  const isWithin = Math.max(...Object.values(times)) <= BUDGET.ms;
  if (Number(nodes) === BUDGET.nodes) table[name] = { ...times, [`within ${BUDGET.ms} ms`]: isWithin };
  job.free();
  engine.free();
}
console.table(table);
