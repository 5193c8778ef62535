// Remotes, keyboards, screens and browsers that a teacher may find in a classroom.
import { readFileSync } from 'node:fs';
import { MIN_VERSIONS } from '../../../www/ui/browser-support.js';
import words from '../../../www/words/en.js';
import { dropFile, expect, press, status, test } from './fixtures.js';
import { stepOf } from './lesson.js';

const BUILT_PAGE = 'www/dist/gossip-workshop.html';
const QUESTION = stepOf('four-nodes', 'question');
const caption = (page) => page.getByRole('heading', { level: 1 });
const root = (page) => page.locator('html');

async function openQuestion(page) {
  await page.goto(`index.html${QUESTION.hash}`);
  await expect(page.getByRole('radio').first()).toBeVisible();
  await expect(caption(page)).toHaveText(QUESTION.caption);
}

async function open(page, address = 'index.html') {
  await page.goto(address);
  await expect(status(page)).toContainText('4 of 4');
}

/** Returns whether the page prevented the browser's own use of the key. */
const sendKey = (page, init) =>
  page.evaluate(
    (key) => !document.body.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true })),
    init,
  );

test('at a question, Period blanks, Up and Down navigate, and no instructions are projected', async ({ page }) => {
  await openQuestion(page);
  const setup = await caption(page).textContent();
  await page.keyboard.press('.');
  await expect(root(page)).toHaveAttribute('data-dark');
  await page.keyboard.press('.');
  await expect(root(page)).not.toHaveAttribute('data-dark');
  await page.keyboard.press('ArrowDown');
  await expect(page.locator('.lesson.urged')).toBeVisible();
  await expect(caption(page)).toHaveText(setup);
  await page.keyboard.press('ArrowUp');
  await expect(page.getByRole('radio').first()).toBeChecked();
  await page.locator('.option label').nth(1).click();
  await page.keyboard.press('ArrowDown');
  await expect(page.locator('.lesson')).toHaveAttribute('data-step', QUESTION.nextKey);
});

test('Down scrolls a long summary that has the focus', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 480 });
  await page.goto(`index.html?text=2${stepOf('four-nodes', 'last').hash}`);
  await page.getByRole('button', { name: words.lesson.summary }).click();
  const summary = page.getByRole('region', { name: words.lesson.summary });
  await summary.press('ArrowDown');
  await expect.poll(() => summary.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
});

test('outside a lesson and Present, these keys keep their meaning', async ({ page }) => {
  await open(page);
  for (const key of ['F5', 'ArrowDown']) expect(await sendKey(page, { key }), key).toBe(false);
  await page.keyboard.press('.');
  await expect(page.getByRole('button', { name: words.actions.play[0], exact: true })).toBeVisible();
});

test('F5 starts Present, which fills the screen, keeps it awake and survives a reload', async ({ page }) => {
  await page.addInitScript(() => {
    window.locks = 0;
    navigator.wakeLock.request = async () => {
      window.locks += 1;
      return { release: () => Object.assign(window, { locks: window.locks - 1 }) };
    };
  });
  await openQuestion(page);
  await page.keyboard.press('Shift+F5');
  await expect(root(page)).toHaveAttribute('data-presenter');
  await expect(page.locator('html:fullscreen')).toHaveCount(1);
  expect(await sendKey(page, { key: 'F5' })).toBe(true);
  await page.reload();
  await expect(page.getByRole('radio').first()).toBeVisible();
  await expect(root(page)).toHaveAttribute('data-presenter');
  await expect.poll(() => page.evaluate(() => window.locks)).toBe(1);
  await page.keyboard.press('p');
  await expect.poll(() => page.evaluate(() => window.locks)).toBe(0);
});

test('the stage stays sharp on another screen', async ({ page }) => {
  await open(page);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Emulation.setDeviceMetricsOverride', {
    ...page.viewportSize(),
    deviceScaleFactor: 2,
    mobile: false,
  });
  // Chromium evaluates media queries only when it next renders or the emulated media change.
  await devtools.send('Emulation.setEmulatedMedia', { media: 'screen' });
  const ratio = () => page.locator('#stage .ground').evaluate((canvas) => canvas.width / canvas.clientWidth);
  await expect.poll(ratio).toBeCloseTo(2);
});

test("the speaker's view shows the class's choice, and survives a reload of either window @disk-only", async ({
  page,
}) => {
  await openQuestion(page);
  await press(page, words.top.more);
  const [speaker] = await Promise.all([page.waitForEvent('popup'), press(page, words.speaker.title)]);
  await expect(speaker.getByRole('listitem')).toHaveCount(await page.getByRole('radio').count());
  for (const [index, reloaded] of [speaker, page].entries()) {
    await reloaded.reload();
    await expect(page.getByRole('radio').first()).toBeVisible();
    await expect(async () => {
      await speaker.keyboard.press(String(index + 1));
      await expect(speaker.getByRole('listitem').nth(index)).toHaveAttribute('aria-current', 'true', { timeout: 500 });
    }).toPass({ timeout: 60_000 });
    await expect(page.getByRole('radio').nth(index)).toBeChecked();
  }
  await speaker.close();
  await press(page, words.top.more);
  const [reopened] = await Promise.all([page.waitForEvent('popup'), press(page, words.speaker.title)]);
  await expect(reopened.locator('.guess')).toBeVisible();
});

