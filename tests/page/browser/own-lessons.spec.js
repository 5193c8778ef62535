// A teacher's material is neither lost nor leaked: notes, edits, two tabs, a full storage, handouts and the speaker's view.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { unpack } from '../../../www/session/link.js';
import words from '../../../www/words/en.js';
import { readReleased } from '../released.js';
import { saveAs } from './downloads.js';
import { dropFile, expect, newProfile, openRun, press, test } from './fixtures.js';
import { finishStep, settled, stepOf } from './lesson.js';

const fixture = (name) => readFileSync(new URL(`../../fixtures/lessons/cases/${name}`, import.meta.url), 'utf8');
const NOTES = fixture('notes.md');
const WEEK = fixture('week3.md').replace('until', 'duration 0.2s\nuntil');
const BUILT = 'www/dist/gossip-workshop.html';
const planIn = (address) => unpack(new URL(address).hash, 'plan', 3);

async function dropLesson(page, name, text) {
  await dropFile(page, name, text);
  await finishStep(page, 'custom/1');
}

async function popupOf(page, act) {
  const [popup] = await Promise.all([page.waitForEvent('popup'), act()]);
  return popup;
}

async function speakerView(page) {
  await page.getByText(words.top.more, { exact: true }).click();
  return popupOf(page, () => page.locator('[data-action=speaker]').click());
}

async function expectNotes(page, areShown) {
  await finishStep(page, 'custom/1');
  const speaker = await speakerView(page);
  await expect(speaker.locator('body')).toContainText('Node 1 gets an update.');
  const text = await speaker.locator('body').textContent();
  expect([text.includes('PRIVATE'), text.includes(words.myLessons.noNotes)]).toEqual([areShown, !areShown]);
  await speaker.close();
}

async function editMarkdown(page, title) {
  await press(page, 'Lessons');
  await press(page, `${words.myLessons.edit}: ${title}`);
  await press(page, words.myLessons.editSource);
  return page.getByLabel('Markdown', { exact: true });
}

async function handout(page, kind) {
  await press(page, 'Lessons');
  await press(page, words.plans.title);
  await press(page, words.plans.print);
  return popupOf(page, () => press(page, words.handout[kind]));
}

