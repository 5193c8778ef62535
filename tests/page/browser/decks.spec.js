// Slide decks as lessons: images, warnings and layout. The format is tested in unit/lesson-decks.test.js.
import { mkdir, readFile, truncate, writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import words from '../../../www/words/en.js';
import { block } from '../lessons/markdown.js';
import { saveAs } from './downloads.js';
import { dropFile, expect, expectAccessible, newProfile, openRun, press, test } from './fixtures.js';
import { settled } from './lesson.js';

const read = (path) => readFile(new URL(`../../fixtures/${path}`, import.meta.url), 'utf8');
const lesson = (body) => `# Rumors\n${block('gossip 4\nprotocol rumor\nnodes 6')}\n${body}\n`;
const slide = (page) => page.locator('.lesson-text');
const warnings = (page) => page.locator('.lesson-warnings');
const TREE = `<svg xmlns="http://www.w3.org/2000/svg" width="40" height="30" onload="fetch('https://example.org')">
  <circle cx="20" cy="15" r="9"/></svg>`;
const PICTURED = lesson('## Calls\n![A tree](img/tree.svg) ![Remote](https://example.org/a.png)');

const expectTree = (page) => expect(page.getByRole('img', { name: 'A tree' })).toHaveJSProperty('naturalWidth', 40);

async function pick(page, button, files) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, button)]);
  await chooser.setFiles(files);
}

test('images come from a folder, and stay in the browser, in Markdown and in HTML', async ({ page, browser }, info) => {
  await mkdir(info.outputPath('talk/img'), { recursive: true });
  await writeFile(info.outputPath('talk/README.md'), '# About');
  await writeFile(info.outputPath('talk/week.md'), PICTURED);
  await writeFile(info.outputPath('talk/img/tree.svg'), TREE);
  await openRun(page, 'nodes 7', '', 'www/dist/gossip-workshop.html');
  await press(page, 'Lessons');
  await pick(page, words.myLessons.openFolder, info.outputPath('talk'));
  await expectTree(page);
  await expect(slide(page).locator('.missing-image')).toHaveText('Remote');
  await expect(page.locator('#stage')).toBeHidden();
  await expect(warnings(page)).toContainText(words.lessonWarnings.remoteImage);
  await page.reload();
  await expectTree(page);

  await press(page, 'Share');
  await expect(page.getByRole('dialog')).toContainText(words.share.noImages);
  const markdown = await readFile(await saveAs(page, words.share.saveMarkdown, info.outputPath('saved.md')), 'utf8');
  const html = await saveAs(page, words.share.savePage, info.outputPath('saved.html'));
  for (const open of [
    (student) => student.goto(pathToFileURL(html).href),
    async (student) => {
      await student.goto(new URL('../../../www/dist/gossip-workshop.html', import.meta.url).href);
      await student.getByRole('button', { name: 'Lessons' }).waitFor();
      await dropFile(student, 'saved.md', markdown);
    },
  ]) {
    const student = await newProfile(browser, { offline: true });
    await open(student);
    await expectTree(student);
    await student.close();
  }
});

test('images can be added later; too many bytes are refused, and denied storage is reported', async ({
  page,
}, info) => {
  await page.addInitScript(() => Object.defineProperty(window, 'indexedDB', { value: undefined }));
  await openRun(page, 'nodes 7');
  await dropFile(page, 'week.md', PICTURED);
  const large = info.outputPath('tree.svg');
  await writeFile(large, TREE);
  await truncate(large, 21_000_000);
  await pick(page, words.lessonWarnings.addImages, large);
  await expect(page.locator('#notice')).toContainText(/21(\.0)?\sMB.*20(\.0)?\sMB/);
  await dropFile(page, 'tree.svg', TREE);
  await expectTree(page);
  await expect(warnings(page)).toContainText(words.myLessons.imagesUnsaved);
});

test('the author is told of quotations and can show them; the class sees no warning', async ({ page }) => {
  const markdown = lesson('## Definition\n> A rumor is an update.');
  await openRun(page, 'nodes 7');
  await dropFile(page, 'week.md', markdown);
  await expect(warnings(page)).toContainText(words.lessonErrors.at(8, words.lessonWarnings.quote));
  await press(page, words.lessonWarnings.showQuotes);
  await expect(slide(page)).toHaveText('A rumor is an update.');
  await page.keyboard.press('p');
  await dropFile(page, 'other.md', markdown.replace('Definition', 'Other'));
  await expect(page.locator('#sentence')).toHaveText('Other');
  await expect(warnings(page)).toBeHidden();
});

