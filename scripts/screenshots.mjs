// Takes the manual's pictures of the built page. `cargo xtask renew` runs this script.
//
//   node scripts/screenshots.mjs [NAME...]    A name is a key of SCREENS, a lesson's id or `guide`. The default is all.
//   node scripts/screenshots.mjs --missing    Only the lessons that have no picture yet.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import config from '../playwright.config.js';
import { GUIDE } from '../tests/page/browser/guide.js';
import { addressOf } from '../www/lessons/address.js';
import { COURSE } from '../www/lessons/course.js';
import { MODEL_REVISION } from '../www/tools/cluster/address.js';
import { words } from '../www/words/words.js';
import { addLabels } from './screenshot-labels.mjs';

/** @import { Page } from '@playwright/test' */

const PAGE = new URL('../www/dist/gossip-workshop.html', import.meta.url).href;
const GOSSIP_NODE = fileURLToPath(new URL('../target/optimized/gossip-node', import.meta.url));
const VIEWPORT = { width: 1366, height: 768 };
/** Has room for the whole starter program. */
const EDITOR_VIEWPORT = { width: 1600, height: 900 };
const SCREEN_SCALE = 1;
const GUIDE_SCALE = 0.6;
const THUMBNAIL_SCALE = 0.35;
const CROP_MARGIN = 8;
/** Lets transitions end. */
const SETTLE_MS = 1200;
/** This long after it was sent, the editor's message is drawn as lost. */
const LOSS_DELAY_US = 60_000;

/**
 * @param {Page} page
 * @param {string} name
 */
const press = (page, name) => page.getByRole('button', { name, exact: true }).first().click();

/**
 * @param {Page} page
 * @param {string} text
 */
const awaitStatus = (page, text) => page.locator('#status').filter({ hasText: text }).waitFor();

/**
 * @param {Page} page
 * @param {string} id
 * @param {(step: import('../www/lessons/types.js').Step) => unknown} [matches] Default: the last step.
 */
async function openLesson(page, id, matches = () => true) {
  const steps = COURSE.find((lesson) => lesson.id === id)?.steps ?? [];
  // A lesson without such a step opens at its first.
  const place = Math.max(0, steps.findLastIndex(matches));
  await page.goto(PAGE + addressOf(id, place));
  await page.locator(`body:not(:has([aria-busy=true])) .lesson[data-step="${id}/${place + 1}"]`).waitFor();
}

/**
 * @param {Page} page
 * @param {string} id
 */
const openQuestion = (page, id) => openLesson(page, id, (step) => step.asks);

/**
 * Opens the workbench on a SWIM cluster that has declared a node dead.
 * @param {Page} page
 */
async function openVerdict(page) {
  await openLesson(page, 'swim');
  await press(page, words.lesson.leave);
  await page.keyboard.press('s');
}

/**
 * Tests the starter program, which fails when a message is lost.
 * @param {Page} page
 */
async function openFailedTest(page) {
  await page.goto(`${PAGE}#write`);
  await press(page, words.program.run);
  await page.getByRole('button', { name: words.stepper.openRun }).waitFor();
  await page.waitForTimeout(SETTLE_MS);
}

/**
 * Starts four real nodes, which end with the page.
 * @param {Page} page
 */
async function startNodes(page) {
  const cluster = spawn(GOSSIP_NODE, ['up', '4', '--page', fileURLToPath(PAGE)], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  page.on('close', () => cluster.kill());
  for await (const line of createInterface(cluster.stdout)) {
    const address = /^Watch the cluster at (\S+)/.exec(line)?.[1];
    if (address) return { address, kill: (/** @type {number} */ node) => cluster.stdin.write(`${node}\n`) };
  }
  throw new Error('gossip-node did not start.');
}

/** @type {Record<string, (page: Page) => Promise<unknown>>} */
const SCREENS = {
  async page(page) {
    await page.goto(PAGE);
    await page.locator('.deck .proposed').click();
    await awaitStatus(page, '2 of 4 know');
    await page.waitForTimeout(500); // The next message is halfway.
    await page.keyboard.press(' ');
  },
  async 'images/free-play'(page) {
    await page.goto(PAGE);
    await page.locator('#title').getByRole('button').click();
    await page.getByRole('dialog').getByRole('button', { name: /^12\b/ }).click();
    await page.getByRole('button', { name: /^Node 12,/ }).waitFor();
    await page.getByRole('button', { name: /^Node 3,/ }).click();
    await awaitStatus(page, '1 down');
    await press(page, 'Inject');
    // The labels point at the nodes and arrows of this round.
    await page.getByRole('button', { name: 'Round 3: 6 nodes' }).click();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    await page.waitForTimeout(SETTLE_MS);
    await addLabels(page);
  },
  async 'images/stale-read'(page) {
    const actAt = async (/** @type {number} */ node, /** @type {string} */ action, /** @type {RegExp} */ outcome) => {
      await page.getByRole('button', { name: new RegExp(`^Node ${node},`) }).focus();
      await page.locator(`#deck [data-action=${action}]`).click();
      await page.locator('.story [data-current] > button').getByText(outcome).waitFor();
      // Otherwise the next action would apply to this node, too.
      await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement).blur());
      await page.keyboard.press('Escape');
    };
    await page.goto(`${PAGE}?protocol=dynamo&nodes=6&seed=1`);
    await actAt(1, 'put', /accepted/);
    await awaitStatus(page, '3 of 3');
    await press(page, 'Partition');
    await awaitStatus(page, 'the partition');
    await actAt(6, 'put', /accepted/);
    await actAt(2, 'get', /stale/);
    await press(page, 'Pause');
    await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement).blur());
  },
  'images/question': (page) => openQuestion(page, 'kill-node-3'),
  'images/code': (page) => openLesson(page, 'restart-node-3', (step) => step.show?.some(({ kind }) => kind === 'code')),
  async 'images/views'(page) {
    await openVerdict(page);
    await page.locator('#views-tab-state').click();
  },
  async 'images/why'(page) {
    await openVerdict(page);
    await page.getByRole('button', { name: /^Node 1,/ }).click({ button: 'right' });
    await page.getByRole('dialog').getByRole('button', { name: /^Why/ }).click();
    await page.locator('#views [data-view=sequence]').waitFor();
  },
  async 'images/editor'(page) {
    await page.setViewportSize(EDITOR_VIEWPORT);
    await openFailedTest(page);
    const timeline = page.getByRole('slider', { name: words.timeline.name });
    const sentAt = Number(await timeline.inputValue());
    // The timeline only reaches as far as the run has played.
    await press(page, words.program.replay);
    await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    await timeline.fill(String(sentAt + LOSS_DELAY_US));
    await timeline.blur();
  },
  async 'images/stepper'(page) {
    await openFailedTest(page);
    await page.getByRole('button', { name: words.stepper.openRun }).click();
    await page.locator('.debugger [aria-current]').waitFor();
  },
  async 'images/lab'(page) {
    await page.goto(PAGE);
    await awaitStatus(page, '4');
    await page.keyboard.press('q');
    await page.locator('.lab .plot').getByText(words.lab.theoryKey.neverStop).waitFor();
  },
  async 'images/real-nodes'(page) {
    const { address, kill } = await startNodes(page);
    const update = () => fetch(new URL('/update', address), { method: 'POST' });
    await page.goto(address);
    await update();
    await awaitStatus(page, '4 of 4 know');
    kill(3);
    await awaitStatus(page, '1 down');
    await update();
    await page
      .getByRole('button', { name: /^Node 4,/ })
      .getByText('1:2')
      .waitFor();
  },
  async 'images/my-cluster'(page) {
    await page.goto(`${PAGE}#cluster=consul&nodes=10&model=${MODEL_REVISION}&set=gossip_lan.probe_interval%3D2s`);
    await page
      .locator('#cluster .told')
      .getByText(/200 runs/)
      .first()
      .waitFor();
    await page.waitForTimeout(3 * SETTLE_MS);
  },
};

