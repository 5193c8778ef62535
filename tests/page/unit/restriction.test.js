// Restrict controls, on the real App: its boxes are the system's own actions, and each removes only those.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allowedActions, BOXES, boxesOf } from '../../../www/tools/share/restriction.js';
import { app, open } from '../app/app.js';
import { glue } from '../views/render.js';

async function boxesFor(protocol) {
  await open(glue.parse_scenario(`gossip 8; protocol ${protocol}; nodes 6`));
  return boxesOf(app);
}

test('every action that a link can leave out has a box', () => {
  // These take the command or the setting as an argument.
  const names = app.gate.names.filter((name) => !['deed', 'set'].includes(name));
  history.replaceState(history.state, '', `?only=${BOXES.flat()}`);
  const unboxed = names.filter((name) => !app.gate.isAllowed(name));
  history.replaceState(history.state, '', location.pathname);
  assert.deepEqual(unboxed, []);
});

test('each system has boxes for its own actions, with distinct labels', async () => {
  for (const { name } of app.catalog.protocols.filter((one) => !['program', 'recorded'].includes(one.name))) {
    const boxes = await boxesFor(name);
    assert.equal(new Set(boxes.map(({ label }) => label)).size, boxes.length, name);
    assert.ok(
      boxes.every((box) => box.label !== box.name),
      name,
    );
  }
  const labels = (await boxesFor('riak')).map(({ label }) => label);
  assert.deepEqual(labels.slice(0, 2), ['Write a value', 'Read']);
  assert.ok(!labels.includes('Anti-entropy'));
  assert.ok((await boxesFor('consul')).some(({ label }) => label === 'Look up'));
});

test('unticking Partition removes only the ways to cut links, and Inject alone leaves nothing else', async () => {
  const offered = (await boxesFor('riak')).map(({ name }) => name);
  const allowed = allowedActions(offered, ['partition']);
  const removed = BOXES.flat().filter((name) => !allowed.includes(name));
  assert.deepEqual(removed, ['partition', 'oneWay', 'blockUdp']);
  const others = offered.filter((name) => name !== 'inject');
  assert.deepEqual(allowedActions(offered, others), ['inject', 'remove']);
  assert.equal(allowedActions(offered, []), null);
});

test('a lesson gets the boxes of every system, whichever is on screen', async () => {
  await boxesFor('rumor');
  const offered = boxesOf(app, true).map(({ name }) => name);
  assert.ok(['put', 'get'].every((name) => allowedActions(offered, ['title']).includes(name)));
});
