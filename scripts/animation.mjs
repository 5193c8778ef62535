// Records the README's animations, docs/NAME.gif, by playing the real page. `cargo xtask renew` runs this script.
//
//   node scripts/animation.mjs [URL] [NAME...]    The defaults are the built page and every key of ANIMATIONS.
import { writeFile } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { chromium } from '@playwright/test';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import config from '../playwright.config.js';
import { trackRequests } from '../tests/page/browser/workers.js';

/** @typedef {{ pixels: Uint8Array, delay: number }} Frame  RGBA pixels, and how many milliseconds they are shown. */
/**
 * @typedef {object} Step
 * @property {RegExp[]} buttons Are pressed in order, off camera.
 * @property {[number, number]} [drag] Two nodes. A drag from one to the other comes before the buttons.
 * @property {RegExp} until Ends the step, once it matches the caption, the status line or the current event.
 * @property {number} [frameMs] How long each frame is shown.
 * @property {RegExp} [from] Nothing is recorded until this matches.
 */

const BUILT_PAGE = new URL('../www/dist/gossip-workshop.html', import.meta.url).href;
const PAGE = process.argv.slice(2).find((argument) => URL.canParse(argument)) ?? BUILT_PAGE;
const SIZE = { width: 1024, height: 576 };
/** The page's time between frames. It is longer than FRAME_MS, so the animation plays faster than the page. */
const STEP_MS = 200;
const FRAME_MS = 80;
/** Leaves time to follow each round and step. */
const SLOW_FRAME_MS = 160;
/** The time to read a caption. */
const HOLD_MS = 1800;
/** In one step, including those that are not recorded. */
const MAX_FRAMES = 400;
const COLORS = 63;
/** The palette comes from the held frames, and from one in this many of the others. */
const SAMPLE_STEP = 10;

const TITLE = /\d\snodes/;

/** @type {Record<string, Step[]>} */
const ANIMATIONS = {
  opening: [
    // A viewer that does not play the animation shows its first frame, which should have gossip.
    { buttons: [/^Inject/], from: /2 of 4 know/, until: /Now click node 3 to kill it/, frameMs: SLOW_FRAME_MS },
    { buttons: [/^Node 3,/], until: /Node 3 is dead/ },
    { buttons: [/^Inject/], until: /Now click node 3 to restart it/ },
    { buttons: [/^Node 3,/], until: /Node 3 still says pizza/ },
    { buttons: [/^Anti-entropy/], until: /took the higher version/ },
    // The comparison's card takes longer to read than a caption.
    { buttons: [], until: /took the higher version/ },
  ],
  'free-play': [
    {
      buttons: [TITLE, /^Grid/, TITLE, /^1,000/, /^Inject/],
      from: /\d{3} of 1,000 know/,
      until: /1,000 of 1,000 know/,
    },
    { buttons: [TITLE, /^6\b/, TITLE, /^SWIM/], until: /6 of 6 up/ },
    { drag: [1, 4], buttons: [/^Cut both ways/], until: /ack came through/, frameMs: SLOW_FRAME_MS },
  ],
};

/**
 * Advances the page's clock one frame at a time, so that a busy machine drops no frames.
 * @param {import('@playwright/test').Page} page
 * @param {Step[]} steps
 * @returns {Promise<Frame[]>}
 */
async function record(page, steps) {
  /** @type {Frame[]} */
  const frames = [];
  const texts = page.locator('#sentence, #status, .event-list [aria-current=true]');
  const node = (/** @type {number} */ number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
  const advance = async () => {
    await page.clock.runFor(STEP_MS);
    while (await page.evaluate('pendingRequests().length')) await setTimeout(10);
  };
  const shows = async (/** @type {RegExp} */ pattern) =>
    (await texts.allTextContents()).some((text) => pattern.test(text));
  const capture = async (/** @type {number} */ delay) => {
    await advance();
    const { data } = PNG.sync.read(await page.screenshot({ animations: 'disabled' }));
    frames.push({ pixels: new Uint8Array(data), delay });
  };

  await page.addInitScript(trackRequests);
  await page.clock.install({ time: 0 });
  await page.goto(PAGE);
  await page
    .getByRole('button', { name: /^Inject/ })
    .first()
    .waitFor();
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5000));
  for (const { drag, buttons, until, from = /./, frameMs = FRAME_MS } of steps) {
    if (drag) {
      await node(drag[0]).dragTo(node(drag[1]));
      await advance();
    }
    for (const name of buttons) {
      await page.getByRole('button', { name }).first().click();
      await advance();
    }
    await page.mouse.move(0, SIZE.height / 2);
    let isRecording = false;
    for (let frame = 0; !(await shows(until)); frame += 1) {
      if (frame > MAX_FRAMES) throw new Error(`The text ${until} never appeared.`);
      isRecording ||= await shows(from);
      if (isRecording) await capture(frameMs);
      else await advance();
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
  const sample = frames
    .filter(({ delay }, i) => delay === HOLD_MS || i % SAMPLE_STEP === 0)
    .map(({ pixels }) => pixels);
  const colors = gifenc.quantize(new Uint8Array(Buffer.concat(sample)), COLORS);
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

const names = process.argv.slice(2).filter((argument) => argument !== PAGE);
const browser = await chromium.launch(config.use?.launchOptions);
try {
  for (const name of names.length > 0 ? names : Object.keys(ANIMATIONS)) {
    if (!Object.hasOwn(ANIMATIONS, name)) throw new Error(`There is no animation “${name}”.`);
    const page = await browser.newPage({ viewport: SIZE, colorScheme: 'light', locale: 'en-US' });
    const frames = await record(page, ANIMATIONS[name]);
    await page.close();
    const bytes = encode(frames);
    await writeFile(new URL(`../docs/${name}.gif`, import.meta.url), bytes);
    console.log(`docs/${name}.gif: ${frames.length} frames, ${bytes.length} bytes`);
  }
} finally {
  await browser.close();
}
