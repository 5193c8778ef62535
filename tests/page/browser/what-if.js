// Operates What if, which shows one setting's control at a time.

/** @import { Page } from '@playwright/test' */

/**
 * Chooses a setting from the list, or from the menu where there is no list. Returns its text field or its menu.
 * @param {Page} page
 * @param {string} name
 */
export async function chooseSetting(page, name) {
  const listed = page.locator(`#what-if [data-setting=${name}]`);
  const others = page.locator('#what-if [data-setting]:last-child');
  const menu = page.locator('#what-if .chooser select');
  await others.or(menu).waitFor();
  if (await listed.isVisible()) await listed.click();
  else {
    if (await others.isVisible()) await others.click();
    await menu.selectOption(name);
  }
  return page.locator(`#what-if-${name}`);
}

/**
 * Chooses a setting, and presses its “+”.
 * @param {Page} page
 * @param {string} name
 */
export async function raiseSetting(page, name) {
  const field = await chooseSetting(page, name);
  await field.locator('+ button').click();
}

/**
 * Chooses a setting, and enters a value.
 * @param {Page} page
 * @param {string} name
 * @param {string} value
 */
export async function enterSetting(page, name, value) {
  const field = await chooseSetting(page, name);
  await field.fill(value);
  await page.keyboard.press('Enter');
}

/**
 * Waits for a change's results, but not for its replay.
 * @param {Page} page
 */
export async function showResults(page) {
  const reveal = page.locator('#what-if-panel [data-action=revealResults]');
  await reveal.or(page.locator('#what-if-panel .basis')).waitFor();
  // The button goes when the replay ends, so this looks and presses in one frame.
  await reveal.evaluateAll(([button]) => /** @type {HTMLElement | undefined} */ (button)?.click());
  await page.locator('#what-if-panel[aria-busy=false] .basis').waitFor();
}

/**
 * Returns the radio button of an answer.
 * @param {Page} page
 * @param {'own' | 'general'} name
 */
export const answer = (page, name) => page.locator('#what-if .answers input').nth(name === 'own' ? 0 : 1);

/**
 * Opens What if on This run, enters a value, and waits for both sides.
 * @param {Page} page
 * @param {string} name
 * @param {string} value
 */
export async function compareSetting(page, name, value) {
  await page.keyboard.press('v');
  await enterSetting(page, name, value);
  await page.locator('.versus.right').waitFor();
  await page.locator('#what-if').focus();
}
