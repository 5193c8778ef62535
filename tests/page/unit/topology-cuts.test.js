// The Topology view marks every link that the stage shows as cut.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { words } from '../../../www/words/words.js';
import { play, view } from '../views/render.js';
import { PROTOCOLS } from '../views/tracing.js';

/** Draws a graph at 5 s. `marked` lists the links that do not simply work, as their ends and their style. */
async function topology(scenario, graph = 'neighbors') {
  const source = play(scenario, 5);
  source.run.cuts = source.engine.cuts();
  const drawn = await view(source, { kind: 'topology', graph });
  const links = drawn.all(/data-edge="(\d+ \d+" data-style="(?:broken|one-way))"/g);
  return { ...drawn, marked: links.map((link) => link.replace('" data-style="', ' ')) };
}

test('a cut link is drawn as cut, in every protocol', async () => {
  for (const protocol of PROTOCOLS) {
    const drawn = await topology(`protocol ${protocol}; nodes 6; at 1s cut 1 | 4`);
    assert.deepEqual(drawn.marked, ['1 4 broken'], protocol);
    assert.ok(drawn.description.includes(`1 – 4 (${words.views.blockedLink})`), protocol);
  }
});

test('a single cut link has a cross, as on the stage', async () => {
  const [intact, cut] = await Promise.all(
    ['', '; at 1s cut 1 | 4'].map((fault) => topology(`protocol swim; nodes 6${fault}`)),
  );
  const pathsOfLink = (drawn) => drawn.all(/data-edge="1 4"(.*?)<\/g>/gs)[0].split('<path').length;
  assert.equal(pathsOfLink(cut), pathsOfLink(intact) + 1);
});

test('a link that is cut one way points in the blocked direction, as on the stage', async () => {
  assert.deepEqual((await topology('protocol swim; nodes 6; at 1s cut 4 > 1')).marked, ['4 1 one-way']);
  const drawn = await topology('protocol swim; nodes 6; at 1s cut 1 > 4');
  assert.deepEqual(drawn.marked, ['1 4 one-way']);
  assert.ok(drawn.description.includes(`1 → 4 (${words.views.oneWayLink})`));
});

test('a partition and a cut are both marked, and a heal clears them', async () => {
  const faults = 'nodes 4; topology ring; at 1s partition 1,2 | 3,4; at 2s cut 1 | 2';
  assert.deepEqual((await topology(faults)).marked.sort(), ['1 2 broken', '1 4 broken', '2 3 broken']);
  assert.deepEqual((await topology(`${faults}; at 3s heal`)).marked, []);
});

test('a large mesh draws the links of a node that has a cut one', async () => {
  assert.deepEqual((await topology('protocol swim; nodes 16; at 1s cut 5 | 9')).marked, ['5 9 broken']);
});

test('a broadcast tree marks a cut branch', async () => {
  const { marked } = await topology('nodes 3; topology line; at 0s inject 1; at 4s cut 1 > 2', 'broadcast');
  assert.deepEqual(marked, ['1 2 broken']);
});

test('a cut keeps the nodes’ arrangement', async () => {
  // The legend takes some height, so only the horizontal positions stay exactly.
  const places = async (fault) => (await topology(`nodes 9; topology random 2${fault}`)).all(/<circle cx="(.*?)"/g);
  const before = await places('');
  assert.ok(before.length >= 9);
  assert.deepEqual(await places('; at 1s cut 1-4 > 5-9'), before);
});

test('a broadcast tree without an update says why it has no branches', async () => {
  const { texts } = await topology('protocol swim; nodes 6; at 1s kill 3', 'broadcast');
  assert.ok(texts.includes(words.views.noGraph));
});