test('code, tables, links and right-to-left text fit a projector and a phone', async ({ page }) => {
  const code = Array.from({ length: 12 }, (_, line) => `send(peer_${line}, "<b>")`).join('\n');
  const table = '| Style | Strong when |\n| - | - |\n| Push | **few** know |';
  const body = `## Code\n\`\`\`py\n${code}\n\`\`\`\n## Table\n${table}\n\n[Paper](https://example.org/a)`;
  await openRun(page, 'nodes 7');
  await dropFile(page, 'week.md', lesson(`${body}\n## TCP הוא פרוטוקול\n- push הוא סגנון אחד`));
  await settled(page, 'custom/1');
  await expect(slide(page).locator('pre')).toHaveText(code);
  for (const [width, height] of [
    [390, 844],
    [1366, 768],
  ]) {
    await page.setViewportSize({ width, height });
    await expect(slide(page).locator('pre')).toBeInViewport({ ratio: 1 });
  }
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('cell', { name: 'few know' }).locator('strong')).toHaveText('few');
  await expect(page.getByRole('link', { name: 'Paper' })).toHaveAttribute('href', 'https://example.org/a');
  await expectAccessible(page);
  await page.keyboard.press('PageDown');
  await expect(slide(page).getByRole('listitem')).toHaveCSS('direction', 'rtl');
  await expect(page.locator('#sentence')).toHaveCSS('direction', 'rtl');
});

test('a long line of code or a linked image does not shrink the text, and subheadings keep their levels', async ({
  page,
}) => {
  const sizeOf = (selector) =>
    slide(page)
      .locator(selector)
      .first()
      .evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
  const overflow = () => slide(page).evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
  await page.setViewportSize({ width: 1366, height: 768 });
  await openRun(page, 'nodes 7');
  await dropFile(page, 'code.md', await read('lessons/cases/long-code-line.md'));
  await expect(slide(page).locator('pre')).toBeInViewport({ ratio: 1 });
  expect(await sizeOf('p')).toBeGreaterThanOrEqual(24);
  expect(
    await slide(page)
      .locator('pre')
      .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth),
  ).toBe(0);

  const image = `data:image/svg+xml;base64,${btoa(await read('lessons/cases/linked-image.svg'))}`;
  const linked = (await read('lessons/cases/linked-image.md')).replace('linked-image.svg', image);
  await dropFile(page, 'plain.md', linked.replace(/\[(!.*)\]\(https.*/, '$1'));
  await expect(slide(page).locator('img')).toHaveJSProperty('naturalWidth', 900);
  const plainSize = await sizeOf('.list-item');
  await dropFile(page, 'linked.md', linked);
  await expect(slide(page).locator('a img')).toHaveJSProperty('naturalWidth', 900);
  expect([await sizeOf('.list-item'), await overflow()]).toEqual([plainSize, 0]);

  await dropFile(page, 'outline.md', await read('lessons/cases/flat-subheadings.md'));
  await expect(slide(page)).toHaveText('Agenda');
  await page.keyboard.press('PageDown');
  await expect(slide(page).locator('h2')).toHaveText(['Detection', 'Spreading']);
  await expect(slide(page).locator('h3')).toHaveText(['Direct probes', 'Indirect probes', 'Piggybacking']);
  expect(await sizeOf('h2')).toBeGreaterThan(await sizeOf('h3'));
});

test('an image that is pasted into the editor and cannot be stored is reported, also after a reload', async ({
  page,
}) => {
  await page.addInitScript(() => Object.defineProperty(window, 'indexedDB', { value: undefined }));
  await openRun(page, 'nodes 7');
  await dropFile(page, 'week.md', PICTURED);
  await warnings(page).getByRole('button', { name: words.myLessons.editor }).click();
  const editor = page.getByRole('dialog');
  const source = editor.getByRole('textbox', { name: 'Markdown' });
  if (!(await source.isVisible())) await editor.getByRole('button', { name: 'Edit Markdown' }).click();
  await source.fill(lesson(`## Calls\n![A tree](data:image/svg+xml;base64,${btoa(TREE)})`));
  await expect(editor).toContainText(words.myLessons.imagesUnsaved);
  await page.reload();
  await press(page, 'Lessons');
  await press(page, `${words.myLessons.edit}: Rumors`);
  await expect(editor).toContainText(words.lessonWarnings.missingImage);
});