test('answers are chosen on Russian, Greek and AZERTY keyboards, and outlined in forced colors', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await openQuestion(page);
  const keys = [
    [0, { key: 'ф', code: 'KeyA' }],
    [1, { key: 'é', code: 'Digit2' }],
    [0, { key: 'a', code: 'KeyQ' }],
    [1, { key: 'β', code: 'KeyB' }],
  ];
  for (const [option, key] of keys) {
    await sendKey(page, key);
    await expect(page.getByRole('radio').nth(option)).toBeChecked();
  }
  await expect(page.locator('.option').nth(1)).toHaveCSS('outline-style', 'solid');
  await expect(page.getByRole('button', { name: words.lesson.lock })).toHaveCSS('border-top-style', 'solid');
  await sendKey(page, { key: 'ь', code: 'KeyM' });
  await expect(page.getByRole('dialog')).toBeVisible();
});

test('text that changes replaces its browser translation', async ({ page }) => {
  await open(page);
  const lesson = readFileSync(new URL('../../fixtures/released/2bcfa64/lesson-from-run.md', import.meta.url), 'utf8');
  await dropFile(page, 'lesson.md', lesson);
  const strip = page.locator('.lesson');
  await expect(strip).toHaveAttribute('data-step', /\/1$/);
  await strip.evaluate((element) => {
    for (const parent of element.querySelectorAll('*')) {
      for (const text of [...parent.childNodes].filter(({ nodeType }) => nodeType === Node.TEXT_NODE)) {
        text.replaceWith(Object.assign(document.createElement('font'), { textContent: text.data.toUpperCase() }));
      }
    }
  });
  await expect(strip).toContainText(words.lesson.step(1, 3).toUpperCase());
  await page.keyboard.press('PageDown');
  await expect(strip).toContainText(words.lesson.step(2, 3));
  await expect(strip).not.toContainText(words.lesson.step(1, 3).toUpperCase());
});

test('Copy link works without the clipboard API', async ({ page }) => {
  await page.addInitScript(() => {
    delete Navigator.prototype.clipboard;
    addEventListener('copy', () => Object.assign(window, { copied: document.activeElement.value }));
  });
  await open(page);
  await page.keyboard.press('l');
  await press(page, words.share.copyLink);
  await expect(page.getByRole('button', { name: words.share.copied })).toBeVisible();
  expect(await page.evaluate(() => window.copied)).toBe(await page.locator('#share-link').inputValue());
});

test('a browser that is too old is told what it lacks and which versions work @disk-only', async ({ page }) => {
  await page.addInitScript(() => {
    delete window.DecompressionStream;
    delete HTMLElement.prototype.popover;
  });
  await page.goto(BUILT_PAGE);
  await expect(page.getByRole('alert')).toContainText('compression streams, popovers');
  for (const [name, version] of Object.entries(MIN_VERSIONS)) {
    await expect(page.getByRole('alert')).toContainText(`${name} ${version}`);
  }
});

test('an error in the first script, or an incomplete download, shows a notice @disk-only', async ({
  context,
  baseURL,
}) => {
  const page = await context.newPage();
  const whole = readFileSync(new URL(BUILT_PAGE, baseURL), 'utf8');
  await page.setContent(whole.slice(0, whole.length / 2));
  await expect(page.getByRole('alert')).toContainText('The file is incomplete');
  await page.goto('about:blank');
  await page.setContent(whole.slice(0, whole.indexOf('<script>') + 100));
  await page.evaluate(() => document.getAnimations().map((animation) => animation.finish()));
  await expect(page.locator('#slow-start')).toBeVisible();
  await expect(page.locator('#slow-start')).toContainText('has not started');
  await page.addInitScript(() => {
    window.matchMedia = () => {
      throw new Error('no media queries');
    };
  });
  await page.goto(BUILT_PAGE);
  await expect(page.getByRole('alert')).toContainText('no media queries');
});

test('a page whose script is running says only that it is loading @disk @modules', async ({ page }) => {
  await page.addInitScript(() => {
    Worker.prototype.postMessage = () => {};
  });
  await page.goto('index.html');
  await expect(page.locator('#slow-start')).toHaveText('Gossip Workshop is loading…');
});

test('a lesson plays in a sandboxed frame, which has no storage and no origin', async ({ page, baseURL }) => {
  const frame = `<iframe sandbox="allow-scripts" width="960" height="600"
    src="${BUILT_PAGE}?embed${QUESTION.hash}"></iframe>`;
  await page.route(`${baseURL}course.html`, (route) => route.fulfill({ contentType: 'text/html', body: frame }));
  await page.goto('course.html');
  const lesson = page.frameLocator('iframe').locator('.lesson');
  await lesson.locator('.option label').first().click();
  await lesson.getByRole('button', { name: words.lesson.lock }).click();
  await expect(lesson).toHaveAttribute('data-step', QUESTION.nextKey);
});

test('at 200% zoom, no button of the workbench is cut off', async ({ page }) => {
  await page.setViewportSize({ width: 683, height: 384 });
  await open(page, 'index.html?protocol=swim&nodes=4');
  await page.keyboard.press('Home');
  await page.keyboard.press('s');
  await expect(page.getByRole('tab').first()).toBeVisible();
  const cutOff = (buttons) =>
    buttons.map((button) => button.getBoundingClientRect()).filter(({ left, right }) => left < 0 || right > innerWidth);
  await expect.poll(() => page.locator('#deck .button').evaluateAll(cutOff)).toEqual([]);
});

test('a lesson’s legend and step marks stay visible when dark forced colors are turned on', async ({ page }) => {
  await page.goto('index.html?lesson=kill-node-3');
  await expect(page.locator('.lesson-legend li').first()).toBeVisible();
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' });
  const white = 'rgb(255, 255, 255)';
  await expect(page.locator('.lesson-legend')).toHaveCSS('background-color', white);
  const mark = page.locator('.lesson-marks .reached').first();
  expect(await mark.evaluate((button) => getComputedStyle(button, '::before').backgroundColor)).toBe(white);
});
