// Nothing overlaps, nothing is cut off, and the stage keeps its room: whatever is open, at any text size, in any window.
import words from '../../../www/words/en.js';
import { expect, linkTo, press, status, test } from './fixtures.js';
import { projectorFaults } from './projector-faults.js';
import { variant } from './sampling.js';
import { textFaults } from './text-boxes.js';
import { raiseSetting, showResults } from './what-if.js';

const SIZES = [[1024, 768], [1366, 768], [1920, 1080]];

/** Regions that lie in one another's way, and texts that do not fit where they stand. */
const faults = () => {
  const seen = (/** @type {string} */ name) => {
    const element = /** @type {HTMLElement} */ (document.getElementById(name));
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return element.checkVisibility() && right > left && bottom > top ? [{ name, left, top, right, bottom }] : [];
  };
  // What if's controls join the page when they first open.
  const controls = document.getElementById('what-if') ? ['what-if'] : [];
  const boxes = ['sentence', 'stage', 'side', 'foot', 'deck', ...controls, 'what-if-panel'].flatMap(seen);
  const found = [];
  for (const a of boxes) {
    if (a.left < -1 || a.top < -1 || a.right > innerWidth + 1 || a.bottom > innerHeight + 1) found.push(`${a.name} leaves the window`);
    for (const b of boxes) {
      if (a.name < b.name && a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1) found.push(`${a.name} lies over ${b.name}`);
    }
  }
  for (const one of document.querySelectorAll('#top .button, #deck .button, #sentence')) {
    const { left, right } = one.getBoundingClientRect();
    if (one.checkVisibility() && right > left && (left < 0 || right > innerWidth)) found.push(`“${one.textContent}” leaves the window`);
    if (one.checkVisibility() && (one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 1)) found.push(`“${one.textContent}” is cut off`);
  }
  const stage = /** @type {HTMLElement} */ (document.getElementById('stage')).getBoundingClientRect();
  // The workbench has its settings and the event list beside the stage, and What if a panel.
  const share = [...document.querySelectorAll('.view-tabs, #what-if-panel')].some((one) => one.checkVisibility()) ? 0.48 : 0.6;
  if (stage.width < share * innerWidth) found.push(`the stage has ${Math.round((100 * stage.width) / innerWidth)}% of the width`);
  return found;
};

for (const text of [1, 1.5]) {
  test(`text size ${text}: workbench open or closed, presenting or not, in three windows`, variant(text === 1.5), async ({ page }) => {
    // A window in full screen cannot be resized.
    await page.addInitScript(() => Object.defineProperty(document, 'fullscreenEnabled', { value: false }));
    await page.goto(`index.html?text=${text}`);
    await expect(status(page)).toContainText('round');
    for (const presents of [false, true]) {
      for (const opens of [false, true]) {
        await expect(page.locator('html[data-presenter]')).toHaveCount(Number(presents));
        await expect(page.locator(presents ? '#what-if' : '.view-tabs')).toBeVisible({ visible: opens });
        for (const [width, height] of SIZES) {
          await page.setViewportSize({ width, height });
          await expect.poll(() => page.evaluate(faults), `${width}×${height}, workbench ${opens}, presenter ${presents}`).toEqual([]);
        }
        await page.keyboard.press(presents ? ',' : 's');
      }
      await page.keyboard.press('p');
    }
  });
}

test('who writes a node has room for it, though the workbench was left open', async ({ page }) => {
  await page.goto('index.html');
  await expect(status(page)).toContainText('round');
  await page.keyboard.press('s');
  await page.keyboard.press('h');
  const editor = page.getByRole('textbox', { name: words.program.editor });
  await expect(editor).toBeVisible();
  const { x, height } = await editor.boundingBox();
  expect(height).toBeGreaterThan(200);
  expect((await page.locator('#stage').boundingBox()).x).toBeGreaterThan(x + 300);
});

test('on a phone and a tablet stage, sentence and button come first, and no lesson lies under anything else', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('index.html?lang=es'); // whose words are the longest
  await expect(status(page)).toContainText('ronda');
  await expect.poll(() => page.evaluate(faults)).toEqual([]);
  await page.goto('index.html');
  await expect(status(page)).toContainText('round');
  for (const [width, height] of [[390, 844], [820, 1180]]) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => page.evaluate(faults)).toEqual([]);
    await expect(page.getByRole('button', { name: 'Inject', exact: true })).toBeInViewport({ ratio: 1 });
  }

  await page.setViewportSize({ width: 390, height: 844 });
  await press(page, 'Lessons');
  await expect(page.getByRole('dialog', { name: 'Lessons' })).toBeVisible();
  const covered = await page.getByRole('dialog', { name: 'Lessons' }).getByRole('button').evaluateAll((buttons) => buttons.filter((button) => {
    button.scrollIntoView({ block: 'center' });
    const { left, top, width, height } = button.getBoundingClientRect();
    return !button.contains(document.elementFromPoint(left + width / 2, top + height / 2));
  }).map(({ textContent }) => textContent));
  expect(covered).toEqual([]);
});

