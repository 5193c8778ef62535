/**
 * Whether the page's link lets its visitor give a command, or choose a run. `App.command` and `App.openChosen` enforce
 * this, and the gate asks it for every button. Lessons, links, tools' experiments, Undo and Back do not pass here.
 */
import { isSameValue } from '../engine/amount.js';
import { withoutNames } from '../engine/node-names.js';
import { allows, isFixed, isLocked } from '../session/allowed.js';
import { commandedSettings } from '../session/setup.js';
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
  if (names.length > 0) return names;
  const [verb] = command.split(' ');
  if (app.protocol.deeds.some(({ name, needs }) => name === verb && needs === 'newcomers')) return ['join'];
  const index = otherDeeds(app.protocol).findIndex(({ name }) => name === verb);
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
 * Returns the names of the settings in which a setup departs from the run on screen. A size or a value that commands
 * have given that run is no departure.
 * @param {App} app
 * @param {Setup} next
 */
function departures({ setup, run, catalog }, next) {
  const shapeOf = (/** @type {Setup} */ { topology }) => withoutNames(topology || 'mesh');
  const names = [];
  if (next.protocol !== setup.protocol) names.push('protocol');
  if (![Number(setup.nodes), run.shown.nodes].includes(Number(next.nodes))) names.push('nodes');
  if (shapeOf(next) !== shapeOf(setup)) names.push('topology');
  if (String(next.seed) !== String(setup.seed)) names.push('seed');
  const commanded = commandedSettings(run);
  for (const { name, default: usual } of catalog.protocols.find((one) => one.name === next.protocol)?.knobs ?? []) {
    // Anti-entropy is a button, and each new run starts with it off.
    if (name === 'anti-entropy') continue;
    // A setting that the run on screen leaves alone takes the default of the next run's system.
    const kept = [setup.knobs[name] ?? usual, commanded[name]].filter((value) => value !== undefined);
    if (!kept.some((value) => isSameValue(value, next.knobs[name] ?? usual))) names.push(name);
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
  const name = app.run.shown && departures(app, setup).find(mustStay);
  return name ? lockedText(app, name) : '';
}
