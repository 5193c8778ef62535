// The page within a teacher's own slides, made with the real reveal.js and Marp and opened from disk.
import { copyFile, mkdir, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { slideSnippet } from '../../../www/tools/share/snippets.js';
import words from '../../../www/words/en.js';
import { block } from '../lessons/markdown.js';
import {
  dropFile,
  expect,
  expectAccessible,
  lenientTest,
  linkTo,
  openRun,
  press,
  selectTab,
  status,
  test,
} from './fixtures.js';
import { settled, stepOf } from './lesson.js';
import { variant } from './sampling.js';
import { lessonSnippet, playLongDeck, readFrame, SLIDE_TOOLS, writeDeck, writeLongDeck } from './slide-deck.js';

const PAGE = 'www/dist/gossip-workshop.html';
const LESSON = `# Week 3\n${block('gossip 4\nprotocol rumor\nnodes 6')}\n## One\n## Two\n## Three\n`;

/** For each tool, the key that opens its speaker view, and where that shows the current slide. */
const SPEAKER_VIEWS = {
  reveal: { key: 's', deckIn: (view) => view.locator('#current-slide iframe').contentFrame() },
  marp: { key: 'p', deckIn: (view) => view },
};

/** Marp's preview of the next slide throws on any message that is not a string, and goes on working. */
const MARP_PREVIEW_ERROR = /^t\.data\.split is not a function/;

const embedIn = (deck) => deck.locator('iframe[title="Gossip Workshop"]').contentFrame();

/** Returns a deck's page, and the errors that it and its frames throw from now on. */
async function openDeck(context, address) {
  const errors = [];
  context.on('weberror', (event) => {
    const { message } = event.error();
    if (!MARP_PREVIEW_ERROR.test(message)) errors.push(message);
  });
  const deck = await context.newPage();
  await deck.goto(address);
  return { deck, errors };
}

async function openSpeakerView(tool, deck) {
  const { key, deckIn } = SPEAKER_VIEWS[tool];
  const [view] = await Promise.all([deck.waitForEvent('popup'), deck.keyboard.press(key)]);
  return { view, copy: embedIn(deckIn(view)) };
}

async function snippet(page, tool) {
  await press(page, 'Share');
  await page.getByRole('radio', { name: 'Embed' }).check();
  await page.getByRole('radio', { name: words.share.targets[tool] }).check();
  return page.getByLabel(words.share.frame).inputValue();
}

/** Gives a run that wrongly plays the time to show it. */
const someFrames = (page) =>
  page.evaluate(async () => {
    for (let count = 0; count < 10; count += 1) await new Promise(requestAnimationFrame);
  });

for (const [tool, { current, build }] of Object.entries(SLIDE_TOOLS)) {
  const [marp, reveal] = [variant(tool === 'marp'), variant(tool === 'reveal')];

  test(`a run and a lesson play in ${tool} slides, offline and by remote`, reveal, async ({ page, context }, info) => {
    await openRun(page, 'nodes 7\nat 0s kill 2', '', PAGE);
    const run = await snippet(page, tool);
    const path = info.outputPath('deck.html');
    await mkdir(dirname(path), { recursive: true });
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Save gossip-workshop.html')]);
    await copyFile(await file.path(), info.outputPath(file.suggestedFilename()));
    if (tool === 'marp') await expectAccessible(page);
    await dropFile(page, 'week.md', LESSON);
    await settled(page, 'custom/1');
    await build(['First', `Run\n\n${run}`, `Lesson\n\n${await snippet(page, tool)}`, 'Last'].join('\n\n---\n\n'), path);
    await page.goto('about:blank');

    await context.setOffline(true);
    const host = await context.newPage();
    await host.goto(pathToFileURL(path).href);
    const [cluster, lesson] = [0, 1].map((index) => host.locator('iframe').nth(index).contentFrame());
    const state = cluster.locator('#status');
    const remote = async (key, slide, step) => {
      await host.keyboard.press(key);
      await expect(host.locator(current)).toContainText(slide);
      if (step) await expect(lesson.locator('.lesson')).toHaveAttribute('data-step', `custom/${step}`);
    };
    // The run as the page would keep it for a reload.
    const keptRun = () =>
      cluster.locator('#stage').evaluate(() => {
        dispatchEvent(new Event('pagehide'));
        return JSON.parse(sessionStorage['gossip-workshop.run.1'] ?? '{}');
      });
    await expect.poll(async () => (await keptRun()).setup?.nodes).toBe('7');
    await someFrames(host);
    expect((await keptRun()).at).toBe(0);

    await remote('PageDown', 'Run');
    await expect.poll(async () => (await keptRun()).at).toBeGreaterThan(0);
    await cluster.getByRole('button', { name: 'Kill', exact: true }).click();
    await expect(state).toContainText(words.status.down(2));
    await remote('PageDown', 'Lesson', 1);
    await expect.poll(async () => (await keptRun()).playing).toBe(false);
    await remote('ArrowRight', 'Lesson', 2);

    // A click on a node takes the lesson off its script and the keys away from the host.
    const node = await lesson.getByRole('button', { name: /^Node 1\b/ }).boundingBox();
    await host.mouse.click(node.x + node.width / 2, node.y + node.height / 2);
    await expect(lesson.locator('#status')).toContainText(words.status.down(1));
    await remote('PageDown', 'Lesson', 2);
    await expect(lesson.locator('#status')).toContainText(words.status.down(0));
    await remote('PageDown', 'Lesson', 3);
    await remote('PageDown', 'Last');
    await remote('PageUp', 'Lesson', 3);
    await remote('PageUp', 'Lesson', 2);
    await remote('PageUp', 'Lesson', 1);
    await remote('PageUp', 'Run');
  });

  test(`the cluster plays on slides 2, 9 and 20 in ${tool}, forward and back`, reveal, async ({ context }, info) => {
    const { deck, errors } = await openDeck(context, await writeLongDeck(tool, info.outputPath()));
    await playLongDeck(tool, {
      press: (key) => deck.keyboard.press(key),
      inDeck: (script, argument) => deck.evaluate(script, argument),
      inFrame: (index, script) => deck.locator('iframe').nth(index).contentFrame().locator('html').evaluate(script),
    });
    expect(errors).toEqual([]);
  });

  test(`the speaker view of ${tool} steps the projected lesson, and follows it`, marp, async ({ context }, info) => {
    const code = await lessonSnippet(tool, LESSON);
    const { deck, errors } = await openDeck(context, await writeDeck(tool, info.outputPath(), [code, 'Last']));
    const { view, copy } = await openSpeakerView(tool, deck);
    const expectStep = async (step) => {
      for (const frame of [embedIn(deck), copy]) await settled(frame, `custom/${step}`);
      await expect(copy.getByText(words.share.speakerCopy.steps)).toBeVisible();
    };
    await expectStep(1);
    for (const [window, key, step] of [
      [view, 'PageDown', 2],
      [deck, 'PageDown', 3],
      [view, 'ArrowLeft', 2],
      [view, 'ArrowRight', 3],
    ]) {
      await window.keyboard.press(key);
      await expectStep(step);
    }
    await view.keyboard.press('PageDown');
    await expect(deck.locator(current)).toContainText('Last');
    await expect(SPEAKER_VIEWS[tool].deckIn(view).locator(current)).toContainText('Last');
    expect(errors).toEqual([]);
  });

  test(`the ${tool} snippet of release 49310147 still works, on a late slide`, reveal, async ({ context }, info) => {
    const code = await readFile(new URL(`../../fixtures/released/4931014/embed-${tool}.html`, import.meta.url), 'utf8');
    const address = await writeDeck(tool, info.outputPath(), [...Array(5), code]);
    const { deck, errors } = await openDeck(context, address);
    const lesson = embedIn(deck);
    await expect(lesson.locator('#stage canvas').first()).toBeAttached();
    await deck.keyboard.press('End');
    await settled(lesson, 'four-nodes/1');
    await deck.keyboard.press('PageDown');
    await expect(lesson.locator('.lesson')).toHaveAttribute('data-step', 'four-nodes/2');
    await expect.poll(() => lesson.locator('html').evaluate(readFrame)).toMatchObject({ isDrawn: true });
    // Its script cannot see the keys of the speaker view in reveal.js.
    const { copy } = await openSpeakerView(tool, deck);
    await expect(copy.getByText(words.share.speakerCopy[tool === 'reveal' ? 'skips' : 'steps'])).toBeVisible();
    await expect(copy.locator('.lesson')).toHaveAttribute('data-step', 'four-nodes/2');
    expect(errors).toEqual([]);
  });

  test(`the ${tool} snippet of release b8884bba still steps through its lesson`, reveal, async ({ context }, info) => {
    const code = await readFile(new URL(`../../fixtures/released/b8884bb/embed-${tool}.html`, import.meta.url), 'utf8');
    const { deck, errors } = await openDeck(context, await writeDeck(tool, info.outputPath(), [code]));
    await settled(embedIn(deck), 'four-nodes/1');
    await deck.keyboard.press('PageDown');
    await expect(embedIn(deck).locator('.lesson')).toHaveAttribute('data-step', 'four-nodes/2');
    expect(errors).toEqual([]);
  });
}

for (const [id, key, slide] of [
  ['kill-node-3', 'PageUp', 'First'],
  ['split-and-heal', 'PageDown', 'Last'],
]) {
  test(`after “Your turn” in ${id}, ${key} leaves the slide`, async ({ context }, info) => {
    const last = stepOf(id, 'last');
    const code = slideSnippet('reveal', `gossip-workshop.html?embed&lang=en${last.hash}`);
    const address = await writeDeck('reveal', info.outputPath(), ['First', code, 'Last']);
    const { deck, errors } = await openDeck(context, `${address}#/1`);
    const lesson = embedIn(deck);
    await settled(lesson, last.key);
    await press(lesson, words.lesson.playOn);
    await expect(lesson.locator('#sentence')).toContainText(words.lesson.playOn);
    await deck.keyboard.press(key);
    await expect(deck.locator(SLIDE_TOOLS.reveal.current)).toContainText(slide);
    expect(errors).toEqual([]);
  });
}

test('on a course site, a click gives the frame the keys, and a blocked download can be copied', async ({
  page,
  baseURL,
}) => {
  const frame = (address) =>
    `<iframe src="${baseURL}${address}" sandbox="allow-scripts" width="1200" height="680"></iframe>`;
  await page.goto('www/dist/built.js');
  await page.setContent(`${frame(`${PAGE}?embed&lesson=four-nodes`)}<div style="height: 300vh"></div>`);
  const inside = page.locator('iframe').contentFrame();
  await inside.locator('#sentence').click();
  const step = await inside.locator('.lesson[aria-busy=false]').getAttribute('data-step');
  await page.keyboard.press('PageDown');
  await expect(inside.locator('.lesson')).not.toHaveAttribute('data-step', step);
  expect(await page.evaluate(() => scrollY)).toBe(0);

  await page.setContent(frame(linkTo('gossip 4\nnodes 9\n', '', PAGE)));
  await expect(status(inside)).toContainText('of 9 ');
  await press(inside, 'Share');
  await selectTab(inside, words.share.tabs.data);
  await press(inside, words.share.saveRun);
  await expect(inside.getByRole('textbox', { name: /\.gossip$/ })).toHaveValue(/^nodes 9$/m);
});

test('on a course site, a run plays from its start, or else opens paused and can be replayed @exhaustive', async ({
  page,
}) => {
  await openRun(page, 'nodes 7\nat 1s kill 2');
  await expect(status(page)).toContainText(words.status.down(1));
  const fromStart = await snippet(page, 'site');
  await page.getByLabel(words.share.fromStart).uncheck();
  const paused = await page.getByLabel(words.share.frame).inputValue();
  const inside = embedIn(page);
  await page.goto('www/dist/built.js');
  // Out of view, the run waits where it opened.
  await page.setContent(`<div style="height: 110vh"></div>${fromStart}`);
  await expect(status(inside)).toContainText(words.status.down(0));
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await expect(status(inside)).toContainText(words.status.down(1));
  await expect(inside.locator('[data-action=play]')).toHaveAccessibleName('Pause');

  await page.setContent(paused);
  await expect(status(inside)).toContainText(words.status.down(1));
  await expect(inside.locator('[data-action=play]')).toHaveAccessibleName('Play');
  await press(inside, words.actions.replay[0]);
  await expect(inside.locator('[data-action=play]')).toHaveAccessibleName('Pause');
});

test('the page starts in a frame without a size, survives tiny ones, and then draws', async ({ page, baseURL }) => {
  const address = linkTo('gossip 4\nprotocol rumor\nnodes 9\nat 0s inject 1\n', '', PAGE);
  await page.goto('www/dist/built.js');
  await page.setContent(`<iframe src="${baseURL}${address}" width="0" height="0" style="border: 0"></iframe>`);
  const frame = page.locator('iframe');
  const inside = frame.contentFrame().locator('html');
  await expect(inside.locator('#stage canvas').first()).toBeAttached();
  for (const size of ['1 1', '900 3', '3 600', '60 130', '130 130', '900 600']) {
    await frame.evaluate((element, [width, height]) => Object.assign(element, { width, height }), size.split(' '));
    await inside.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  }
  await expect.poll(() => inside.evaluate(readFrame)).toMatchObject({ isDrawn: true });
});

for (const [forbidden, policy, notice] of [
  ['the worker', "script-src 'self' 'unsafe-inline' 'unsafe-eval'", '[role=alert]'],
  ['WebAssembly', "script-src 'self' 'unsafe-inline' blob:", '[role=alert]'],
  ['inline scripts', "default-src 'self'", '#slow-start'],
]) {
  lenientTest(`a site whose policy forbids ${forbidden} is named as the cause`, async ({ page }) => {
    await page.route(`**/${PAGE}`, async (route) =>
      route.fulfill({
        response: await route.fetch(),
        headers: { 'content-type': 'text/html', 'content-security-policy': policy },
      }),
    );
    await page.goto(PAGE);
    const advice = page.locator(notice, { hasText: /content security policy.*download the file/i });
    await expect(advice).toBeVisible();
  });
}
