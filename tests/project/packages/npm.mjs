// Installs the npm tarball into a new project and uses it. Arguments: the tarball, and an empty folder.
import assert from 'node:assert/strict';
import { execFileSync, execSync } from 'node:child_process';
import { appendFileSync, cpSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { withPage } from './browser.mjs';

const [tarball, scratch] = process.argv.slice(2);
const root = join(scratch, 'project');
const installed = join(root, 'node_modules/gossip-workshop');
const node = (...args) => execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }).trim();
const install = (source) => execSync(`npm install --no-audit --no-fund "${source}"`, { cwd: root });
const load = (name) => import(pathToFileURL(createRequire(join(root, 'main.js')).resolve(name)));

cpSync(new URL('consumer', import.meta.url), root, { recursive: true });
// Frozen copies of what the docs show. If one fails, correct the package, and not the copy.
cpSync(new URL('../../fixtures/documented/npm', import.meta.url), root, { recursive: true });
install(tarball);
const result = node('main.js');

test('it runs in Node without flags', () => assert.match(result, /^Result: 9 nodes/));

test('the program of its README still runs', () => assert.match(node('readme.js'), /node: 3,\s+at: 5000000,/));

test('the reports that docs/reports.md shows still answer', () => {
  const reports = JSON.parse(node('reports.js'));
  for (const [call, report] of Object.entries(reports)) assert.ok(Object.keys(report ?? {}).length > 0, call);
  assert.equal(reports.questions.questions[0].kind, 'dead');
  assert.deepEqual([reports.gauge.observer, reports.gauge.subject], [1, 3]);
  assert.ok(reports.log.some(({ id }) => id === 'suspected'));
});

test('the functions that its README and docs/library.md name still answer', () => {
  const { catalog, trials, compare, own_experiment: experiment, zeros, problem } = JSON.parse(node('library.js'));
  assert.ok(catalog.protocols.some(({ name }) => name === 'swim'));
  // Each of the 20 seeds has every metric, and whether it waited in vain.
  assert.equal(trials.length, 20 * (catalog.metrics.length + 1));
  assert.equal(compare.verdict, 'less');
  assert.equal(experiment.after.knobs.fanout, '3');
  assert.ok(zeros.some(({ setting }) => setting === 'probe-interval'));
  assert.deepEqual(Object.keys(problem), ['field', 'message']);
});

test('it includes the licenses', () => {
  const licenses = { 'LICENSE-MIT': /Permission/, 'LICENSE-APACHE': /Apache/, 'THIRD-PARTY-NOTICES.txt': /libm/ };
  for (const [file, text] of Object.entries(licenses)) assert.match(readFileSync(join(installed, file), 'utf8'), text);
});

test('its types compile, and cover every export and method', async () => {
  const api = await load('gossip-workshop');
  const methods = Object.getOwnPropertyNames(api.Workshop.prototype).filter((name) => !/^__|^constructor$/.test(name));
  appendFileSync(
    join(root, 'types.ts'),
    `${JSON.stringify(Object.keys(api))} satisfies (keyof typeof import('gossip-workshop'))[];
     ${JSON.stringify(methods)} satisfies (keyof Workshop)[];`,
  );
  const tsc = fileURLToPath(new URL('../../../node_modules/typescript/bin/tsc', import.meta.url));
  const args = [tsc, ...'--noEmit --strict --allowJs --checkJs --module nodenext types.ts main.js'.split(' ')];
  execFileSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
});

test('it gives the same result in Vite, in development and in a build', async (t) => {
  const vite = await load('vite');
  const address = { host: '127.0.0.1', port: 0 };
  const config = () => ({ root, logLevel: 'warn', server: address, preview: address });
  await vite.build(config());
  const servers = [await vite.preview(config()), await (await vite.createServer(config())).listen()];
  t.after(() => Promise.all(servers.map((server) => server.close())));
  await withPage(async (page) => {
    for (const server of servers) {
      const logged = page.waitForEvent('console', (message) => message.text().startsWith('Result'));
      const [message] = await Promise.all([logged, page.goto(server.resolvedUrls.local[0])]);
      assert.equal(message.text(), result);
    }
  });
});

test('it installs from a git repository that holds the unpacked tarball', () => {
  const cwd = join(scratch, 'repository');
  cpSync(installed, cwd, { recursive: true });
  const author = '-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false';
  execSync(`git init -q && git add . && git ${author} commit -qm package`, { cwd });
  install(`gossip-workshop@git+${pathToFileURL(cwd)}`);
  assert.equal(node('main.js'), result);
});
