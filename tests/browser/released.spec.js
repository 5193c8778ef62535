// The links, files and browser storage of release 2bcfa64 still open.
import { readFileSync } from 'node:fs';
import words from '../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { dropFile, expect, expectCaption, status, test } from './fixtures.js';

const released = (name) => readFileSync(new URL(`../released-2bcfa64/${name}`, import.meta.url), 'utf8');
const LINKS = JSON.parse(released('links.json'));
const caption = (page) => page.getByRole('heading', { level: 1 });
const program = (page) => page.locator('textarea:visible');

test('a run opens from its link and from its file', async ({ page }) => {
  await page.goto(`index.html${LINKS.run_with_drop}`);
  await expectCaption(page, words.share.same);
  await page.goto('index.html?nodes=5');
  await expect(status(page)).toContainText('of 5 ');
  await dropFile(page, 'drop.gossip', released('drop.gossip'));
  await expectCaption(page, words.share.same);
  await expect(status(page)).toContainText(`${words.status.know(2, 3)}, ${words.status.down(0)}`);
});

test('lessons and plans open from links and files', async ({ page }) => {
  await speedUpClock(page);
  await page.goto(`index.html${LINKS.lesson_step_2}`);
  await expect(caption(page)).toHaveText('The other nodes keep sending it for a while, then stop.');
  await expect(status(page)).toContainText(`${words.status.know(5, 6)}, ${words.status.down(1)}`);
  await page.goto(`index.html${LINKS.plan}`);
  await expect(page.locator('.lesson')).toHaveAttribute('data-step', 'tombstones/1');
  await dropFile(page, 'lesson.txt', released('lesson.md'));
  await expect(caption(page)).toHaveText('The update reached 5 nodes in 2.3 rounds.');
  await dropFile(page, 'lesson-from-run.md', released('lesson-from-run.md'));
  await expect(page.getByRole('region', { name: 'Draft with a drop' })).toContainText(words.lesson.step(1, 3));
});

test('a program link waits for its challenge file', async ({ page }) => {
  await page.goto(`index.html${LINKS.program_for_challenge_file}`);
  await expect(page.locator('#notice')).toContainText(words.program.needsFile('sensor-ring'));
  await dropFile(page, 'challenge.yaml', released('challenge.yaml'));
  await expect(program(page)).toHaveValue(/^# my ring/);
});

test('a cluster link opens', async ({ page }) => {
  await page.goto(`index.html${LINKS.cluster}`);
  await expect(page.locator('#cluster')).toContainText(/15\ss/);
});

test('stored preferences, lessons and programs are read', async ({ page }) => {
  await page.addInitScript((stored) => Object.assign(localStorage, stored), JSON.parse(released('localStorage.json')));
  await page.goto('index.html');
  await expect(page.locator('html[data-theme=dark][data-workbench]')).toHaveCSS('--text-scale', '1.1');
  await expect(status(page)).toContainText('4 of 4');
  await page.keyboard.press('m');
  await expect(page.locator('.my-lessons')).toContainText(/Draft with a drop.*A node misses an update/s);
  await page.keyboard.press('Escape');
  await page.keyboard.press('h');
  await expect(program(page)).toHaveValue(/^# from a classmate, edited/);
});

test('a run that the release kept for a reload is restored', async ({ page }) => {
  const stored = JSON.parse(released('sessionStorage.json'));
  const { address, at } = JSON.parse(stored['gossip-workshop.run.1']);
  await page.goto(address.replace('PAGE', 'index.html'));
  await expect(status(page)).toContainText('of 3 ');
  // Runs after the unloading page has saved its own run.
  await page.addInitScript((items) => {
    const base = location.href.split('#')[0];
    for (const [key, value] of Object.entries(items)) sessionStorage.setItem(key, value.replace('PAGE', base));
  }, stored);
  await page.reload();
  await expect(status(page)).toContainText(words.status.know(2, 3));
  await page.evaluate(() => dispatchEvent(new Event('pagehide')));
  expect(await page.evaluate(() => JSON.parse(sessionStorage['gossip-workshop.run.1']).at)).toBe(at);
});
