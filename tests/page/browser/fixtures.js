import { AxeBuilder } from '@axe-core/playwright';
import { expect, test as base } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { deflateRawSync } from 'node:zlib';
import { recordCaptions } from './captions.js';
import { installClock } from './clock.js';
import { seedRandom } from './random.js';

/**
 * Spares the work that only an eye would notice, which is costly without a GPU: the stage is painted but not
 * composited, and fades end at once. Runs in the page.
 */
function skipCompositing() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('#stage canvas, #twin canvas { opacity: 0 }');
  document.adoptedStyleSheets = [sheet];
  addEventListener('animationstart', ({ animationName, target }) => {
    if (!['propose', 'fade-glow'].includes(animationName)) return;
    for (const animation of target.getAnimations()) animation.finish();
  });
  const { animate } = Element.prototype;
  Element.prototype.animate = function (keyframes, options) {
    return animate.call(this, keyframes, { ...options, duration: 0 });
  };
}

/** @param {import('@playwright/test').BrowserContext} context @param {boolean} [fullFrameRate] */
async function prepare(context, fullFrameRate) {
  const scripts = [seedRandom, recordCaptions, ...(fullFrameRate ? [] : [installClock, skipCompositing])];
  await context.addInitScript(scripts.map((script) => `(${script})();`).join('\n'));
}

/**
 * Opens a page in a profile of its own, which is closed with the test.
 * @param {import('@playwright/test').Browser} browser
 * @param {import('@playwright/test').BrowserContextOptions} [options]
 */
export async function newProfile(browser, options) {
  const context = await browser.newContext(options);
  await prepare(context);
  return context.newPage();
}

/** Playwright's `test` with the test clock, for a page that may log errors or load files from elsewhere. */
export const lenientTest = base.extend({
  fullFrameRate: [false, { option: true }],
  context: async ({ browser, context, fullFrameRate }, use) => {
    await prepare(context, fullFrameRate);
    await use(context);
    // A context that a test opened itself would keep running through all later tests.
    await Promise.all(browser.contexts().filter((other) => other !== context).map((other) => other.close()));
  },
});

/**
 * Playwright's `test`, with a page that must keep quiet: an error anywhere in it, or a request that leaves its own
 * origin, fails the test at the end.
 */
export const test = lenientTest.extend({
  page: async ({ page, baseURL }, use) => {
    const complaints = [];
    page.on('pageerror', (error) => complaints.push(String(error)));
    page.on('console', (line) => line.type() === 'error' && complaints.push(line.text()));
    page.on('request', (request) => {
      const local = [baseURL, 'blob:', 'data:'].some((start) => request.url().startsWith(start));
      if (!local) complaints.push(`request to ${request.url()}`);
    });
    await use(page);
    expect(complaints).toEqual([]);
  },
});

export { expectCaption } from './captions.js';
export { expect };

/** The status line, which states the run in one sentence. @param {import('@playwright/test').Page} page */
export const status = (page) => page.locator('#status');

/** An address behind which a run lies, as Share makes it. @param {string} scenario @param {string} [query]  With its question mark. @param {string} [file] */
export const linkTo = (scenario, query = '', file = 'index.html') => `${file}${query}#run=1.${deflateRawSync(scenario).toString('base64url')}`;

/**
 * Opens the page on a run that plays from its start: the shortest way to any cluster, whatever the page's controls look like.
 * @param {import('@playwright/test').Page} page
 * @param {string} lines  Of the scenario, without its first: `nodes 50\nprotocol swim\nat 1s kill 3`.
 * @param {string} [query] @param {string} [file]
 */
export async function openRun(page, lines, query, file) {
  // An open page would only see its address change, and keep whatever stands on it.
  if (page.url() !== 'about:blank') await page.goto('about:blank');
  await page.goto(linkTo(`gossip 8\n${lines}\n`, query, file));
  const nodes = Number(/^nodes (\d+)/m.exec(lines)?.[1] ?? 4).toLocaleString('en');
  await expect(status(page)).toContainText(`of ${nodes} `);
}

/** Presses a button as people do: a finger rests on it for a tenth of a second. @param {import('@playwright/test').Page} page @param {string} name */
export const press = (page, name) => page.getByRole('button', { name, exact: true }).click({ delay: 120 });

/**
 * Selects a tab of the dialog that is open.
 * @param {import('@playwright/test').Page} page
 * @param {string} name
 */
export const selectTab = (page, name) => page.getByRole('dialog').getByRole('tab', { name, exact: true }).click();

const COLOR_RULES = ['color-contrast', 'link-in-text-block'];
const AXE = createRequire(import.meta.resolve('@axe-core/playwright')).resolve('axe-core/axe.min.js');

/**
 * Nobody is kept out: axe finds nothing serious on the page as it stands, in either theme.
 * @param {import('@playwright/test').Page} page
 * @param {{ within?: string }} [options] `within` selects one element, which must not have minor violations either.
 */
export async function expectAccessible(page, { within } = {}) {
  const root = page.locator('html');
  const chosen = await root.getAttribute('data-theme');
  // The builder would load the unminified source twice for each scan.
  if (await page.evaluate(() => !window.axe)) await page.evaluate(readFileSync(AXE, 'utf8'));
  for (const theme of [chosen === 'dark' ? 'light' : 'dark', chosen]) {
    await root.evaluate((html, name) => (html.dataset.theme = name), theme);
    // A theme changes only colors. Legacy mode spares a second page, which only cross-origin frames need.
    const axe = new AxeBuilder({ page, axeSource: ';' }).setLegacyMode().options({ preload: false, resultTypes: ['violations'] });
    if (within) axe.include(within);
    const { violations } = await (theme === chosen ? axe : axe.withRules(COLOR_RULES)).analyze();
    const serious = violations.filter(({ impact }) => within || impact === 'serious' || impact === 'critical');
    expect(serious.map(({ id, nodes }) => `${theme}: ${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([]);
  }
}

/** Drops a file on the page. */
export async function dropFile(page, name, text) {
  const dataTransfer = await page.evaluateHandle(([fileName, content]) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], fileName));
    return transfer;
  }, [name, text]);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
}
