// Times Grade a class, from the button until the grades can be saved.
// If $GOSSIP_LAB names a build of `gossip-lab`, times that on the same programs.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hashOf } from '../../www/tools/program/travel.js';
import words from '../../www/words/en.js';

const CLASS_SIZES = [5, 40];
const LIMIT_MS = 600_000;
const CHALLENGE = 'anti-entropy';
const PROGRAMS = new URL('../../tests/fixtures/cases/programs/', import.meta.url);

/**
 * Returns a class's programs, about half of them wrong.
 * @param {number} size
 */
function programsOf(size) {
  const names = readdirSync(PROGRAMS).filter((name) => name.endsWith('.py'));
  const sample = Array.from({ length: size }, (_, i) => names[Math.floor((i * names.length) / size)]);
  return sample.map((name) => readFileSync(new URL(name, PROGRAMS), 'utf8'));
}

/**
 * @param {import('@playwright/test').Page} page
 * @param {string[]} programs
 */
async function timePage(page, programs) {
  const hashes = await Promise.all(programs.map((program) => hashOf({ challenge: CHALLENGE, program })));
  const button = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
  await button(words.program.classroom).click();
  const roster = hashes.map((hash, i) => `Student ${i + 1} https://example.edu/${hash}`);
  await page.getByLabel(words.program.links).fill(roster.join('\n'));
  const start = performance.now();
  await button(words.program.check).click();
  const save = await button(words.program.saveGrades).elementHandle();
  await page.waitForFunction((element) => !element?.hasAttribute('disabled'), save, { polling: 50, timeout: LIMIT_MS });
  return performance.now() - start;
}

/**
 * @param {string} binary
 * @param {string[]} programs
 */
function timeCommand(binary, programs) {
  const folder = mkdtempSync(join(tmpdir(), 'class-'));
  for (const [i, program] of programs.entries()) writeFileSync(join(folder, `${i + 1}.py`), program);
  const start = performance.now();
  const { status, error } = spawnSync(binary, ['grade', folder, '--challenge', CHALLENGE, '--csv'], {
    stdio: 'ignore',
  });
  const ms = performance.now() - start;
  rmSync(folder, { recursive: true });
  if (status !== 1) throw error ?? new Error(`Some programs are wrong, but the exit status is ${status}.`);
  return ms;
}

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {{ width: number, height: number }} screen
 * @param {string} address
 */
export async function reportGrading(browser, screen, address) {
  console.log('\nGrading a class');
  const binary = process.env.GOSSIP_LAB;
  for (const size of CLASS_SIZES) {
    const programs = programsOf(size);
    const page = await browser.newPage({ viewport: screen });
    await page.goto(`${address}#write`);
    const times = [`page ${((await timePage(page, programs)) / 1000).toFixed(1)} s`];
    await page.close();
    if (binary) times.push(`command line ${(timeCommand(binary, programs) / 1000).toFixed(1)} s`);
    console.log(`  ${size} students: ${times.join(', ')}`);
  }
}
