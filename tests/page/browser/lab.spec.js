// The Lab: a sweep in workers beside the run on screen, which says what it measured, and refuses what is absurd.
import { readFile } from 'node:fs/promises';
import german from '../../../www/words/de.js';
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

/** Saves the chart, and returns the text in it. */
async function savedChartText(page) {
  // The picture is painted from this document.
  await page.evaluate(() => {
    const { serializeToString } = XMLSerializer.prototype;
    XMLSerializer.prototype.serializeToString = function (node) {
      window.savedText = node.textContent;
      return serializeToString.call(this, node);
    };
  });
  await download(page, say.savePicture);
  return page.evaluate(() => window.savedText);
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

  // A result cannot be saved while the form says something else.
  await field(page, say.values).fill('7');
  await expect(button(page, say.saveTable)).toBeDisabled();
  await field(page, say.values).fill('1, 2');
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
  expect(await savedChartText(page)).toMatch(/stop after 7 sends.*13 of 20 did not finish/s);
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

/** Closes the Lab, kills a node of the four on stage, and opens the Lab again. */
async function killAndReopen(page, alive) {
  await button(page, words.notice.close).click();
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.up(alive, 4));
  await page.keyboard.press('q');
}

const sweepRequests = (page) => page.evaluate(() => window.requestCount('measure') + window.requestCount('trials'));

test('an edited question and its result outlast actions on the stage, but not the system', async ({ page }) => {
  await page.addInitScript(trackRequests);
  await open(page, 'nodes 4');
  await field(page, say.vary).selectOption('loss');
  await field(page, say.values).fill('0%, 25%, 50%');
  await field(page, say.sizes[0]).fill('20, 40');
  await button(page, say.run).click();
  await expect(headline(page)).toContainText('with packet loss 50%');
  const [answer, requests] = [await headline(page).textContent(), await sweepRequests(page)];
  await field(page, say.sizes[0]).fill('20, 40, 80');
  await killAndReopen(page, 3);
  await expect(button(page, say.ready.run)).toBeVisible();
  await expect(field(page, say.values)).toHaveValue('0%, 25%, 50%');
  await expect(field(page, say.sizes[0])).toHaveValue('20, 40, 80');
  await expect(headline(page)).toHaveText(answer);
  expect(await sweepRequests(page)).toBe(requests);

  await page.keyboard.press('Escape');
  await page.locator('#title button').first().click();
  await page.getByRole('button', { name: /^SWIM/ }).click();
  await expect(status(page)).toContainText('of 6 ');
  await page.keyboard.press('q');
  await expect(headline(page)).toContainText('Detecting the failure takes');
});

test('an edit that has not been run outlasts a change of language', async ({ page }) => {
  await open(page, 'nodes 4');
  await field(page, say.sizes[0]).fill('20, 40');
  await button(page, words.notice.close).click();
  await press(page, 'More');
  await press(page, 'Deutsch');
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog').getByLabel(german.lab.sizes[0], { exact: true })).toHaveValue('20, 40');
});

test('an unedited question follows the stage, and runs again only if it has changed', async ({ page }) => {
  await page.addInitScript(trackRequests);
  await open(page, 'nodes 4');
  const requests = await sweepRequests(page);
  await killAndReopen(page, 3);
  await expect(button(page, say.ready.run)).toBeVisible();
  await expect(button(page, say.ready.size)).toHaveAttribute('aria-pressed', 'true');
  await expect(headline(page)).toContainText('reaching every node takes');
  expect(await sweepRequests(page)).toBe(requests);

  await field(page, say.values).fill('7');
  await button(page, say.ready.run).click();
  await expect(field(page, say.actionsField[0])).toHaveValue(/^[^\n]*kill[^\n]*\n[^\n]*inject[^\n]*$/);
  const commands = await field(page, say.actionsField[0]).inputValue();
  // The axis is no part of the question.
  await lab(page).getByText(say.options).click();
  await field(page, say.axis).selectOption('linear');
  await killAndReopen(page, 2);
  await expect(field(page, say.actionsField[0])).not.toHaveValue(commands);
  await expect(button(page, say.ready.run)).toHaveAttribute('aria-pressed', 'true');
});

