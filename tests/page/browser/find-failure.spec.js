// A lecturer asks whether a protocol can ever go wrong, watches the answer, and comes back.
import { words } from '../../../www/words/words.js';
import { expect, expectAccessible, openRun, press, status, test } from './fixtures.js';
import { raiseSetting } from './what-if.js';

const say = words.findFailure;
const label = (action) => words.actions[action][0];
const boxOf = (page, action) => page.locator(`.find-failure [data-action=${action}]`).boundingBox();

test('SWIM survives crashes, and takes a pause for death @exhaustive', async ({ page }) => {
  test.slow();
  const panel = page.getByRole('region', { name: label('findFailure') });
  await openRun(page, 'protocol swim\nnodes 5\nat 0s kill 2');
  await press(page, words.top.more);
  await press(page, label('findFailure'));
  for (const kind of ['partition', 'loss', 'pause']) await panel.getByLabel(say.faults[kind]).uncheck();
  const search = await boxOf(page, 'startSearch');

  await press(page, label('startSearch'));
  await expect(panel.getByRole('progressbar')).toBeVisible();
  expect(await boxOf(page, 'cancelSearch')).toEqual(search);
  await press(page, label('cancelSearch'));
  await expect(panel.getByRole('progressbar')).toHaveCount(0);

  await press(page, label('startSearch'));
  await expect(panel.getByRole('status')).toHaveText(say.nothing(1000, ['crash']), { timeout: 60_000 });
  await expect(panel.getByRole('button', { name: say.searchWith(['partition', 'loss', 'pause']) })).toBeVisible();
  expect(await boxOf(page, 'startSearch')).toMatchObject({ x: search.x, y: search.y });

  await panel.getByLabel(say.faults.pause).check();
  await press(page, label('startSearch'));
  const violation = /Node \d declares node \d dead/;
  await expect(panel.getByRole('listitem').first()).toHaveText(/Node \d pauses/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(violation);
  await expectAccessible(page);
  // The run has paused there.
  await expect(panel.locator('[aria-current=true]')).toHaveText(violation);
  await expect(status(page)).toContainText('5 of 5');
  await expect(page.locator('#deck [data-action=keepFailure]')).toBeVisible();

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

  await press(page, label('closeSearch'));
  await expect(status(page)).toContainText('4 of 5');
  await press(page, words.top.more);
  await press(page, label('findFailure'));
  await expect(panel.getByLabel(say.faults.pause)).toBeChecked();
  expect(await boxOf(page, 'startSearch')).toEqual(search);
});

test('a click in Details opens the search while results still arrive, and Close returns to the user’s run', async ({
  page,
}) => {
  await openRun(page, 'protocol swim\nnodes 5\nat 0s kill 2');
  await press(page, label('whatIf'));
  await raiseSetting(page, 'loss');
  await press(page, label('resultDetails'));
  await press(page.getByRole('region', { name: label('resultDetails') }), label('findFailure'));
  await expect(page.getByRole('button', { name: label('startSearch'), exact: true })).toBeVisible();
  await expect(page.locator('#stage')).toBeVisible();
  await press(page, label('closeSearch'));
  await expect(page.getByRole('button', { name: /^Node 2,/ })).toHaveText(/down/);
  await expect(page.locator('#title')).not.toContainText('loss');
});
