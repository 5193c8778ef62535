import { expect, expectAccessible, openRun, press, status, test } from './fixtures.js';

async function ask(page) {
  await page.keyboard.press('/');
  await page.getByRole('menuitem', { name: 'Why does it believe this?' }).click();
}

test('a belief is explained, and dropping its message leaves the node stale', async ({ page }) => {
  await openRun(page, 'protocol mail\nnodes 3\nset latency 1s\nat 0s inject 2 pizza\nat 0s inject 3');
  await expect(status(page)).not.toContainText(/round 0/i, { timeout: 20_000 });
  await ask(page);
  const headline = page.getByRole('heading', { level: 1 });
  await page.getByRole('combobox', { name: 'Belief' }).selectOption('Has “pizza”');
  await expect(headline).toHaveText('Why does node 1 have “pizza”?');
  await expectAccessible(page);

  await page.getByRole('button', { name: /^2 → 1 .*delivered/ }).press('Enter');
  await press(page, 'Drop this message');
  await expect(headline).toContainText('You dropped');
  await press(page, 'Play');
  await ask(page);
  await page.getByRole('combobox', { name: 'Belief' }).selectOption('Missing “pizza”');
  await expect(page.locator('[data-delivery=dropped]')).toHaveCount(1);
  await page.getByRole('combobox', { name: 'Belief' }).press('Escape');
  await expect(page.locator('#stage')).toBeVisible();
});
