// Links and browser storage in the formats of release b83e716 still open, and a reload loses nothing.
import words from '../../../www/words/en.js';
import { expect, openRun, press, status, test } from './fixtures.js';

const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });

test('a reload keeps the run and its commands @disk-only', async ({ page }) => {
  await page.goto('index.html?nodes=6');
  await press(page, 'Inject');
  await node(page, 3).click();
  await press(page, 'Pause');
  await expect(status(page)).toContainText(words.status.down(1));
  await page.reload();
  await expect(node(page, 3)).toHaveText(/down/);
  await expect(status(page)).toContainText(/[1-5] of 5 know, 1 down out of 6/);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
});

test('a link that follows a node that does not exist still opens', async ({ page }) => {
  await openRun(page, 'at 0s inject 1\n# seen followed=-3 eyes=99');
  await press(page, 'Kill');
  await expect(status(page)).toContainText(words.status.down(1));
});

test('every released name in ?hide= hides its part', async ({ page }) => {
  const parts = {
    actions: '.deck .main',
    caption: '#sentence',
    clock: '.timeline .now',
    display: '[data-action=presenter]',
    measures: '.details',
    settings: '#side',
  };
  await openRun(page, 'nodes 4');
  await page.keyboard.press('s');
  await page.locator('#views-tab-log').click();
  for (const selector of Object.values(parts)) await expect(page.locator(selector)).toBeVisible();
  const tabs = page.locator('#views-tab-costs, #views-tab-colors');
  await expect(tabs).toHaveCount(2);
  await openRun(page, 'nodes 4', '?hide=cost,legend');
  await expect(page.locator('#views-tab-log')).toBeAttached();
  await expect(tabs).toHaveCount(0);
  await openRun(page, 'nodes 4', `?hide=${Object.keys(parts)}`);
  await expect(page.locator('#views-tab-cluster')).toBeAttached();
  await expect(page.locator('#views-tab-log')).toHaveCount(0);
  for (const selector of Object.values(parts)) await expect(page.locator(selector)).toHaveCSS('display', 'none');
});

test('released preferences, progress and programs are still read', async ({ page }) => {
  await page.addInitScript((stored) => Object.assign(localStorage, stored), {
    'gossip-workshop.theme': 'dark',
    'gossip-workshop.text': '1.100',
    'gossip-workshop.language': 'de',
    'gossip-workshop.workbench': 'open',
    'gossip-workshop.lessons': 'four-nodes cassandra',
    challenge: 'anti-entropy',
    'program:anti-entropy': '# saved earlier',
  });
  await page.goto('index.html');
  await expect(status(page)).toContainText('4 von 4');
  await expect(page.locator('html[data-theme=dark][data-workbench]')).toHaveCSS('--text-scale', '1.1');
  await page.keyboard.press('m');
  await expect(page.locator('#course .tick')).toHaveCount(2);
  await page.keyboard.press('Escape');
  await page.keyboard.press('h');
  await expect(page.locator('textarea:visible')).toHaveValue('# saved earlier');
});

test('a released program link opens', async ({ page }) => {
  await page.goto('index.html#write=1.S8wrydRNzSspyi-o5FJWSCvKz1VIVMjJzMvmAgA');
  await expect(page.locator('textarea:visible')).toHaveValue('# from a link\n');
});

test('only WebKit warns that Safari can delete saved work', async ({ page }) => {
  await page.goto('index.html#write');
  await expect(page.locator('#editor-exit')).toBeAttached();
  await expect(page.getByText('Safari can delete')).toHaveCount(0);
  await page.addInitScript(() => Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' }));
  await page.reload();
  await expect(page.getByText('Safari can delete')).toBeVisible();
});
