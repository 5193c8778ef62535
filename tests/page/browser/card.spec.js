// The card of a node, several nodes, a link, a message and empty space, and the gestures that open it.
import { readFileSync } from 'node:fs';
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import {
  dropFile,
  expect,
  expectAccessible,
  expectCaption,
  openRun,
  press,
  selectTab,
  status,
  test,
} from './fixtures.js';
import { stepOf } from './lesson.js';
import { ANY, patternOf } from './text.js';
import { compareSetting } from './what-if.js';

const say = words.card;
const node = (scope, number) => scope.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const card = (page) => page.locator('#card');
const button = (page, name) => card(page).getByRole('button', { name, exact: true });
const choose = (page, name) => button(page, name).click();
const actions = (page) => card(page).locator('.card-actions button');
const openCard = (scope, number) => node(scope, number).click({ button: 'right' });

async function centerOf(page, number) {
  const { x, y, width, height } = await node(page, number).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

async function cornerOf(page) {
  const { x, y } = await page.locator('#stage').boundingBox();
  return { x: x + 4, y: y + 4 };
}

async function drag(page, from, to) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 3 });
  await page.mouse.up();
}

/** Clicks halfway between two nodes, once something is drawn there. */
const clickBetween = (page, a, b) =>
  expect(async () => {
    const [from, to] = [await centerOf(page, a), await centerOf(page, b)];
    if (await card(page).isHidden()) await page.mouse.click((from.x + to.x) / 2, (from.y + to.y) / 2);
    await expect(card(page)).toBeVisible({ timeout: 2000 });
  }).toPass();

async function savedRun(page) {
  await page.keyboard.press('l');
  await selectTab(page, words.share.tabs.data);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, words.share.saveRun)]);
  await page.keyboard.press('Escape');
  return readFileSync(await download.path(), 'utf8');
}

const commandsOf = async (page) => [...(await savedRun(page)).matchAll(/^at \S+ (.*)$/gm)].map(([, text]) => text);

test('the “⋯” button opens a card that injects one’s own word, which a saved file keeps', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('index.html');
  await expect(node(page, 3)).toBeVisible();
  await expect(page.locator('.node-more')).toBeHidden();
  await node(page, 3).hover();
  await page.getByRole('button', { name: say.button(3) }).click();
  const field = card(page).getByRole('textbox');
  await expect(field).toBeFocused();
  const [box, disc] = [await card(page).boundingBox(), await node(page, 3).boundingBox()];
  expect(box.x > disc.x + disc.width || box.x + box.width < disc.x || box.y + box.height < disc.y).toBe(true);
  expect(await field.evaluate((input) => parseFloat(getComputedStyle(input).fontSize))).toBeGreaterThanOrEqual(22);
  for (const [word, reason] of [
    [' ', say.word.empty],
    ['x'.repeat(41), say.word.tooLong(40)],
    ['a; kill 1', say.word.reserved(';')],
  ]) {
    await field.fill(word);
    await field.press('Enter');
    await expect(field).toHaveAccessibleDescription(reason);
  }
  await expectAccessible(page);
  await field.clear();
  await page.keyboard.type('<b>kiwi 考试\n');
  await expect(node(page, 3)).toContainText('<b>kiwi 考试');
  const saved = await savedRun(page);
  expect(saved.match(/^at .*/gm)).toEqual(['at 0ms inject 3 "<b>kiwi 考试"']);
  await openRun(page, 'nodes 5');
  await dropFile(page, 'run.gossip', saved);
  await expect(node(page, 3)).toContainText('<b>kiwi 考试');
});