test('the values proposed for k surround the preset’s', async ({ page }) => {
  await open(page);
  await field(page, say.vary).selectOption('k');
  // The smallest size has ten nodes, which stop after eight sends.
  await expect(field(page, say.values)).toHaveValue('4, 8, 16');
});

test('going back to a measure runs nothing again', async ({ page }) => {
  await page.addInitScript(trackRequests);
  await open(page);
  const answers = {
    'spread-time': 'reaching every node takes',
    missed: 'the update misses',
    'metric:residue': 'Uninformed nodes',
  };
  const visitAll = async () => {
    for (const [id, text] of Object.entries(answers)) {
      await field(page, say.measure).selectOption(id);
      await expect(headline(page)).toContainText(text);
    }
  };
  await visitAll();
  const requests = await sweepRequests(page);
  await visitAll();
  expect(await sweepRequests(page)).toBe(requests);

  // The results of other sizes must not come back.
  await field(page, say.sizes[0]).fill('10, 20');
  await button(page, say.run).click();
  await expect(headline(page)).toContainText(/20.nodes/);
  await field(page, say.measure).selectOption('spread-time');
  await expect(headline(page)).toContainText(/reaching every node takes.*20.nodes/);
});

test('varying another setting keeps the chosen measure', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 16');
  await expect(status(page)).toContainText(/\d/);
  await page.keyboard.press('q');
  await button(page, say.ready.falseAlarms).click();
  await expect(headline(page)).toContainText('false alarms');
  await field(page, say.vary).selectOption('indirect-checks');
  await field(page, say.values).fill('1, 2, 3');
  await lab(page).getByText(say.options).click();
  await field(page, say.runs).fill('3');
  await field(page, say.fixed[0]).fill('loss=30%\ntcp-fallback=false');
  await button(page, say.run).click();
  await expect(headline(page)).toContainText('with indirect checks 1');
  await expect(headline(page)).toContainText(/false alarms? per minute/);
  await field(page, say.measure).selectOption('detection-time');
  await expect(headline(page)).toContainText('Detecting the failure');
  await field(page, say.measure).selectOption('false-alarms');
  await expect(headline(page)).toContainText(/false alarms? per minute/);
});