test('students get no notes, and the teacher keeps hers in any tab and in her copy', async ({
  page,
  browser,
}, info) => {
  await openRun(page, 'nodes 7', '', BUILT);
  await dropLesson(page, 'notes.md', NOTES);
  expect(await planIn(page.url())).not.toContain('PRIVATE');
  const bookmarked = await page.context().newPage();
  await bookmarked.goto(page.url());
  await expectNotes(bookmarked, true);
  await bookmarked.close();
  await press(page, 'Share');
  await expect(page.getByRole('dialog')).toContainText(words.share.noNotes);
  const link = await page.getByLabel('Link', { exact: true }).inputValue();
  await page.getByLabel(words.share.shown.embed).check();
  const [embedded] = /http[^"]+/.exec(await page.getByLabel(words.share.frame).inputValue());
  for (const address of [link, embedded]) expect(await planIn(address)).not.toContain('PRIVATE');
  const theirs = await saveAs(page, words.share.savePage, info.outputPath('theirs.html'));
  const hers = await saveAs(page, words.share.saveOwn, info.outputPath('hers.html'));

  const lectern = pathToFileURL(hers).href;
  for (const address of [link, pathToFileURL(theirs).href, lectern, lectern + new URL(link).hash]) {
    const other = await newProfile(browser);
    await other.goto(address);
    await expectNotes(other, address.startsWith(lectern));
    expect(await planIn(other.url())).not.toContain('PRIVATE');
    await other.context().close();
  }
});

test('an old link keeps its notes across a reload, but not in the address bar', async ({ page }) => {
  // This release put a lesson's notes in its link. Both are in the first step.
  const link = JSON.parse(readReleased('210a2ea/links.json')).lesson_step_2;
  const notes = ['A private note: ask for a guess first.', 'Another private note.'];
  await page.goto(`index.html${link.replace('step=2', 'step=1')}`);
  await finishStep(page, 'custom/1');
  const inAddress = await planIn(page.url());
  expect(inAddress).toContain('Loss and fanout');
  expect(inAddress).not.toContain('private note');
  await page.reload();
  await finishStep(page, 'custom/1');
  const speaker = await speakerView(page);
  for (const note of notes) await expect(speaker.locator('body')).toContainText(note);
});

test('an edit reaches the player, a reload, Share and the handouts', async ({ page }) => {
  await openRun(page, 'nodes 7');
  await dropLesson(page, 'week3.md', WEEK);
  const source = await editMarkdown(page, 'Week 3: Stale after a crash');
  await source.fill(WEEK.replace('in {rounds} rounds', 'by now').replace('Only if node 1 is alive', 'Perhaps'));
  await press(page.getByRole('dialog'), words.notice.close);
  await expect(page.locator('#sentence')).toContainText('by now');
  await page.reload();
  await expect(page.locator('#sentence')).toContainText('by now');
  await press(page, 'Share');
  expect(await planIn(await page.getByLabel('Link', { exact: true }).inputValue())).toContain('Perhaps');
  await press(page.getByRole('dialog'), words.notice.close);

  const sheet = await handout(page, 'worksheet');
  await expect(sheet.locator('body')).toContainText('C. Perhaps');
  await expect(sheet.locator('body')).toContainText('Node 3 crashes, then node 1 gets an update. The update reached');
  // A picture of the second question would show that node 3 stayed stale.
  await expect(sheet.getByRole('img')).toHaveCount(1);
});

test('a deck’s worksheet keeps its list, table and code, and has no empty picture', async ({ page }) => {
  await openRun(page, 'nodes 7');
  await dropLesson(page, 'marp.md', fixture('marp-quiz.md'));
  const sheet = await handout(page, 'worksheet');
  await expect(sheet.getByRole('listitem')).toHaveText(['1.Why gossip?', '2.Push vs. pull', '3.Failure detection']);
  await expect(sheet.getByRole('columnheader')).toHaveText(['Protocol', 'Rounds', 'Messages']);
  await expect(sheet.locator('pre')).toContainText('def on_tick():');
  await expect(sheet.getByRole('img')).toHaveCount(0);
});

test('two tabs do not overwrite each other’s edits', async ({ page, context }) => {
  await openRun(page, 'nodes 7');
  await dropLesson(page, 'notes.md', NOTES);
  const first = await editMarkdown(page, 'Quiz');
  const other = await context.newPage();
  await openRun(other, 'nodes 7');
  const second = await editMarkdown(other, 'Quiz');
  await second.fill(`${NOTES}\n## From the second tab\n`);
  await expect(first).toHaveValue(/From the second tab/);
  await first.press('ControlOrMeta+End');
  await first.pressSequentially('## First');
  await expect(second).toHaveValue(/From the second tab\n## First$/);
});

test('a full storage is reported, and the tab asks before it closes', async ({ page }) => {
  await openRun(page, 'nodes 7');
  await page.evaluate(() => {
    for (let size = 1 << 22; size > 0; size >>= 1) {
      try {
        localStorage.setItem(`filler-${size}`, 'x'.repeat(size));
      } catch {
        // A smaller one may still fit.
      }
    }
  });
  await dropFile(page, 'notes.md', NOTES);
  await expect(page.getByText(words.myLessons.unsaved)).toBeVisible();
  await page.keyboard.press('Tab');
  const [dialog] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
  expect(dialog.type()).toBe('beforeunload');
  await dialog.dismiss();
});

test('a deck with the same file name and title replaces a stored one only if the teacher agrees', async ({ page }) => {
  const deck = (week) => `# Distributed Systems\n\n## Week ${week}\n`;
  await openRun(page, 'nodes 7');
  for (const [week, answer] of [[1], [2, 'dismiss'], [3, 'accept']]) {
    if (answer) page.once('dialog', (dialog) => dialog[answer]());
    await dropFile(page, 'slides.md', deck(week));
    await expect(page.locator('#sentence')).toHaveText(`Week ${week}`);
  }
  await press(page, 'Lessons');
  await press(page, 'Distributed Systems (2)');
  await expect(page.locator('#sentence')).toHaveText('Week 2');
  await press(page, 'Lessons');
  await expect(page.locator('.my-lessons .own')).toHaveCount(2);
});

test('Start over asks first', async ({ page }) => {
  const last = stepOf('four-nodes', 'last');
  await page.goto(`index.html${last.hash}`);
  await settled(page, last.key);
  await press(page, 'Lessons');
  for (const [answer, ticks] of [
    ['dismiss', 1],
    ['accept', 0],
  ]) {
    page.once('dialog', (dialog) => dialog[answer]());
    await press(page, words.course.forget);
    await expect(page.locator('.tick')).toHaveCount(ticks);
  }
});

test('the speaker’s view follows a blank screen and What if, and a plan’s end leaves a way back', async ({ page }) => {
  await openRun(page, 'nodes 7');
  await dropLesson(page, 'notes.md', NOTES);
  const speaker = await speakerView(page);
  const next = speaker.getByRole('button', { name: words.lesson.next, exact: true });
  await next.click();
  await expect(speaker.locator('body')).toContainText(words.speaker.choose);
  await speaker.keyboard.press('.');
  await expect(speaker.locator('.now')).toHaveText(words.speaker.blank);
  await next.click();
  await expect(page.locator('html[data-dark]')).toHaveCount(0);
  await settled(page, 'custom/2');

  await speaker.keyboard.press(',');
  await expect(speaker.locator('body')).toContainText(words.speaker.inWhatIf);
  await expect(speaker.locator('body')).not.toContainText(words.speaker.choose);
  await speaker.keyboard.press('Escape');
  await expect(speaker.locator('body')).toContainText(words.speaker.choose);

  await speaker.keyboard.press('b');
  await speaker.keyboard.press('PageDown');
  await finishStep(page, 'custom/3');
  await speaker.keyboard.press('PageDown');
  await expect(speaker.locator('.now')).toHaveText(words.speaker.endOfPlan);
  await speaker.keyboard.press('PageUp');
  await settled(page, 'custom/2');
});
