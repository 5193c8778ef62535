// Free play says whether a rumor is still being spread, and counts rounds from the update.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { receivedRounds } from '../../../www/engine/rounds.js';
import { placeRounds } from '../../../www/overlays/looks/rounds.js';
import { FreePlay } from '../frames/free-play.js';

const RULE = 'set stop sends; set k 8; set latency 700ms..900ms; set clock rounds';
const EXERCISE = 'at 1.490885s inject 1 pizza; at 4.472252s kill 3; at 6.072213s inject 1 sushi';

async function pageAt(scenario, seconds) {
  const page = await FreePlay.start(`nodes 6; ${scenario}`);
  await page.run.seek(seconds * 1e6);
  return page;
}

const captionAt = async (...args) => (await pageAt(...args)).caption;

test('the caption says when the gossip has died down, which it never does without a stop rule', async () => {
  // The last node hears at 10 s, and then sends in eight more rounds.
  assert.match(await captionAt(`${RULE}; ${EXERCISE}`, 17), /All five say sushi\.$/);
  assert.match(await captionAt(`${RULE}; ${EXERCISE}`, 19), /All five say sushi\. The gossip has died down\.$/);
  assert.match(await captionAt(EXERCISE, 60), /All five say sushi\.$/);
});

test('only a restarted node that heard the rumor itself is said to have been early', async () => {
  assert.match(await captionAt(`${RULE}; ${EXERCISE}; at 11s restart 3`, 30), /The rumor was still spreading\.$/);
  const repaired = `${RULE}; ${EXERCISE}; at 20s anti-entropy on; at 25s restart 3`;
  assert.match(await captionAt(repaired, 90), /All six say sushi\.$/);
});

test('cards and the layout by rounds count from the update, also after a late repair and without bars', async () => {
  const page = await pageAt(`${RULE}; ${EXERCISE}; at 24.896351s restart 3; at 111.053558s anti-entropy on`, 125);
  const { shown } = page.run;
  const { blocks } = placeRounds(shown, { width: 1200, height: 600, ratio: 1 });
  const names = blocks.map(({ name, nodes }) => `${name}: ${nodes.map((index) => index + 1)}`.replace('\u00a0', ' '));
  assert.deepEqual(names, ['round 0: 1', 'round 1: 6', 'round 2: 2', 'round 3: 5', 'round 4: 4', 'round 115: 3']);
  assert.deepEqual(receivedRounds({ ...shown, summaries: {} }).rounds, receivedRounds(shown).rounds);
});
