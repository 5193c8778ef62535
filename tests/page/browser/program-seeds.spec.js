// The editor's score changes only with the program's behavior, and agrees with `gossip-lab grade`.
import { readFileSync } from 'node:fs';
import words from '../../../www/words/en.js';
import { dropFile, expect, expectAccessible, press, test } from './fixtures.js';

const read = (path) => readFileSync(new URL(`../../fixtures/cases/grading/${path}`, import.meta.url), 'utf8');
const editor = (page) => page.getByRole('textbox', { name: words.program.editor });

/** Tests a program, and returns the text of its failure or success. */
async function resultOf(page, program) {
  await editor(page).fill(program);
  await press(page, words.program.run);
  return page.locator('.trials :is(.failed .score, .solved)').innerText();
}

async function openChallenge(page, path, tests) {
  await page.goto('index.html#write');
  await expect(editor(page)).toBeVisible();
  await dropFile(page, 'challenge.yaml', read(path));
  await expect(page.locator('.trials li')).toHaveCount(tests);
}

test('a comment changes no failing score, even after a reload @exhaustive', async ({ page }) => {
  await page.goto('index.html#write');
  await expect(editor(page)).toHaveValue(/your turn/);
  const starter = await editor(page).inputValue();
  await resultOf(page, starter);
  const failure = await page.locator('.trials .failed').innerText();
  for (const comment of ['# todo', '# later']) {
    await resultOf(page, `${comment}\n${starter}`);
    expect(await page.locator('.trials .failed').innerText()).toBe(failure);
    await page.reload();
    await expect(editor(page)).toHaveValue(new RegExp(comment));
  }
});

test('two programs that differ in a comment both pass, as with --seed 7', async ({ page }) => {
  await openChallenge(page, 'one-write.yaml', 1);
  for (const student of ['ann', 'di']) {
    expect(await resultOf(page, read(`class/${student}/node.py`))).toBe(words.program.solved);
  }
  await expectAccessible(page);
  await editor(page).fill('');
  await expect(page.locator('.solved')).toBeHidden();
});

// The totals are those of table/grades.csv.
test('the editor goes on after a failed test, and shows the total', async ({ page }) => {
  const total = page.locator('.trials .summary b');
  await openChallenge(page, 'table/two-tests.yaml', 2);
  await resultOf(page, read('table/Bo,Jr.py'));
  await expect(total).toHaveText(words.program.total(2, 5));
  await expectAccessible(page);
  await editor(page).fill(read('table/Cy.py'));
  await expect(total).toBeHidden();
  await press(page, words.program.run);
  await expect(total).toHaveText(words.program.total(0, 5));
});

test('the stepper says when it blames no line, and when its picture is from before the handler', async ({ page }) => {
  await page.goto('index.html#write');
  await press(page, words.program.run);
  await expect(page.locator('.trials .failed')).toContainText(words.stepper.noLine);
  await press(page, words.stepper.openRun);
  await expect(page.locator('.debugger header p')).toContainText(words.stepper.noLine);
  await expect(page.getByText(words.stepper.beforeCall)).toBeVisible();
});
