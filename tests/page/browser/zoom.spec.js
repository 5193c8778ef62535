// Small windows, and the browser's zoom, which a page sees as a smaller window.
import { speedUpClock } from './clock.js';
import { expect, newProfile, openRun, test } from './fixtures.js';
import { finishStep, settled, stepOf } from './lesson.js';
import { variant } from './sampling.js';
import { recordCanvasText } from './text-boxes.js';

const SWIM = 'protocol swim\nnodes 6';
/** The windows in which nothing may need scrolling. */
const FITTING_WINDOWS = [
  { width: 600, height: 440 },
  { width: 638, height: 551 }, // Half of a small laptop's screen.
  { width: 800, height: 470 }, // A small projector, below the browser's toolbars.
  { width: 800, height: 600 },
  { width: 960, height: 470 }, // Full HD at 200%.
  { width: 1280, height: 440 },
];
const captionSize = (page) => page.locator('#sentence').evaluate((one) => parseFloat(getComputedStyle(one).fontSize));
const overflow = (locator) =>
  locator.evaluate((one) => ({ across: one.scrollWidth > one.clientWidth, down: one.scrollHeight > one.clientHeight }));

/** Returns the buttons that are covered or outside the window, even after scrolling. Runs in the page. */
function unreachable(buttons) {
  const missed = buttons.filter((button) => {
    button.scrollIntoView({ block: 'center' });
    const { x, y, width, height } = button.getBoundingClientRect();
    return !button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  return missed.map(({ textContent }) => textContent);
}

async function expectReflow(page) {
  await expect.poll(() => overflow(page.locator('html'))).toEqual({ across: false, down: true });
  await expect.poll(async () => (await page.locator('#stage').boundingBox()).height).toBeGreaterThan(200);
  await expect.poll(() => page.getByRole('button').evaluateAll(unreachable)).toEqual([]);
}

test('zooming enlarges the caption and keeps everything in reach, and zooming out undoes it @disk', async ({
  page,
}) => {
  await openRun(page, SWIM);
  // The caption is fitted a little after the status line appears.
  await expect(page.locator('#sentence')).toContainClass('long');
  const normal = await captionSize(page);
  await page.setViewportSize({ width: 640, height: 360 });
  await expectReflow(page);
  await expect.poll(async () => 2 * (await captionSize(page))).toBeGreaterThan(1.5 * normal);
  await page.setViewportSize({ width: 320, height: 256 });
  await expect(page.locator('#deck')).toHaveCSS('display', 'grid');
  await expectReflow(page);
  await expect.poll(async () => 4 * (await captionSize(page))).toBeGreaterThan(2 * normal);
  await page.keyboard.press('?');
  expect(await overflow(page.getByRole('dialog'))).toEqual({ across: false, down: true });
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(() => captionSize(page)).toBe(normal);
  await expect.poll(() => overflow(page.locator('html'))).toEqual({ across: false, down: false });
});

test('at 400%, Down scrolls a lesson', async ({ page }) => {
  const question = stepOf('kill-node-3', 'question');
  await page.setViewportSize({ width: 320, height: 256 });
  await page.goto(`index.html${question.hash}`);
  await settled(page, question.key);
  await page.keyboard.press('ArrowDown');
  await page.waitForFunction(() => scrollY > 0);
  await expectReflow(page);
});

test('a small embed and a phone on its side still fit their windows', async ({ browser, baseURL }) => {
  for (const hasTouch of [false, true]) {
    const page = await newProfile(browser, { baseURL, hasTouch, viewport: { width: 600, height: 360 } });
    await openRun(page, SWIM, hasTouch ? '' : '?embed');
    await expect(page.locator('body')).toHaveCSS('height', '360px');
    await expect(page.locator('#deck')).toHaveCSS('display', 'flex');
    await page.context().close();
  }
});

/** Lists what is cut off, covered or too small in a run of `count` nodes. Runs in the page. */
function fitFaults(count) {
  const faults = [];
  const { scrollWidth, scrollHeight } = document.documentElement;
  if (scrollWidth > innerWidth || scrollHeight > innerHeight) faults.push('the page scrolls');
  const nodes = [...document.querySelectorAll('.handles .handle')];
  if (nodes.filter((node) => node.offsetWidth >= 24).length !== count) faults.push('a node is missing or too small');
  for (const one of [...nodes, ...document.querySelectorAll('#sentence, :is(#deck, #foot) :is(.button, .option)')]) {
    if (!one.checkVisibility({ visibilityProperty: true })) continue;
    const { left, top, right, bottom } = one.getBoundingClientRect();
    const isInside = left >= 0 && top >= 0 && right <= innerWidth + 1 && bottom <= innerHeight + 1;
    const isOnTop = one.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
    if (!isInside || !isOnTop) faults.push(`“${one.textContent}” is out of view`);
    if (one.scrollHeight > one.clientHeight + 1) faults.push(`“${one.textContent}” overflows`);
  }
  return faults;
}

/** Resizes the window, and waits until the page has been drawn at that size. */
async function resize(page, size) {
  await page.setViewportSize(size);
  await page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
  });
}

