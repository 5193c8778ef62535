// A lecturer follows the class's questions, and comes back.
import { words } from '../../../www/words/words.js';
import { recordAnnouncements } from './captions.js';
import { skipTime, speedUpClock } from './clock.js';
import { expect, expectAccessible, linkTo, newProfile, openRun, press, status, test } from './fixtures.js';
import { lessonOf, settled, stepOf } from './lesson.js';
import { sample } from './sampling.js';
import { patternOf } from './text.js';
import { answer, chooseSetting, enterSetting, raiseSetting, showResults } from './what-if.js';
import { pendingRequests, trackRequests } from './workers.js';

const [WHAT_IF] = words.actions.whatIf;
const caption = (page) => page.getByRole('heading', { level: 1 });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const picker = (page) => page.getByRole('region', { name: WHAT_IF });
const panel = (page) => page.getByRole('region', { name: words.whatIf.results });
const details = (page) => page.getByRole('region', { name: words.actions.resultDetails[0] });
const dots = (page) => details(page).locator('.measure:first-child .dot');
const field = (page, name) => page.locator(`#what-if-${name}`);
const listed = (page, name) => picker(page).locator(`[data-setting=${name}]`);
const title = (page) => page.locator('#title').getByRole('button');
const RUMOR = 'nodes 8\nat 0s inject 1 pizza';

async function expectHeadline(page, headline) {
  await expect(caption(page)).toContainText(headline);
  await expect(panel(page).locator('.pairs dd').first()).not.toContainText('?');
}

const expectResult = (page, setting, previous) =>
  expectHeadline(page, `With ${words.whatIf.change(setting, previous)}`);

/** Presses the remote's back key until a control has its outline. */
const selectByRemote = (page, control) =>
  expect(async () => {
    await page.keyboard.press('PageUp');
    expect(await control.evaluate((element) => getComputedStyle(element).outline)).toMatch(/solid 4px/);
  }).toPass({ intervals: [0], timeout: 60_000 });

test('a talk in Present: the opening, four questions, a lesson, a detour, and back @disk-only @exhaustive', async ({
  page,
}) => {
  test.slow();
  await speedUpClock(page);
  await page.goto('index.html?present');
  await expect(button(page, 'Inject')).toBeVisible();
  await expect(button(page, WHAT_IF)).toHaveCount(0);
  const story = words.story;
  const prompts = [
    story.nothingYet(),
    story.killIt(4, 'pizza', 3),
    story.changeIt([3]),
    story.restartIt(3),
    story.saysTheOld([3], 'pizza'),
  ];
  for (const prompt of prompts) {
    await expect(caption(page)).toHaveText(prompt);
    await page.keyboard.press('PageDown');
  }
  await expect(page.locator('#onward')).toBeVisible();
  await press(page, WHAT_IF);

  // Typing is one change, however slow the machine is.
  for (const [name, value, headline] of [
    ['nodes', '20', '5× the nodes: '],
    ['fanout', '3', 'With fanout 3 instead of 1'],
    ['loss', '30', 'With packet loss 30% instead of 0%'],
  ]) {
    await chooseSetting(page, name);
    await field(page, name).click();
    await page.keyboard.type(`${value}\n`);
    await expectHeadline(page, headline);
    await press(page, words.actions.keepSetting[0]);
    await press(page, WHAT_IF);
  }
  await chooseSetting(page, 'mode');
  await picker(page).getByRole('radio', { name: 'pull', exact: true }).click();
  await expectResult(page, 'mode pull', 'push');
  await expect(status(page)).toContainText('of 20 ');

  await page.keyboard.press('m');
  await page
    .getByRole('button', { name: lessonOf('four-nodes').words.name })
    .last()
    .click();
  const first = stepOf('four-nodes', 'first');
  await settled(page, first.key);
  await expect(picker(page)).toBeHidden();
  await press(page, WHAT_IF);
  await raiseSetting(page, 'nodes');
  await expect(status(page)).toContainText('of 5 ');
  await selectByRemote(page, button(page, 'Close What if'));
  await page.keyboard.press('PageDown');
  await settled(page, first.key);
  await expect(caption(page)).toHaveText(first.caption);
  await expect(status(page)).toContainText('of 4 ');

  await page.keyboard.press('k');
  await press(page, words.lesson.leave);
  await expect(status(page)).toContainText('of 20 ');
  await expect(title(page)).not.toContainText('Pull');
  await press(page, WHAT_IF);
  await expect(await chooseSetting(page, 'loss')).toHaveValue('30%');
  await expect(page.locator('html')).toHaveAttribute('data-presenter');
});

