// Every dialog fits every window, and their shared frame closes only when it should.
import words from '../../../www/words/en.js';
import { download } from './downloads.js';
import { expect, expectAccessible, linkTo, openRun, press, selectTab, status, test } from './fixtures.js';
import { variant } from './sampling.js';
import { holdRequests, untilHeld } from './workers.js';

const RUN = 'protocol swim\nnodes 6\nat 123456us kill 3';
const LAPTOP = { width: 1366, height: 768 };
const WINDOWS = [LAPTOP, { width: 800, height: 470 }, { width: 390, height: 844 }];
/** A window of 1280 by 1024 at 400% zoom. */
const ZOOMED = { width: 320, height: 256 };
const MIN_FONT_PX = 16;

const dialogOf = (page) => page.locator('dialog[open]');

async function fromMore(page, action) {
  await page.locator('[popovertarget=more]').click();
  await page.locator(`#more [data-action=${action}]`).click();
}

async function fromLessons(page, name) {
  await page.keyboard.press('m');
  await press(page, name);
}

/** Opens each dialog, by its id, and fills it with a typical result. `text` holds the words of the page's language. */
const DIALOGS = {
  help: (page) => page.keyboard.press('?'),
  share: (page) => page.keyboard.press('l'),
  glossary: (page) => fromMore(page, 'glossary'),
  phones: (page) => fromMore(page, 'phones'),
  course: (page) => page.keyboard.press('m'),
  async review(page, text) {
    await page.evaluate(() => localStorage.setItem('gossip-workshop.lessons', 'four-nodes swim'));
    await fromLessons(page, text.review?.title ?? words.review.title);
    await page.locator('#review summary').first().click();
    await page.locator('#review .solution summary').first().click();
    await page.locator('#review dl').waitFor();
  },
  planner: (page, text) => fromLessons(page, text.plans.title),
  'lesson-editor': (page, text) => fromLessons(page, text.myLessons.fromRun),
  async lab(page) {
    await page.keyboard.press('q');
    await expect(page.locator('#lab').getByRole('status')).toContainText(/\d[.,]\d\ss/);
  },
  async cluster(page) {
    await fromMore(page, 'cluster');
    await press(page, '10');
    await press(page, 'Consul');
    // The table is widest once the advice has added its row.
    await page.locator('#cluster tbody tr').nth(1).waitFor();
  },
  async classroom(page, text) {
    await page.keyboard.press('h');
    await press(page, text.program.classroom);
    await page.getByLabel(text.program.links).fill('Ada sent nothing');
    await press(page, text.program.check);
  },
  async 'download-help'(page) {
    // The page offers this help only inside a frame that it cannot inspect.
    await page.evaluate(() => Object.assign(window, { parent: {} }));
    await page.keyboard.press('l');
    await page.locator('#share-tab-data').click();
    await page.locator('#share .primary:visible').click();
  },
};

/** Lists what is out of view, too wide or too small in a dialog. Runs in the page. */
function faultsOf(dialog, minFont) {
  const faults = [];
  for (const part of [dialog.querySelector('.dialog-header h2'), dialog.querySelector('.dialog-header .close')]) {
    const { left, top, right, bottom } = part.getBoundingClientRect();
    const isInside = left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
    const isOnTop = part.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
    if (!isInside || !isOnTop || !part.textContent.trim()) faults.push(`“${part.textContent}” is out of view`);
  }
  for (const element of [dialog, ...dialog.querySelectorAll('*')]) {
    if (!element.checkVisibility() || element.closest('.unseen')) continue;
    const { overflowX, fontSize } = getComputedStyle(element);
    const isField = element.matches('input, select, textarea');
    const mayScroll = element === dialog || (overflowX === 'auto' && !isField);
    if (mayScroll && element.scrollWidth > element.clientWidth) faults.push(`.${element.className} scrolls sideways`);
    const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim());
    // An SVG scales its text.
    const { a = 1, b = 0 } = element.getScreenCTM?.() ?? {};
    const size = Number.parseFloat(fontSize) * Math.hypot(a, b);
    if ((hasText || isField) && size < minFont) faults.push(`“${element.textContent}” has ${size} px`);
  }
  return faults;
}

/** Checks each of a dialog's tabs in each window. */
async function expectFit(page, dialog, windows) {
  const tabs = await dialog.locator('.dialog-header').getByRole('tab').all();
  for (const tab of tabs.length > 0 ? tabs : [null]) {
    await tab?.click();
    for (const size of windows) {
      await page.setViewportSize(size);
      // The title stays in view at the body's end, too, except in a window so low that it scrolls with the body.
      await dialog.locator('.dialog-body').evaluate((body) => body.scrollTo(0, body.scrollHeight));
      await dialog.evaluate((element) => element.scrollTo(0, 0));
      const where = `${(await tab?.textContent()) ?? ''} at ${size.width}×${size.height}`;
      await expect.poll(() => dialog.evaluate(faultsOf, size === LAPTOP ? MIN_FONT_PX : 0), where).toEqual([]);
      await expectAccessible(page, { within: `#${await dialog.getAttribute('id')}` });
    }
  }
}

for (const [language, windows, isInSample] of [
  ['en', WINDOWS, true],
  ['en', [ZOOMED], false],
  ['de', [...WINDOWS, ZOOMED], false],
]) {
  const sizes = windows.map(({ width, height }) => `${width}×${height}`).join(', ');
  for (const [id, open] of Object.entries(DIALOGS)) {
    test(`the dialog “${id}” fits ${sizes} (${language})`, variant(isInSample), async ({ page }) => {
      const { default: text } = await import(`../../../www/words/${language}.js`);
      await page.setViewportSize(LAPTOP);
      await page.goto(linkTo(`gossip 6\n${RUN}\n`, `?lang=${language}`));
      await page.locator('#deck [data-action=restart]:enabled').waitFor();
      await page.keyboard.press('.');
      await open(page, text);
      const dialog = page.locator(`#${id}`);
      await expect(dialog).toBeVisible();
      await expectFit(page, dialog, windows);
      await dialog.locator('.dialog-header .close').click();
      await expect(dialog).toBeHidden();
    });
  }
}

