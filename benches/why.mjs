// Times "Why does it believe this?" in the built engine: node benches/why.mjs [NODES] [PROTOCOL...]
// Each run has a write at 10 s and a crash at 20 s, and is asked at 60 s. Times are CPU time, the best of three.
import { loadEngine } from '../tests/page/lessons/engine.js';
import { cpuMs } from './cpu-time.mjs';

const BUDGET = { nodes: 100, ms: 200 };
const glue = await loadEngine();
const [nodes = BUDGET.nodes, ...chosen] = process.argv.slice(2);

function answer(engine, { node, about }) {
  const job = engine.why(node, about.node, about.value, about.state);
  while (!job.advance(engine, 512));
  job.free();
}

const table = {};
for (const name of chosen.length > 0 ? chosen : glue.catalog().protocols.map((protocol) => protocol.name)) {
  const scenario = `gossip 8; protocol ${name}; nodes ${nodes}; at 10s inject 1; at 20s kill 3`;
  const engine = new glue.Workshop(glue.parse_scenario(scenario));
  const run = cpuMs(() => engine.advance(60e6, 1e15));
  const claims = engine.claims(Number(nodes));
  const time = (isWanted) => {
    const claim = claims.find(({ about }) => isWanted(about));
    return claim ? Math.ceil(Math.min(...[1, 2, 3].map(() => cpuMs(() => answer(engine, claim))))) : null;
  };
  const times = {
    'value ms': time(({ value }) => value !== undefined),
    'crashed ms': time(({ node }) => node === 3),
    'alive ms': time(({ node }) => node === 2),
    'state ms': time(({ state }) => state),
  };
  const slowest = Math.max(...Object.values(times));
  table[name] = { ...times, 'run ms': Math.ceil(run), 'slowest ÷ run': Number((slowest / run).toFixed(2)) };
  if (Number(nodes) === BUDGET.nodes) table[name][`within ${BUDGET.ms} ms`] = slowest <= BUDGET.ms;
  engine.free();
}
console.table(table);