test('on a wide screen, the results stand beside the nodes, and the count takes no strip below them @exhaustive', async ({
  page,
}) => {
  await openRun(page, RUMOR);
  await press(page, WHAT_IF);
  await raiseSetting(page, 'fanout');
  await expectResult(page, 'fanout 2', '1');
  await expect(page.locator('.below-strip')).toHaveCount(0);
  const node = await page.locator('[data-node="3"]').boundingBox();
  expect(node.x + node.width).toBeLessThan((await panel(page).boundingBox()).x);
});

test('on a phone, two taps on + reach 6 nodes, fanout 3 and 30% loss @journey', async ({ browser, baseURL }) => {
  const page = await newProfile(browser, { baseURL, hasTouch: true, viewport: { width: 390, height: 844 } });
  await openRun(page, 'nodes 4\nat 0s inject 1 pizza');
  await button(page, WHAT_IF).tap();
  for (const [name, value] of Object.entries({ nodes: '6', fanout: '3', loss: '30%' })) {
    await chooseSetting(page, name);
    await page.locator(`#what-if-${name} + button`).tap();
    await page.locator(`#what-if-${name} + button`).tap();
    await expect(field(page, name)).toHaveValue(value);
  }
  await expect(caption(page)).toContainText('packet loss 30%');
  await expect(status(page)).toContainText('of 4 ');
  await expect(button(page, words.actions.keepSetting[0])).toBeInViewport({ ratio: 1 });
  await expect(picker(page)).toBeInViewport({ ratio: 1 });
  await expect(panel(page)).toBeInViewport({ ratio: 1 });
  const [stage, results] = [await page.locator('#stage').boundingBox(), await panel(page).boundingBox()];
  expect(stage.y + stage.height).toBeLessThanOrEqual(results.y + 1);
  await page.close();
});

test('a remote opens What if, changes a setting, undoes it and closes What if', async ({ page }) => {
  await openRun(page, RUMOR);
  const keys = async (...names) => {
    for (const name of names) await page.keyboard.press(name);
  };
  await keys('p', 'F5');
  await expect(picker(page)).toBeVisible();
  await selectByRemote(page, listed(page, 'nodes'));
  await keys('PageDown');
  await expect(status(page)).toContainText('of 9 ');
  await expect(button(page, words.actions.undoChange[0])).toBeEnabled();
  await selectByRemote(page, button(page, words.actions.undoChange[0]));
  await keys('PageDown');
  await expect(status(page)).toContainText('of 8 ');
  await selectByRemote(page, button(page, WHAT_IF));
  await keys('PageDown');
  await expect(picker(page)).toBeHidden();
});

test('a remote keeps a setting, and Reset settings clears it', async ({ page }) => {
  await page.goto('index.html');
  await expect(title(page)).toHaveText('Rumor mongering · 4 nodes');
  for (const key of ['p', 'F5']) await page.keyboard.press(key);
  await selectByRemote(page, listed(page, 'loss'));
  await page.keyboard.press('PageDown');
  await expect(button(page, words.actions.keepSetting[0])).toBeEnabled();
  await selectByRemote(page, button(page, words.actions.keepSetting[0]));
  await page.keyboard.press('PageDown');
  await expect(picker(page)).toBeHidden();
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.down(1));
  await expect(title(page)).toContainText('packet loss 10%');

  await title(page).click();
  await press(page, words.title.reset);
  await expect(title(page)).toHaveText('Rumor mongering · 4 nodes');
  await title(page).click();
  await expect(page.getByRole('dialog')).toContainText(words.title.note);
  await expect(button(page, words.title.reset)).toHaveCount(0);
});

test('the list stays if the remote’s back key comes before What if’s first frame', async ({ page }) => {
  await openRun(page, RUMOR);
  await page.keyboard.press('p');
  await page.evaluate(() => {
    for (const key of [',', 'PageUp', 'PageUp'])
      document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });
  await expect(picker(page).locator('[data-setting].selected')).toBeVisible();
  await expect(listed(page, 'loss')).toBeVisible();
});

