// The steps of docs/first-ten-minutes.md. guide.spec.js follows them, and scripts/screenshots.mjs takes their pictures.
import { expect } from '@playwright/test';
import { link } from '../../../www/words/en/network.js';
import words from '../../../www/words/en.js';
import { raiseSetting } from './what-if.js';

/** @import { Page, Locator } from '@playwright/test' */
/**
 * @typedef {object} GuideStep Continues from the step before it.
 * @property {string} picture The name of its picture in docs/images/guide/.
 * @property {(page: Page, takePicture: () => Promise<unknown>) => Promise<void>} follow
 */

const eventually = expect.configure({ timeout: 120_000 });

/** @type {(page: Page, number: number) => Locator} */
const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });

/** @type {(page: Page, text: string | RegExp) => Promise<void>} */
const expectStatus = (page, text) => eventually(page.locator('#status')).toContainText(text);

/** @type {(page: Page, name: RegExp) => Promise<void>} */
const press = (page, name) => page.locator('#deck').getByRole('button', { name }).click();

/**
 * Picks an entry of the title's menu, and waits for the title to change.
 * @param {Page} page
 * @param {RegExp} name
 */
async function choose(page, name) {
  const title = page.locator('#title').getByRole('button');
  const before = await title.textContent();
  await title.click();
  await page.getByRole('dialog').getByRole('button', { name }).click();
  await eventually(title).not.toHaveText(before);
}

/** @type {(page: Page, text: string) => Promise<void>} */
const expectCaption = (page, text) => eventually(page.locator('#sentence')).toContainText(text);

/**
 * Waits until all 1,000 nodes have the update, and checks that this took as long as the guide says, within 15%.
 * @param {Page} page
 * @param {number} rounds
 */
async function expectSpreadInAbout(page, rounds) {
  const lastBar = page.getByRole('button', { name: /^Round \d+: 1,000 nodes$/ });
  await eventually(lastBar).toBeVisible();
  const actual = Number(/\d+/.exec(await lastBar.textContent()));
  expect(Math.abs(actual / rounds - 1), `The spread took ${actual} rounds`).toBeLessThan(0.15);
}

/** @type {GuideStep[]} */
export const GUIDE = [
  {
    picture: 'restart',
    async follow(page, takePicture) {
      await press(page, /^Inject/);
      await expectStatus(page, '4 of 4 know');
      await node(page, 3).click();
      await expectStatus(page, '1 down');
      await press(page, /^Inject/);
      await expectCaption(page, words.story.restartIt(3));
      await node(page, 3).click();
      await expectStatus(page, '3 of 4 know, 0 down');
      await eventually(node(page, 3)).toContainText('pizza');
      await takePicture();
      await press(page, /^Anti-entropy/);
      await eventually(node(page, 3)).toContainText('sushi');
    },
  },
  {
    picture: 'thousand',
    async follow(page, takePicture) {
      await choose(page, /^1,000/);
      await press(page, /^Inject/);
      await expectSpreadInAbout(page, 18);
      await press(page, /^What if/);
      const numbers = page.getByRole('region', { name: words.whatIf.results }).locator('.pairs');
      await raiseSetting(page, 'fanout');
      await eventually(numbers).toHaveText(/^[^?]*→[^?]*$/);
      await takePicture();
      await press(page, /^Close What if/);
      await eventually(page.locator('#title')).not.toContainText('fanout');
      await eventually(numbers).toBeHidden();
    },
  },
  {
    picture: 'grid',
    async follow(page, takePicture) {
      await choose(page, /^Grid/);
      await press(page, /^Inject/);
      await expectSpreadInAbout(page, 100);
      await page
        .getByRole('button', { name: /^Round \d+: [45]\d\d nodes$/ })
        .first()
        .click();
      await expectStatus(page, /: [45]\d\d of 1,000 know/);
      await takePicture();
    },
  },
  {
    picture: 'cut-link',
    async follow(page, takePicture) {
      await choose(page, /^6\b/);
      await choose(page, /^SWIM/);
      await node(page, 1).dragTo(node(page, 4));
      await page.getByRole('button', { name: 'Cut both ways' }).click();
      await eventually(page.locator('.event-list [aria-current=true]')).toContainText('ack came through');
      await expectStatus(page, `6 of 6 ${link.stillSee}`);
      await takePicture();
    },
  },
  {
    picture: 'new-node',
    async follow(page, takePicture) {
      await choose(page, /Add a node/);
      await expectStatus(page, /7 of 7 up; 6 of 6 .*node 7/);
      await eventually(page.locator('.story [data-current]')).toContainText('all 6');
      await takePicture();
      await page.getByRole('button', { name: /^Undo/ }).click();
      await eventually(node(page, 7)).toBeHidden();
    },
  },
];
