// Compares two builds of the engine: node benches/builds.mjs OLD_PKG [WORKLOAD...] [PROTOCOL...]
// The workloads are `crash` (the default), `healthy`, `limit` (healthy, at the protocol's node limit), `partition`,
// `no-partition` (the same run without its faults) and `restart` (of a third of the nodes, at the node limit).
// OLD_PKG is a folder that `wasm-pack build` made; the new build is pkg/. They take turns, and each protocol
// gets a fresh instance. Ratios are new to old: the least CPU time, and the instance's memory.
// `pkg partition no-partition dynamo riak cassandra` measures the cost of the TCP model.
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { instantiate } from '../www/engine/load.js';
import { cpuMs } from './cpu-time.mjs';

/** Nodes and simulated seconds. */
const SIZES = {
  rumor: [10_000, 40],
  'anti-entropy': [3_000, 40],
  heartbeat: [200, 30],
  swim: [2_000, 60],
  serf: [2_000, 60],
  consul: [1_000, 60],
  redis: [300, 60],
  cassandra: [300, 60],
  dynamo: [2_000, 60],
  riak: [100, 600],
};

/** @typedef {keyof typeof SIZES} Protocol */
/** @typedef {{ nodes: number, seconds: number, commands: string, repeats: number }} Workload */

/** @type {Record<string, (nodes: number, seconds: number, protocol: Protocol) => Workload>} */
const WORKLOADS = {
  crash: (nodes, seconds) => ({ nodes, seconds, commands: 'at 5s kill 3', repeats: 21 }),
  healthy: (nodes, seconds) => ({ nodes, seconds, commands: '', repeats: 21 }),
  limit: (_nodes, _seconds, protocol) => {
    const nodes = ['heartbeat', 'redis', 'cassandra', 'riak'].includes(protocol) ? 2_000 : 10_000;
    return { nodes, seconds: 10, commands: '', repeats: 3 };
  },
  // Half of the cluster is cut off for ten minutes.
  partition: (size) => {
    const nodes = Math.min(size, 200);
    const commands = `at 5s partition 1-${nodes / 2} | ${nodes / 2 + 1}-${nodes}; at 605s heal`;
    return { nodes, seconds: 635, commands, repeats: 3 };
  },
  'no-partition': (...size) => ({ ...WORKLOADS.partition(...size), commands: '' }),
  restart: (...size) => {
    const { nodes } = WORKLOADS.limit(...size);
    const third = `1-${Math.floor(nodes / 3)}`;
    return { nodes, seconds: 15, commands: `at 2s kill ${third}; at 3s restart ${third}`, repeats: 1 };
  },
};

let instances = 0;

/**
 * Returns a function that does one run.
 * @param {string} pkg
 * @param {Protocol} protocol
 * @param {Workload} workload
 */
async function prepare(pkg, protocol, { nodes, seconds, commands }) {
  // The query gives each instance its own copy of the glue.
  const glue = await import(`${pathToFileURL(join(pkg, 'gossip_workshop_bg.js'))}?${instances++}`);
  const { memory } = await instantiate(glue, await readFile(join(pkg, 'gossip_workshop_bg.wasm')));
  const setup = glue.parse_scenario(`gossip 8; protocol ${protocol}; nodes ${nodes}; at 1s inject 1; ${commands}`);
  return () => {
    const engine = new glue.Workshop(setup);
    const ms = cpuMs(() => engine.seek(seconds * 1e6));
    const digest = engine.digest();
    engine.free();
    return { ms, bytes: memory.buffer.byteLength, digest };
  };
}

const [old, ...names] = process.argv.slice(2);
const packages = [resolve(old), fileURLToPath(new URL('../pkg', import.meta.url))];
const workloads = names.filter((name) => name in WORKLOADS);
const protocols = names.filter((name) => !(name in WORKLOADS));
for (const name of workloads.length > 0 ? workloads : ['crash']) {
  for (const protocol of /** @type {Protocol[]} */ (protocols.length > 0 ? protocols : Object.keys(SIZES))) {
    const workload = WORKLOADS[name](SIZES[protocol][0], SIZES[protocol][1], protocol);
    const builds = await Promise.all(packages.map((pkg) => prepare(pkg, protocol, workload)));
    const runs = Array.from({ length: workload.repeats }, () => builds.map((run) => run()));
    const [[before, after]] = runs;
    const [oldMs, newMs] = [0, 1].map((side) => Math.min(...runs.map((pair) => pair[side].ms)));
    console.log(
      `${name}, ${protocol}, ${workload.nodes} nodes:`,
      `time ${(newMs / oldMs).toFixed(2)} (${oldMs.toFixed(0)} ms before, ${newMs.toFixed(0)} ms now),`,
      // Only the first run has to grow the memory.
      `first run ${(after.ms / before.ms).toFixed(2)},`,
      `memory ${(after.bytes / before.bytes).toFixed(2)} (${(after.bytes / 2 ** 20).toFixed(0)} MiB now),`,
      `digest ${before.digest === after.digest ? 'same' : 'differs'}`,
    );
  }
}
