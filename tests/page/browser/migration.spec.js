// Runs and lessons that were written for a model that has since been replaced.
import { unpack } from '../../../www/session/link.js';
import words from '../../../www/words/en.js';
import { block } from '../lessons/markdown.js';
import { LESSONS, readReleased } from '../released.js';
import { dropFile, expect, expectCaption, linkTo, openRun, press, status, test } from './fixtures.js';
import { finishStep, readAnswer } from './lesson.js';

const MODEL_CHANGED = 'This run was written for an older model of TCP';
const RUN_KEY = 'gossip-workshop.run.1';
const notice = (page) => page.locator('#notice');

const keptRun = (page) =>
  page.evaluate((key) => {
    dispatchEvent(new Event('pagehide'));
    return JSON.parse(sessionStorage[key]);
  }, RUN_KEY);

/** Reloads the page, which then finds this in place of the run that it has kept. */
async function reloadWith(page, stored) {
  await page.addInitScript(
    ([key, run]) => {
      if (!sessionStorage.wasReplaced) Object.assign(sessionStorage, { [key]: run, wasReplaced: 'yes' });
    },
    [RUN_KEY, JSON.stringify(stored)],
  );
  await page.reload();
}

/** Plays each step of the lesson on screen, from its first. */
async function playToEnd(page) {
  const [id] = (await page.locator('.lesson[data-step$="/1"]').getAttribute('data-step')).split(/\/1$/);
  const steps = await page.locator('.lesson-marks button').count();
  await finishStep(page, `${id}/1`);
  for (let step = 2; step <= steps; step += 1) {
    if (await page.locator('.lesson [type=radio]:enabled').count()) await page.keyboard.press('a');
    await readAnswer(page);
    await page.keyboard.press('PageDown');
    await finishStep(page, `${id}/${step}`);
  }
}

test('a file without a digest says as it opens that its model has changed', async ({ page }) => {
  await openRun(page, 'nodes 7');
  await dropFile(page, 'old.gossip', 'gossip 5\nprotocol redis\nnodes 6\nset loss 40%\n');
  await expect(notice(page)).toContainText(MODEL_CHANGED);
  await dropFile(page, 'new.gossip', 'gossip 6\nprotocol redis\nnodes 8\nset loss 40%\nset tcp full\n');
  await expect(status(page)).toContainText('of 8 ');
  await expect(notice(page)).toBeHidden();
});

test('an old link says so in the page’s language, even if its digest still matches', async ({ page }) => {
  const { cassandra_partition: hash } = JSON.parse(readReleased('782aa22/links.json'));
  await page.goto(`index.html?lang=de${hash}`);
  await expect(notice(page)).toContainText('älteres TCP-Modell');

  await openRun(page, 'protocol redis\nnodes 6');
  await page.keyboard.press('l');
  const link = await page.locator('#share-link').inputValue();
  const text = await unpack(new URL(link).hash);
  await page.goto('about:blank');
  await page.goto(linkTo(text.replace('gossip 8', 'gossip 5')));
  await expectCaption(page, words.share.same);
  await expect(notice(page)).toContainText(MODEL_CHANGED);
});

for (const [query, isReplaced] of [
  ['protocol=redis&nodes=6&tcp=ideal', true],
  ['protocol=swim&nodes=6&model=early', true],
  ['protocol=swim&nodes=6&tcp=full&model=measured', false],
  ['protocol=rumor&nodes=6&tcp=ideal&model=early', false],
]) {
  test(`?${query} opens ${isReplaced ? 'with' : 'without'} the notice`, async ({ page }) => {
    await page.goto(`index.html?${query}`);
    await expect(status(page)).toContainText('of 6 ');
    if (isReplaced) await expect(notice(page)).toContainText(MODEL_CHANGED);
    else await expect(notice(page)).toBeHidden();
  });
}

