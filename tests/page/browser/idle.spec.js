// While nothing moves, the page requests no frames and sends the worker nothing.
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { expect, openRun, press, status, test } from './fixtures.js';
import { stepOf } from './lesson.js';

/** Counts frame requests, worker messages and repaints of the stage. Runs in the page. */
function countWork() {
  window.work = { frames: 0, messages: 0, repaints: 0 };
  const count = (owner, method, counter) => {
    const original = owner[method];
    owner[method] = function (...args) {
      window.work[counter] += 1;
      window.lastWorkAt = Date.now();
      return original.apply(this, args);
    };
  };
  count(window, 'requestAnimationFrame', 'frames');
  count(Worker.prototype, 'postMessage', 'messages');
  for (const method of ['clearRect', 'fillRect']) count(CanvasRenderingContext2D.prototype, method, 'repaints');
}

async function workInASecond(page) {
  await page.evaluate(() => Object.assign(window.work, { frames: 0, messages: 0, repaints: 0 }));
  await page.waitForTimeout(1000);
  return page.evaluate(() => window.work);
}

/** Waits for a whole second without work. */
async function expectIdle(page) {
  await page.evaluate(() => void Object.assign(window, { lastWorkAt: Date.now() }));
  const idleMs = () => page.evaluate(() => Date.now() - window.lastWorkAt);
  await expect.poll(idleMs, { intervals: [100] }).toBeGreaterThan(1000);
}

test.beforeEach(async ({ page }) => {
  await speedUpClock(page);
  await page.addInitScript(countWork);
});

test('the untouched opening is idle, also after a reload, and wakes for the first update', async ({ page }) => {
  await page.goto('index.html');
  await expect(status(page)).toContainText('4 of 4');
  await expectIdle(page);
  await page.reload();
  await expect(status(page)).toContainText('4 of 4');
  await expectIdle(page);
  await page.keyboard.press('i');
  await expect(status(page)).toContainText(words.status.know(4, 4));
});

test('a paused run is idle on every tab of the workbench @exhaustive', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  await press(page, 'Pause');
  await page.keyboard.press('s');
  await expect(page.getByRole('tab').first()).toBeVisible();
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    await expectIdle(page);
  }
});

test("a lesson's question is idle", async ({ page }) => {
  await page.goto(`index.html${stepOf('four-nodes', 'question').hash}`);
  await expect(page.getByRole('radio').first()).toBeVisible();
  await expectIdle(page);
});

test('a hidden tab is idle, and plays on when it is shown', async ({ page }) => {
  const setHidden = (value) =>
    page.evaluate((hidden) => {
      Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
    }, value);
  await openRun(page, 'protocol swim\nnodes 6');
  await setHidden(true);
  await expectIdle(page);
  await setHidden(false);
  await expect.poll(async () => (await workInASecond(page)).messages).toBeGreaterThan(0);
});

test('a quiet run plays on without repainting the stage', async ({ page }) => {
  await openRun(page, 'nodes 4\nset stop sends');
  await expect(async () => {
    const { repaints, messages } = await workInASecond(page);
    expect(repaints).toBe(0);
    expect(messages).toBeGreaterThan(0);
  }).toPass({ timeout: 60_000 });
});
