import { expect, press, status, test } from './fixtures.js';

test('somebody’s own settings get an answer, and their cluster goes on the stage', async ({ page }) => {
  await page.goto('');
  await expect(status(page)).toContainText('up');
  await press(page, 'More');
  await press(page, 'My cluster');
  await page.getByLabel('Settings').fill('gossip_lan {\n  probe_interval = "2s"\n  gosip_nodes = 3\n}\nencrypt = "s3cret"');
  await press(page, '10');
  const cluster = page.getByRole('dialog', { name: 'Consul' });
  await expect(cluster).toContainText('All 10 members know of a crash after');
  await expect(cluster).toContainText('Do you mean gossip_nodes?');
  await press(page, 'Keep to compare');
  await press(page, '3 zones');
  await expect(cluster.getByRole('rowheader', { name: 'before' })).toBeVisible();
  await press(page, 'Copy link');
  await expect(page).toHaveURL(/cluster=consul/);
  expect(page.url()).not.toContain('s3cret');
  const link = page.url();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(cluster.getByRole('rowheader', { name: 'before' }), 'one link compares').toBeVisible();
  await press(page, 'Watch it happen');
  await expect(status(page)).toContainText('of 10');
  await expect(page.locator('#sentence'), 'the crash, and nothing else').toContainText(/node 1 is dead/i);
});

test('a choice counts although what was read moves it away under the held button', async ({ page }) => {
  await page.goto('');
  await expect(status(page)).toContainText('up');
  await press(page, 'More');
  await press(page, 'My cluster');
  const ten = page.getByRole('button', { name: '10', exact: true });
  await ten.hover();
  await page.mouse.down();
  await page.getByLabel('Settings').fill('gossip_lan {\n  probe_interval = "2s"\n  gosip_nodes = 3\n}');
  await expect(page.getByRole('dialog', { name: 'Consul' })).toContainText('Do you mean gossip_nodes?');
  await page.mouse.up();
  await expect(ten).toHaveAttribute('aria-pressed', 'true');
});