/**
 * The pictures that show only one element. Around Why?, the page dates the same verdict by another clock.
 * @type {Record<string, string>}
 */
const CROPS = { 'images/why': '#views' };

const hasPicture = (/** @type {string} */ id) =>
  existsSync(new URL(`../docs/images/lessons/${id}.webp`, import.meta.url));
const names = process.argv.slice(2);
const wanted = names.includes('--missing') ? COURSE.map(({ id }) => id).filter((id) => !hasPicture(id)) : names;
const isWanted = (/** @type {string} */ name) => names.length === 0 || wanted.includes(name);
const browser = await chromium.launch(config.use?.launchOptions);

async function newPage() {
  const page = await browser.newPage({ viewport: VIEWPORT, colorScheme: 'light', locale: 'en-US' });
  page.setDefaultTimeout(90_000);
  return page;
}

/**
 * @param {Page} page
 * @param {string} selector
 */
async function boxAround(page, selector) {
  const box = await page.locator(selector).boundingBox();
  if (!box) throw new Error(`${selector} is not visible.`);
  return { ...box, x: box.x - CROP_MARGIN, width: box.width + 2 * CROP_MARGIN };
}

/**
 * @param {Page} page
 * @param {string} name The picture's path in docs/, without an extension.
 * @param {number} scale
 */
async function savePicture(page, name, scale) {
  await page.mouse.move(0, VIEWPORT.height / 2);
  await page.waitForTimeout(SETTLE_MS);
  // WebP takes a third of the space, but link previews need a PNG.
  const format = name === 'page' ? 'png' : 'webp';
  const devtools = await page.context().newCDPSession(page);
  const crop = name in CROPS ? await boxAround(page, CROPS[name]) : null;
  const clip = { x: 0, y: 0, ...(page.viewportSize() ?? VIEWPORT), ...crop, scale };
  const { data } = await devtools.send('Page.captureScreenshot', { format, quality: 85, clip });
  await writeFile(new URL(`../docs/${name}.${format}`, import.meta.url), data, 'base64');
}

/**
 * @param {string} name
 * @param {number} scale
 * @param {(page: Page) => Promise<unknown>} prepare
 */
async function capture(name, scale, prepare) {
  const page = await newPage();
  await prepare(page);
  await savePicture(page, name, scale);
  await page.close();
}

/** Follows “Your first ten minutes” on one page, as a reader would. */
async function captureGuide() {
  await mkdir(new URL('../docs/images/guide', import.meta.url), { recursive: true });
  const page = await newPage();
  await page.goto(PAGE);
  for (const { picture, follow } of GUIDE) {
    await follow(page, () => savePicture(page, `images/guide/${picture}`, GUIDE_SCALE));
  }
  await page.close();
}

try {
  if (isWanted('guide')) await captureGuide();
  await mkdir(new URL('../docs/images/lessons', import.meta.url), { recursive: true });
  for (const [name, prepare] of Object.entries(SCREENS)) if (isWanted(name)) await capture(name, SCREEN_SCALE, prepare);
  for (const { id } of COURSE) {
    // A later step would give away the answer.
    if (isWanted(id)) await capture(`images/lessons/${id}`, THUMBNAIL_SCALE, (page) => openQuestion(page, id));
  }
} finally {
  await browser.close();
}
