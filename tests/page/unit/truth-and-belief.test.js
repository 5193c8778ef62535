import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readAct } from '../../../www/engine/acts.js';
import { isUp } from '../../../www/engine/frame.js';
import { badgesOf } from '../../../www/overlays/beliefs/badges.js';
import { ABOUT } from '../../../www/overlays/beliefs/colorings.js';
import { KNOWS } from '../../../www/stage/colors.js';
import { milestonesOf } from '../../../www/views/milestones.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();

function runUntil(seconds, protocol, commands, nodes = 6) {
  const engine = new glue.Workshop({ protocol, nodes, seed: 1, topology: 'mesh', knobs: {}, commands });
  engine.advance(seconds * 1e6, Infinity);
  const frame = engine.frame(engine.now());
  const journal = { lines: engine.log(0, 8192), detection: engine.detection() };
  engine.free();
  return { frame, journal, events: milestonesOf(journal, commands.map(readAct), frame) };
}

test('a disc shows the truth and its badge shows the belief', () => {
  for (const [seconds, command, line] of [
    [2, '2s kill 3', '5 of 5 think it’s alive'],
    [20, '2s kill 3', '5 of 5 think it’s dead'],
    [20, '2s freeze 3', '5 of 5 think it’s dead'],
  ]) {
    const { frame } = runUntil(seconds, 'swim', [command]);
    const badges = badgesOf(frame, []).map(({ node, rows }) => [node, ...rows.map(({ text }) => text)]);
    assert.deepEqual(badges, [[3, line]]);
    for (const { look } of [KNOWS, ABOUT]) assert.equal(!look(frame, 2, frame.now).cross, isUp(frame, 2));
  }
});

test('the event list tells a Redis failover in order, at the engine’s times', () => {
  const { default_nodes: nodes } = glue.catalog().protocols.find(({ name }) => name === 'redis');
  assert.equal(nodes, 6);
  const { events, journal } = runUntil(40, 'redis', ['2s kill 1'], nodes);
  const story = events.map(({ text }) => text).join('\n');
  assert.match(story, /^Node 1 .*\n.*suspected node 1\n.*declared node 1 dead\n.*\nNode 4 was promoted/);
  assert.equal(events.at(-1).at, journal.lines.find(({ kind }) => kind === 'takeover').at_us);
});

test('a large cluster lists when the update reached half of the nodes and all of them', () => {
  const { events, frame } = runUntil(60, 'rumor', ['0s inject 1'], 1000);
  const [half, all] = events.slice(-2);
  assert.equal(frame.heard_at.filter((at) => at <= half.at).length, 500);
  assert.deepEqual([all.at, all.text], [Math.max(...frame.heard_at), 'The update reached every live node']);
});

test('every protocol lists a crash, and every failure detector lists its verdict', () => {
  for (const { name } of glue.catalog().protocols) {
    const { events, frame } = runUntil(60, name, ['5s kill 3']);
    assert.ok(
      events.some(({ at, mark }) => at === 5e6 && mark === 'crash'),
      name,
    );
    assert.equal(
      events.some(({ text }) => text.endsWith('declared node 3 dead')),
      frame.believes,
      name,
    );
  }
});
