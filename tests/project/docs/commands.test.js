// Runs the manual's `gossip-lab` commands and scenarios.
// Needs `cargo build --profile optimized --features cli`, or a path in GOSSIP_LAB.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { codeBlocks, PAGES, ROOT } from './manual.js';

const { GOSSIP_LAB, CARGO_TARGET_DIR = 'target' } = process.env;
const BINARY = resolve(fileURLToPath(ROOT), GOSSIP_LAB ?? join(CARGO_TARGET_DIR, 'optimized/gossip-lab'));

/** tests/engine/cli/docs.rs runs the examples of these pages and checks their output. */
const TESTED_IN_RUST = ['docs/lab.md', 'docs/scenarios.md'];

/** Edits that keep the commands fast and inside the temporary folder. */
const EDITS = [
  ['2000.gossip --until 180s', '2000.gossip --until 1ms'],
  ['/etc/consul.d --nodes 100', 'consul.d --nodes 5'],
  ['after.yaml', 'after.yaml --nodes 5'],
  [/^advise /, 'advise --runs 10 '],
  [/^grade /, 'grade --runs 1 '],
];

const read = (path) => readFileSync(new URL(path, ROOT), 'utf8');
const [program] = codeBlocks('docs/write-a-node.md', 'python');

/** The files that the examples expect the reader to have. */
const FILES = {
  'my_node.py': program,
  'submissions/student.py': program,
  'consul.d/consul.hcl': 'gossip_lan {\n  probe_interval = "2s"\n}\n',
  'before.yaml': 'cluster_name: demo\nphi_convict_threshold: 8\n',
  'after.yaml': 'cluster_name: demo\nphi_convict_threshold: 12\n',
  'examples/sensor-ring.yaml': read('examples/sensor-ring.yaml'),
  'docs/a-third-of-2000.gossip': read('docs/a-third-of-2000.gossip'),
};

const folder = mkdtempSync(join(tmpdir(), 'gossip-docs-'));
after(() => rmSync(folder, { recursive: true }));
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

function assertRuns(command, input) {
  const args = command.match(/"[^"]*"|'[^']*'|\S+/g).map((word) => word.replace(/^["']|["']$/g, ''));
  const options = { cwd: folder, input, encoding: 'utf8', timeout: 60_000 };
  const { error, status, stdout, stderr } = spawnSync(BINARY, args, options);
  assert.ifError(error);
  // `grade` exits with 1 when a program fails a test, and the sample program exceeds the traffic budgets.
  const accepted = args[0] === 'grade' ? [0, 1] : [0];
  assert.ok(accepted.includes(status), `exit status ${status}\n${stdout}${stderr}`);
  assert.notEqual(stdout, '');
  if (status === 1) assert.match(stdout, /Byte budget|Battery life/);
}

/** Returns the arguments of each line that starts with `gossip-lab`, without comments and redirections. */
function commandsOf(page) {
  const script = codeBlocks(page, 'sh').join('\n').replaceAll('\\\n', '');
  return (script.match(/(?<=^gossip-lab ).*/gm) ?? []).map((line) => line.replace(/\s+(#.*|> \S+)$/, ''));
}

test('the README has a command to run', () => assert.notDeepEqual(commandsOf('README.md'), []));

for (const page of PAGES.filter((name) => !TESTED_IN_RUST.includes(name))) {
  for (const command of commandsOf(page)) {
    const edited = EDITS.reduce((text, [from, to]) => text.replace(from, to), command);
    test(`${page}: gossip-lab ${edited}`, () => assertRuns(edited));
  }
  for (const scenario of codeBlocks(page, 'text').filter((text) => /^gossip \d/.test(text))) {
    test(`${page}: the scenario replays`, () => assertRuns('replay - --until 30s', scenario));
  }
}
