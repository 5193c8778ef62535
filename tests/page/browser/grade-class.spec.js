// Grade a class reads the links that students hand in, and saves the table of the command line.
import { readFileSync } from 'node:fs';
import { hashOf } from '../../../www/tools/program/travel.js';
import words from '../../../www/words/en.js';
import { download } from './downloads.js';
import { dropFile, expect, expectAccessible, press, test } from './fixtures.js';

const { program: text } = words;
const read = (name) => readFileSync(new URL(`../../fixtures/cases/grading/table/${name}`, import.meta.url), 'utf8');
const editor = (page) => page.getByRole('textbox', { name: text.editor });
const scores = (page) => page.locator('#classroom dd b');
const linkTo = async (file, challenge = 'two-tests') =>
  `https://example.edu/gossip.html${await hashOf({ challenge, program: read(file) })}`;

async function grade(page, lines) {
  await press(page, text.classroom);
  await page.getByRole('textbox', { name: text.links }).fill(lines.join('\n'));
  await press(page, text.check);
}

test.beforeEach(async ({ page }) => {
  await page.goto('index.html#write');
  await expect(editor(page)).toBeVisible();
  await dropFile(page, 'two-tests.yaml', read('two-tests.yaml'));
  await expect(page.locator('.trials li')).toHaveCount(2);
});

test('a form’s export becomes the table that the command line prints, followed by its own columns', async ({
  page,
}) => {
  const files = ['=Ann.py', 'Bo,Jr.py', 'Cy.py'];
  const rows = await Promise.all(files.map(async (file) => `1/5/2027 10:15,"${file}",${await linkTo(file)}`));
  const buffer = Buffer.from(['\uFEFFTimestamp,Name,Link', ...rows].join('\r\n'));
  await press(page, text.classroom);
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, text.openExport)]);
  await chooser.setFiles({ name: 'form.csv', mimeType: 'text/csv', buffer });
  await expect(page.getByRole('textbox', { name: text.links })).toHaveValue(/^Timestamp/);
  await press(page, text.check);
  await expect(scores(page)).toHaveText([5, 2, 0].map((score) => text.total(score, 5)));
  await expectAccessible(page);
  const saved = await download(page, text.saveGrades);
  const exported = ['Timestamp,Name,Link', ...rows].map((row) =>
    row.replace('"=Ann.py"', "'=Ann.py").replace('"Cy.py"', 'Cy.py'),
  );
  const expected = read('grades.csv')
    .trimEnd()
    .split('\n')
    .map((line, i) => `${line},${exported[i]}\n`);
  expect(readFileSync(await saved.path(), 'utf8')).toBe(expected.join(''));
});

test('Share’s link holds the editor’s program and its challenge, whether or not it has run', async ({ page }) => {
  async function sharedLink() {
    await page.locator('#top [data-action=share]').click();
    await expect(page.locator('#share-link')).toBeVisible();
    const link = await page.locator('#share-link').inputValue();
    await page.keyboard.press('Escape');
    return link;
  }
  await editor(page).fill(read('Bo,Jr.py'));
  await press(page, text.run);
  await expect(page.locator('.trials .summary')).toHaveText(text.total(2, 5));
  const tested = await sharedLink();
  expect(tested).toContain('#write=');
  await press(page, text.replay);
  await expect.poll(sharedLink).toContain('#run=');
  await press(page, text.run);
  await expect.poll(sharedLink).toContain('#write=');
  await page.keyboard.press('i');
  const played = await sharedLink();
  expect(played).toContain('#run=');
  await editor(page).fill(read('=Ann.py'));
  await grade(page, [`Bo ${tested}`, `Cy ${played}`, `Ann ${await sharedLink()}`]);
  await expect(scores(page)).toHaveText([2, 2, 5].map((score) => text.total(score, 5)));
  await page.locator('#classroom-challenge').selectOption({ index: 2 });
  await press(page, text.check);
  await expect(page.locator('#classroom dd p')).toHaveText(Array(3).fill(/for another challenge/));
});

test('a link for another challenge says so, and a corrected challenge leaves no old scores', async ({ page }) => {
  await grade(page, [`Ana Ruiz,${await linkTo('=Ann.py')}`, `Ana Silva,${await linkTo('=Ann.py', 'quiet')}`]);
  await expect(page.locator('#classroom dt')).toHaveText(['Ana Ruiz', 'Ana Silva']);
  await expect(scores(page)).toHaveText([text.total(5, 5), text.total(0, 5)]);
  await expect(page.locator('#classroom dd').last()).toContainText('for another challenge: “Stop sending');
  await expect(page.locator('#classroom .dialog-footer')).toContainText(text.unread(1));

  await page.keyboard.press('Escape');
  await dropFile(page, 'two-tests.yaml', read('two-tests.yaml').replace('points: 3', 'points: 8'));
  await expect(page.locator('.trials li').first()).toContainText(text.points(8));
  await press(page, text.classroom);
  await expect(page.locator('#classroom').getByRole('alert')).toHaveText(text.challengeChanged);
  await expect(scores(page)).toHaveCount(0);
  await press(page, text.check);
  await expect(scores(page)).toHaveText([text.total(10, 10), text.total(0, 10)]);

  await page.locator('#classroom-challenge').selectOption({ index: 2 });
  await expect(scores(page)).toHaveCount(0);
  await expect(page.locator('.trials li')).toHaveCount(5);
  await expect(page.locator('#classroom')).toBeVisible();
});

test('a failure of the page is nobody’s 0, and cannot be saved', async ({ page }) => {
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (request, ...rest) {
      if (request.name === 'grade') throw new Error('The worker is gone.');
      postMessage.call(this, request, ...rest);
    };
  });
  await grade(page, [`Ann ${await linkTo('=Ann.py')}`, `Bo ${(await linkTo('=Ann.py')).slice(0, -8)}`]);
  await expect(scores(page)).toHaveText([text.notGraded, text.total(0, 5)]);
  await expect(page.locator('#classroom dd').first()).toContainText('The worker is gone.');
  await expect(page.getByRole('button', { name: text.saveGrades })).toBeDisabled();
});

test('scores for other links or another seed cannot be saved, and a mistyped seed keeps them', async ({ page }) => {
  const line = `Ann ${await linkTo('=Ann.py')}`;
  const save = page.getByRole('button', { name: text.saveGrades });
  const [links, seed] = [text.links, text.seed].map((name) => page.getByRole('textbox', { name }));
  await grade(page, [line]);
  await expect(save).toBeEnabled();
  await links.fill(`${line}\nBo sent nothing`);
  await expect(save).toBeDisabled();
  await expect(page.locator('#classroom .dialog-footer')).toContainText(text.outdatedScores);
  await links.fill(line);
  await expect(save).toBeEnabled();
  await seed.fill('abc');
  await press(page, text.check);
  await expect(page.locator('#classroom').getByRole('alert')).toContainText('whole number');
  await expect(scores(page)).toHaveText([text.total(5, 5)]);
  await expect(save).toBeDisabled();
  await seed.fill('99');
  await press(page, text.check);
  await expect(save).toBeEnabled();
});
