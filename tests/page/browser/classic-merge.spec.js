// A lecturer improvises the merge example from the first screen, without the workbench.
import { words } from '../../../www/words/words.js';
import { resumeClock, stepUntil } from './clock.js';
import { expect, status, test } from './fixtures.js';

const MAX_CLICKS = 6;

for (const [mode, query] of [
  ['free play', ''],
  ['Present', '?present'],
]) {
  test(`in ${mode}, six clicks have two nodes write A and B under union`, async ({ page }) => {
    let clicks = 0;
    const click = (locator) => {
      clicks += 1;
      return locator.click();
    };
    const button = (name, within = page) => within.getByRole('button', { name, exact: true });
    const title = page.locator('#title').getByRole('button');
    const caption = page.getByRole('heading', { level: 1 });

    await page.goto(`index.html${query}`);
    await click(title);
    await click(button('Anti-entropy', page.getByRole('dialog')));
    await click(button(words.actions.whatIf[0]));
    await click(page.locator('[data-setting=merge]'));
    const rule = page.locator('#what-if-merge');
    await expect(rule).toBeInViewport();
    // A native menu takes one click to open, and one to choose.
    clicks += 2;
    await stepUntil(
      page,
      () => rule.selectOption('union'),
      async () => expect(await caption.innerText()).toBe(words.whatIf.wroteAtOnce([1, 4], ['A', 'B'])),
    );
    expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
    await expect(title).toContainText('union');

    // The results appear only when the run on stage has played to its end.
    await resumeClock(page);
    await expect(page.locator('[data-measure=lost-writes] dd')).toHaveText(`50% → 0% ${words.whatIf.gain}`);
    await expect(caption).toContainText(words.whatIf.measures.bytes.more);
    await expect(status(page)).toContainText('4 of 4 know');
  });
}