test('the remote’s outline reaches the results’ buttons without waiting for a frame', async ({ page }) => {
  await openRun(page, RUMOR);
  await page.keyboard.press(',');
  await raiseSetting(page, 'fanout');
  await showResults(page);
  const outlined = await page.evaluate(() =>
    Array.from({ length: 16 }, () => {
      document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageUp', bubbles: true }));
      return document.querySelector('#what-if-panel .selected')?.dataset.action ?? document.body.dataset.remote;
    }),
  );
  expect(outlined.join()).toMatch(/fanout,sideBySide,keepSetting,.*resultDetails/);
});

test('a screen reader hears the verdict once @exhaustive', async ({ page }) => {
  await openRun(page, RUMOR);
  await page.keyboard.press(',');
  await page.evaluate(recordAnnouncements);
  await raiseSetting(page, 'fanout');
  await showResults(page);
  await expectResult(page, 'fanout 2', '1');
  const verdict = await caption(page).textContent();
  // None of these changes the verdict.
  await expect(status(page)).toContainText(words.status.know(8, 8));
  await skipTime(page, 10_000);
  await chooseSetting(page, 'loss');
  await press(page, words.actions.resultDetails[0]);
  await expect(dots(page).first()).toBeVisible();
  const announced = await page.evaluate(() => window.announced);
  expect(announced.filter((text) => text.startsWith('With fanout 2'))).toEqual([verdict]);
});

test('in Present, Workbench opens the workbench, and a click or the remote leaves a view', async ({ page }) => {
  await openRun(page, RUMOR, '?present');
  const back = button(page, words.actions.showCluster[0]);
  async function pressByRemote() {
    await page.keyboard.press('F5');
    await expect(picker(page)).toBeVisible();
    await selectByRemote(page, back);
    await page.keyboard.press('PageDown');
  }
  for (const leave of [() => back.click(), pressByRemote]) {
    await press(page, words.actions.workbench[0]);
    await page.locator('#views-tab-state').click();
    await expect(page.locator('#stage')).toBeHidden();
    await expect(back).toHaveCount(0);
    await page.keyboard.press('p');
    await leave();
    await expect(page.locator('html[data-presenter] #stage')).toBeVisible();
    await expect(back).toHaveCount(0);
  }
});

test('a refused value leaves the run alone, Undo restores it, and Keep names a skipped command', async ({ page }) => {
  await openRun(page, `${RUMOR}\nat 0s kill 7`);
  await page.keyboard.press(',');
  await enterSetting(page, 'fanout', '99');
  await expect(picker(page)).toContainText('“99”');
  await expect(status(page)).toContainText(words.status.down(1));
  await enterSetting(page, 'nodes', '5');
  await expect(status(page)).toContainText('of 5 ');
  await expect(await chooseSetting(page, 'fanout')).toHaveValue('1');
  await expectAccessible(page);
  await press(page, words.actions.undoChange[0]);
  await expect(status(page)).toContainText('of 8 ');
  await expect(status(page)).toContainText(words.status.down(1));
  await enterSetting(page, 'nodes', '5');
  await press(page, words.actions.keepSetting[0]);
  await expect(page.getByRole('alert')).toContainText(words.whatIf.skipped(['kill 7'], 0));
});

