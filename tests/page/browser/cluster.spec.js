import words from '../../../www/words/en.js';
import { expect, expectCaption, press, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';

test('somebody’s own settings get an answer, and their cluster goes on the stage', async ({ page }) => {
  await page.goto('');
  await expect(status(page)).toContainText('up');
  await press(page, 'More');
  await press(page, words.actions.cluster[0]);
  const ten = page.getByRole('button', { name: '10', exact: true });
  await ten.hover();
  await page.mouse.down();
  await page.getByLabel('Settings').fill('gossip_lan {\n  probe_interval = "2s"\n  gosip_nodes = 3\n}\nencrypt = "s3cret"');
  const cluster = page.getByRole('dialog', { name: 'Consul' });
  await expect(cluster).toContainText('Did you mean gossip_nodes?');
  await page.mouse.up();
  await expect(ten, 'a choice counts although what was read moves it away under the held button').toHaveAttribute('aria-pressed', 'true');
  await expect(cluster).toContainText(patternOf(words.mine.all(10, ANY)));
  await press(page, words.mine.keep);
  await press(page, words.mine.places.zones);
  await expect(cluster.getByRole('rowheader', { name: 'before' })).toBeVisible();
  await press(page, words.mine.copy);
  await expect(page).toHaveURL(/cluster=consul/);
  expect(page.url()).not.toContain('s3cret');
  const link = page.url();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(cluster.getByRole('rowheader', { name: 'before' }), 'one link compares').toBeVisible();
  await press(page, words.mine.watch);
  await expect(status(page)).toContainText('of 10');
  await expectCaption(page, /node 1 is dead/i); // the crash, and nothing else
});

test('an ambiguous file gets a question, and a reload keeps the answer but no secret', async ({ page }) => {
  await page.goto('#cluster=&nodes=6');
  await page.getByRole('textbox', { name: 'Settings' }).fill('password: s3cret\nmemberlist: {gossip_nodes: 5, gosip_interval: 1s}');
  const candidates = page.getByRole('group', { name: words.mine.which }).getByRole('button');
  await expect(candidates).toHaveText(['Mimir', 'Loki', 'Tempo']);
  await candidates.first().click();
  const cluster = page.getByRole('dialog', { name: 'Mimir' });
  await expect(cluster).toContainText(patternOf(words.mine.ring(ANY, 45, 60)));
  await page.reload();
  await expect(cluster).toContainText('gossip_nodes: 5');
  await expect(cluster.getByRole('list', { name: 'Warnings' })).toContainText('Not applied: gosip_interval');
  const stored = await page.evaluate(() => JSON.stringify([sessionStorage, localStorage, location.href]));
  expect(stored + (await cluster.locator('textarea').inputValue())).not.toContain('s3cret');
});

test('a released link opens in a running tab, says that the model was corrected, and survives a bad comparison', async ({ page }) => {
  await page.goto('');
  await expect(status(page)).toContainText('up');
  await page.evaluate(() => (location.hash = '#cluster=redis&nodes=6&set=cluster-node-timeout%3D3000&before=cluster%3Dnope'));
  const warnings = page.getByRole('list', { name: 'Warnings' });
  await expect(warnings).toContainText(words.mine.corrected);
  await expect(warnings).toContainText(words.mine.noComparison('Unknown product'));
  await press(page, words.mine.readAs('Valkey'));
  await expect(page.getByRole('dialog', { name: 'Valkey' })).toContainText(/it takes over [3-6]\.\d/);
});

test('several files are merged, whatever their encoding', async ({ page }) => {
  await page.goto('#cluster=&nodes=6');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, words.mine.openFiles)]);
  await chooser.setFiles([
    { name: 'b.json', mimeType: 'text/plain', buffer: Buffer.from('\ufeff{"gossip_lan": {"probe_interval": "3s"}}', 'utf16le') },
    { name: 'a.hcl', mimeType: 'text/plain', buffer: Buffer.from('gossip_lan { probe_interval = "2s" }') },
  ]);
  await expect(page.getByRole('dialog', { name: 'Consul' }).locator('li.used')).toContainText('probe_interval: 3s');
});
