// What a restricted link forbids stays forbidden in every panel, and in whatever its visitor shares.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { takeParameter } from '../../../www/session/address.js';
import { self } from '../../../www/tools/share/copies.js';
import { boxesOf } from '../../../www/tools/share/restriction.js';
import { loadLanguage, speak, words } from '../../../www/words/words.js';
import { app, caption, frame, press } from '../app/app.js';
import { nameOf } from '../app/names.js';
import { all, cardButtons, click, inspectorButtons, scenario, visit } from '../app/restricted.js';

const DYNAMO = 'protocol dynamo; nodes 6; at 0s put 1 item pizza';
const NODE = { nodes: [1] };
const labelled = (buttons, label) => buttons.find((button) => nameOf(button) === label);
const lastCommand = () => app.run.acts.at(-1)?.text;

test('the card and Inspect offer a store’s commands by their own boxes', async () => {
  for (const [only, expected] of [
    ['put,get,deed,own2,own3,own4', ['Add to cart']],
    ['put,get,own', ['Add to cart', 'Remove from cart']],
    ['own,deed', ['Remove from cart']],
  ]) {
    await visit(`?only=${only}`, DYNAMO);
    const writes = (buttons) => buttons.map(nameOf).filter((label) => /^(Add to|Remove from) cart$/.test(label));
    assert.deepEqual(writes(await cardButtons(NODE)), expected, `the card, with ${only}`);
    assert.deepEqual(writes(await inspectorButtons(1)), expected, `Inspect, with ${only}`);
    await press('closeWorkbench');
  }
  await click(labelled(await cardButtons(NODE), 'Remove from cart'));
  assert.match(lastCommand(), /^take 1 item/);
});

test('a forbidden command is refused even if no button has asked', async () => {
  await visit('?only=get&lock=loss', DYNAMO);
  await assert.rejects(app.command('put 2', ''), { message: words.refused.restricted });
  await assert.rejects(app.command('set loss 10%', ''), /is locked/);
  assert.deepEqual(
    app.run.acts.map(({ text }) => text),
    ['put 1 item pizza'],
  );
});

test('each name that the docs or a released link have allows its action, and no other name’s', async () => {
  const names = ['inject', 'remove', 'kill', 'restart', 'partition', 'drop', 'antiEntropy', 'addNode', 'join', 'leave'];
  names.push('put', 'get', 'pauseNode', 'resumeNode', 'rollingRestart', 'lookUp', 'whatIf', 'title');
  names.push('killTenth', 'wipe', 'oneWay', 'blockUdp', 'findFailure', 'toggleLink');
  await visit('', 'protocol consul; nodes 6');
  const allowedBy = (only, actions = names) => {
    history.replaceState(history.state, '', `?only=${only}`);
    return actions.filter((name) => app.gate.isAllowed(name));
  };
  for (const name of names) assert.deepEqual(allowedBy(name), [name]);
  assert.deepEqual(allowedBy('own'), ['lookUp']);
  assert.deepEqual(allowedBy(''), []);
  const cuts = ['cutOff', 'reconnect', 'cutLink', 'restoreLink', 'newPartition'];
  assert.deepEqual(allowedBy('partition', cuts), cuts);
  assert.deepEqual(allowedBy('split', cuts), ['cutOff']);
  assert.deepEqual(allowedBy('close', cuts), ['cutLink']);
});

test('without Protocol and size, the workbench switches no system', async () => {
  await visit('?only=put,get,kill', 'protocol dynamo; nodes 6');
  await press('workbench');
  await frame(0);
  const menu = document.getElementById('set-protocol');
  menu.value = 'swim';
  menu.dispatchEvent(new window.Event('change'));
  await frame(0);
  await frame(0);
  assert.equal(app.setup.protocol, 'dynamo');
  assert.equal(caption(), words.refused.locked('Protocol'));
  await press('closeWorkbench');
});

test('neither the logo nor a file replaces a locked run, and New run still starts it over', async () => {
  await visit('?lock=all', 'nodes 8; topology ring; set anti-entropy on; at 0s set loss 30%; at 0s kill 2');
  await click(document.querySelector('#top .name'));
  assert.equal(app.run.shown.nodes, 8);
  const file = 'gossip 8; seed 1; nodes 9';
  await assert.rejects(app.files.handlers.scenario(file), { message: words.refused.locked('Nodes') });
  await press('newRun');
  assert.deepEqual([app.run.shown.nodes, app.run.acts.length, app.setup.knobs.loss], [8, 0, '30%']);
  await press('goBack');
  assert.equal(lastCommand(), 'kill 2');
});