test('by keyboard: a setting’s own experiment, a prediction, the results, the Lab and This run', async ({ page }) => {
  const { actions, whatIf: say } = words;
  const tabTo = (control) =>
    expect(async () => {
      await page.keyboard.press('Tab');
      await expect(control).toBeFocused({ timeout: 1 });
    }).toPass({ intervals: [0], timeout: 60_000 });
  const pressByKeyboard = async (name) => {
    await expect(button(page, name)).toBeVisible();
    await tabTo(button(page, name));
    await page.keyboard.press('Enter');
  };
  await openRun(page, 'protocol heartbeat\nnodes 4\nset timeout 60s');
  await page.keyboard.press(',');
  await tabTo(listed(page, 'timeout'));
  await page.keyboard.press('Enter');
  await expect(field(page, 'timeout')).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(button(page, actions.undoChange[0])).toBeEnabled();
  await expect(panel(page).locator('.experiment')).toHaveText(say.schedules['pause-crash']({ pause: '53\u00a0s' }));
  await expect(button(page, actions.revealResults[0])).toBeVisible();
  await expect(panel(page).locator('.pairs .new')).toHaveText(['?', '?']);

  await pressByKeyboard(actions.revealResults[0]);
  const sooner = say.result(
    say.change('timeout 25 s', '60 s'),
    [say.measures['detection-time'].less],
    [say.measures['believed-dead'].more],
  );
  await expect(caption(page)).toHaveText(patternOf(sooner));
  await expect(panel(page).getByRole('term')).toContainText([say.measures['believed-dead'].label]);
  await expect(panel(page).getByRole('definition').first()).toHaveText(/^\s*[\d.]+\ss → [\d.]+\ss\s+Gain$/);
  await expectAccessible(page);
  await pressByKeyboard(actions.resultDetails[0]);
  await expect(dots(page)).toHaveCount(40);
  await expect(details(page).getByRole('heading').first()).toHaveText(say.measures['detection-time'].label);
  await expect(details(page)).toContainText(say.medianOf(20));
  await expectAccessible(page);

  await pressByKeyboard(actions.allValues[0]);
  const lab = page.getByRole('dialog', { name: words.lab.title });
  await expect(lab.getByRole('status')).toContainText(/\d.* with timeout \d/);
  await lab.getByLabel(words.lab.measure).selectOption('detection-time');
  await lab.getByText(words.lab.details).click();
  await expect(lab.getByRole('table', { name: say.measures['detection-time'].label })).toContainText('60s');
  await expect(lab.getByLabel(words.lab.actionsField[0])).toHaveValue(/thaw \d.*kill \d$/s);
  await page.keyboard.press('Escape');

  await tabTo(answer(page, 'general'));
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.versus.right')).toContainText('25');
  await expect(panel(page)).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(page.locator('.versus.right')).toBeHidden();
  await expect(title(page)).toContainText('60');
});

test('closing What if cancels the runs', async ({ page }) => {
  await page.addInitScript(trackRequests);
  await openRun(page, 'protocol swim\nnodes 200\nat 0s kill 3');
  await page.keyboard.press(',');
  await raiseSetting(page, 'loss');
  await expect.poll(() => pendingRequests(page, 'measure'), { intervals: [20] }).toBeGreaterThan(0);
  await page.keyboard.press('Escape');
  await expect(picker(page)).toBeHidden();
  const started = await page.evaluate(() => window.requestCount('measure'));
  await expect.poll(() => pendingRequests(page, 'measure')).toBe(0);
  expect(await page.evaluate(() => window.requestCount('measure'))).toBe(started);
});

test('a link can lock a setting, or leave What if out @sampled', async ({ page }) => {
  await openRun(page, RUMOR, '?lock=fanout,mode&present');
  await page.keyboard.press(',');
  for (const name of ['fanout', 'mode']) await expect(listed(page, name)).toBeDisabled();
  await expect(await chooseSetting(page, 'loss')).toBeEnabled();
  await expect(await chooseSetting(page, 'fanout')).toBeDisabled();
  await chooseSetting(page, 'mode');
  await expect(picker(page).getByRole('radio').first()).toBeDisabled();
  for (const query of sample(3, ['?lock=all', '?only=inject,kill', '?hide=settings'], 1)) {
    await openRun(page, RUMOR, query);
    await page.keyboard.press(',');
    await page.keyboard.press('k');
    await expect(status(page)).toContainText(words.status.down(1));
    await expect(button(page, WHAT_IF)).toHaveCount(0);
    await expect(picker(page)).toBeHidden();
  }
});

test('a link that forbids the setting’s experiment has its own commands measured', async ({ page }) => {
  await openRun(page, `${RUMOR}\nat 1s kill 3`, '?only=whatIf');
  await expect(status(page)).toContainText(words.status.down(1));
  await page.keyboard.press(',');
  await enterSetting(page, 'fanout', '3');
  await showResults(page);
  await expectResult(page, 'fanout 3', '1');
  await expect(panel(page).locator('.experiment')).toHaveText(words.whatIf.experiment.asWritten);
});

