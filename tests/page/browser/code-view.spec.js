// The Code view: in the opening, in the workbench, and in a lesson file.
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { dropFile, expect, expectAccessible, openRun, press, test } from './fixtures.js';

const [showRule] = words.actions.showRule;
const code = (page) => page.locator('[data-view=code] > svg');
const lines = (page, state) => code(page).locator(`[data-state=${state}]`);

test('the opening offers the rule once an update has spread, and the rule opens in the editor', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html');
  const inject = page.locator('.deck .proposed');
  await expect(inject).toBeVisible();
  await expect(page.getByRole('button', { name: showRule })).toHaveCount(0);
  await inject.click();
  await page.getByRole('button', { name: showRule }).click();
  await expect(code(page)).toContainText(words.code.runningOn(4));
  await expect(page.locator('#stage')).toBeVisible();
  await expect(lines(page, 'current')).toHaveCount(1);
  await expect(lines(page, 'off')).toHaveCount(2);
  await expectAccessible(page);

  await press(page, words.actions.antiEntropy[0]);
  await expect(lines(page, 'off')).toHaveCount(0);
  await press(page, words.actions.hideRule[0]);
  await expect(code(page)).toHaveCount(0);
  await press(page, showRule);

  await page.getByRole('button', { name: words.code.edit }).press('Enter');
  await expect(page.locator('.write textarea')).toHaveValue(/def spread\(peer\).*"reconcile"/s);
  await expect(code(page)).toHaveCount(0);
});

test('no caption changes its size or wraps anew when the offer appears', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html');
  await page.locator('.deck .proposed').waitFor();
  const looks = await page.locator('#sentence').evaluateHandle((caption) => {
    const seen = {};
    new MutationObserver(() => {
      const { padding, fontSize } = getComputedStyle(caption);
      seen[caption.textContent] ??= new Set();
      seen[caption.textContent].add(`${padding} ${fontSize}`);
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
    return seen;
  });
  await press(page, 'Inject');
  await expect(page.getByRole('button', { name: showRule })).toBeVisible();
  await expect(page.locator('#sentence')).toHaveText(words.story.killIt(4, 'pizza', 3));
  expect(await looks.evaluate((seen) => Object.keys(seen).filter((text) => seen[text].size > 1))).toEqual([]);
});

test('the Code tab follows the timeline, a node and a listing @exhaustive', async ({ page }) => {
  await speedUpClock(page);
  await openRun(page, 'protocol swim\nnodes 5\nat 0s kill 3');
  await page.keyboard.press('s');
  await page.getByRole('tab', { name: words.workbench.tabs.code }).click();
  await expect(lines(page, 'current')).toHaveCount(1);
  await press(page, words.actions.pause[0]);
  await page.getByRole('slider', { name: 'Timeline' }).press('Home');
  await expect(lines(page, 'current')).toHaveCount(0);
  // In this run, the thirteenth event is a probe by node 1.
  for (let events = 0; events < 13; events += 1) await press(page, words.actions.step[0]);
  await expect(lines(page, 'current')).toContainText('ping(peer, queue)');

  const options = page.locator('.view-options');
  await options.getByLabel(words.workbench.options.listing).selectOption('suspicion');
  await expect(code(page)).toContainText('suspicion timeout');
  await options.getByLabel(words.workbench.options.node).fill('3');
  await page.keyboard.press('Enter');
  await expect(code(page)).toContainText(words.code.notRunning(3));
});

test('a lesson file shows a listing beside the stage', async ({ page }) => {
  const block = (text) => `\`\`\`gossip\n${text}\n\`\`\`\n`;
  const lesson = (listing) =>
    `# Probes\n${block('gossip 8\nprotocol swim\nnodes 4')}## Node 2 probes.\n${block(`view stage, code ${listing}\nfocus 2`)}`;
  await openRun(page, 'protocol rumor\nnodes 4');
  await dropFile(page, 'probes.md', lesson('prob'));
  await expect(page.locator('#notice')).toContainText('“probe”');
  await dropFile(page, 'probes.md', lesson('answer'));
  await expect(code(page)).toContainText('on ping_req(peer):');
  await expect(code(page)).toContainText(words.code.runningOn(2));
});
