// The page comes alive wherever it is opened: its status line states the run.
import { expect, test } from './fixtures.js';

for (const file of ['index.html', 'www/dist/gossip-workshop.html']) {
  test(`${file} states the run @disk @modules`, async ({ page }) => {
    await page.goto(file);
    await expect(page.locator('#status')).toContainText(/\d/);
  });
}
