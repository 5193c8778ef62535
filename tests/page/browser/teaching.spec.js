// A teacher's own material: lessons, plans, handouts and exports. The format is tested in unit/lesson-files.test.js.
import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import words from '../../../www/words/en.js';
import { deck, MINIMAL } from '../lessons/markdown.js';
import { speedUpClock } from './clock.js';
import { download, saveAs } from './downloads.js';
import { dropFile, expect, expectAccessible, newProfile, openRun, press, selectTab, status, test } from './fixtures.js';
import { lessonOf, readAnswer, settled, stepOf } from './lesson.js';
import { patternOf } from './text.js';

const caption = (page) => page.locator('#sentence');
const strip = (page) => page.locator('.lesson');
const link = (page) => page.getByLabel('Link', { exact: true }).inputValue();

async function remote(page, key, step) {
  await page.keyboard.press(key);
  await settled(page, step);
}

const saved = async (page, button) => readFile(await (await download(page, button)).path());

const QUICK = MINIMAL.replace('until', 'duration 0.2s\nuntil');

test('a run becomes a lesson that plays by remote, offline, in a fresh profile @exhaustive', async ({
  page,
  browser,
}, info) => {
  await openRun(page, 'nodes 20\nat 0s inject 1', '', 'www/dist/gossip-workshop.html');
  await expect(status(page)).not.toContainText('round 0');
  await press(page, 'Kill');
  await expect(status(page)).toContainText(words.status.down(1));
  await press(page, 'Lessons');
  await press(page, words.myLessons.fromRun);
  await expect(page.getByRole('dialog', { name: words.myLessons.fromRun })).toBeVisible();
  await page.getByLabel('Title').fill('Week 3');
  await page.getByLabel(words.myLessons.step(3)).fill('One crash leaves {up} nodes.');
  await page.reload();
  await press(page, 'Lessons');
  await press(page, `${words.myLessons.edit}: Week 3`);
  expect(String(await saved(page, words.share.saveMarkdown))).toMatch(/## One crash.*\n\n```gossip\nkill \d+\n/);
  await press(page, 'Share…');
  const path = info.outputPath('week-3.html');
  await saveAs(page, words.share.savePage, path);

  await page.goto('about:blank');
  const student = await newProfile(browser, { offline: true });
  await speedUpClock(student);
  await student.goto(pathToFileURL(path).href);
  await settled(student, 'custom/1');
  await remote(student, 'PageDown', 'custom/2');
  await remote(student, 'PageDown', 'custom/3');
  await expect(caption(student)).toHaveText('One crash leaves 19 nodes.');
  await expect(status(student)).toContainText(words.status.down(1));
  await remote(student, 'PageUp', 'custom/2');
  await expect(caption(student)).toHaveText(words.myLessons.captions.inject[0].replace('#', 1));
  await expect(status(student)).toContainText(words.status.down(0));
});

test('a dropped lesson asks each question, shows HTML as text and links to its steps @disk-only', async ({ page }) => {
  await openRun(page, 'nodes 7');
  await dropFile(page, 'week.md', MINIMAL.replace('kill', 'kil'));
  await expect(page.getByRole('alert')).toContainText(/week.md: Line 12: .*“kill”/);
  await expect(status(page)).toContainText('of 7 ');
  await dropFile(page, 'week.md', `${QUICK}\n## Is <img src=x onerror=alert(1)> text?\n- [x] Yes\n- [ ] No\n`);
  await settled(page, 'custom/1');
  await page.getByText('More', { exact: true }).click();
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.locator('[data-action=speaker]').click()]);
  await expect(speaker.locator('body')).toContainText("A speaker's note.");
  await speaker.close();
  await remote(page, 'PageDown', 'custom/2');
  await page.keyboard.press('PageUp');
  await remote(page, 'PageDown', 'custom/3');
  await expect(page.locator('.answer b')).toHaveText('Five');
  await expect(page.locator('.answer .incorrect')).toContainText('All six');
  await readAnswer(page);
  await remote(page, 'PageDown', 'custom/4');
  await expect(page.getByRole('radio', { name: 'Yes' })).not.toBeChecked();
  await press(page, 'Share');
  const address = await link(page);
  await page.goto('about:blank');
  await page.goto(address);
  await expect(strip(page)).toContainText('Is <img src=x onerror=alert(1)> text?');
});

