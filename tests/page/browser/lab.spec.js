// The Lab: a sweep in workers beside the run on screen, which says what it measured, and refuses what is absurd.
import { readFile } from 'node:fs/promises';
import words from '../../../www/words/en.js';
import { download } from './downloads.js';
import { expect, expectAccessible, openRun, press, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';
import { pendingRequests, trackRequests } from './workers.js';

const say = words.lab;
const lab = (page) => page.getByRole('dialog', { name: say.title });
const button = (page, name) => lab(page).getByRole('button', { name, exact: true });
const field = (page, label) => lab(page).getByLabel(label, { exact: true });
const headline = (page) => lab(page).getByRole('status');
const golden = new URL('../../snapshots/golden-sweep.csv', import.meta.url);

/** Opens the Lab on a run, or on the first screen, and waits for its first answer. */
async function open(page, lines) {
  await (lines ? openRun(page, lines) : page.goto('index.html'));
  await expect(status(page)).toContainText(/\d/);
  await page.keyboard.press('q');
  await expect(headline(page)).toContainText('reaching every node takes');
}

const cell = (text) => (text === '' || Number.isNaN(Number(text)) ? text : Number(text));
const rows = (csv) => csv.split('\n').map((row) => row.split(/,(?![^(]*\))/).map(cell));

test('@disk-only a sweep gives the numbers of gossip-lab, and the run on screen goes on', async ({ page }) => {
  await open(page, 'nodes 4\nseed 5\nset stop coin\nset latency lognormal(20ms,0.5)');
  await field(page, say.sizes[0]).fill('20, 60');
  await field(page, say.values).fill('1, 2');
  await lab(page).getByText(say.options).click();
  await field(page, say.runs).fill('6');
  await field(page, say.actionsField[0]).fill('0ms inject 1\n1s kill 2');
  await field(page, say.measure).selectOption('Convergence time');
  await expect(headline(page)).toContainText(/with 60.nodes/);
  await expect(lab(page).getByRole('img')).toHaveAttribute('aria-label', /versus nodes\. Fanout 1: /);
  await lab(page).getByText(say.details).click();
  await expect(lab(page).getByRole('table', { name: 'Convergence time (seconds)' }).getByRole('row')).toHaveCount(5);
  await expect(lab(page).getByText(say.theory.none)).toBeVisible();

  // What is saved belongs to the result, whatever the form says by now.
  await field(page, say.values).fill('7');
  await expect(lab(page).getByRole('code')).toContainText('--runs 6 --set fanout=1,2 ');
  const csv = await download(page, say.saveTable);
  expect(rows(await readFile(await csv.path(), 'utf8'))).toEqual(rows(await readFile(golden, 'utf8')));
  const png = await download(page, say.savePicture);
  expect((await readFile(await png.path())).subarray(1, 4).toString()).toBe('PNG');
  await field(page, say.measure).selectOption('Uninformed nodes (residue)');
  await expect(lab(page).getByRole('table', { name: 'Uninformed nodes (residue)' })).toBeVisible();
  await button(page, words.notice.close).click();
  await expect(status(page)).toContainText(words.status.up(4, 4));
});

test('the answer, the chart, Run and Save are in view, and unfinished runs are named in the saved chart', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page);
  await expect(headline(page)).toContainText(/6.rounds with 10.nodes, and 18.rounds/);
  await expect(button(page, say.ready.size)).toHaveAttribute('aria-pressed', 'true');
  for (const part of [
    headline(page),
    lab(page).getByRole('img'),
    button(page, say.run),
    button(page, say.savePicture),
  ]) {
    await expect(part).toBeInViewport({ ratio: 0.99 });
  }
  await field(page, say.vary).selectOption(say.onlySize);
  await lab(page).getByText(say.options).click();
  await field(page, say.fixed[0]).fill('k=7\nclock=timers');
  await button(page, say.run).click();
  await expect(headline(page)).toContainText('13 of 20 runs did not reach every node');
  await expect(button(page, say.ready.size)).toHaveAttribute('aria-pressed', 'false');
  await expect(lab(page).getByRole('img')).toContainText('13 of 20 did not finish');
  // The picture is painted from this document.
  await page.evaluate(() => {
    const { serializeToString } = XMLSerializer.prototype;
    XMLSerializer.prototype.serializeToString = function (node) {
      window.savedText = node.textContent;
      return serializeToString.call(this, node);
    };
  });
  await download(page, say.savePicture);
  expect(await page.evaluate(() => window.savedText)).toMatch(/stop after 7 sends.*13 of 20 did not finish/s);
});

test('another run on stage replaces the result', async ({ page }) => {
  await open(page);
  await page.keyboard.press('Escape');
  await page.locator('#title button').first().click();
  await page.getByRole('button', { name: /^SWIM/ }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(status(page)).toContainText('of 6 ');
  await page.keyboard.press('q');
  await expect(headline(page)).toContainText('Detecting the failure takes');
  await expect(lab(page)).not.toContainText(/Rumor|Fanout 1/);
});

test('a click outside leaves a sweep running, and Cancel stops the workers and keeps what came', async ({ page }) => {
  await page.addInitScript(trackRequests);
  await open(page, 'nodes 4');
  await field(page, say.sizes[0]).fill('20000');
  await field(page, say.values).fill('4, 5');
  await lab(page).getByText(say.options).click();
  await field(page, say.runs).fill('1000');
  await button(page, say.run).click();
  await expect(headline(page)).toHaveText(say.running(2000));
  await page.mouse.click(2, 2);
  await expect.poll(() => pendingRequests(page, 'measure')).toBeGreaterThan(0);
  await press(page, say.cancel);
  await expect(headline(page)).toContainText(patternOf(say.cancelled(ANY, 2000)));
  await expect(lab(page).getByRole('progressbar')).toBeHidden();
  // A sweep that went on would always have a request under way, for minutes.
  await expect.poll(() => pendingRequests(page, 'measure')).toBe(0);
  await button(page, say.ready.latency).click();
  await button(page, say.ready.lossTime).click();
  await expect(headline(page)).toContainText('with packet loss 40%');
});

test('axe finds nothing serious in the Lab, and what is absurd is refused at its field', async ({ page }) => {
  await open(page, 'nodes 4');
  await lab(page).getByText(say.options).click();
  await expectAccessible(page);
  const refused = async (label, value, sentence) => {
    const control = field(page, label);
    const before = await control.inputValue();
    await control.fill(value);
    await button(page, say.run).click();
    await expect(control).toHaveAccessibleDescription(sentence);
    await expect(control).toHaveAttribute('aria-invalid', 'true');
    await control.fill(before);
  };
  await refused(say.runs, '1000000000', /from 1 to 1,000, not “1000000000”/);
  await refused(say.sizes[0], '1000000000', /nodes/);
  await refused(say.values, '1, 99', /from 1 to 16, not “99”/);
  await refused(say.actionsField[0], '1s kil 2', /“kill”/);
  await refused(say.fixed[0], 'k=1, 2', /one value/);
  await refused(say.fixed[0], 'los=1%', /“loss”/);
  await refused(say.horizon[0], 'soon', /not “soon”/);
  await expect(headline(page)).toContainText(/with 1,000.nodes/);
  await field(page, say.measure).selectOption('Convergence time');
  await refused(say.until[0], 'quite', /quiet/);
});