test('the speaker’s view keeps a note’s layout, only moves forward on Next, and explains full screen', async ({
  page,
}) => {
  await openRun(page, 'nodes 7');
  await dropFile(page, 'week.md', `${await read('lessons/cases/note-layout.md')}\n## Who?\n- [x] All\n- [ ] None\n`);
  await settled(page, 'custom/1');
  await page.getByText('More', { exact: true }).click();
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.locator('[data-action=speaker]').click()]);
  const list = speaker.getByText('1. Ask for a guess');
  await expect(list).toHaveJSProperty('innerText', '1. Ask for a guess\n2. Play two rounds');
  await press(speaker, words.lesson.next);
  await settled(page, 'custom/2');
  for (let presses = 0; presses < 3; presses += 1) await speaker.keyboard.press('PageUp');
  await expect(speaker.locator('body')).toContainText(words.speaker.goBack);
  await press(speaker, words.lesson.next);
  await press(speaker, words.lesson.next);
  await settled(page, 'custom/3');

  // As in a browser that has seen no gesture in this window.
  await page.evaluate(() => {
    const root = document.documentElement;
    root.requestFullscreen = () => {
      delete root.requestFullscreen;
      return Promise.reject(new TypeError());
    };
  });
  await speaker.keyboard.press('F5');
  await expect(speaker.getByRole('status')).toHaveText(words.myLessons.fullScreen);
  await page.locator('#sentence').click();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
});

test('the lesson of release 210a2ea opens from its link and from storage', async ({ page }) => {
  const stored = JSON.parse(await read('released/210a2ea/localStorage.json'));
  await page.addInitScript((items) => Object.assign(localStorage, items), stored);
  await page.goto(`index.html${JSON.parse(await read('released/210a2ea/links.json')).lesson_step_2}`);
  await expect(page.locator('#sentence')).toHaveText('8 of 8 know after 20 messages.');
  await expect(page.getByRole('slider')).toBeVisible();
  await expect(page.locator('body')).not.toContainText('private note');
  await press(page, 'Lessons');
  await press(page, 'Loss and fanout');
  await expect(slide(page)).toContainText('A quarter of the messages are lost');
});

test('a dropped folder opens its lesson with its images @disk', async ({ page, context }, info) => {
  await mkdir(info.outputPath('talk/img'), { recursive: true });
  await writeFile(info.outputPath('talk/week.md'), PICTURED);
  await writeFile(info.outputPath('talk/img/tree.svg'), TREE);
  await openRun(page, 'nodes 7');
  const devtools = await context.newCDPSession(page);
  const data = { items: [], files: [info.outputPath('talk')], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop']) {
    await devtools.send('Input.dispatchDragEvent', { type, x: 200, y: 200, data });
  }
  await expectTree(page);
});

test.describe('a lesson file with a note', () => {
  const NOTED = lesson('## Zoë calls\n\nNote: SECRET answer');
  const utf16 = (text) => Buffer.from(text, 'utf16le');

  async function openBytes(page, buffer) {
    await openRun(page, 'nodes 7');
    await press(page, 'Lessons');
    await pick(page, words.myLessons.openFile, { name: 'week.md', mimeType: 'text/markdown', buffer });
  }

  for (const [encoding, bytes] of Object.entries({
    'UTF-8 with a byte order mark': Buffer.from(`\ufeff${NOTED}`),
    'UTF-16LE with a byte order mark': utf16(`\ufeff${NOTED}`),
    'UTF-16BE with a byte order mark': utf16(`\ufeff${NOTED}`).swap16(),
  })) {
    test(`opens as ${encoding}, without the note`, async ({ page }) => {
      await openBytes(page, bytes);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Zoë calls');
      await expect(page.locator('body')).not.toContainText('SECRET');
    });
  }

  // Without the “ë”, only its NULs tell UTF-16 from UTF-8.
  const ascii = NOTED.replace('ë', 'e');
  for (const [encoding, bytes] of Object.entries({
    'UTF-16LE without a byte order mark': utf16(ascii),
    'UTF-16BE without a byte order mark': utf16(ascii).swap16(),
    'UTF-16 that was appended to UTF-8': Buffer.concat([Buffer.from(ascii), utf16(ascii)]),
    'Latin-1': Buffer.from(NOTED, 'latin1'),
    gzip: gzipSync(NOTED),
  })) {
    test(`is refused as ${encoding}`, async ({ page }) => {
      await openBytes(page, bytes);
      await expect(page.getByRole('alert')).toContainText(words.notice.encoding);
      await expect(page.locator('#title')).toContainText('7 nodes');
    });
  }
});
