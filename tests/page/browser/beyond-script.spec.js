// Where a script hands over to free play: an action in a lesson, and the cards after the opening.
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { expect, status, test } from './fixtures.js';
import { finishStep } from './lesson.js';
import { variant } from './sampling.js';

const OPENING_CAPTIONS = [
  words.story.nothingYet(),
  words.story.killIt(4, words.news[0], 3),
  words.story.changeIt([3]),
  words.story.restartIt(3),
  words.story.saysTheOld([3], words.news[0]),
];

const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });

const centers = (page) =>
  Promise.all(
    [1, 2, 3, 4].map(async (number) => {
      const { x, y, width, height } = await node(page, number).boundingBox();
      return [Math.round(x + width / 2), Math.round(y + height / 2)];
    }),
  );

for (const [id, picture, viewport] of [
  ['four-nodes', 'a ring, on a phone', { width: 390, height: 844 }],
  ['swim', 'a view beside the stage'],
  ['replica-takes-over', 'hidden nodes'],
]) {
  test(`no node moves when the lecturer acts in a lesson with ${picture}`, variant(id === 'swim'), async ({ page }) => {
    if (viewport) await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`index.html#lesson=${id}`);
    await finishStep(page, `${id}/1`);
    const before = await centers(page);
    await node(page, 3).click();
    await expect(status(page)).toContainText(/[1-9]\.\d s (since|after) the kill/);
    expect(await centers(page)).toEqual(before);
  });
}

for (const [card, nodes] of [
  ['fifty', 50],
  ['thousands', 10_000],
]) {
  test(
    `the opening’s card for ${nodes} nodes shows a rumor that doubles and reaches everyone`,
    variant(nodes === 50),
    async ({ page }) => {
      await speedUpClock(page);
      await page.goto('index.html');
      const choice = page.locator(`#onward [data-action=${card}]`);
      for (const caption of OPENING_CAPTIONS) {
        await expect(page.getByRole('heading', { level: 1 })).toHaveText(caption);
        await page.keyboard.press('PageDown');
      }
      await choice.click();
      await expect(page.getByRole('button', { name: words.how.bar(2, 4) })).toBeVisible();
      await expect(status(page)).toContainText(words.status.know(nodes, nodes));
    },
  );
}
