// On a phone, no text of a lesson or a menu overlaps another or is cut off. A release checks every step and language.
import { addressOf } from '../../../www/lessons/address.js';
import { COURSE } from '../../../www/lessons/course.js';
import { AVAILABLE_LANGUAGES } from '../../../www/words/words.js';
import { isSelected } from '../lessons/selected.js';
import { expect, openRun, test } from './fixtures.js';
import { settled } from './lesson.js';
import { variant } from './sampling.js';
import { recordCanvasText, textFaults } from './text-boxes.js';

/** Between them, these have cards, a chart, a sequence diagram, a slider and a summary beside each. */
const SAMPLE = ['lost', 'one-way'];

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: 'reduce' });
test.beforeEach(({ page }) => page.addInitScript(recordCanvasText));

/** A change of layout takes a few frames to reach every picture, so a fault counts only if it stays. */
async function expectClearText(page, where, selector = 'body') {
  await page.waitForFunction(async () => {
    for (let frames = 0; frames < 3; frames += 1) await new Promise(requestAnimationFrame);
    return ![...document.querySelectorAll('.view[aria-busy=true]')].some((view) => view.checkVisibility());
  });
  const faults = () => page.locator(selector).evaluate(textFaults);
  await expect.configure({ soft: true }).poll(faults, { message: where, timeout: 10_000 }).toEqual([]);
}

for (const language of Object.keys(AVAILABLE_LANGUAGES)) {
  test(`the text of the menus is clear (${language})`, variant(language === 'en'), async ({ page }) => {
    await page.goto(`index.html?lang=${language}`);
    await page.locator('#title button').click();
    await expectClearText(page, 'the title’s menu', '.title-menu');
    await page.keyboard.press('Escape');
    await page.keyboard.press('m');
    // All rows at once, without scrolling.
    await page.setViewportSize({ width: 390, height: 3200 });
    await expect(page.locator('#course li').last()).toBeInViewport();
    await expectClearText(page, 'Lessons', '#course');
    const heights = await page.locator('#course li').evaluateAll((rows) => rows.map((row) => row.offsetHeight));
    expect(new Set(heights).size).toBe(1);
  });

  for (const { id, steps } of COURSE.filter(({ id }) => isSelected(id))) {
    const isInSample = language === 'en' && SAMPLE.includes(id);
    test(`the text of the lesson ${id} is clear (${language})`, variant(isInSample), async ({ page }) => {
      await page.goto(`index.html?lang=${language}${addressOf(id, steps.length - 1)}`);
      for (const [place, { name }] of steps.entries()) {
        await page.locator('.lesson-marks button').nth(place).click();
        await settled(page, `${id}/${place + 1}`);
        await expectClearText(page, `${id}, ${name}`);
      }
      await page.locator('.ending [aria-expanded]').click();
      await page.locator('.lesson-summary').waitFor();
      await expectClearText(page, `${id}, summary`);
    });
  }
}

test('the button that sorts a large cluster is between the caption and the stage', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openRun(page, 'nodes 1000\nset fanout 16\nat 0s inject 1 pizza');
  const sort = await page.locator('[data-action=sort]').boundingBox();
  const [caption, stage] = await Promise.all(['#sentence', '#stage'].map((id) => page.locator(id).boundingBox()));
  expect(sort.y).toBeGreaterThanOrEqual(caption.y + caption.height - 1);
  expect(sort.y + sort.height).toBeLessThanOrEqual(stage.y);
});
