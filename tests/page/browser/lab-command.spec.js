// The command that the Lab copies prints the CSV that it saves. No page is opened, but `gossip-lab` must be built.
import { execFileSync } from 'node:child_process';
import { delimiter, resolve } from 'node:path';
import { expect, test } from '@playwright/test';

test.skip(process.platform === 'win32', 'the commands are for a POSIX shell');

test('@real the copied command prints the saved CSV', async () => {
  // This gives the process a document, so it is not imported beside other tests.
  const script = resolve('tests/page/what-if/lab-commands.mjs');
  const cases = JSON.parse(execFileSync(process.execPath, [script], { encoding: 'utf8' }));
  expect(cases.length).toBeGreaterThan(15);
  const env = { ...process.env, PATH: resolve('target/optimized') + delimiter + process.env.PATH };
  for (const { command, csv, isReady } of cases) {
    expect(execFileSync('sh', ['-c', command], { encoding: 'utf8', env, stdio: 'pipe' }), command).toBe(csv);
    if (isReady) expect(command).toMatch(/^gossip-lab sweep [^|]+$/);
  }
});
