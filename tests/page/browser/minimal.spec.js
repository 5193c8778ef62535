// examples/minimal.html, the whole page in one file.
import { readFileSync } from 'node:fs';
import { expect, press, lenientTest as test } from './fixtures.js';

const FILE = new URL('../../../examples/minimal.html', import.meta.url);
/** The example as users have copied it. If it fails, correct the engine, and not this file. */
const FROZEN = new URL('../../fixtures/documented/npm/minimal.html', import.meta.url);
const [BLUE, GRAY, FADED] = ['65,105,225', '105,105,105', '220,220,220'];

async function playExercise({ page }) {
  const errors = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.goto('/examples/minimal.html');
  const [status, canvas] = [page.getByRole('status'), page.locator('canvas')];
  /** Plays 30 simulated seconds. Returns whether an arrow was drawn between nodes 1 and 2. */
  const play = () =>
    canvas.evaluate((element) => {
      const drawsArrow = () => {
        window.testClock.step();
        return element.getContext('2d').getImageData(650, 270, 80, 80).data.some(Boolean);
      };
      return Array.from({ length: 300 }, drawsArrow).includes(true);
    });
  const expectState = async (count, colorOfNode3) => {
    await expect(status).toContainText(count);
    const color = (element) => element.getContext('2d').getImageData(500, 950, 1, 1).data.slice(0, 3).join();
    expect(await canvas.evaluate(color)).toBe(colorOfNode3);
  };
  await expectState('0 of 4', GRAY);
  await press(page, 'Inject');
  expect(await play()).toBe(true);
  await expectState('4 of 4', BLUE);

  const { width, height } = await canvas.boundingBox();
  await canvas.click({ position: { x: width * 0.5, y: height * 0.88 } });
  await press(page, 'Inject');
  await play();
  await expectState('3 of 3', FADED);

  await press(page, 'Restart');
  expect(await play()).toBe(false);
  await expectState('3 of 4', GRAY);

  await page.getByLabel('Anti-entropy').check();
  await play();
  await expectState('4 of 4', BLUE);

  await press(page, 'Kill');
  await play();
  await expectState('3 of 3', BLUE);
  expect(errors).toEqual([]);
}

test('the minimal page plays the four-node exercise', playExercise);

test('a frozen copy of the minimal page still plays it', async ({ page }) => {
  const body = readFileSync(FROZEN);
  await page.route('**/examples/minimal.html', (route) => route.fulfill({ body, contentType: 'text/html' }));
  await playExercise({ page });
});

test('opened from disk, the minimal page says how to serve it', async ({ page }) => {
  await page.goto(FILE.href);
  await expect(page.getByRole('status')).toContainText('cargo xtask dev');
});

test('the minimal page stays within 150 lines of 120 columns', () => {
  const lines = readFileSync(FILE, 'utf8').trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(150);
  expect(lines.filter((line) => line.length > 120)).toEqual([]);
});