test('a click outside closes a dialog, but a drag or a double click on its opener does not', async ({ page }) => {
  await openRun(page, RUN);
  const share = page.locator('#top [data-action=share]');
  const dialog = dialogOf(page);
  await share.press('Enter');
  await dialog.getByRole('heading').first().hover();
  await page.mouse.down();
  await page.mouse.move(3, 400);
  await page.mouse.up();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(dialog).toBeVisible();
  await page.mouse.click(3, 400);
  await expect(dialog).toBeHidden();
  await expect(share).toBeFocused();
});

test('a click outside does not end a recording, but Escape does', async ({ page }) => {
  await openRun(page, RUN);
  await press(page, 'Share');
  await selectTab(page, words.share.tabs.figure);
  await page.evaluate(holdRequests, ['setup']);
  await press(page, words.share.video);
  await untilHeld(page, 'setup');
  await page.mouse.click(3, 400);
  await expect(page.getByRole('button', { name: words.share.cancelVideo('0%') })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(dialogOf(page)).toBeHidden();
});

test('keys select a tab and scroll the body, and the title scrolls too in a very low window', async ({ page }) => {
  await openRun(page, RUN);
  await page.keyboard.press('?');
  const dialog = dialogOf(page);
  const title = dialog.getByRole('heading', { name: 'Help' });
  await expect(title).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  for (const [key, tab] of [
    ['ArrowLeft', 'model'],
    ['Home', 'basics'],
    ['ArrowRight', 'keys'],
  ]) {
    await page.keyboard.press(key);
    await expect(dialog.getByRole('tab', { name: words.help.tabs[tab], selected: true })).toBeFocused();
  }
  const panel = dialog.getByRole('tabpanel', { name: words.help.tabs.keys });
  await page.keyboard.press('PageDown');
  await expect(panel).not.toHaveJSProperty('scrollTop', 0);
  await expect(title).toBeInViewport();
  await page.setViewportSize(ZOOMED);
  await page.keyboard.press('PageDown');
  await expect(title).not.toBeInViewport();
});

test('a dialog follows a change of language', async ({ page }) => {
  await openRun(page, RUN);
  await fromMore(page, 'glossary');
  await press(page, 'Close');
  await fromMore(page, 'Deutsch');
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  await fromMore(page, 'glossary');
  await expect(page.getByRole('dialog', { name: 'Glossar', exact: true }).locator('.close')).toHaveText('Schließen');
});

test('Help fits one screen, opens a tool, and leaves an open one open', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openRun(page, RUN);
  const dialog = dialogOf(page);
  for (const state of ['closed', 'open']) {
    await page.keyboard.press('?');
    await expect(dialog.getByText('gossip-node class')).toBeInViewport({ ratio: 1 });
    expect(await dialog.getByRole('tabpanel').evaluate((body) => body.scrollHeight - body.clientHeight)).toBe(0);
    await expect(dialog.locator('button:disabled')).toHaveCount(0);
    await press(dialog, 'Workbench');
    await expect(dialog).toBeHidden();
    await expect(page.locator('html'), `it was ${state}`).toHaveAttribute('data-workbench');
  }
});

test('Share opens on its first tab, rounds its times, and names the file that it saves', async ({ page }) => {
  await openRun(page, RUN);
  await expect(status(page)).toContainText(words.status.down(1));
  await press(page, 'Share');
  await press(page, words.share.copyLink);
  await expect(page.locator('#share > [aria-live]:not(.dialog-announcer)')).toHaveText(words.share.copied);
  await selectTab(page, words.share.tabs.figure);
  await expect(page.getByRole('img', { name: words.share.preview }).locator('canvas')).toBeVisible();
  await expect(page.getByLabel(words.share.from)).toHaveValue('0.12');
  await expect(page.getByLabel(words.share.to)).toHaveValue(/^\d+(\.\d)?$/);
  await selectTab(page, words.share.tabs.data);
  const file = await download(page, words.share.saveRun);
  await expect(page.getByLabel(words.share.command)).toHaveValue(`gossip-lab replay ${file.suggestedFilename()}`);
  await press(page, 'Close');
  await press(page, 'Share');
  await expect(page.getByRole('button', { name: words.share.copyLink })).toBeVisible();
});

test('a lesson made from a run shows rounded times, and keeps the exact ones', async ({ page }) => {
  await openRun(page, RUN);
  await expect(status(page)).toContainText(words.status.down(1));
  await fromLessons(page, words.myLessons.fromRun);
  await expect(dialogOf(page)).toContainText('until 0.12 s');
  await press(page, words.myLessons.editSource);
  await expect(page.getByRole('textbox', { name: 'Markdown' })).toHaveValue(/^until 0\.123456 s$/m);
});

test('at 400%, Enter on a button that it disables still brings the result into view', async ({ page }) => {
  await page.setViewportSize({ width: 341, height: 192 });
  await openRun(page, RUN);
  const restart = page.locator('#deck [data-action=restart]');
  await expect(restart).toBeEnabled();
  await restart.focus();
  await expect(page.locator('#sentence')).not.toBeInViewport();
  await page.keyboard.press('Enter');
  await expect(restart).toBeDisabled();
  await expect(page.locator('#deck button:enabled:focus')).toHaveCount(1);
  await expect(page.locator('#sentence')).toBeInViewport();
});
