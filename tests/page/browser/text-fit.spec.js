// Captions, titles and buttons keep to their room when another part takes some of it.
import { words } from '../../../www/words/words.js';
import { speedUpClock } from './clock.js';
import { expect, linkTo, openRun, test } from './fixtures.js';

const overflowing = (page, selector) =>
  page
    .locator(selector)
    .evaluateAll((elements) =>
      elements
        .filter((one) => one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 2)
        .map((one) => one.textContent),
    );

test('What if takes the place of the button that sorts a large cluster', async ({ page }) => {
  await speedUpClock(page);
  await openRun(page, 'nodes 130\nset fanout 5\nat 0s inject 1');
  const sort = page.getByRole('button', { name: words.actions.sort[0] });
  await expect(sort).toBeVisible();
  await page.keyboard.press(',');
  await expect(sort).toBeHidden();
});

test('the opening’s last buttons fit beside the workbench, and Home offers a replay @exhaustive', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await speedUpClock(page);
  await page.goto('index.html');
  const { nothingYet, killIt, changeIt, restartIt, saysTheOld } = words.story;
  for (const prompt of [nothingYet(), killIt(4, 'pizza', 3), changeIt([3]), restartIt(3), saysTheOld([3], 'pizza')]) {
    await expect(page.locator('#sentence')).toHaveText(prompt);
    await page.keyboard.press('PageDown');
  }
  await expect(page.locator('#onward')).toBeVisible();
  const workbench = page.getByRole('button', { name: words.actions.workbench[0], exact: true });
  await workbench.click();
  await expect(page.locator('html')).toHaveAttribute('data-workbench');
  expect(await overflowing(page, '#onward .way')).toEqual([]);
  await workbench.click();
  await page.keyboard.press('Home');
  await expect(page.locator('#sentence')).toHaveText(words.story.rewound());
  await expect(page.locator('.deck .proposed')).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a long title is whole, and so is the caption once What if opens', async ({ page }) => {
    for (const query of ['?present', '']) {
      await openRun(page, 'nodes 1000\ntopology grid\nset mode push-pull\nset loss 30%', query);
      await expect(page.locator('#title .changes')).toBeVisible();
      expect(await overflowing(page, '#title :is(button, b, .changes)')).toEqual([]);
    }
    await openRun(page, 'protocol cassandra\nnodes 6');
    await page.getByRole('button', { name: words.actions.whatIf[0] }).click();
    await expect(page.locator('#what-if-panel')).toBeVisible();
    await expect.poll(() => overflowing(page, '#sentence')).toEqual([]);
  });
});

test('the largest text leaves the title its name, the buttons one line, and the story whole lines', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(
    linkTo('gossip 8\nprotocol swim\nnodes 6\nseed 1\nat 0s kill 2\nat 0.2s partition 1-3 | 4-6', '?lang=de&text=2.5'),
  );
  const line = page.locator('.story > ol > li').last();
  await expect(line).toContainText('getrennt');
  await expect(line).toBeInViewport({ ratio: 0.99 });
  expect(await page.locator('#title b').evaluate((name) => name.scrollWidth - name.clientWidth)).toBe(0);
  const tops = await page
    .locator('#deck .button')
    .evaluateAll((all) => all.map((one) => one.offsetTop).filter(Boolean));
  expect(new Set(tops).size).toBe(1);
});