test('the run waits for the card, which pauses, resumes and removes a node @exhaustive', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 5');
  await expectCaption(page, say.hints.cut[0]);
  await openCard(page, 2);
  await expect(card(page)).toBeVisible();
  const statusAfter = (frames) =>
    status(page).evaluate(async (line, count) => {
      for (let i = 0; i < count; i += 1)
        await new Promise((resolve) => setTimeout(resolve, 5, window.testClock.resume()));
      return line.textContent;
    }, frames);
  const held = await statusAfter(3);
  expect(await statusAfter(100)).toBe(held);
  await page.keyboard.press('Escape');
  await expect(status(page)).not.toHaveText(held);
  await openCard(page, 2);
  await choose(page, say.pause);
  await expect(page.getByRole('list', { name: words.storyLines.title })).toContainText(/Paused (node )?2/);
  await openCard(page, 2);
  await choose(page, say.resume);
  await expect(node(page, 2)).toHaveText(/^Node 2, up/);
  await openCard(page, 4);
  await choose(page, 'Leave');
  expect(await commandsOf(page)).toEqual(['freeze 2', 'thaw 2', 'leave 4']);
});

test('a drag cuts a link, a click on the cut restores it, and picking never kills', async ({ page }) => {
  await openRun(page, 'nodes 4');
  await drag(page, await centerOf(page, 1), await centerOf(page, 2));
  await choose(page, say.link.cutBoth);
  await clickBetween(page, 1, 2);
  await expect(card(page)).toContainText(say.link.isCut);
  await choose(page, say.link.restore);
  await drag(page, await centerOf(page, 3), await cornerOf(page));
  await choose(page, say.cutLink);
  await node(page, 3).click();
  await expect(page.locator('.picking-bar')).toContainText(say.picking.sameNode(3));
  await node(page, 4).click();
  await choose(page, say.link.cutOnly(4, 3));
  await openCard(page, 1);
  await choose(page, say.cutLink);
  await page.keyboard.press('Escape');
  await node(page, 2).click();
  expect(await commandsOf(page)).toEqual(['cut 1 | 2', 'heal 1 | 2', 'cut 4 > 3', 'kill 2']);
});

test('Ctrl-click selects nodes, and acting on them clears the selection', async ({ page }) => {
  await openRun(page, 'nodes 6');
  for (const number of [2, 3, 5, 3]) await node(page, number).click({ modifiers: ['ControlOrMeta'] });
  await openCard(page, 5);
  await expect(card(page)).toHaveAccessibleName('Nodes 2 and 5');
  await choose(page, say.cutOffTogether);
  await press(page, 'Inject');
  await expect(node(page, 1)).toContainText('pizza');
  expect(await commandsOf(page)).toEqual(['isolate 2,5', 'inject 1 pizza']);
});

for (const clock of ['timers', 'rounds']) {
  test(`a delivered message shows its contents, and is rewound and dropped, with ${clock}`, async ({ page }) => {
    await speedUpClock(page);
    await openRun(page, `nodes 2\nset clock ${clock}\nset stop sends\nset k 1\nat 0s inject 1 exam`);
    await expect(status(page)).toContainText(words.status.know(2, 2));
    await press(page, 'Pause');
    await openCard(page, 2);
    await expect(card(page)).toContainText(/exam.*heard from\s*node 1/s);
    await page.keyboard.press('Escape');
    await expect(async () => {
      await page.keyboard.press('Escape');
      const [from, to] = [await centerOf(page, 1), await centerOf(page, 2)];
      // An arrow keeps to the left of the line between its nodes.
      const lane = 12 / Math.hypot(to.x - from.x, to.y - from.y);
      await page.mouse.click(
        (from.x + to.x) / 2 + lane * (to.y - from.y),
        (from.y + to.y) / 2 - lane * (to.x - from.x),
      );
      await expect(card(page)).toContainText(/from node 1 to node 2.*exam/s, { timeout: 3000 });
    }).toPass();
    await choose(page, say.message.rewindAndDrop);
    await expectCaption(page, patternOf(words.why.dropped(ANY, 1, 2)));
    await expect(status(page)).toContainText(words.status.know(1, 2));
  });
}

