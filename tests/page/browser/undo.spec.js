// Undo and redo, long rewinds, New run's seed, Replay and the playback speed.
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { dropFile, expect, expectAccessible, expectCaption, openRun, press, status, test } from './fixtures.js';
import { compareSetting, raiseSetting } from './what-if.js';
import { holdRequests, releaseRequests, untilHeld } from './workers.js';

const node = (scope, number) => scope.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const undo = (page) => page.locator('#top > [data-action=undo]');

async function kill(page, number) {
  await node(page, number).first().click();
  await expect(undo(page)).toHaveText(`Undo: kill node ${number}`);
}

async function choose(page, name) {
  await press(page, words.top.more);
  await press(page.locator('#more'), name);
}

/** Returns the run as a reload would find it. */
const saved = (page) =>
  page.evaluate(() => {
    dispatchEvent(new Event('beforeunload'));
    const { setup, at, playing } = JSON.parse(sessionStorage.getItem('gossip-workshop.run.1'));
    return { seed: Number(setup.seed), nodes: Number(setup.nodes), commands: setup.commands, at, playing };
  });
const expectSaved = (page, fields) => expect.poll(() => saved(page)).toMatchObject(fields);

test('Undo takes back one gesture at a time, also after a reload, and the next action plays on', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  await page.keyboard.press('Control+z');
  await expectCaption(page, words.idle.undo);
  await expect(undo(page)).toHaveCount(0);
  await kill(page, 2);
  await kill(page, 3);
  await undo(page).click();
  await expectSaved(page, { commands: [expect.stringMatching(/kill 2$/)], playing: false });
  await expectAccessible(page);
  await kill(page, 4);
  await expectSaved(page, { playing: true });
  const { commands } = await saved(page);
  await page.keyboard.press('Control+z');
  await expect(undo(page)).toHaveText('Undo: kill node 2');
  await page.reload();
  await undo(page).click();
  await expectSaved(page, { commands: [] });
  await page.keyboard.press('Control+Shift+Z');
  await choose(page, 'Redo: kill node 4');
  await expectSaved(page, { commands });
  await expect(node(page, 4)).toHaveText(/down/);
});

test('This run follows Undo, of an added node and of an action from before it began @exhaustive', async ({ page }) => {
  await openRun(page, 'protocol rumor\nnodes 6');
  await kill(page, 2);
  await compareSetting(page, 'fanout', '3');
  await expect(node(page, 2)).toHaveText([/down/, /down/]);
  await choose(page, words.actions.addNode[0]);
  await expect(node(page, 7)).toHaveCount(2);
  await page.reload();
  await expect(node(page, 7)).toHaveCount(2);
  await press(page, 'Undo: add a node');
  await expect(node(page, 7)).toHaveCount(0);
  await press(page, 'Undo: kill node 2');
  await expect(node(page, 2).filter({ hasText: /down/ })).toHaveCount(0);
  await page.keyboard.press('Control+Shift+Z');
  await expect(node(page, 2)).toHaveText([/down/, /down/]);
});

test('the inspector lets go of an added node that is undone, and a text field keeps Ctrl+Z', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  await page.keyboard.press('s');
  await choose(page, words.actions.addNode[0]);
  await page.getByLabel(words.settings.labels.seed, { exact: true }).press('Control+z');
  await node(page, 7).click({ modifiers: ['Shift'] });
  const side = page.getByRole('complementary', { name: 'Details' });
  await expect(side).toContainText('Node 7, up');
  await undo(page).click();
  await expect(status(page)).toContainText('of 6 ');
  await expect(side).not.toContainText('Node 7');
});

test('an action can still be undone after a change in What if, which has its own Undo', async ({ page }) => {
  await openRun(page, 'protocol rumor\nnodes 8\nat 0ms inject 1 pizza');
  await kill(page, 2);
  await press(page, words.actions.whatIf[0]);
  await raiseSetting(page, 'fanout');
  await expect(page.locator('#title')).toContainText('fanout 2');
  // The changed run is an experiment, and has none of the user's actions.
  await expect(undo(page)).toHaveCount(0);
  await press(page, 'Undo');
  await press(page, 'Undo: kill node 2');
  await expectSaved(page, { commands: ['0ms inject 1 pizza'] });
});

