// The Lab and My cluster on the real App: a result is that of its form, or is marked as outdated.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OPENING } from '../../../www/session/opening.js';
import { Panel } from '../../../www/tools/cluster/panel.js';
import { Lab } from '../../../www/tools/lab/lab.js';
import { stageOf } from '../../../www/tools/lab/stage.js';
import { Dialog } from '../../../www/ui/dialog.js';
import { words } from '../../../www/words/words.js';
import { app, open } from '../app/app.js';
import { choose, click, type, until } from '../app/hand.js';

const say = words.lab;
const one = (selector) => document.querySelector(selector);
const field = (name) => one(`#lab-${name}`);
const button = (label) => [...document.querySelectorAll('dialog button')].find((b) => b.textContent.trim() === label);
const answer = () => one('.lab-answer').textContent.replaceAll('\u00a0', ' ');
const answered = (pattern) => until(() => pattern.test(answer()));
const isOutdated = () => one('.lab-output').textContent.includes(say.outdated);
const run = () => one('.lab-form').requestSubmit();

/** Opens a Lab that knows only what the tab has stored, as after a reload. */
async function load(setup = OPENING) {
  one('#test-lab')?.remove();
  await open(setup);
  await new Lab(app, new Dialog('test-lab')).open(stageOf(app.run));
}

async function sweepSmall() {
  sessionStorage.clear();
  await load();
  type(field('nodes'), '10, 20');
  type(field('values'), '1, 2');
  run();
  await answered(/reaching every node takes.* 20 nodes/);
}

test('an edit outdates the result, which cannot be saved until the form agrees with it again', async () => {
  await sweepSmall();
  const state = () => [isOutdated(), ...[say.saveTable, say.savePicture, say.copy].map((one) => button(one).disabled)];
  for (const name of ['values', 'nodes', 'runs', 'fixed', 'commands', 'horizon']) {
    const before = field(name).value;
    type(field(name), '3');
    assert.deepEqual(state(), [true, true, true, true], name);
    type(field(name), before);
    assert.deepEqual(state(), [false, false, false, false], name);
  }
  await choose(field('knob'), 'loss');
  assert.ok(isOutdated());
  run();
  await answered(/packet loss/);
  assert.ok(!isOutdated());
});

test('going back to a measure uses the values that were typed since', async () => {
  await sweepSmall();
  await choose(field('measure'), 'missed');
  await answered(/the update misses/);
  type(field('values'), '4, 5');
  await choose(field('measure'), 'spread-time');
  await answered(/reaching every node takes/);
  assert.match(answer(), /fanout 4/);
});

test('a reload brings back the sweep, and an edit that was not run', async () => {
  await sweepSmall();
  await choose(field('measure'), 'missed');
  await answered(/the update misses/);
  const before = answer();
  type(field('values'), '4, oops');
  await load();
  assert.deepEqual([field('nodes').value, field('values').value], ['10, 20', '4, oops']);
  await answered(/the update misses/);
  assert.deepEqual([answer(), isOutdated()], [before, true]);
  type(field('values'), '1, 2');
  assert.ok(!isOutdated());
  await load({ ...OPENING, protocol: 'swim', knobs: {} });
  assert.notEqual(field('nodes').value, '10, 20', 'another system starts from its first question');
  button(say.cancel)?.click();
});

test('the table shows a share as a percentage, like the chart', async () => {
  await sweepSmall();
  type(field('fixed'), 'stop=sends\nk=1');
  await choose(field('measure'), 'missed');
  await answered(/the update misses/);
  const [, ...numbers] = [...one('.lab-table tbody tr').querySelectorAll('td')].map((cell) => cell.textContent);
  for (const text of numbers.slice(0, 4)) assert.match(text, /^[\d.]+%$/);
  assert.ok(answer().includes(numbers[0]), `${numbers[0]} in ${answer()}`);
});

test('a value or a size that is listed twice is refused at its field', async () => {
  await sweepSmall();
  for (const [name, text] of Object.entries({ nodes: '10, 10', values: '1, 1, 2' })) {
    type(field(name), text);
    run();
    assert.match(one(`#lab-${name}-error`).textContent, /twice/);
  }
});

async function openCluster() {
  one('#cluster')?.remove();
  const panel = new Panel(app);
  await panel.open({ asked: { product: 'consul', nodes: 6 }, isOutdated: false }, app.navigation.begin());
  await until(() => button(words.mine.watch));
  return { size: one('#cluster .choice input') };
}

test('My cluster’s Watch uses the size that was typed before it', async () => {
  const { size } = await openCluster();
  type(size, '9');
  await click(button(words.mine.watch));
  await until(() => !one('#cluster').open);
  assert.equal(app.run.shown.nodes, 9);
});

test('My cluster’s field shows the size in force, or one that is refused and stops Watch', async () => {
  const { size } = await openCluster();
  await click(button('10'));
  type(size, 'many');
  await click(button(Object.values(words.mine.places)[0]));
  assert.deepEqual(
    [size.value, size.getAttribute('aria-invalid'), button(words.mine.watch).disabled],
    ['many', 'true', true],
  );
  await click(button('10'));
  assert.deepEqual([size.value, button(words.mine.watch).disabled], ['', false]);
  one('#cluster').close();
});