test('the control for the axis says which scale is drawn', async ({ page }) => {
  await open(page);
  await lab(page).getByText(say.options).click();
  const axis = field(page, say.axis);
  const sweep = async (values) => {
    await field(page, say.values).fill(values);
    await button(page, say.run).click();
    await expect(lab(page).locator('code')).toContainText(values);
  };
  const expectScale = async (scale) => {
    await expect(axis).toHaveValue(scale);
    await expect(lab(page).getByRole('img').getByText('log scale')).toHaveCount(Number(scale === 'logarithmic'));
  };
  await expectScale('logarithmic');
  await field(page, say.vary).selectOption('loss');
  await field(page, say.sizes[0]).fill('20');
  await sweep('0%,0.1%,1%,10%,50%');
  await expectScale('linear');
  await expect(axis).toBeDisabled();
  await expect(axis).toHaveAccessibleDescription(say.noLogScale);
  await sweep('10%,20%');
  await expectScale('linear');
  await axis.selectOption('logarithmic');
  await expectScale('logarithmic');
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

/** Opens the Lab on SWIM's question about false alarms. */
async function openFalseAlarms(page) {
  await openRun(page, 'protocol swim\nnodes 6');
  await expect(status(page)).toContainText(/\d/);
  await page.keyboard.press('q');
  await button(page, say.ready.falseAlarms).click();
  await expect(headline(page)).toContainText('false alarms');
}

test('editing the commands keeps the chosen measure, and a pause that ends is no failure', async ({ page }) => {
  await openRun(page, 'protocol consul\nnodes 8');
  await expect(status(page)).toContainText(/\d/);
  await page.keyboard.press('q');
  await button(page, say.ready.falseAlarms).click();
  await expect(headline(page)).toContainText('false alarms');
  await field(page, say.vary).selectOption('probe-interval');
  await field(page, say.values).fill('1s, 5s');
  await field(page, say.sizes[0]).fill('8');
  await lab(page).getByText(say.options).click();
  await field(page, say.actionsField[0]).fill('10s pause 5\n20s resume 5');
  await button(page, say.run).click();
  await expect(headline(page)).toContainText(/probe interval 5.s/);
  await expect(field(page, say.measure)).toHaveValue('false-alarms');
  // Each of the 7 others declares the node dead once in the minute, unless a suspicion of 4 × 5 s outlasts the pause.
  await expect(headline(page)).toHaveText(/^There are 7 false alarms per minute .* 1.s, and 0 with .* 5.s\.$/);
  await field(page, say.measure).selectOption('detection-time');
  await expect(headline(page)).toContainText(words.whatIf.whyNone['fault-ended']);
  await expect(lab(page).locator('.lab-output')).not.toContainText(/failure|crash/);
});

test('a list reads numbers as the page writes them, and asks where a comma is ambiguous', async ({ page }) => {
  await open(page, 'nodes 25');
  await field(page, say.sizes[0]).fill('1,500');
  await button(page, say.run).click();
  await expect(field(page, say.sizes[0])).toHaveAccessibleDescription(/“1,500” is ambiguous/);
  await field(page, say.sizes[0]).fill('10,100,1000');
  await field(page, say.values).fill('2');
  await button(page, say.run).click();
  await expect(lab(page).locator('code')).toContainText('--nodes 10,100,1000 --seed 1 --runs 20 --set fanout=2 ');

  await page.goto('index.html?protocol=rumor&nodes=25&lang=de');
  await expect(status(page)).toContainText(/\d/);
  await page.keyboard.press('q');
  const dialog = page.getByRole('dialog');
  const germanField = (label) => dialog.getByLabel(label, { exact: true });
  await expect(dialog.locator('code')).toContainText('fanout');
  await germanField(german.lab.vary).selectOption('loss');
  await germanField(german.lab.values).fill('0,1%, 0,5%, 1%');
  await germanField(german.lab.sizes[0]).fill('25');
  await dialog.getByRole('button', { name: german.lab.run }).click();
  await expect(dialog.locator('code')).toContainText('--set loss=0.1%,0.5%,1% ');
  await expect(dialog.getByRole('status')).toContainText(/0,[15].?%/);
});

for (const [width, height] of [
  [800, 600],
  [1093, 500],
  [390, 844],
]) {
  test(`the answer and the whole chart are in view at ${width}×${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openFalseAlarms(page);
    await expect(headline(page)).toBeInViewport({ ratio: 0.99 });
    await expect(lab(page).getByRole('img')).toBeInViewport({ ratio: 0.99 });
  });
}

test('a later command within the measured time adds a warning to the answer, also in the saved chart', async ({
  page,
}) => {
  await page.setViewportSize({ width: 800, height: 600 });
  // The commands are still to come, and count all the same.
  await open(page, 'nodes 4\nat 100s kill 3\nat 101s inject 1 sushi\nat 130s restart 3\nat 135s anti-entropy on');
  await button(page, say.ready.run).click();
  const warning = /“restart 3” at 130.s falls within the measured time in 80 of 80 runs/;
  await expect(lab(page).locator('.lab-warning')).toHaveText(warning);
  await expect(headline(page)).toContainText('eaching every node takes');
  await expect(lab(page).getByRole('img')).toBeInViewport({ ratio: 0.99 });
  expect(await savedChartText(page)).toMatch(warning);
});