/** Checks the page in every window of the table, in Present and outside it. */
async function expectFit(page, scene) {
  for (const isPresenting of [true, false]) {
    await page.keyboard.press('p');
    await expect(page.locator('html[data-presenter]')).toHaveCount(Number(isPresenting));
    for (const size of FITTING_WINDOWS) {
      await resize(page, size);
      const where = `${scene} at ${size.width}×${size.height}${isPresenting ? ' in Present' : ''}`;
      await expect.poll(() => page.evaluate(fitFaults, 4), where).toEqual([]);
    }
  }
}

for (const language of ['en', 'de']) {
  const name = `from 600×440 up, the caption, the nodes and the buttons are in view (${language})`;
  test(name, variant(language === 'de'), async ({ page }) => {
    // A window in full screen cannot be resized.
    await page.addInitScript(() => Object.defineProperty(document, 'fullscreenEnabled', { value: false }));
    await speedUpClock(page);
    await page.goto(`index.html?lang=${language}`);
    await page.locator('.deck .proposed').waitFor();
    await expectFit(page, 'the opening');
    await page.locator('.deck .proposed').click();
    await page.locator('.caption-offer').waitFor();
    await expectFit(page, 'the rumor');
    for (const role of ['question', 'last']) {
      const step = stepOf('kill-node-3', role);
      await page.goto(`index.html?lang=${language}${step.hash}`);
      await finishStep(page, step.key);
      await expectFit(page, step.key);
    }
    await page.locator('.lesson .aside').click();
    await expect(page.locator('html')).toHaveAttribute('data-exploring');
    await expectFit(page, 'the task');
  });
}

/** Returns the nodes that have `word` on their face or in the tag below it. Runs in the page. */
function nodesSaying(word) {
  const canvas = document.querySelector('#stage .ground');
  const stage = canvas.getBoundingClientRect();
  const scale = stage.width / canvas.width;
  const texts = (canvas.texts ?? []).filter(({ text }) => text.includes(word));
  const says = (handle) => {
    const { x, y, width, height } = handle.getBoundingClientRect();
    return texts.some(({ left, right, top }) => {
      const isCentered = Math.abs(stage.x + (scale * (left + right)) / 2 - x - width / 2) < 4;
      const depth = stage.y + scale * top - y;
      return isCentered && depth > 0 && depth < height + 16;
    });
  };
  return [...document.querySelectorAll('.handles .handle')].filter(says).map(({ dataset }) => Number(dataset.node));
}

test('in a low window, SWIM’s 12 nodes say what they believe', async ({ page }) => {
  await page.addInitScript(recordCanvasText);
  await speedUpClock(page);
  // A common laptop at 125%.
  await page.setViewportSize({ width: 1093, height: 500 });
  await openRun(page, 'protocol swim\nnodes 12\nat 0s kill 3');
  await expect.poll(() => page.evaluate(nodesSaying, 'dead')).toEqual([1, 2, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
  await expect.poll(() => page.evaluate(fitFaults, 12)).toEqual([]);
});

test('in a low window, Consul’s servers can be told from its clients', async ({ page }) => {
  await page.addInitScript(recordCanvasText);
  await openRun(page, 'protocol consul\nnodes 8');
  const servers = async () => {
    const named = await Promise.all(['server', 'leader'].map((role) => page.evaluate(nodesSaying, role)));
    return named.flat().sort();
  };
  for (const [width, height] of [
    [960, 470],
    [1093, 500],
    [638, 551],
    [800, 470],
  ]) {
    await resize(page, { width, height });
    await expect.poll(servers, `${width}×${height}`).toEqual([1, 2, 3]);
    await expect.poll(() => page.evaluate(fitFaults, 8)).toEqual([]);
  }
});

test('in a small window, captions stay large, and larger text never shrinks one', async ({ page }) => {
  const step = stepOf('kill-node-3', 'question');
  const smallestWindows = [FITTING_WINDOWS[0], { width: 320, height: 256 }];
  const previous = new Map();
  for (const scale of [1, 1.1, 1.5]) {
    await page.setViewportSize({ width: 960, height: 470 });
    await page.goto(`index.html?lang=de&text=${scale}${step.hash}`);
    await finishStep(page, step.key);
    await expect.poll(() => captionSize(page)).toBeCloseTo(32 * scale);
    for (const size of smallestWindows) {
      await resize(page, size);
      await expect.poll(() => captionSize(page)).toBeGreaterThan(previous.get(size) ?? 18);
      previous.set(size, await captionSize(page));
    }
  }
});

test('in a window that scrolls, a button brings its result into view', async ({ page }) => {
  await openRun(page, SWIM);
  await resize(page, { width: 320, height: 256 });
  const kill = page.locator('#deck [data-action="kill"]');
  await kill.scrollIntoViewIfNeeded();
  await expect(page.locator('#sentence')).not.toBeInViewport();
  await kill.click();
  await expect(page.locator('#sentence')).toBeInViewport({ ratio: 0.95 });
  await expect(page.locator('#stage')).toBeInViewport();
});

test('in a short window, Present fits a lesson, and the wheel zooms the cluster', async ({ page }) => {
  const question = stepOf('kill-node-3', 'question');
  await page.setViewportSize({ width: 800, height: 400 });
  await page.goto(`index.html?present${question.hash}`);
  await finishStep(page, question.key);
  await expect(page.locator('body')).toHaveCSS('height', '400px');
  await openRun(page, 'nodes 500', '?present');
  await page.locator('#stage').hover();
  await page.mouse.wheel(0, -400);
  await expect(page.locator('#stage')).toContainClass('zoomed');
});
