import words from '../../../www/words/en.js';
import { expect, expectAccessible, openRun, press, status, test } from './fixtures.js';

const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const item = (page, name) => page.getByRole('menuitem', { name });

test('the four main controls are visible from the start and stay in place', async ({ page }) => {
  await page.goto('index.html');
  const controls = ['Inject', 'Kill', 'Restart', 'Anti-entropy'].map((name) =>
    page.getByRole('button', { name, exact: true }),
  );
  for (const control of controls) await expect(control).not.toHaveCSS('opacity', '0');
  await page.evaluate(() => document.fonts.ready);
  const positions = () => Promise.all(controls.map((control) => control.boundingBox()));
  const before = await positions();
  await press(page, 'Inject');
  await expect(page.locator('.deck .time')).toHaveCSS('opacity', '1');
  expect(await positions()).toEqual(before);
});

test('a right-click opens the menu, which pauses and resumes the node', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 5');
  await node(page, 2).click({ button: 'right' });
  await expectAccessible(page);
  await item(page, words.nodeMenu.pauseNode(2)).click();
  await expect(page.getByRole('list', { name: 'Events' })).toContainText('You paused node 2');
  await node(page, 2).click({ button: 'right' });
  await item(page, words.nodeMenu.resumeNode(2)).click();
  await expect(node(page, 2)).toHaveText(/^Node 2, up/);
});

test.describe('on the real clock', () => {
  test.use({ fullFrameRate: true });

  test('a long press opens the menu, and the click that dismisses it kills nothing', async ({ page }) => {
    await openRun(page, 'protocol rumor');
    await node(page, 3).hover();
    await page.mouse.down();
    await expect(page.getByRole('menu', { name: 'Node 3' })).toBeVisible();
    await page.mouse.up();
    await node(page, 1).click();
    await expect(page.getByRole('menu')).toBeHidden();
    await node(page, 2).click();
    await expect(node(page, 2)).toHaveText(/down/);
    await expect(status(page)).toContainText(words.status.down(1));
  });
});

test('the keyboard opens the menu and returns to the node', async ({ page }) => {
  await openRun(page, 'protocol rumor');
  await node(page, 1).focus();
  for (const key of ['/', 'Shift+F10', 'ContextMenu']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('menu', { name: 'Node 1' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(node(page, 1)).toBeFocused();
  }
  for (const key of ['/', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
  await expect(node(page, 1)).toHaveText(/down/);
});