test('empty space, More and J each add a node, or say why they cannot', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  const { x, y } = await cornerOf(page);
  await page.mouse.dblclick(x, y);
  await choose(page, 'Add a node');
  await expect(node(page, 7)).toBeVisible();
  await press(page, 'More');
  await press(page, 'Add a node');
  await page.keyboard.press('j');
  await expect(node(page, 9)).toBeVisible();
  await press(page, 'More');
  await page.keyboard.press('Escape');
  await expect(page.locator('#more')).toBeHidden();
  await openRun(page, 'protocol heartbeat\nnodes 5');
  await page.keyboard.press('j');
  await expectCaption(page, /^Cannot add a node/);
  await openCard(page, 2);
  await expect(button(page, say.inject)).toBeVisible();
  await expect(card(page).getByRole('textbox')).toHaveCount(0);
});

test('Kill takes the master or a replica, and Restart the nodes that were killed last', async ({ page }) => {
  await openRun(page, 'protocol central\nnodes 20\nat 0s kill 9-15\nat 0s kill 4,6');
  await expect(status(page)).toContainText(words.status.down(9));
  for (const key of 'rk') await page.keyboard.press(key);
  await expect(node(page, 1)).toHaveText(/down/);
  expect((await commandsOf(page)).slice(2)).toEqual(['restart 4,6', 'kill 1']);

  await speedUpClock(page);
  await openRun(page, 'protocol dynamo\nnodes 12');
  await openCard(page, 2);
  await card(page).getByRole('combobox').selectOption('coffee');
  await choose(page, 'Add to cart');
  const holders = page.locator('.handle', { hasText: 'coffee' });
  await expect(holders).toHaveCount(3);
  const replicas = await holders.evaluateAll((all) => all.map(({ dataset }) => dataset.node));
  for (const key of 'kkk') await page.keyboard.press(key);
  for (const replica of replicas) await expect(node(page, replica)).toHaveText(/down/);
});

test('a card removes the chosen item from a cart @exhaustive', async ({ page }) => {
  await openRun(page, 'protocol dynamo\nnodes 6');
  for (const [button, item, holders] of [
    ['Add to cart', 'soup', 3],
    ['Add to cart', 'coffee', 3],
    ['Remove from cart', 'coffee', 0],
  ]) {
    await openCard(page, 2);
    await card(page).getByRole('combobox').selectOption(item);
    await choose(page, button);
    await expect(page.locator('.handle', { hasText: item })).toHaveCount(holders);
  }
  await expect(page.locator('.handle', { hasText: 'soup' })).toHaveCount(3);
  await expect(page.locator('.stage-events')).toContainText('Removed coffee at node 2');
});

test('a restricted link and a recording offer only what they allow', async ({ page }) => {
  await openRun(page, 'nodes 4', '?only=inject,partition');
  await node(page, 2).click();
  await expectCaption(page, words.refused.restricted);
  await openCard(page, 2);
  await expect(actions(page)).toHaveText([say.inject, say.cutOff, say.cutLink, say.select]);
  await openRun(page, 'nodes 20');
  await dropFile(page, 'real.gossip', readFileSync('tests/fixtures/released/b83e716/recorded.gossip', 'utf8'));
  await expect(node(page, 20)).toHaveCount(0);
  await openCard(page, 2);
  await expect(card(page)).toContainText(say.recording);
  await expect(actions(page)).toHaveCount(0);
});

test('in This run, a card reads its own side, and acts on both @exhaustive', async ({ page }) => {
  await openRun(page, 'protocol mail\nnodes 4\nat 0s inject 1 exam');
  await compareSetting(page, 'loss', '100%');
  const [left, right] = [page.locator('#stage'), page.locator('#twin')];
  await expect(node(right, 1)).toContainText('exam');
  await expect(node(left, 2)).toContainText('exam');
  await openCard(left, 2);
  await expect(card(page)).toContainText(say.heardFrom);
  await page.keyboard.press('Escape');
  await openCard(right, 2);
  await expect(card(page)).toContainText(say.noValue);
  await choose(page, 'Kill');
  for (const side of [left, right]) await expect(node(side, 2)).toHaveText(/down/);
});

