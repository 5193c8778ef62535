// The lab: a sweep in workers beside the run on screen, its numbers those of the command line, refused where it is absurd.
import { readFile } from 'node:fs/promises';
import words from '../../../www/words/en.js';
import { expect, expectAccessible, openRun, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';
import { pendingRequests, trackRequests } from './workers.js';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const lab = (page) => page.getByRole('dialog', { name: /^Lab/ });
const said = (page) => lab(page).getByRole('status');
const golden = new URL('../../snapshots/golden-sweep.csv', import.meta.url);

/** The lab upon a run. It begins with an answer of its own. */
async function open(page, lines = 'nodes 4') {
  await openRun(page, lines);
  await page.keyboard.press('q');
  await expect(said(page)).toContainText(patternOf(words.lab.finished(ANY, ANY, 0)));
}

/** The settings that the golden table was made from, and the lab upon them. */
async function openLikeGolden(page) {
  await open(page, 'nodes 4\nseed 5\nset stop coin\nset latency lognormal(20ms,0.5)');
  await lab(page).getByLabel(words.lab.sizes[0]).fill('20, 60');
  await lab(page).getByLabel('Values').fill('1, 2');
  await lab(page).getByLabel(words.lab.runs).fill('6');
  await lab(page).getByText(words.lab.more).click();
  await lab(page).getByLabel(words.lab.commands[0]).fill('0ms inject 1\n1s kill 2');
}

const rows = (csv) => csv.trim().split('\n').map((row) => row.split(/,(?![^(]*\))/).map((field) => (field === '' || Number.isNaN(Number(field)) ? field : Number(field))));

test('@disk-only a sweep gives the numbers of gossip-lab, as a table, a picture and a line to copy; the run on screen goes on', async ({ page }) => {
  await openLikeGolden(page);
  await button(lab(page), words.lab.run).click();
  await expect(said(page)).toHaveText(words.lab.finished(24, 4, 0));
  await expect(lab(page).getByRole('table', { name: 'Convergence time (seconds)' }).getByRole('row')).toHaveCount(5);
  await expect(lab(page).getByRole('img')).toHaveAttribute('aria-label', /versus nodes\. Fanout 1: median from/);
  await expect(lab(page).getByText(words.lab.theory.none)).toBeVisible();
  await expect(lab(page).getByRole('code')).toContainText('--runs 6 --set fanout=1,2 --set "latency=lognormal(20ms,0.5)"');
  const [csv] = await Promise.all([page.waitForEvent('download'), button(lab(page), words.lab.saveTable).click()]);
  expect(rows(await readFile(await csv.path(), 'utf8'))).toEqual(rows(await readFile(golden, 'utf8')));
  const [png] = await Promise.all([page.waitForEvent('download'), button(lab(page), words.lab.savePicture).click()]);
  expect((await readFile(await png.path())).subarray(1, 4).toString()).toBe('PNG');
  await lab(page).getByLabel('Measure').selectOption('Uninformed nodes (residue)');
  await expect(lab(page).getByRole('table', { name: 'Uninformed nodes (residue)' })).toBeVisible();
  await button(lab(page), 'Close').click();
  await expect(status(page)).toContainText(words.status.up(4, 4));
});

test('cancelling stops the workers and keeps what came', async ({ page }) => {
  await page.addInitScript(trackRequests);
  await open(page);
  await lab(page).getByLabel(words.lab.sizes[0]).fill('20000');
  await lab(page).getByLabel('Values').fill('4, 5');
  await lab(page).getByLabel(words.lab.runs).fill('1000');
  await button(lab(page), words.lab.run).click();
  await expect(lab(page).getByRole('progressbar', { name: words.lab.done })).toBeVisible();
  await expect.poll(() => pendingRequests(page, 'trials')).toBeGreaterThan(0);
  await button(lab(page), words.lab.cancel).click();
  await expect(said(page)).toContainText(patternOf(words.lab.cancelled(ANY, 2000)));
  await expect(lab(page).getByRole('progressbar')).toBeHidden();
  // A sweep that went on would always have a request under way, for minutes.
  await expect.poll(() => pendingRequests(page, 'trials')).toBe(0);
  await button(lab(page), words.lab.ready.loss).click();
  await expect(said(page)).toContainText(words.lab.finished(160, 4, 0));
});

test('axe finds nothing serious in the lab, and what is absurd is refused at its field, in words', async ({ page }) => {
  await open(page);
  await expectAccessible(page);
  const refused = async (label, value, sentence) => {
    const field = lab(page).getByLabel(label);
    const before = await field.inputValue();
    await field.fill(value);
    await button(lab(page), words.lab.run).click();
    await expect(field).toHaveAccessibleDescription(sentence);
    await expect(field).toHaveAttribute('aria-invalid', 'true');
    await field.fill(before);
  };
  await refused(words.lab.runs, '1000000000', /from 1 to 1,000, not “1000000000”/);
  await refused(words.lab.sizes[0], '1000000000', /nodes/);
  await refused('Values', '1, 99', /from 1 to 16, not “99”/);
  await lab(page).getByText(words.lab.more).click();
  await refused(words.lab.until[0], 'quite', /quiet/);
  await refused(words.lab.commands[0], '1s kil 2', /“kill”/);
});
