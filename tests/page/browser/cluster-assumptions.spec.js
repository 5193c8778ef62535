import { readFileSync } from 'node:fs';
import say from '../../../www/words/en/cluster.js';
import { LANGUAGES } from '../../../www/words/words.js';
import { expect, press, test } from './fixtures.js';
import '../lessons/languages.js';

const config = (name) => readFileSync(new URL(`../../fixtures/configs/${name}`, import.meta.url), 'utf8');

test('an answer says what it assumed, also after a reload and in its link', async ({ page }) => {
  const list = (name) => page.getByRole('list', { name, exact: true });
  await page.goto('#cluster=&nodes=6');
  await page.getByRole('textbox', { name: say.settings }).fill(config('image-a.yaml'));
  await expect(list(say.warnings)).toContainText('not the final configuration');
  await expect(page.locator('.assumptions')).toContainText('cluster-node-timeout = 5000');
  await page.reload();
  await expect(list(say.fromFile)).toContainText('--cluster-replicas = 1');
  await expect(list(say.assumed)).toContainText('cluster-node-timeout = 5000 (set by the opstree/redis image)');
  await press(page, say.copy);
  await expect(page).toHaveURL(/cluster=redis/);
  const link = page.url();
  await page.evaluate(() => sessionStorage.clear());
  await page.goto('about:blank');
  await page.goto(link);
  await expect(list(say.warnings)).toHaveText(say.linkNotFinal);
  await expect(list(say.assumed)).toContainText('cluster-node-timeout = 5000');
  await expect(list(say.fromLink)).not.toContainText('cluster-node-timeout');
});

test.describe('in German', () => {
  test.use({ locale: 'de' });

  test('a refusal and its warnings are both translated', async ({ page }) => {
    const { mine: german, engine } = LANGUAGES.de;
    const expectTranslated = (element, part) => {
      const [, translation] = Object.entries(engine).find(([english]) => english.includes(part)) ?? [];
      // Text without a translation appears in English.
      return translation ? expect(element).toHaveText(translation) : expect(element).toContainText(part);
    };
    await page.goto('#cluster=&nodes=6');
    await page.getByRole('textbox', { name: german.settings }).fill(config('off-e.yaml'));
    await expectTranslated(page.locator('#cluster').getByRole('alert'), 'default to one');
    await expectTranslated(page.getByRole('list', { name: german.warnings }), 'input for Helm');
  });
});

test('Watch plays at the usual speed if most crashes are never detected by all', async ({ page }) => {
  await page.goto('#cluster=redis&nodes=6&set=cluster-node-timeout%3D2');
  await press(page, say.places.continents);
  await expect(page.getByRole('dialog')).toContainText(/All 6 members detect only \d+ of \d+ crashes/);
  await press(page, say.watch);
  await expect(page.getByRole('dialog')).toBeHidden();
  await press(page, 'Workbench');
  await expect(page.getByLabel('Speed', { exact: true })).toHaveValue('1');
});
