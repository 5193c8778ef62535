// Records the README's animation, docs/opening.gif, by playing the opening exercise on the real page.
//
//   node scripts/animation.mjs [URL]    The default is the built page. `cargo xtask renew` runs this script.
import { writeFile } from 'node:fs/promises';
import { chromium } from '@playwright/test';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import config from '../playwright.config.js';

/** @typedef {{ pixels: Uint8Array, delay: number }} Frame  RGBA pixels, and how many milliseconds they are shown. */

const PAGE = process.argv[2] ?? new URL('../www/dist/gossip-workshop.html', import.meta.url).href;
const OUTPUT = new URL('../docs/opening.gif', import.meta.url);
const SIZE = { width: 960, height: 540 };
/** The page's time between frames. It is longer than FRAME_MS, so the animation plays faster than the page. */
const STEP_MS = 200;
const FRAME_MS = 80;
/** The time to read a caption. */
const HOLD_MS = 1800;
const MAX_FRAMES = 400;
const COLORS = 127;

/** Each step presses a button and records until the caption appears. */
const STEPS = [
  { button: /^Inject/, caption: 'Now click node 3 to kill it' },
  { button: /^Node 3,/, caption: 'Node 3 is dead' },
  { button: /^Inject/, caption: 'Now click node 3 to restart it' },
  { button: /^Node 3,/, caption: 'Node 3 still says pizza' },
  { button: /^Anti-entropy/, caption: 'Repaired' },
];

/**
 * Advances the page's clock one frame at a time, so that a busy machine drops no frames.
 * @param {import('@playwright/test').Page} page
 * @returns {Promise<Frame[]>}
 */
async function record(page) {
  /** @type {Frame[]} */
  const frames = [];
  const heading = page.getByRole('heading', { level: 1 });
  const capture = async (/** @type {number} */ delay) => {
    await page.clock.runFor(STEP_MS);
    const { data } = PNG.sync.read(await page.screenshot({ animations: 'disabled' }));
    frames.push({ pixels: new Uint8Array(data), delay });
  };

  await page.clock.install({ time: 0 });
  await page.goto(PAGE);
  await page.getByRole('button', { name: STEPS[0].button }).first().waitFor();
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5000));
  await capture(HOLD_MS);
  for (const { button, caption } of STEPS) {
    await page.getByRole('button', { name: button }).first().click();
    await page.mouse.move(0, SIZE.height / 2);
    while (!(await heading.innerText()).includes(caption)) {
      if (frames.length > MAX_FRAMES) throw new Error(`The caption “${caption}” never appeared.`);
      await capture(FRAME_MS);
    }
    await capture(HOLD_MS);
  }
  return frames;
}

/**
 * Encodes a looping GIF. Pixels that did not change are transparent, which keeps the file small.
 * @param {Frame[]} frames
 * @returns {Uint8Array}
 */
function encode(frames) {
  const held = frames.filter(({ delay }) => delay === HOLD_MS).map(({ pixels }) => pixels);
  const colors = gifenc.quantize(new Uint8Array(Buffer.concat(held)), COLORS);
  const transparentIndex = colors.length;
  const gif = gifenc.GIFEncoder();
  /** @type {Uint8Array | undefined} */
  let previous;
  for (const { pixels, delay } of frames) {
    const indexed = gifenc.applyPalette(pixels, colors);
    const changes = indexed.map((color, i) => (color === previous?.[i] ? transparentIndex : color));
    const options = previous ? { transparent: true, transparentIndex } : { palette: [...colors, [0, 0, 0]] };
    gif.writeFrame(changes, SIZE.width, SIZE.height, { ...options, delay, dispose: 1 });
    previous = indexed;
  }
  gif.finish();
  return gif.bytes();
}

const browser = await chromium.launch(config.use?.launchOptions);
const page = await browser.newPage({ viewport: SIZE, colorScheme: 'light', locale: 'en-US' });
const frames = await record(page).finally(() => browser.close());
const bytes = encode(frames);
await writeFile(OUTPUT, bytes);
console.log(`docs/opening.gif: ${frames.length} frames, ${bytes.length} bytes`);
