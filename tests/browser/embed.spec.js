// The page within a teacher's own slides, made with the real reveal.js and Marp and opened from disk.
import { execFile } from 'node:child_process';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import words from '../../www/words/en.js';
import { block } from '../lessons/markdown.js';
import { dropFile, expect, expectAccessible, linkTo, openRun, press, status, test } from './fixtures.js';
import { settled } from './lesson.js';

const fromRoot = (path) => new URL(`../../${path}`, import.meta.url);
const PAGE = 'www/dist/gossip-workshop.html';
const LESSON = `# Week 3\n${block('gossip 4\nprotocol rumor\nnodes 6')}\n## One\n## Two\n## Three\n`;

/** Each writes `deck.html` from Markdown slides, and names the slide that is on screen. */
const TOOLS = {
  reveal: {
    current: '.slides > .present',
    build: (markdown, path) =>
      writeFile(
        path,
        `<!doctype html><link rel="stylesheet" href="${fromRoot('node_modules/reveal.js/dist/reveal.css')}">
        <div class="reveal"><div class="slides"><section data-markdown>
        <script type="text/template">\n${markdown}</script></section></div></div>
        <script src="${fromRoot('node_modules/reveal.js/dist/reveal.js')}"></script>
        <script src="${fromRoot('node_modules/reveal.js/dist/plugin/markdown.js')}"></script>
        <script>Reveal.initialize({ plugins: [RevealMarkdown], transition: 'none' })</script>`,
      ),
  },
  marp: {
    current: '.bespoke-marp-active',
    async build(markdown, path) {
      await writeFile(`${path}.md`, markdown);
      const cli = fileURLToPath(fromRoot('node_modules/@marp-team/marp-cli/marp-cli.js'));
      await promisify(execFile)(process.execPath, [cli, '--no-stdin', '--html', `${path}.md`, '-o', path]);
    },
  },
};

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

for (const [tool, { current, build }] of Object.entries(TOOLS)) {
  test(`a run and a lesson play in ${tool} slides, offline and by remote`, async ({ page, context }, info) => {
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
  await press(inside, words.share.saveRun);
  await expect(inside.getByRole('textbox', { name: /\.gossip$/ })).toHaveValue(/^nodes 9$/m);
});