test('a deck shows its list beside the stage, and a faulty one lists all its mistakes', async ({ page }) => {
  await openRun(page, 'nodes 7');
  await dropFile(page, 'week.md', `${MINIMAL.replace('kill', 'kil')}\n## Why?\n\na) Luck (correct)\nb) Design\n`);
  await expect(page.getByRole('alert')).toContainText(/Line 12: .*Line 26: /s);
  await dropFile(page, 'week.md', deck('marp'));
  await settled(page, 'custom/1');
  const items = page.locator('.lesson-text').getByRole('listitem');
  await expect(items).toHaveCount(4);
  await expectAccessible(page);
  for (const [width, height] of [
    [1366, 768],
    [390, 844],
  ]) {
    await page.setViewportSize({ width, height });
    await expect(items.last()).toBeInViewport({ ratio: 1 });
    await expect(page.locator('#stage')).toBeVisible();
  }
});

test('a plan with an own lesson prints, travels as a link and leads the remote @exhaustive', async ({ page }) => {
  test.slow(); // Printing replays every lesson of the plan.
  const tombstones = lessonOf('tombstones');
  await openRun(page, 'nodes 7', '', 'www/dist/gossip-workshop.html');
  await dropFile(page, 'week.md', QUICK);
  await settled(page, 'custom/1');
  await press(page, 'Lessons');
  await press(page, words.plans.title);
  await press(page, words.plans.create);
  for (const name of [tombstones.words.name, 'A node misses an update']) {
    await page.getByLabel(words.plans.lesson).selectOption(name);
    await press(page, 'Add');
  }
  await press(page, `${words.plans.up}: A node misses an update`);
  await expectAccessible(page);
  await press(page, words.plans.print);
  const [key] = await Promise.all([page.waitForEvent('popup'), press(page, words.handout.key)]);
  const { asks } = stepOf('tombstones', 'question');
  const answer = `☒ ${'ABCDE'[asks.indexOf('all')]}. ${tombstones.words.options.all}`;
  await expect(key.locator('.correct')).toHaveText(['☒ B. Five', patternOf(answer)]);
  await expect(key.locator('body')).toContainText(patternOf(tombstones.words.why));
  await expect(key.locator('body')).toContainText(tombstones.words.nextAnswer);
  const [sheet] = await Promise.all([page.waitForEvent('popup'), press(page, 'Worksheet')]);
  await expect(sheet.getByRole('img')).toHaveCount(2);
  await expect(sheet.locator('body')).not.toContainText(/☒|speaker's note/);
  await expect(sheet.locator('body')).not.toContainText(patternOf(tombstones.words.why));
  await press(page, 'Share…');
  const address = await link(page);
  await page.evaluate(() => localStorage.clear());
  await page.goto('about:blank');
  await page.goto(`${address}&step=3`);
  await settled(page, 'custom/3');
  await readAnswer(page);
  await page.keyboard.press('PageDown');
  await strip(page).and(page.locator('[data-step="tombstones/1"]')).waitFor();
  await remote(page, 'PageUp', 'custom/3');
});

test('views export at slide size without being opened, and a time range as a video', async ({ page, context }) => {
  await openRun(page, 'nodes 20\nat 0s inject 1');
  await press(page, 'Share');
  await selectTab(page, words.share.tabs.figure);
  for (const [label, text] of [
    ['Sequence', '20 nodes'],
    ['Chart: Informed nodes', '100%'],
  ]) {
    await page.getByLabel(words.share.figure).selectOption(label);
    expect(String(await saved(page, words.share.svg))).toContain(text);
    const png = await saved(page, words.share.png);
    expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1920, 1080]);
  }
  await page.getByLabel(words.share.to).fill('0');
  await press(page, words.share.video);
  await expect(page.getByRole('dialog')).toContainText(words.share.badRange);
  await page.getByLabel(words.share.to).fill('1');
  const bytes = await saved(page, words.share.video);
  const player = await context.newPage();
  await player.setContent(`<video src="data:video/mp4;base64,${bytes.toString('base64')}"></video>`);
  await expect(player.locator('video')).toHaveJSProperty('videoHeight', 1080);
});
