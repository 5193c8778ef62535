// In any order of clicks, the exercise's captions and dots are true of the run. ORDERS sets how many are played.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startEngine } from '../frames/page.js';
import { Checker } from '../random-play/claims.js';
import { Exercise } from '../random-play/exercise.js';
import { Random } from '../random-play/random.js';
import { EXHAUSTIVE } from '../sampling.js';

const ORDERS = Number(process.env.ORDERS ?? (EXHAUSTIVE ? 300 : 8));
const TARGETS = ['inject', 'inject', 'inject', 'kill', 'restart', 'restart', 'antiEntropy', 1, 2, 3, 3, 4];
const WAITS_MS = [50, 500, 3000, 8000, 25_000];
const FRAME_MS = { busy: 700, idle: 5000 };
const LONG = 30_000;

const client = await startEngine();

/** Plays pairs of a target and a wait, and checks every frame. Returns the page. */
async function play(clicks, { nodes = 4, seed = 1 } = {}) {
  const page = await Exercise.start(client, nodes, seed);
  const checker = new Checker(page);
  try {
    for (const [target, waitMs] of clicks) {
      const before = page.caption;
      const isEnabled = await page.click(target);
      await page.frame(1);
      if (isEnabled && page.isOpening) assert.notEqual(page.caption, before, 'The caption ignores a click.');
      let isBusy = checker.check();
      for (let leftMs = waitMs; leftMs > 0; ) {
        const ms = Math.min(leftMs, isBusy ? FRAME_MS.busy : FRAME_MS.idle);
        await page.frame(ms);
        isBusy = checker.check();
        leftMs -= ms;
      }
    }
  } catch (cause) {
    const { history, shown } = page.run;
    const run = `${nodes} nodes, seed ${seed}, at ${shown.now / 1e6}s: ${history.commands.join('; ')}`;
    throw new Error(`${cause.message}\n“${page.caption}”\n${run}`, { cause });
  }
  return page;
}

/** Reads clicks such as “inject:8 3”. A wait is in seconds, and long by default. */
function clicksOf(text) {
  return text.split(' ').map((click) => {
    const [target, seconds] = click.split(':');
    return [Number(target) || target, seconds ? 1000 * seconds : LONG];
  });
}

for (const [order, caption] of [
  ['3:1', 'Node 3 is dead. Now press Inject.'],
  ['3:1 inject:6', 'Restart node 3 now, or wait until the sends run out.'],
  ['3:1 inject:6 restart', 'Node 3 caught up: the others were still spreading pizza.'],
  ['inject 3:1 inject restart', 'Node 3 still says pizza, and the others have no sends left.'],
  ['inject:0.01 1:1 restart', 'Node 1 saved pizza, but the crash ended its spreading.'],
  ['inject 3:1 inject 1:1 inject 1:1 3', 'Nodes 1 and 3 lack curry, and the others have no sends left.'],
  // The seventh word is pizza again.
  [
    `inject 3:1 ${'inject:0.1 '.repeat(5)}inject 3`,
    'Node 3 lacks the latest version, and the others have no sends left.',
  ],
]) {
  test(`the clicks “${order}” end with their cause or their next step`, async () => {
    const page = await play(clicksOf(order));
    assert.equal(page.caption, caption);
  });
}

test('a click takes the caption from a repair that is still on the stage', async () => {
  const page = await play(clicksOf('2:25 inject:3 antiEntropy:25 restart:3 1:0.05'), { seed: 2 });
  assert.match(page.caption, /^Node 1 is dead/);
});

test('random orders of clicks keep every caption and every dot true', async (t) => {
  for (let order = 1; order <= ORDERS; order++) {
    const random = new Random(order);
    // Kill picks its node at random.
    t.mock.method(Math, 'random', () => random.below(1000) / 1000);
    const clicks = Array.from({ length: random.between(3, 7) }, () => [random.pick(TARGETS), random.pick(WAITS_MS)]);
    await play(clicks, { nodes: order % 8 === 0 ? 6 : 4, seed: random.between(1, 20) });
    t.mock.reset();
  }
});