test('in a lesson, only the user’s own actions can be undone', async ({ page }) => {
  await page.goto('index.html#lesson=four-nodes&step=3');
  await expect(status(page)).toContainText('know');
  await expect(undo(page)).toHaveCount(0);
  const { commands } = await saved(page);
  await kill(page, 2);
  await undo(page).click();
  await expect(undo(page)).toHaveCount(0);
  await expectSaved(page, { commands });
});

test('a long seek shows its progress, and can be stopped', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 200\nat 80000s kill 3');
  await choose(page, words.actions.replay[0]);
  const progress = () => page.getByRole('progressbar', { name: words.replay.seeking }).evaluate(({ value }) => value);
  await expect.poll(progress).toBeGreaterThan(await progress());
  await press(page, words.replay.stop);
  await expect(page.getByRole('progressbar')).toHaveCount(0);
  await page.keyboard.press('k');
  await expect(undo(page)).toBeVisible();
  expect((await saved(page)).at).toBeLessThan(79_000e6);
});

test('New run draws a seed, while both replays keep the seed and the actions @exhaustive', async ({ page }) => {
  await page.goto('index.html');
  await press(page, 'Inject');
  await kill(page, 3);
  const { seed, commands } = await saved(page);
  expect(seed).toBe(1);
  await press(page, words.actions.newRun[0]);
  await expect(undo(page)).toHaveText('Undo: new run');
  await expectCaption(page, words.story.nothingYet());
  expect((await saved(page)).seed).not.toBe(1);
  await choose(page, words.actions.sameAsBefore[0]);
  await expectSaved(page, { seed, commands, playing: true });
  await expect(undo(page)).toHaveText('Undo: kill node 3');
  await expect(status(page)).toContainText(/3 of \d know/);
  await press(page, 'Pause');
  await choose(page, words.actions.replay[0]);
  await expect(status(page)).toContainText(/1 of \d know/);
  await expectSaved(page, { seed, commands, playing: true });
});

test('a seed stays if it is in the address, locked or typed, or if a setting changes', async ({ page }) => {
  const expectKept = async (seed) => {
    await kill(page, 2);
    await press(page, words.actions.newRun[0]);
    await expectSaved(page, { seed, commands: [] });
  };
  await page.goto('index.html?seed=5');
  await expectKept(5);
  await page.goto('index.html?lock=seed');
  await expectKept(1);
  await openRun(page, 'nodes 4\nseed 3');
  await page.keyboard.press('s');
  for (const [name, expected] of Object.entries({ nodes: { nodes: 7, seed: 3 }, seed: { seed: 7 } })) {
    await page.getByLabel(words.settings.labels[name], { exact: true }).fill('7');
    await page.keyboard.press('Enter');
    await expectSaved(page, expected);
  }
  await page.reload();
  await expectKept(7);
});

for (const key of ['Enter', 'Tab']) {
  test(`${key} under All settings keeps the run, and Undo takes back New run`, async ({ page }) => {
    const enter = async (name, value) => {
      await page.locator(`#set-${name}`).fill(value);
      await page.keyboard.press(key);
    };
    await openRun(page, 'protocol swim\nnodes 12');
    await kill(page, 3);
    await page.keyboard.press('s');
    await press(page, words.workbench.allSettings);
    // The main settings, which are being replaced, have the same field.
    await expect(page.getByRole('button', { name: words.workbench.mainSettings })).toBeVisible();
    for (const group of ['Network', 'Cluster']) await page.locator('#side summary', { hasText: group }).click();
    await enter('loss', '30%');
    await expect(undo(page)).toHaveText('Undo: set loss 30%');
    await enter('nodes', '8');
    await expect(page.getByRole('button', { name: words.actions.applySettings[0] })).toBeVisible();
    const before = { nodes: 12, commands: [expect.stringMatching(/kill 3$/), expect.stringMatching(/loss 30%$/)] };
    await expectSaved(page, before);
    await press(page, words.actions.newRun[0]);
    await expectSaved(page, { nodes: 8, commands: [] });
    await press(page, 'Undo: new run');
    await expectSaved(page, before);
    await expect(undo(page)).toHaveText('Undo: set loss 30%');
  });

  test(`${key} starts the size that was typed in the title’s menu`, async ({ page }) => {
    await openRun(page, 'protocol swim\nnodes 6');
    await page.keyboard.press(';');
    await page.getByLabel(words.title.otherSizeLabel).fill('9');
    await page.keyboard.press(key);
    await expectSaved(page, { nodes: 9 });
  });
}

