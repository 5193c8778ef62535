// What a teacher sets in the address, a remote in the hand, and a finger on a phone.
import words from '../../../www/words/en.js';
import { resumeClock, speedUpClock, stepUntil } from './clock.js';
import { expect, newProfile, press, status, test } from './fixtures.js';

const button = (page, name) => page.getByRole('button', { name, exact: true });

async function open(page, query = '') {
  await page.goto(`index.html${query}`);
  await expect(status(page)).toContainText('round');
}

test('the address sets theme, text and what is hidden, and takes no nonsense', async ({ page }) => {
  await open(page, '?theme=dark&text=1.5&hide=sentence,top,%3Cb%3E,everything');
  const root = page.locator('html');
  await expect(root).toHaveAttribute('data-theme', 'dark');
  await expect(root).toHaveAttribute('data-hide', 'sentence top');
  await expect(page.getByRole('heading', { level: 1 })).toBeHidden();
  await expect(button(page, 'Share')).toBeHidden();
  await expect(button(page, 'Inject')).toBeVisible();
  await open(page, '?theme=pink&text=huge');
  await expect(root).toHaveAttribute('data-theme', /^(light|dark)$/);
});

test('presenting, the sentence stands on top and a remote runs the show @journey', async ({ page }) => {
  await speedUpClock(page);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await open(page, '?present');
  await page.mouse.move(960, 540); // a pointer at the top edge would reveal the banner
  await expect(button(page, 'Lessons')).toHaveCSS('opacity', '0');
  const sentence = await page.getByRole('heading', { level: 1 }).boundingBox();
  const stage = await page.getByRole('main', { name: 'Stage' }).boundingBox();
  const line = await page.getByRole('banner').boundingBox();
  expect(sentence.y, 'clear of the top line').toBeGreaterThanOrEqual(line.y + line.height);
  expect(sentence.y + sentence.height).toBeLessThanOrEqual(stage.y + 1);
  expect(stage.width).toBe(1920);
  const inject = () => page.keyboard.press('PageDown'); // as the opening proposes
  await stepUntil(page, inject, async () => expect(await status(page).textContent()).toContain(words.status.know(1, 4)));
  await page.keyboard.press('PageDown'); // tells itself, and is not stopped
  await resumeClock(page);
  await expect(page.getByRole('heading', { level: 1 })).toContainText(words.story.killIt(4, words.news[0], 3));
  await page.keyboard.press('PageDown');
  await expect(status(page)).toContainText(words.status.down(1));
  await page.keyboard.press(' ');
  await expect(button(page, 'Play')).toBeVisible();
  await page.keyboard.press(' ');
  await expect(button(page, 'Pause')).toBeVisible();
  await page.mouse.move(960, 5);
  await press(page, 'Exit Present');
  await expect(page.locator('html')).not.toHaveAttribute('data-presenter');
});

test('a finger finds everything on a phone: nothing is lower than 40 pixels', async ({ browser, baseURL }) => {
  const page = await newProfile(browser, { baseURL, hasTouch: true, viewport: { width: 390, height: 844 } });
  await open(page);
  await press(page, 'Inject');
  await expect(button(page, 'Pause')).toBeVisible();
  const low = () => page.evaluate(() => [...(document.querySelector('dialog[open]') ?? document.body).querySelectorAll('.button, select, summary, .link, .lines button, input:not([type=checkbox], [type=file])')]
    .filter((one) => one.checkVisibility({ opacityProperty: true }))
    .map((one) => [one.getAttribute('aria-label') ?? one.textContent, (one.closest('label.check') ?? one).getBoundingClientRect().height]).filter(([, height]) => height < 39.9));
  expect(await low()).toEqual([]);
  await page.keyboard.press('s');
  await press(page, 'Settings');
  await expect(page.getByLabel('Protocol', { exact: true })).toBeVisible();
  expect(await low(), 'in the workbench').toEqual([]);
  await press(page, 'Share');
  await page.getByText(words.share.shape).click();
  expect(await low(), 'in a dialog').toEqual([]);
  await page.close();
});

test('who is faster than the engine changes the look, and nothing breaks', async ({ page }) => {
  await page.addInitScript(() => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector('#stage canvas')) return;
      observer.disconnect();
      for (const key of ['i', 'k', ' ', 'ArrowRight', 'c', 'a', 'f', 'x', 'l', 'Home', 'p', 'p']) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    });
    observer.observe(document, { childList: true, subtree: true });
  });
  await open(page);
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('a wake lock that needs a gesture is requested again after the first key', async ({ page }) => {
  await page.addInitScript(() => {
    window.isAwake = false;
    navigator.wakeLock.request = async () => {
      if (!window.event?.isTrusted || window.event.type !== 'keydown') throw new DOMException('', 'NotAllowedError');
      window.isAwake = true;
      return { release() {} };
    };
  });
  await open(page, '?present');
  expect(await page.evaluate(() => window.isAwake)).toBe(false);
  await page.keyboard.press('PageDown');
  expect(await page.evaluate(() => window.isAwake)).toBe(true);
});