for (const [what, change] of Object.entries({
  'without a format': (kept) => ({ ...kept, format: undefined }),
  'with an old model': (kept) => ({
    ...kept,
    format: 6,
    setup: { ...kept.setup, knobs: { loss: '20%', tcp: 'resend' } },
  }),
})) {
  test(`a run that was kept ${what} says so once`, async ({ page }) => {
    await page.goto('index.html?protocol=redis&nodes=6&loss=20%');
    await expect(status(page)).toContainText('of 6 ');
    await reloadWith(page, change(await keptRun(page)));
    await expect(notice(page)).toContainText(MODEL_CHANGED);
    await expect(status(page)).toContainText('of 6 ');
    const { format, setup } = await keptRun(page);
    expect([format, setup.knobs]).toEqual([8, { loss: '20%' }]);
    await page.reload();
    await expect(status(page)).toContainText('of 6 ');
    await expect(notice(page)).toBeHidden();
  });
}

test('the other side of a kept comparison is migrated too', async ({ page }) => {
  await openRun(page, 'protocol redis\nnodes 6');
  const kept = await keptRun(page);
  const compare = { setup: { ...kept.setup, knobs: { loss: '20%', tcp: 'ideal' } }, at: kept.at };
  await reloadWith(page, { ...kept, format: 6, parts: { ...kept.parts, compare } });
  await expect(page.locator('.versus.right')).toHaveText('packet loss 20%');
  await expect(notice(page)).toContainText(MODEL_CHANGED);
});

test('an earlier run is migrated when Previous run returns to it', async ({ page }) => {
  await openRun(page, 'protocol redis\nnodes 6');
  await dropFile(page, 'next.gossip', 'gossip 8\nnodes 7\n');
  await expect(status(page)).toContainText('of 7 ');
  await page.addInitScript((key) => {
    sessionStorage[key] = sessionStorage[key].replace('"knobs":{}', '"knobs":{"tcp":"ideal"}');
  }, 'gossip-workshop.departures.1');
  await page.reload();
  await expect(status(page)).toContainText('of 7 ');
  await expect(notice(page)).toBeHidden();
  await press(page, words.top.more);
  await press(page, words.actions.goBack[0]);
  await expect(status(page)).toContainText('of 6 ');
  await expect(notice(page)).toContainText(MODEL_CHANGED);
});

for (const { name, text } of LESSONS) {
  test(`${name} opens from a file, and plays to its end`, async ({ page }) => {
    await openRun(page, 'nodes 7');
    await dropFile(page, 'lesson.md', text);
    await playToEnd(page);
    const isMigrated = /^gossip [1-5]\nprotocol (swim|serf|consul|cassandra|redis|dynamo|riak)/m.test(text);
    if (isMigrated) await expect(notice(page)).toContainText(MODEL_CHANGED);
    else await expect(notice(page)).toBeHidden();
  });
}

test.describe('a lesson that relies on TCP ignoring packet loss', () => {
  const lesson = (version) =>
    [
      '# UDP is blocked',
      block(`gossip ${version}\nprotocol swim\nnodes 4\nset loss 100%`),
      '## TCP still gets through.',
      block('inject 1\nuntil all know'),
      '## Node 2 crashes.',
      block('restart 9\nkill 2\nuntil 1s'),
    ].join('\n\n');

  test('opens from a file with a warning, and plays to its end, if it was written for that model', async ({ page }) => {
    await openRun(page, 'nodes 7');
    await dropFile(page, 'old.md', lesson(4));
    await expect(page.locator('.lesson-warnings')).toContainText('all know');
    await expect(notice(page)).toContainText(MODEL_CHANGED);
    await playToEnd(page);
    await expect(status(page)).toContainText(words.status.down(1));
  });

  test('is refused from a file if it was written for today’s', async ({ page }) => {
    await openRun(page, 'nodes 7');
    await dropFile(page, 'new.md', lesson(8));
    await expect(notice(page)).toContainText(/all know.*The current run has not changed/s);
    await expect(status(page)).toContainText('of 7 ');
  });
});