for (const [lang, lessons] of [['en', 'Lessons'], ['de', 'Lektionen'], ['es', 'Lecciones']]) {
  test(`a projector shows all lessons at once, in ${lang}`, variant(lang === 'de'), async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.goto(`index.html?lang=${lang}`);
    await press(page, lessons);
    await expect.poll(() => page.getByRole('dialog', { name: lessons }).locator('.dialog-body').evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
  });
}

test('the last button of the deck is as large as its neighbors, playing or paused', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('index.html?nodes=50');
  const size = (name) => page.locator('#deck').getByRole('button', { name, exact: true }).evaluate((one) => getComputedStyle(one).fontSize);
  for (const name of ['Pause', 'Play']) {
    await expect(page.locator('#deck').getByRole('button', { name, exact: true })).toBeVisible();
    expect(await size(words.actions.newRun[0])).toBe(await size('Kill'));
    await page.keyboard.press(' ');
  }
});

test('long words in large letters leave all buttons in the window', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto(linkTo('gossip 2\nprotocol rumor\nnodes 50\nseed 1\n', '?lang=de&text=1.5'));
  await expect(page.getByRole('button', { name: 'Anti-Entropie', exact: true })).toBeVisible();
  await expect.poll(() => page.evaluate(faults)).toEqual([]);
});

const PROJECTOR_RUNS = {
  'a spread among 1,000 nodes': 'nodes 1000\nset stop never\nat 0s inject 1 pizza',
  'a failure in SWIM': 'protocol swim\nnodes 12\nset loss 10%\nat 0s inject 1 pizza\nat 2s kill 3',
};

/** Opens a run, paused at a moment when it has its results. */
async function openAtResult(page, lines, query = '') {
  await page.goto(linkTo(`gossip 7\nseed 1\n${lines}\n# stands at 30000000 us, digest 0123456789abcdef\n`, query));
  // The digest is made up, and a notice says so.
  await page.locator('#notice').getByRole('button').last().click();
  await expect(page.locator('.story [data-current] [data-tone=good], .below-count > .unseen p')).toBeAttached();
}

for (const [name, run] of Object.entries(PROJECTOR_RUNS)) {
  for (const lang of ['en', 'de', 'es']) {
    const isInSample = lang === (name.includes('SWIM') ? 'de' : 'en');
    test(`a projector shows whole words, large and clear of the edges: ${name}, in ${lang}`, variant(isInSample), async ({ page }) => {
      await page.addInitScript(() => Object.defineProperty(document, 'fullscreenEnabled', { value: false }));
      await openAtResult(page, run, `?lang=${lang}`);
      const overlapsIn = (region) => page.locator(region).evaluate(textFaults);
      const allFaults = async () => (await Promise.all([page.evaluate(projectorFaults), ...['#over', '#foot'].map(overlapsIn)])).flat();
      const views = [
        ['free play', [], '.below-count'],
        ['the workbench', ['s'], '.view-tabs'],
        ['Present', ['s', 'p'], 'html[data-presenter] .below-count'],
        ['What if', [','], '#what-if .setting-list'],
      ];
      const expectNoFaults = async (view) => {
        for (const [width, height] of SIZES.slice(0, 2)) {
          await page.setViewportSize({ width, height });
          await expect.poll(allFaults, `${view} at ${width}×${height}`).toEqual([]);
        }
      };
      for (const [view, keys, landmark] of views) {
        for (const key of keys) await page.keyboard.press(key);
        await expect(page.locator(landmark).first()).toBeVisible();
        await expectNoFaults(view);
      }
      await raiseSetting(page, 'loss');
      await showResults(page);
      await expectNoFaults('What if’s answer');
    });
  }
}

test('at the end of a spread, the story does not repeat the count until the next action', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openAtResult(page, PROJECTOR_RUNS['a spread among 1,000 nodes']);
  const shownText = () =>
    page.locator('.stage-events .story').evaluate((story) => {
      const copy = story.cloneNode(true);
      for (const unseen of copy.querySelectorAll('.unseen')) unseen.remove();
      return copy.textContent;
    });
  await expect(page.locator('.round-bars b').last()).toHaveText('1,000');
  await expect(page.locator('.stage-events .story')).toHaveCount(0);
  await expect(page.locator('.stage-events .unseen p')).toHaveText(/^Injected pizza at node 1: all 1,000 have pizza in /);
  await expect(page.locator('.stage-events .note')).toHaveText(/^[\d,]+ messages until all knew$/);
  await press(page, 'Inject');
  await expect.poll(shownText).toMatch(/all 1,000 in [\d.]+\ss/);
});

test('a small, low window has room for the shards of Redis', async ({ page }) => {
  await page.setViewportSize({ width: 620, height: 450 });
  await openAtResult(page, 'protocol redis\nnodes 6\nat 1s kill 2');
  const centerOf = async (node) => {
    const { x, width } = await page.locator(`[data-node="${node}"]`).boundingBox();
    return x + width / 2;
  };
  // Each shard is a column, with its master above its replica.
  for (const master of [1, 2, 3]) {
    await expect.poll(async () => Math.abs((await centerOf(master)) - (await centerOf(master + 3)))).toBeLessThan(1);
  }
});