test('in a presented lesson, the remote works from the field, and an open question allows no action', async ({
  page,
}) => {
  const first = stepOf('four-nodes', 'first');
  await page.goto(`index.html?present${first.hash}`);
  await expect(node(page, 1)).toContainText('pizza');
  await openCard(page, 2);
  await choose(page, say.select);
  await node(page, 3).click();
  await expect(page.getByText(say.picking.select(2))).toBeVisible();
  await press(page, 'Cancel');
  await openCard(page, 2);
  await expect(card(page).getByRole('textbox')).toBeFocused();
  await page.keyboard.press('PageDown');
  await expect(card(page)).toBeHidden();
  await expect(page.locator(`[data-step="${first.nextKey}"]`)).toBeAttached();
  const question = stepOf('four-nodes', 'question');
  await page.goto(`index.html${question.hash}`);
  await expect(page.locator('fieldset.question')).toBeVisible();
  await openCard(page, 2);
  await expect(card(page)).toContainText(words.lesson.held);
  await expect(actions(page)).toHaveCount(0);
});

test('the keyboard opens the card, returns to the node, and picks a link', async ({ page }) => {
  await openRun(page, 'protocol rumor');
  await node(page, 1).focus();
  await expect(page.getByRole('button', { name: say.button(1) })).toBeVisible();
  for (const key of ['/', 'Shift+F10', 'ContextMenu']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog', { name: 'Node 1' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(node(page, 1)).toBeFocused();
  }
  await page.keyboard.press('/');
  await expect(card(page)).toBeVisible();
  for (const key of ['Tab', 'Tab', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
  await expect(button(page, say.cutLink)).toBeFocused();
  for (const key of ['Enter', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(card(page)).toHaveAccessibleName('Nodes 1 and 2');
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  expect(await commandsOf(page)).toEqual(['cut 1 | 2']);
});

test.describe('on a phone', () => {
  test.use({ fullFrameRate: true, hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

  test('a long press opens a sheet, and neither dismissing nor selecting kills', async ({ page, context }) => {
    await openRun(page, 'nodes 6');
    const devTools = await context.newCDPSession(page);
    const touch = (type, ...touchPoints) => devTools.send('Input.dispatchTouchEvent', { type, touchPoints });
    const hold = async (number) => {
      await touch('touchStart', await centerOf(page, number));
      await expect(card(page)).toHaveAccessibleName(`Node ${number}`);
      await touch('touchEnd');
    };
    await hold(3);
    expect(await card(page).boundingBox()).toMatchObject({ x: 0, width: 390 });
    await node(page, 1).tap();
    await expect(card(page)).toBeHidden();
    await hold(3);
    await button(page, say.select).tap();
    await node(page, 6).tap();
    await page.getByRole('button', { name: say.picking.done }).tap();
    await button(page, 'Kill').tap();
    for (const number of [3, 6]) await expect(node(page, number)).toHaveText(/down/);
    await expect(status(page)).toContainText(words.status.down(2));
    const [from, to] = [await centerOf(page, 1), await centerOf(page, 2)];
    await Promise.all([touch('touchStart', from), touch('touchMove', to), touch('touchEnd')]);
    await expect(card(page)).toHaveAccessibleName('Nodes 1 and 2');
  });
});

test('a card with many rows shows the rest on request', async ({ page }) => {
  await page.goto('index.html?protocol=consul&nodes=7');
  await openCard(page, 6);
  await expect(card(page).locator('dt')).toHaveCount(5);
  await choose(page, say.showMore);
  await expect(card(page).locator('dt').nth(6)).toBeVisible();
  await expect(button(page, say.showMore)).toBeHidden();
  await expect(card(page)).toBeInViewport({ ratio: 1 });
});

test('a card offers to remove a value only under a merge rule that supports it', async ({ page }) => {
  const openWith = async (rule) => {
    await openRun(page, `protocol anti-entropy\nnodes 4\nset merge ${rule}\nat 0s inject 1 milk`);
    await openCard(page, 1);
    await expect(button(page, say.pause)).toBeVisible();
  };
  await openWith('union');
  const withoutRemoval = await actions(page).allInnerTexts();
  await openWith('or-set');
  await expect(actions(page)).toHaveText(withoutRemoval.toSpliced(1, 0, say.remove['or-set']));
  await choose(page, say.remove['or-set']);
  await expect(page.locator('.story')).toContainText('Removed the value at');
  expect(await commandsOf(page)).toEqual(['inject 1 milk', 'remove 1']);
});

test('a rolling restart applies to the selected nodes, and its menu names them', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openRun(page, 'protocol consul\nnodes 8');
  const menu = page.locator('.rolling-menu');
  await press(page, 'Rolling restart…');
  await expect(menu).toContainText('Restarts nodes 4–8.');
  await press(menu, 'Cancel');
  await openCard(page, 1);
  await choose(page, say.select);
  for (const server of [2, 3]) await node(page, server).click();
  await press(page, 'Rolling restart…');
  await expect(menu).toContainText('Restarts nodes 1–3.');
  await menu.getByRole('button', { name: /^Slow/ }).click();
  await expect(page.locator('.note.load')).toContainText('of 3 nodes');
  expect(await commandsOf(page)).toEqual(['rolling 1-3 1 2000ms 80ms']);
});

test('a node’s card shows its whole explanation in German', async ({ page }) => {
  await page.goto('index.html?lang=de');
  await page.locator('.deck [data-action=inject]').click();
  await expect(page.locator('.handle[data-node="1"]')).toContainText(/pizza/i);
  await page.locator('.handle[data-node="1"]').press('Shift+F10');
  const summary = card(page).locator('> p', { hasText: 'Kein Knoten' });
  expect(await summary.evaluate((text) => text.scrollHeight - text.clientHeight)).toBeLessThanOrEqual(1);
});

test('a card takes the number that a command declares, and refuses anything else', async ({ page }) => {
  await page.setViewportSize({ width: 1093, height: 500 });
  await openRun(page, 'protocol push-sum\nnodes 6');
  await openCard(page, 1);
  const field = card(page).getByRole('textbox');
  await expect(field).toBeFocused();
  for (const text of ['', '-5', ',2', '2.5', '4294967296']) {
    await field.fill(text);
    await field.press('Enter');
    await expect(field).toHaveAccessibleDescription('Type a whole number from 0 to 4,294,967,295.');
  }
  await expect(actions(page).last()).toBeInViewport({ ratio: 0.99 });
  await expectAccessible(page);
  await field.fill('4,294,967,295');
  await choose(page, 'Set reading');
  await openCard(page, 2);
  await field.fill('0');
  await field.press('Enter');
  expect(await commandsOf(page)).toEqual(['read 1 4294967295', 'read 2 0']);
});

test('a node’s card fits a low window without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 1093, height: 500 });
  for (const protocol of ['dynamo', 'swim', 'consul']) {
    await openRun(page, `protocol ${protocol}\nnodes 12\nat 0s inject 1`);
    await openCard(page, 5);
    await expect(button(page, say.blockIncoming)).toBeVisible();
    expect(await card(page).evaluate((one) => one.scrollHeight - one.clientHeight), protocol).toBe(0);
  }
});

test('a double click on Skip reaches the result, and presses nothing else', async ({ page }) => {
  await openRun(page, 'protocol redis\nnodes 6\nat 0s kill 1');
  await page.locator('#deck [data-action=skip]').dblclick({ delay: 60 });
  await expectCaption(page, /took over/);
  await expect(page.locator('#deck [data-action=play]')).toHaveAccessibleName(/Pause/);
});
