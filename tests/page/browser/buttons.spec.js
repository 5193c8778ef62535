// Every button has one place: none moves when another appears, and none lies over the stage.
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { expect, expectCaption, openRun, press, test } from './fixtures.js';
import { settled, stepOf } from './lesson.js';
import { variant } from './sampling.js';

const [WHAT_IF] = words.actions.whatIf;
const SCREENS = { projector: { width: 1366, height: 768 }, phone: { width: 390, height: 844 } };

/** Returns the box of each visible button that matches, by action or else by position. */
const boxes = (page, selector) =>
  page.locator(`${selector}:visible`).evaluateAll((buttons) => {
    const boxOf = ({ x, y, width, height }) => [x, y, width, height].map(Math.round);
    return Object.fromEntries(buttons.map((one, i) => [one.dataset.action ?? i, boxOf(one.getBoundingClientRect())]));
  });

/** Returns the labels of the buttons that lie over the stage. Runs in the page. */
function coveringButtons() {
  const stage = document.getElementById('stage').getBoundingClientRect();
  const covers = ({ left, top, right, bottom }) =>
    left < stage.right - 1 && stage.left < right - 1 && top < stage.bottom - 1 && stage.top < bottom - 1;
  return [...document.querySelectorAll('.button')]
    .filter((one) => one.checkVisibility({ visibilityProperty: true }) && covers(one.getBoundingClientRect()))
    .map((one) => one.textContent);
}

for (const [screen, viewport] of Object.entries(SCREENS)) {
  test.describe(`on a ${screen}`, () => {
    test.use({ viewport });

    test(
      'the opening starts with four buttons, and the rest appear without moving any',
      variant(screen === 'phone'),
      async ({ page }) => {
        await speedUpClock(page);
        await page.goto('index.html');
        await page.locator('.deck .proposed').waitFor();
        await page.evaluate(() => document.fonts.ready);
        const first = await boxes(page, '#deck .button');
        expect(Object.keys(first)).toEqual(['inject', 'kill', 'restart', 'antiEntropy']);
        await press(page, 'Inject');
        await expect(page.getByRole('button', { name: words.actions.showRule[0] })).toBeVisible();
        await expect.poll(() => page.evaluate(coveringButtons)).toEqual([]);
        const all = await boxes(page, '#deck .button');
        expect(all).toMatchObject(first);
        expect(Object.keys(all)).toEqual(['play', 'newRun', ...Object.keys(first), 'partition', 'whatIf']);
        for (const name of ['Partition', WHAT_IF, 'Heal', WHAT_IF, 'Pause', 'New run']) {
          await press(page, name);
          await expect.poll(() => boxes(page, '#deck .button'), `after ${name}`).toMatchObject(all);
          await expect.poll(() => page.evaluate(coveringButtons), `after ${name}`).toEqual([]);
        }
      },
    );

    test(
      'a lesson keeps Previous, Next and What if in place, and always offers Leave',
      variant(screen === 'projector'),
      async ({ page }) => {
        await speedUpClock(page);
        await openRun(page, 'nodes 9');
        await page.evaluate(() => document.fonts.ready);
        const { whatIf } = await boxes(page, '#deck .button');
        const places = [];
        for (const role of ['first', 'question', 'answer', 'last']) {
          const step = stepOf('four-nodes', role);
          await page.goto(`index.html${step.hash}`);
          await settled(page, step.key);
          await expect(page.getByRole('button', { name: words.lesson.leave, exact: true })).toBeInViewport();
          await expect.poll(() => boxes(page, '#deck .button'), role).toEqual({ whatIf });
          places.push(await boxes(page, '.lesson .ways .button'));
        }
        expect(places).toEqual(places.map(() => places[0]));
        await press(page, words.lesson.leave);
        await expect(page.locator('#status')).toContainText('of 9 ');
      },
    );
  });
}

test('a store has its write and read in the bar, and Inject under More', async ({ page }) => {
  await openRun(page, 'protocol cassandra\nnodes 6');
  const actions = async (selector) => Object.keys(await boxes(page, selector));
  await expect.poll(() => actions('#deck .main .button')).toEqual(['put', 'get', 'kill', 'restart']);
  await page.locator('#deck [data-action=get]').click();
  await expectCaption(page, /read/i);
  await press(page, words.top.more);
  await expect(page.getByRole('group', { name: words.top.groups.run }).getByText('Inject')).toBeVisible();
});

test('the four main controls are visible from the start and stay in place', async ({ page }) => {
  await page.goto('index.html');
  const controls = ['Inject', 'Kill', 'Restart', 'Anti-entropy'].map((name) =>
    page.getByRole('button', { name, exact: true }),
  );
  for (const control of controls) await expect(control).not.toHaveCSS('opacity', '0');
  await page.evaluate(() => document.fonts.ready);
  const positions = () => Promise.all(controls.map((control) => control.boundingBox()));
  const before = await positions();
  await press(page, 'Inject');
  await expect(page.locator('.deck .time')).toHaveCSS('opacity', '1');
  expect(await positions()).toEqual(before);
});
