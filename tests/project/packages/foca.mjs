// Loads the foca example into the built page, opened from disk. Argument: the example's pkg folder.
import { expect as baseExpect } from '@playwright/test';
import { linkTo, press, status } from '../../page/browser/fixtures.js';
import { withPage } from './browser.mjs';

const PAGE = new URL('../../../www/dist/gossip-workshop.html', import.meta.url).href;
// The page plays in slow motion.
const expect = baseExpect.configure({ timeout: 120_000 });

await withPage(async (page) => {
  await page.goto(`${PAGE}?instead=engine`);
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Load pkg folder')]);
  await chooser.setFiles(process.argv[2]);
  await expect(page.getByRole('complementary', { name: 'Engine in use' })).toContainText('Running your engine');

  await page.goto(linkTo('gossip 8\nprotocol foca\nnodes 6\nat 0s kill 3\n', '', PAGE));
  await expect(status(page)).toContainText('1 down');
  await expect(page.getByRole('button', { name: /^Node 3,/ })).toContainText('marked dead by 5');

  await page.keyboard.press('s');
  await page.getByRole('tab', { name: 'Sequence', exact: true }).click();
  await expect(page.getByRole('button', { name: /^\d → \d .*ping/ }).first()).toBeAttached();
  await page.screenshot({ path: `${process.argv[2]}.png` });
});
