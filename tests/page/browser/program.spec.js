// Write the node yourself: a program is kept, judged, replayed where it fails, and judged again by whoever opens its link.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import words from '../../../www/words/en.js';
import { translatorOf } from '../../../www/words/translator.js';
import { LANGUAGES } from '../../../www/words/words.js';
import { resumeClock, speedUpClock, stepUntil } from './clock.js';
import { dropFile, expect, expectAccessible, newProfile, press, status, test } from './fixtures.js';
import { patternOf } from './text.js';
import '../lessons/languages.js';

const read = (path) => readFileSync(fileURLToPath(new URL(path, import.meta.url)), 'utf8');
const SOLVED = read('../../fixtures/challenges/anti_entropy.py');
const editor = (page) => page.getByRole('textbox', { name: words.program.editor });
const row = (page, label) => page.locator('.trials li').filter({ hasText: label });
const saveStatus = (page) => page.locator('#save-status');

async function switchAndReturn(page) {
  await page.getByRole('combobox', { name: 'Challenge' }).selectOption({ index: 1 });
  await expect(editor(page)).toHaveValue(/your turn: ask/);
  await page.getByRole('combobox', { name: 'Challenge' }).selectOption({ index: 0 });
}

test('a program that repairs nothing fails, and the run that shows it is on the stage @journey', async ({ page }) => {
  await page.goto('index.html#write');
  await press(page, words.program.run);
  await expect(row(page, 'Four nodes')).toContainText('20 of 20');
  await expect(row(page, 'Lost messages')).toContainText('but the message was lost.');
  await expect(status(page)).toContainText('of 2 ');
  await expectAccessible(page);
});

test('what a program lacks is told in the visitor\'s language @exhaustive', async ({ page }) => {
  await page.goto('index.html?lang=de#write');
  const { program, engine } = LANGUAGES.de;
  const translate = translatorOf(engine);
  await press(page, program.run);
  const lost = translate('Node {node} sent it at {time}, but the message was lost.');
  await expect(row(page, translate('Lost messages'))).toContainText(patternOf(lost));
  await expect(row(page, translate('Lost messages'))).toContainText(/ \d+,\d s\b/);
});

test('a mistake is told at its line, and the program outlives the page', async ({ page }) => {
  await page.goto('index.html#write');
  await editor(page).fill('known = {}\nif known\n    pass');
  const startOver = page.getByRole('button', { name: words.program.again });
  const place = await startOver.boundingBox();
  await press(page, words.program.run);
  await expect(page.getByRole('alert').filter({ hasText: 'line 2: SyntaxError' })).toBeVisible();
  expect(await startOver.boundingBox(), 'an error moves no button').toEqual(place);
  await expect(page.locator('.editor .wrong')).toHaveText(/if known/);
  await page.reload();
  await expect(editor(page)).toHaveValue(/if known/);
  await press(page, words.program.again);
  await expect(editor(page)).toHaveValue(/your turn/);
  await editor(page).press('ControlOrMeta+z');
  await expect(editor(page), 'nobody loses a program by a button').toHaveValue(/if known/);
  await editor(page).press('Escape');
  await editor(page).press('Tab');
  await expect(editor(page)).not.toBeFocused();
  await page.goto('about:blank');
  await page.goto('index.html#write=1.S8wryd');
  await expect(page.getByText(words.link.changed)).toBeVisible();
  await expect(editor(page), 'half a link takes nothing away').toHaveValue(/if known/);
});