test('a lock binds only its own setting, and not a tool that the link allows', async () => {
  await visit('?lock=loss', 'nodes 8; set loss 10%');
  assert.equal(await app.fresh(scenario('protocol swim; nodes 9; set loss 0.1')), true);
  assert.equal(await app.fresh(scenario('protocol swim; nodes 9')), false);
  await visit('?only=rollingRestart', 'protocol serf; nodes 6');
  assert.ok(app.gate.isAllowed('startStorm') && app.gate.can('startStorm'));
  assert.ok(app.gate.isAllowed('lab'));
  await visit('?lock=nodes', 'protocol serf; nodes 6');
  assert.ok(!app.gate.can('startStorm'));
});

test('a box keeps its name while its button has another', async () => {
  await visit('', 'nodes 6; at 0s cut 1 | 2');
  assert.equal(boxesOf(app).find(({ name }) => name === 'partition').label, 'Partition');
});

test('a link or a page that is shared from a restricted page keeps its restrictions, but no old language', async (t) => {
  const copies = [];
  self.copy = (_, __, restrictions) => new Blob([copies.push(restrictions)]);
  t.mock.method(HTMLAnchorElement.prototype, 'click', () => {});
  await visit('?lang=de&only=kill,lookUp,split&lock=loss', 'protocol consul; nodes 6');
  await press('share');
  const query = () => new URL(document.getElementById('share-link').value).search;
  const box = (label) => all('#share .shape label').find((one) => one.textContent.trim() === label).firstElementChild;
  assert.equal(query(), '?lang=de&only=kill,lookUp,cutOff&lock=loss');
  assert.deepEqual([box('Restart').checked, box('Restart').disabled], [false, true]);
  takeParameter('lang');
  await click(box('Kill'));
  assert.equal(query(), '?only=lookUp,cutOff&lock=loss');
  await click(labelled(all('#share button'), words.share.savePage));
  assert.deepEqual(copies, ['only=lookUp,cutOff&lock=loss']);
  document.getElementById('share').close();
});

test('the card lists items in the page’s language, and writes them by their own names', async () => {
  await visit('', 'protocol dynamo; nodes 6');
  await loadLanguage('de');
  speak('de');
  const buttons = await cardButtons(NODE);
  const soup = all('#card option').find(({ textContent }) => textContent === 'Suppe');
  soup.parentElement.value = soup.value;
  await click(labelled(buttons, 'In den Warenkorb'));
  speak('en');
  assert.equal(lastCommand(), 'put 1 item soup');
});

test('a lock holds a value that a command has set', async () => {
  await visit('?lock=loss', 'nodes 8; at 0s set loss 30%');
  assert.equal(app.mayGoHome, false);
  await press('workbench');
  await frame(0);
  const menu = document.getElementById('set-protocol');
  menu.value = 'swim';
  menu.dispatchEvent(new window.Event('change'));
  await frame(0);
  await press('applySettings');
  assert.deepEqual([app.setup.protocol, app.setup.knobs.loss], ['swim', '30%']);
  await press('closeWorkbench');
});

test('a file gives no forbidden command, and opens no tool that a lock removes', async () => {
  await visit('?lock=all&only=inject', 'nodes 8; at 0s kill 3');
  const { scenario: openScenario, configuration, program, challenge } = app.files.handlers;
  const file = (commands) => `gossip 8; seed 1; nodes 8; at 0s kill 3; ${commands}`;
  await assert.rejects(openScenario(file('at 9s set loss 90%')), /is locked/);
  const restricted = { message: words.refused.restricted };
  await assert.rejects(openScenario(file('at 1s kill 2')), restricted);
  for (const open of [configuration, program, challenge]) await assert.rejects(open('', 'file'), restricted);
  await openScenario(file('at 1s inject 1 tea'));
  assert.equal(lastCommand(), 'inject 1 tea');
});

test('New run does not keep added nodes if the size is locked', async () => {
  await visit('?lock=all', 'protocol swim; nodes 6');
  await press('addNode');
  await press('newRun');
  assert.equal(app.run.shown.nodes, 6);
});

test('a link that allows Cassandra’s fourth command still allows Decommission', async () => {
  await visit('?only=own4', 'protocol cassandra; nodes 6');
  await app.command('decommission 3', '');
  assert.equal(lastCommand(), 'decommission 3');
});

test('only a lock takes away the opening’s offers of a larger cluster', async () => {
  await visit('?only=inject,kill&lock=nodes', 'nodes 4');
  assert.equal(app.gate.isAllowed('fifty'), false);
  await visit('?only=inject,kill', 'nodes 4');
  await press('fifty');
  assert.equal(app.run.shown.nodes, 50);
});