test('a setting plays the fault that shows its cost, and Undo returns to the user’s run', async ({ page }) => {
  const say = words.whatIf;
  const offer = say.schedules['loss-crash']({ loss: '30%' });
  await openRun(page, 'protocol swim\nnodes 6\nat 1s kill 3');
  await expect(status(page)).toContainText(words.status.down(1));
  await page.keyboard.press(',');
  await chooseSetting(page, 'detector');
  await picker(page).getByRole('group', { name: 'Failure detector' }).getByLabel('plain').click();
  await expect(panel(page).locator('.experiment')).toHaveText(offer);
  // The experiment's loss is only a burst, and the setting stays the user's.
  await expect(await chooseSetting(page, 'loss')).toHaveValue('0%');
  await showResults(page);
  await expect(caption(page)).toContainText(say.measures['false-alarms'].more);
  await expect(title(page)).toContainText('plain');
  await press(page, words.actions.undoChange[0]);
  await expect(title(page)).not.toContainText('plain');
  await expect(status(page)).toContainText(words.status.down(1));
});

/** Returns the pairs of texts in Details that lie over one another. Runs in the page. */
function overprinted() {
  const texts = [
    ...document.querySelectorAll('.what-if-details :is(h2, .difference, .label, .value, .reason, .axis span)'),
  ];
  const boxes = texts.map((text) => {
    const range = document.createRange();
    range.selectNodeContents(text);
    return { text: text.textContent, box: range.getBoundingClientRect() };
  });
  // A line's box is a little higher than its letters.
  const overlap = (a, b) =>
    Math.min(a.right, b.right) > Math.max(a.left, b.left) && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 4;
  return boxes.flatMap((a, i) =>
    boxes.slice(0, i).flatMap((b) => (overlap(a.box, b.box) ? `${a.text} / ${b.text}` : [])),
  );
}

test('on a phone, long labels stay apart @exhaustive', async ({ browser, baseURL }) => {
  const page = await newProfile(browser, { baseURL, hasTouch: true, viewport: { width: 390, height: 844 } });
  await page.goto(linkTo('gossip 5\nprotocol heartbeat\nnodes 4\nat 0s kill 3\n', '?lang=de'));
  await page.locator('#deck [data-action=whatIf]').tap();
  await chooseSetting(page, 'protocol');
  await field(page, 'protocol').selectOption('heartbeats');
  await expect(page.locator('#what-if .changed')).toBeVisible();
  const answers = page.locator('#what-if .answers .segments');
  expect(await answers.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  await showResults(page);
  await page.locator('[data-action=resultDetails]').tap();
  await expect(page.locator('.before .value').first()).not.toBeEmpty();
  expect(await page.evaluate(overprinted)).toEqual([]);
});

for (const action of ['keepSetting', 'closeWhatIf']) {
  test(`a double click on ${words.actions[action][0]} presses nothing that takes its place`, async ({ page }) => {
    await openRun(page, RUMOR);
    await page.keyboard.press(',');
    await raiseSetting(page, 'fanout');
    const exit = button(page, words.actions[action][0]);
    await expect(exit).toBeEnabled();
    const { x, y, width, height } = await exit.boundingBox();
    await page.evaluate(() => {
      window.clicked = [];
      document.addEventListener('click', ({ target }) => window.clicked.push(target.closest('button')?.dataset.action));
    });
    await page.mouse.dblclick(x + width - 20, y + height / 2, { delay: 60 });
    await expect(exit).toHaveCount(0);
    expect(await page.evaluate(() => window.clicked)).toHaveLength(1);
  });
}

test('every group of radio buttons has a choice after a change of system', async ({ page }) => {
  await openRun(page, RUMOR);
  await page.keyboard.press(',');
  await chooseSetting(page, 'mode');
  await expect(picker(page).getByRole('radio', { name: 'push', exact: true })).toBeChecked();
  await page.getByRole('button', { name: /^Push gossip/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Anti-entropy/ })
    .click();
  await expect(title(page)).toContainText('Anti-entropy');
  for (const [name, label] of Object.entries({ mode: 'Mode', compare: 'Comparison method' })) {
    await chooseSetting(page, name);
    await expect(picker(page).getByRole('group', { name: label }).getByRole('radio', { checked: true })).toHaveCount(1);
  }
});