test('a run without actions is not lost either, and the steps of one setting are one detour', async ({ page }) => {
  await openRun(page, 'nodes 4');
  await dropFile(page, 'friends.csv', 'source,target\nAnn,Bob\nCy,Bob\n');
  await expect(node(page, 2)).toHaveText(/Bob/);
  const { seed } = await saved(page);
  await page.keyboard.press('s');
  await page.locator('#set-topology').selectOption('ring');
  await expect(node(page, 2)).not.toHaveText(/Bob/);
  for (const nodes of [4, 5, 6]) {
    // The button steps from the field's value, which is drawn one frame after the title.
    await expect(page.locator('#set-nodes')).toHaveValue(String(nodes - 1));
    await page.locator('#set-nodes + button').click();
    await expect(page.locator('#title')).toContainText(`${nodes} nodes`);
  }
  await choose(page, words.actions.goBack[0]);
  await expectSaved(page, { nodes: 3 });
  await choose(page, words.actions.goBack[0]);
  await expect(node(page, 2)).toHaveText(/Bob/);
  await press(page, words.actions.newRun[0]);
  await expect.poll(async () => (await saved(page)).seed).not.toBe(seed);
  await choose(page, words.actions.goBack[0]);
  await expectSaved(page, { nodes: 3, seed });
});

test('a step of a setting is not lost while the previous step’s run opens', async ({ page }) => {
  await openRun(page, 'nodes 6');
  await page.keyboard.press('s');
  await page.evaluate(holdRequests, ['create']);
  await page.locator('#set-nodes + button').click();
  await untilHeld(page, 'create');
  await expect(page.locator('#set-nodes')).toHaveValue('7');
  await page.locator('#set-nodes + button').click();
  await releaseRequests(page, ['create']);
  await expect(page.locator('#title')).toContainText('8 nodes');
  await choose(page, words.actions.goBack[0]);
  await expectSaved(page, { nodes: 6 });
});

test('Slower and Faster state the speed and its limit, and Esc closes More', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 12');
  await choose(page, words.actions.faster[0]);
  await expectCaption(page, words.replay.speed('2'));
  for (const caption of [...['1', '0.5', '0.25'].map(words.replay.speed), words.idle.slower]) {
    await page.keyboard.press('<');
    await expectCaption(page, caption);
  }
  await press(page, words.top.more);
  await expect(page.locator('#more')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('#more')).toBeHidden();
});

test('undoing an action at an earlier bar brings back the later bars', async ({ page }) => {
  await speedUpClock(page);
  await openRun(page, 'nodes 50\nset clock rounds\nset stop never\nat 0s inject 1');
  await expect(status(page)).toContainText('50 of 50 know');
  const bar = (round) => page.getByRole('button', { name: new RegExp(`^Round ${round}:`) });
  await bar(2).click();
  await expect(bar(5)).toBeVisible();
  await press(page, 'Kill');
  await undo(page).click();
  await expectCaption(page, /^Undone/);
  await expect(bar(5)).toBeVisible();
});

test('where Undo’s label has too little room, no word of it is cut', async ({ page }) => {
  await page.goto('index.html?lang=de&text=1.5');
  await page.locator('[data-action=inject]').click();
  await expect(undo(page)).toContainText('Rückgängig');
  const overflow = await undo(page)
    .locator('span')
    .first()
    .evaluate((label) => {
      const { right, bottom } = label.getBoundingClientRect();
      const range = document.createRange();
      range.selectNodeContents(label);
      const visible = [...range.getClientRects()].filter(({ top }) => top < bottom - 1);
      return Math.max(0, ...visible.map((line) => Math.floor(line.right - right)));
    });
  expect(overflow).toBe(0);
});

test('a double click on the opening’s Inject is one action', async ({ page }) => {
  await page.goto('index.html');
  await page.locator('[data-action=inject]').dblclick();
  await press(page, 'Pause');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await undo(page).click();
  await expect(status(page)).toContainText(words.status.nothing);
});