test('who writes on what came by a link loses neither that nor a program of their own @exhaustive', async ({ page }) => {
  await page.goto('index.html#write');
  await editor(page).fill(`# mine\n${SOLVED}`);
  await press(page, 'Link');
  await expect(page).toHaveURL(/#write=1\./);
  const link = page.url();
  await editor(page).fill('# newer');
  await expect(page, 'the address follows').not.toHaveURL(link);
  await page.goto('about:blank');
  await page.goto(link);
  await expect(editor(page)).toHaveValue(/# mine/);
  const shared = page.url();
  await editor(page).fill(`# shared\n${SOLVED}`);
  await expect(page).not.toHaveURL(shared);
  await page.reload();
  await expect(editor(page)).toHaveValue(/# shared/);
  await page.goto('about:blank');
  await page.goto('index.html#write');
  await expect(editor(page)).toHaveValue(/# shared/);
  await press(page, 'Versions');
  await page.locator('#versions button').click();
  await expect(editor(page)).toHaveValue('# newer');
});

test('an edit of one\'s own link survives a change of challenge', async ({ page }) => {
  await page.goto('index.html#write');
  await editor(page).fill('# v1');
  await press(page, 'Link');
  await expect(page).toHaveURL(/#write=1\./);
  await page.reload();
  await editor(page).fill('# v2');
  await expect(saveStatus(page)).toHaveText('Saved');
  await switchAndReturn(page);
  await editor(page).press('ControlOrMeta+z');
  await expect(editor(page), 'undo does not reach into another challenge').toHaveValue('# v2');
});

test('on a Mac, the editor names the Command key', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
  await page.goto('index.html#write');
  await expect(page.getByText('⌘ ↵')).toBeVisible();
  await editor(page).press('Meta+Enter');
  await expect(page.locator('.trials li.passed').first()).toBeVisible();
});

test('a second tab follows the first', async ({ page, context }) => {
  const older = await context.newPage();
  await older.goto('index.html#write');
  await expect(editor(older)).toHaveValue(/your turn/);
  await page.goto('index.html#write');
  await editor(page).fill('# an hour of work');
  await expect(editor(older)).toHaveValue('# an hour of work');
  // On macOS, End scrolls and leaves the caret.
  await editor(older).press('ControlOrMeta+a');
  await editor(older).press('ArrowRight');
  await editor(older).press('!');
  await expect(editor(page)).toHaveValue('# an hour of work!');
});

test('without storage the editor says so, and keeps the program while the tab is open', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(window, 'localStorage', { get: () => { throw new Error('denied'); } }));
  await page.goto('index.html#write');
  await editor(page).fill('# mine');
  await switchAndReturn(page);
  await expect(editor(page)).toHaveValue('# mine');
  await expect(saveStatus(page)).toContainText(words.program.notSaved);
});

test('a message storm gets a verdict and a replay @exhaustive', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html#write');
  await editor(page).fill(read('../../fixtures/cases/programs/wrong-storm-b.py'));
  await press(page, words.program.run);
  await expect(row(page, 'Four nodes')).toContainText('Your messages multiply');
  const inFlight = async () => Number((await page.locator('.in-flight').textContent()).replace(/\D/g, ''));
  await expect.poll(inFlight).toBeGreaterThan(500);
  await stepUntil(page, () => press(page, 'Replay'), async () => expect(await inFlight()).toBeLessThan(20));
  await resumeClock(page);
  await expect.poll(inFlight).toBeGreaterThan(100);
});

test('a dropped challenge file is graded, kept, and asked for by its links', async ({ page }) => {
  const example = read('../../../examples/sensor-ring.yaml');
  await page.goto('index.html#write');
  await expect(editor(page)).toBeVisible();
  await dropFile(page, 'ring.yaml', example.replace('points:', 'pionts:'));
  await expect(page.getByText(/ring.yaml: Line \d+: Unknown key “pionts”/)).toBeVisible();
  await dropFile(page, 'ring.yaml', example);
  await expect(editor(page)).toHaveValue(/each sensor/);
  await dropFile(page, 'mine.py', SOLVED);
  await expect(saveStatus(page)).toHaveText('Saved');
  await page.reload();
  await expect(row(page, 'Battery life')).toContainText('2 points');
  await press(page, 'Link');
  await expect(page).toHaveURL(/#write=1\./);
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(page.getByText(words.program.needsFile('sensor-ring'))).toBeVisible();
  await dropFile(page, 'ring.yaml', example);
  await expect(page.locator('.trials li.passed')).toHaveCount(3);
});

test('inspecting a node shows what it holds and prints', async ({ page }) => {
  await page.goto('index.html#write');
  await editor(page).fill(`${SOLVED}\nprint("here is", me)`);
  await page.reload();
  await expect(page.locator('.moment')).toContainText('here is 4');
  await page.locator('.handle').last().click({ button: 'right' });
  await page.getByRole('dialog').getByText(words.card.inspect).click();
  await expect(page.locator('.moment')).toContainText('known');
  await expect(page.locator('.moment')).not.toContainText('here is 1');
  await expect(status(page)).toContainText(words.status.down(0));
});

test('whoever opens the link of a solution sees it pass @exhaustive', async ({ page, browser }) => {
  await page.goto('index.html#write');
  // A challenge that is cheap to grade and to draw. tests/engine/grade/ checks that every challenge's solution passes.
  const challenges = page.getByRole('combobox', { name: 'Challenge' });
  await challenges.selectOption(await challenges.getByText(/^Stop sending/).textContent());
  await expect(page.locator('.trials li')).toHaveCount(5);
  const starter = await editor(page).inputValue();
  await editor(page).fill(read('../../fixtures/challenges/quiet.py'));
  await press(page, 'Link');
  await expect(page).toHaveURL(/#write=1\./);
  const other = await newProfile(browser);
  await other.goto(page.url());
  await expect(other.locator('.trials li.passed')).toHaveCount(5);
  await other.goto('about:blank');
  await other.goto(page.url().replace(/#.*/, '#write'));
  await expect(editor(other), 'a link takes the place of nobody\'s own program').toHaveValue(starter);
  await other.close();
  await press(page, words.program.classroom);
  await page.getByRole('textbox', { name: words.program.links }).fill(`Ada ${page.url()}\nsent nothing`);
  await press(page, 'Grade');
  await press(page, 'Grade');
  await expect(page.locator('#classroom dt'), 'who asks again begins again').toHaveCount(2);
  await expect(page.locator('#classroom li').filter({ hasText: '✓' })).toHaveCount(5);
  await expect(page.locator('#classroom dl')).toContainText(words.program.noLink);
});
