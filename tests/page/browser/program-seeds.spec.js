// A score in the editor changes only with the program's behavior, and “solved” agrees with `gossip-lab grade`.
import words from '../../../www/words/en.js';
import { loadEngine } from '../lessons/engine.js';
import { dropFile, expect, expectAccessible, press, test } from './fixtures.js';

const SILENT = `known = {}
def on_message(sender, message): known.update(message)
def on_write(key, value):
    known[key] = value
`;
/** At 4% loss, this passes 20 runs with about 44% of the seeds. */
const SENDS_ONCE = `${SILENT}    send(random_peers(1)[0], known)\n`;
const REPEATS = `${SILENT}def on_tick(): send(random_peers(1)[0], known)\n`;
const CHALLENGE = `gossip-challenge: 1
name: pair
title: Tell the other node.
task: Tell the other node.
starter: ${JSON.stringify(SILENT)}
scenarios:
  - name: loss
    title: Loss
    nodes: 2
    settings:
      loss: 4%
    events:
      - 1s inject 1
    require:
      - by 20s converged
`;
const NUMBERS = Array.from({ length: 40 }, (_, i) => i);

const editor = (page) => page.getByRole('textbox', { name: words.program.editor });

/** Tests a program, and returns the text of its failure or success. */
async function resultOf(page, program) {
  await editor(page).fill(program);
  await press(page, words.program.run);
  return page.locator('.trials :is(.failed .score, .solved)').innerText();
}

async function openChallenge(page, file) {
  await page.goto('index.html#write');
  await expect(editor(page)).toBeVisible();
  await dropFile(page, 'pair.yaml', file);
  await expect(page.locator('.trials li')).toHaveCount(1);
}

test('a comment changes no failing score, even after a reload', async ({ page }) => {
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

test('a pass is confirmed with the program’s own seeds, which stay if they find a failure', async ({ page }) => {
  const glue = await loadEngine();
  const score = (program, seedsOf) => glue.grade(program, 'pair', 'loss', 20, undefined, CHALLENGE, seedsOf).passed;
  const variants = (program) => NUMBERS.map((i) => `${program}# ${i}\n`);
  const first = variants(SILENT).find((program) => score(SENDS_ONCE, program) === 20);
  const unlucky = variants(SENDS_ONCE).find((program) => score(program) < 20);
  const lucky = variants(SENDS_ONCE).find((program) => score(program) === 20);
  await openChallenge(page, CHALLENGE);
  expect(await resultOf(page, first)).toBe('0 of 20');
  expect(await resultOf(page, unlucky)).toBe(`${score(unlucky)} of 20`);
  await expect(page.getByText(words.program.unconfirmed)).toBeVisible();
  expect(await resultOf(page, lucky)).toBe(`${score(unlucky)} of 20`);
  expect(await resultOf(page, REPEATS)).toBe(words.program.solved);
  await expectAccessible(page);
  await editor(page).fill(SILENT);
  await expect(page.locator('.solved')).toBeHidden();
});

test('a challenge file’s seed wins over the kept seeds', async () => {
  const glue = await loadEngine();
  const file = `${CHALLENGE}seed: 7\n`;
  expect([CHALLENGE, file].map((text) => glue.parseChallenge(text).has_fixed_seed)).toEqual([false, true]);
  const grade = (...args) => glue.grade(SILENT, 'pair', 'loss', 20, ...args);
  expect(grade(undefined, file, REPEATS)).toEqual(grade(7, CHALLENGE));
});

test('the stepper says when its picture is from before the handler', async ({ page }) => {
  await page.goto('index.html#write');
  await press(page, words.program.run);
  await press(page, words.stepper.openFailure);
  await expect(page.getByText(words.stepper.beforeCall)).toBeVisible();
});
