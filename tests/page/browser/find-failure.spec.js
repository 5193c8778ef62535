// A lecturer asks whether a protocol can ever go wrong, watches the answer, and comes back.
import { words } from '../../../www/words/words.js';
import { expect, expectAccessible, openRun, press, status, test } from './fixtures.js';

const say = words.findFailure;
const label = (action) => words.actions[action][0];

test('SWIM survives crashes, and takes a pause for death', async ({ page }) => {
  test.slow();
  const panel = page.getByRole('region', { name: label('findFailure') });
  await openRun(page, 'protocol swim\nnodes 5\nat 0s kill 2');
  await press(page, label('whatIf'));
  // What if's rows are still arriving, and may move the link from under a pointer.
  await page.getByRole('button', { name: label('findFailure'), exact: true }).press('Enter');
  for (const kind of ['partition', 'loss', 'pause']) await panel.getByLabel(say.faults[kind]).uncheck();

  await press(page, label('startSearch'));
  await expect(panel.getByRole('progressbar')).toBeVisible();
  await press(page, label('cancelSearch'));
  await expect(panel.getByRole('progressbar')).toHaveCount(0);

  await press(page, label('startSearch'));
  await expect(panel.getByRole('status')).toHaveText(say.nothing(1000, ['crash']), { timeout: 60_000 });
  await expect(panel.getByRole('button', { name: say.searchWith(['partition', 'loss', 'pause']) })).toBeVisible();

  await panel.getByLabel(say.faults.pause).check();
  await press(page, label('startSearch'));
  const violation = /Node \d declares node \d dead/;
  await expect(panel.getByRole('listitem').first()).toHaveText(/Node \d pauses/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(violation);
  await expectAccessible(page);
  // The run has paused there.
  await expect(panel.locator('[aria-current=true]')).toHaveText(violation);
  await expect(status(page)).toContainText('5 of 5');

  await test.step('a link and a reload keep the explanation', async () => {
    const steps = await panel.getByRole('listitem').allTextContents();
    await page.keyboard.press('l');
    const link = await page.locator('#share-link').inputValue();
    await page.keyboard.press('Escape');
    const other = await page.context().newPage();
    const withoutSettings = Object.assign(new URL(link), { search: 'hide=settings' }).href;
    for (const open of [() => other.goto(link), () => other.goto(withoutSettings), () => other.reload()]) {
      await open();
      await expect(other.getByRole('region', { name: label('findFailure') }).getByRole('listitem')).toHaveText(steps);
    }
    await other.close();
  });

  await press(page, label('leaveFailure'));
  await expect(status(page)).toContainText('4 of 5');
  await expect(panel.getByLabel(say.faults.pause)).toBeChecked();
});
