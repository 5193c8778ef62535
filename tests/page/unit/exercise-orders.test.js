// In any order of clicks, the exercise's captions and dots are true of the run. ORDERS sets how many are played.
import { test } from 'node:test';
import { play } from '../random-play/clicks.js';
import { Random } from '../random-play/random.js';
import { EXHAUSTIVE } from '../sampling.js';

const ORDERS = Number(process.env.ORDERS ?? (EXHAUSTIVE ? 300 : 5));
const TARGETS = ['inject', 'inject', 'inject', 'kill', 'restart', 'restart', 'antiEntropy', 1, 2, 3, 3, 4];
const WAITS_MS = [50, 500, 3000, 8000, 25_000];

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
