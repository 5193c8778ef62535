/**
 * Whether the page's link lets its visitor give a command, or choose a run. `App.command` and `App.openChosen` enforce
 * this, and the gate asks it for every button. Lessons, links, tools' experiments, Undo and Back do not pass here.
 */
import { readAct, settingsAt } from '../engine/acts.js';
import { isSameValue } from '../engine/amount.js';
import { withoutNames } from '../engine/node-names.js';
import { allows, isFixed, isLocked } from '../session/allowed.js';
import { lastingSettings } from '../session/setup.js';
import { words } from '../words/words.js';
import { servicesOf } from './services.js';

/** @import { App } from '../app.js' */
/** @import { Protocol, Setup } from '../engine/types.js' */

/**
 * The names in `?only=` that allow a command. The first pattern that matches decides.
 * @type {readonly (readonly [RegExp, ...string[]])[]}
 */
const NAMES = [
  [/^inject /, 'inject'],
  [/^remove /, 'remove'],
  [/^kill \d+% /, 'killTenth'],
  [/^kill /, 'kill'],
  [/^restart .*empty /, 'wipe'],
  [/^restart /, 'restart'],
  [/^rolling /, 'rollingRestart'],
  [/^freeze /, 'pauseNode'],
  [/^thaw /, 'resumeNode'],
  [/^slow /, 'slowDown'],
  [/^anti-entropy /, 'antiEntropy'],
  [/^add-node /, 'addNode'],
  [/^drop /, 'drop'],
  [/^partition /, 'partition'],
  [/^isolate /, 'partition', 'cutOff'],
  [/^cut \d+ \| \d+ /, 'partition', 'cutLink'],
  [/^cut \d+ > \d+ /, 'partition', 'cutLink', 'oneWay'],
  [/^cut /, 'oneWay'],
  [/^block-udp /, 'blockUdp'],
  [/^heal $/, 'partition', 'blockUdp'],
  [/^heal /, 'partition'],
  [/^put /, 'put'],
  [/^get /, 'get'],
  [/^join /, 'join'],
  [/^(leave|decommission) /, 'leave'],
];

/** The actions for `otherDeeds`, in the same order. */
export const OWN = /** @type {const} */ (['own', 'own2', 'own3', 'own4']);

/**
 * Returns the protocol's commands for running nodes that no action is named after.
 * @param {Protocol} protocol
 */
export const otherDeeds = ({ deeds }) =>
  deeds.filter(({ name, needs }) => needs === 'running' && !['put', 'get', 'leave'].includes(name));

/**
 * Returns the names in `?only=` that allow a command, any one of them.
 * @param {App} app
 * @param {string} command
 * @returns {string[]}
 */
function namesFor(app, command) {
  const [, ...names] = NAMES.find(([pattern]) => pattern.test(`${command} `)) ?? [];
  const [verb] = command.split(' ');
  const index = otherDeeds(app.protocol).findIndex(({ name }) => name === verb);
  // A command with a name of its own, such as Cassandra's decommission, can also have one of the protocol's buttons.
  if (names.length > 0) return index in OWN ? [...names, OWN[index]] : names;
  if (app.protocol.deeds.some(({ name, needs }) => name === verb && needs === 'newcomers')) return ['join'];
  // The first has a box of its own in Share. The rest are its Other commands.
  if (index === 0) return verb === servicesOf(app)?.command ? ['own', 'lookUp'] : ['own'];
  return index in OWN ? [OWN[index], 'deed'] : ['deed'];
}

/**
 * @param {App} app
 * @param {string} name
 */
function lockedText({ protocol }, name) {
  const label = words.settings.labels[name] ?? protocol.knobs.find((knob) => knob.name === name)?.label;
  return words.refused.locked(label ?? name);
}

/**
 * Returns why the visitor may not give a command, or ''.
 * @param {App} app
 * @param {string} command
 */
export function whyForbidden(app, command) {
  const [verb, setting] = command.split(' ');
  if (verb === 'set') return isLocked(setting) ? lockedText(app, setting) : '';
  return namesFor(app, command).some(allows) ? '' : words.refused.restricted;
}

/**
 * Returns the names of the settings in which a setup differs from what is in force in the run on screen. The size may
 * be the first or the present one.
 * @param {App} app
 * @param {Setup} next
 */
function changedNames({ setup, run, catalog }, next) {
  const shapeOf = (/** @type {Setup} */ { topology }) => withoutNames(topology || 'mesh');
  const names = [];
  if (next.protocol !== setup.protocol) names.push('protocol');
  if (![Number(setup.nodes), run.shown.nodes].includes(Number(next.nodes))) names.push('nodes');
  if (shapeOf(next) !== shapeOf(setup)) names.push('topology');
  if (String(next.seed) !== String(setup.seed)) names.push('seed');
  const commanded = lastingSettings(run);
  const nextValues = { ...next.knobs, ...settingsAt(next.commands.map(readAct), run.clock) };
  for (const { name, default: usual } of catalog.protocols.find((one) => one.name === next.protocol)?.knobs ?? []) {
    // Anti-entropy is a button, and each new run starts with it off.
    if (name === 'anti-entropy') continue;
    // A setting that nobody has set counts as unchanged at the next system's default.
    const inForce = commanded[name] ?? setup.knobs[name] ?? usual;
    if (!isSameValue(inForce, nextValues[name] ?? usual)) names.push(name);
  }
  return names;
}

/**
 * Returns why a setup may not replace the run on screen, or ''.
 * @param {App} app
 * @param {Setup} setup
 * @param {(name: string) => boolean} [mustStay] An allowed tool passes `isLocked`, since only locks bind it.
 */
export function whyLocked(app, setup, mustStay = isFixed) {
  const name = app.run.shown && changedNames(app, setup).find(mustStay);
  return name ? lockedText(app, name) : '';
}

/**
 * Returns why the visitor may not open a scenario file, or ''. Its commands count as the visitor's, unless the run on
 * screen has them too.
 * @param {App} app
 * @param {Setup} setup
 */
export function whyFileForbidden(app, setup) {
  const known = new Set(app.run.acts.map(({ at, text }) => `${at} ${text}`));
  const added = setup.commands.map(readAct).filter(({ at, text }) => !known.has(`${at} ${text}`));
  const reasons = added.map(({ text }) => whyForbidden(app, text));
  return whyLocked(app, setup) || (reasons.find(Boolean) ?? '');
}
