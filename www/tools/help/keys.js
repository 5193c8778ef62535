/** Help's list of keys, in groups. */
import { named } from '../../actions/buttons.js';
import { keySign } from '../../ui/ui.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { ActionName } from '../../actions/names.js' */

/**
 * The actions of each group. Any other action with a key is listed under the tools.
 * @type {Readonly<Record<'time' | 'act' | 'nodes' | 'view', ActionName[]>>}
 */
const GROUPS = {
  time: [
    'play',
    'step',
    'back',
    'stepEvent',
    'backEvent',
    'skip',
    'start',
    'end',
    'slower',
    'faster',
    'forward',
    'backward',
    'earlier',
  ],
  act: [
    'inject',
    'kill',
    'restart',
    'antiEntropy',
    'partition',
    'oneWay',
    'join',
    'leave',
    'killTenth',
    'drop',
    'undo',
    'redo',
    'newRun',
  ],
  nodes: ['card', 'mark', 'cancel'],
  view: [
    'closer',
    'farther',
    'overview',
    'color',
    'arrange',
    'eyes',
    'follow',
    'message',
    'theme',
    'larger',
    'smaller',
  ],
};

/**
 * @param {string} key
 * @param {string} effect
 */
const row = (key, effect) => html`<dt><kbd>${key}</kbd></dt><dd>${effect}</dd>`;

/** @param {import('../../app.js').App} app */
export function keyGroups(app) {
  const { keyGroups: titles, nodeKeys, remote } = words.help;
  const rowsOf = (/** @type {ActionName[]} */ names) =>
    names.map((name) => {
      const key = app.gate.actions[name]?.keys?.[0];
      return key ? row(keySign(key), named(app, name)[1]) : nothing;
    });
  const grouped = Object.values(GROUPS).flat();
  // The nodes are buttons, so these keys belong to no action.
  const onNodes = [row('Tab', nodeKeys.reach), row('← ↑ ↓ →', nodeKeys.move), row('Enter', nodeKeys.strike)];
  return html`<div class="help-keys">
    <section><h3>${titles.time}</h3><dl>${rowsOf(GROUPS.time)}</dl><p class="hint">${remote}</p></section>
    <section><h3>${titles.act}</h3><dl>${rowsOf(GROUPS.act)}</dl></section>
    <section><h3>${titles.nodes}</h3><dl>${onNodes}${rowsOf(GROUPS.nodes)}</dl></section>
    <section><h3>${titles.view}</h3><dl>${rowsOf(GROUPS.view)}</dl></section>
    <section><h3>${titles.tools}</h3>
      <dl>${rowsOf(app.gate.names.filter((name) => !grouped.includes(name)))}</dl></section></div>`;
}
