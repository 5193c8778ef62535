// A restricted link does what Share's dialog said, and a saved page keeps the user's run.
import { pathToFileURL } from 'node:url';
import words from '../../../www/words/en.js';
import { saveAs } from './downloads.js';
import { expect, openRun, press, status, test } from './fixtures.js';

const link = (page) => page.getByLabel('Link', { exact: true });

test('unticking Partition in Riak leaves Write and Read', async ({ page }) => {
  await openRun(page, 'protocol riak\nnodes 6');
  await press(page, 'Share');
  await page.getByText(words.share.shape).click();
  await page.getByRole('checkbox', { name: 'Partition' }).uncheck();
  await page.goto(await link(page).inputValue());
  for (const action of ['put', 'get', 'whatIf'])
    await expect(page.locator(`#deck [data-action=${action}]`)).toBeVisible();
  await expect(page.locator('[data-action=partition]')).toHaveCount(0);
});

test('a lock holds in the Lab, and in the tools that choose their own settings', async ({ page }) => {
  await openRun(page, 'nodes 20', '?lock=all');
  await expect(page.locator('#more [data-action=theme]')).toBeAttached();
  for (const tool of ['whatIf', 'lab', 'cluster', 'program']) {
    await expect(page.locator(`[data-action=${tool}]`)).toHaveCount(0);
  }
  await openRun(page, 'nodes 20', '?lock=fanout');
  await page.keyboard.press('q');
  await expect(page.locator('#lab option[value=loss]')).toBeAttached();
  await expect(page.locator('#lab option[value=fanout]')).toHaveCount(0);
  await expect(page.locator('.lab-questions')).not.toContainText(/fanout/i);
});

test('in an embed without actions, New run leaves a way back', async ({ page }) => {
  await openRun(page, 'nodes 7\nat 0s kill 3', '?embed&only=');
  await expect(status(page)).toContainText(words.status.down(1));
  await press(page, words.actions.newRun[0]);
  await expect(status(page)).toContainText(words.status.down(0));
  await press(page, words.actions.goBack[0]);
  await expect(status(page)).toContainText(words.status.down(1));
});

test('a saved page keeps the restrictions, and its address lifts none', async ({ page: author, context }, info) => {
  await openRun(author, 'nodes 7', '?lock=all', 'www/dist/gossip-workshop.html');
  await press(author, 'Share');
  await author.getByText(words.share.shape).click();
  await author.getByRole('checkbox', { name: 'Kill' }).uncheck();
  const saved = pathToFileURL(await saveAs(author, words.share.savePage, info.outputPath('saved.html')));
  const page = await context.newPage();
  await page.goto(`${saved.href}?only=inject,kill`);
  await expect(page.locator('#deck [data-action=inject]')).toBeEnabled();
  await expect(page.locator('[data-action=kill], [data-action=lab], #top a.name')).toHaveCount(0);
});

test('a saved page keeps a new run across a reload, and Share checks the web address', async ({
  page: author,
  context,
}, info) => {
  await openRun(author, 'nodes 7', '', 'www/dist/gossip-workshop.html');
  await press(author, 'Share');
  const page = await context.newPage();
  await page.goto(pathToFileURL(await saveAs(author, words.share.savePage, info.outputPath('saved.html'))).href);
  await press(page, words.actions.newRun[0]);
  await press(page, 'Kill');
  await expect(status(page)).toContainText(words.status.down(1));
  await page.reload();
  await expect(status(page)).toContainText(words.status.down(1));

  await press(page, 'Share');
  for (const typed of ['my class page', 'www.example.org/gossip']) {
    await page.getByLabel(words.share.address).fill(typed);
    await expect(page.getByRole('dialog')).toContainText(words.share.badAddress);
    await expect(link(page)).toHaveValue(/^file:/);
  }
  await page.getByLabel(words.share.address).fill('https://example.org/gossip');
  await expect(link(page)).toHaveValue(/^https:\/\/example\.org\/gossip#run=/);
});
