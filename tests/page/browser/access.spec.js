// Nobody is kept out: on a wall or on a phone, at any size of cluster.
import { expect, expectAccessible, openRun, press, status, test } from './fixtures.js';
import { sample } from './sampling.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('axe finds nothing serious in the help, the menu, or the opening on a projector or a phone', async ({ page }) => {
  await page.goto('index.html');
  await expect(status(page)).toContainText('round');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await press(page, 'More');
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await press(page, 'Inject');
  await page.getByRole('button', { name: /^Node 3,/ }).click({ modifiers: ['Shift'] });
  for (const [width, height] of [[1920, 1080], [390, 844]]) {
    await page.setViewportSize({ width, height });
    await test.step(`${width} by ${height}`, () => expectAccessible(page));
  }
});

test('axe finds nothing serious in large clusters @sampled', async ({ page }) => {
  for (const nodes of sample(2, [50, 10_000], 1)) {
    await openRun(page, `nodes ${nodes}\nset zones 4\nat 0s inject 1`);
    await expectAccessible(page);
  }
});
