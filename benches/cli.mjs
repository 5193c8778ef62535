// Compares two builds of gossip-lab on its slowest workloads: node benches/cli.mjs OLD_BINARY NEW_BINARY [WORKLOAD...]
// Both run at once, three times or --rounds times. Under `taskset -c 0`, they share one core's ups and downs.
// Ratios are old to new, of the median CPU times of all threads, so above 1 the new build is faster.
// The exit status is 1 if a workload fails or its outputs differ. Needs bash.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';

/** Each node starts a rumor on every tick, and remembers the IDs of all that it has seen. */
const SEEN = `seen = set()
count = 0

def on_message(sender, message):
    if message not in seen:
        seen.add(message)
        for peer in random_peers(2):
            send(peer, message)

def on_tick():
    global count
    count += 1
    on_message(me, count * 10 + me)
`;

const SOLUTIONS = ['anti_entropy.py', 'members.py'];
const FILES = {
  'seen.py': SEEN,
  'redis.conf': 'cluster-enabled yes\ncluster-node-timeout 15000\n',
  'consul.hcl': 'datacenter = "dc1"\ngossip_lan {\n  probe_interval = "1s"\n}\n',
  'swim.gossip': 'gossip 8\nprotocol swim\nnodes 12\nat 5s kill 3\n',
};

const JOINS = [5, 7, 9, 11, 13, 15].map((second) => `${second}s add-node`);

/**
 * The arguments of each workload, followed by its timed commands.
 * @type {Record<string, string[]>}
 */
const WORKLOADS = {
  'grade-default': ['grade anti_entropy.py --json'],
  'grade-members': ['grade members.py --challenge members --json'],
  'python-int-dict': ['run members.py -n 100 --until 20s --json'],
  'python-int-set': ['run seen.py -n 8 --until 900s --json'],
  'advise-redis': ['advise redis.conf --product redis -n 18 --json'],
  'advise-consul': ['advise consul.hcl --product consul -n 100 --json'],
  'rolling-swim': ['run swim -n 500 --seed 11 --until 70s --json', '5s rolling all 50 5s 3s'],
  'rolling-rumor': ['run rumor -n 6000 --seed 11 --until 70s --json', '5s rolling all 600 5s 3s'],
  'riak-joins': ['run riak -n 100 --seed 11 --until 70s --json', ...JOINS],
  'swim-partition': ['run swim -n 600 --seed 11 --until 70s --json', '5s partition 1-200 | 201-600', '40s heal'],
  'redis-restart': ['run redis -n 300 --until 35s --json', '2s kill 1-100', '30s restart 1-100'],
  replay: ['replay swim.gossip --until 6000s'],
};

/** Node cannot read a child's CPU time, so bash writes it to descriptor 3, in seconds. */
const TIMED = 'TIMEFORMAT="%3U %3S"; { time "$@" 2>&4; } 4>&2 2>&3';

/**
 * Runs a workload once. Returns its CPU time in seconds, and all that a user could see of it.
 * @param {string} binary
 * @param {string[]} workload
 * @param {string} folder
 */
async function run(binary, [line, ...commands], folder) {
  const args = [...line.split(' '), ...commands.flatMap((command) => ['--at', command])];
  const child = spawn('bash', ['-c', TIMED, 'bash', binary, ...args], {
    cwd: folder,
    env: { ...process.env, LC_ALL: 'C' },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const [[status], stdout, stderr, times] = await Promise.all([
    once(child, 'close'),
    ...child.stdio.slice(1).map(text),
  ]);
  // `grade` exits with 1 if a student fails a test.
  const hasRun = stdout !== '' && (status === 0 || (status === 1 && args[0] === 'grade'));
  if (!hasRun) throw new Error(`${binary} ${line} failed with status ${status}:\n${stderr}`);
  const [user, system] = times.split(' ').map(Number);
  return { seconds: user + system, result: JSON.stringify([status, stdout, stderr]) };
}

/** @param {number[]} values */
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

const { values, positionals } = parseArgs({
  options: { rounds: { type: 'string', default: '3' } },
  allowPositionals: true,
});
const rounds = Number(values.rounds);
const binaries = positionals.slice(0, 2).map((path) => resolve(path));
const names = positionals.length > 2 ? positionals.slice(2) : Object.keys(WORKLOADS);
if (binaries.length < 2 || !(rounds >= 1) || !names.every((name) => Object.hasOwn(WORKLOADS, name))) {
  console.error('Usage: node benches/cli.mjs [--rounds N] OLD_BINARY NEW_BINARY [WORKLOAD...]');
  console.error(`Workloads: ${Object.keys(WORKLOADS).join(', ')}`);
  process.exit(2);
}

using folder = mkdtempDisposableSync(join(tmpdir(), 'gossip-bench-'));
for (const [name, contents] of Object.entries(FILES)) writeFileSync(join(folder.path, name), contents);
for (const name of SOLUTIONS) {
  copyFileSync(new URL(`../tests/fixtures/challenges/${name}`, import.meta.url), join(folder.path, name));
}

console.log('workload'.padEnd(16), '  old s', '  new s', 'old/new', ' output');
for (const name of names) {
  const runs = [];
  while (runs.length < rounds) {
    runs.push(await Promise.all(binaries.map((binary) => run(binary, WORKLOADS[name], folder.path))));
  }
  const [oldSeconds, newSeconds] = [0, 1].map((side) => median(runs.map((pair) => pair[side].seconds)));
  const isSame = new Set(runs.flat().map(({ result }) => result)).size === 1;
  const figures = [oldSeconds, newSeconds, oldSeconds / newSeconds].map((figure) => figure.toFixed(2).padStart(7));
  console.log(name.padEnd(16), ...figures, isSame ? ' same' : ' DIFFERS');
  if (!isSame) process.exitCode = 1;
}
