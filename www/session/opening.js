/** The opening exercise, and the same rumor at other sizes and in other shapes. */
import { shapeOf } from '../engine/network.js';
import { isLocked } from './allowed.js';

/** @import { Setup } from '../engine/types.js' */

/**
 * Nodes only push, and stop after seven sends. All live nodes then hear in 99 runs of 100, and a node that was dead is
 * told nothing until anti-entropy.
 * @type {Setup}
 */
export const OPENING = Object.freeze({
  protocol: 'rumor',
  nodes: 4,
  seed: 1,
  topology: 'mesh',
  knobs: { stop: 'sends', k: '7', latency: '700ms..900ms' },
  commands: [],
});

/** The settings that follow the size. */
export const SCALED_SETTINGS = ['clock', 'k'];
/** After k sends each, about n·e⁻ᵏ nodes have not heard. With k = ln n + 5.5, that is one node in 245 runs. */
const SPARE_SENDS = 5.5;

/**
 * Returns the opening's stop rule. Outside a mesh, a node may be the only path to others, so it must keep sending.
 * @param {Pick<Setup, 'nodes' | 'topology'>} setup
 * @returns {Setup['knobs']}
 */
function stopRuleFor({ nodes, topology }) {
  if (shapeOf(topology) !== 'mesh') return { stop: 'never' };
  return { stop: OPENING.knobs.stop, k: String(Math.ceil(Math.log(Number(nodes)) + SPARE_SENDS)) };
}

/**
 * Returns the opening's settings for a size and a shape. In synchronous rounds, 1 visibly becomes 2, 4 and 8.
 * @param {Pick<Setup, 'nodes' | 'topology'>} setup
 * @returns {Setup['knobs']}
 */
function settingsFor(setup) {
  const settings = { ...stopRuleFor(setup), latency: OPENING.knobs.latency };
  return Number(setup.nodes) === OPENING.nodes ? settings : { ...settings, clock: 'rounds' };
}

/**
 * Returns whether a setup's stop rule is the opening's, and not the user's.
 * @param {Setup} setup
 */
function hasOpeningStopRule(setup) {
  const [{ stop, k, latency }, rule] = [setup.knobs, stopRuleFor(setup)];
  if (setup.protocol !== OPENING.protocol) return false;
  if (rule.k) return stop === rule.stop && (k === rule.k || k === OPENING.knobs.k);
  // The workbench leaves out `never`, which is the default.
  return k === undefined && (stop === rule.stop || (stop === undefined && latency === OPENING.knobs.latency));
}

/**
 * Returns whether a setup still has the stop rule, latency and clock that the opening gives its size and shape.
 * @param {Setup} setup
 */
export function followsOpening(setup) {
  const expected = settingsFor(setup);
  const names = ['latency', ...SCALED_SETTINGS];
  return hasOpeningStopRule(setup) && names.every((name) => setup.knobs[name] === expected[name]);
}

/**
 * Returns the values that the opening gave a setup, before the user changed any. It is empty for any other run.
 * @param {Setup} setup
 * @returns {Setup['knobs']}
 */
export function openingSettingsOf(setup) {
  const { stop, k, latency } = setup.knobs;
  const settings = { ...settingsFor(setup), clock: 'rounds' };
  if (hasOpeningStopRule(setup)) return { ...settings, stop, k };
  return setup.protocol === OPENING.protocol && latency === OPENING.knobs.latency ? settings : {};
}

/**
 * Returns a setup with another topology or size, and the stop rule that suits it, unless the user or a link has set that.
 * @param {Setup} setup
 * @param {string} topology
 * @param {Setup['nodes']} [nodes]
 * @returns {Setup}
 */
export function reshaped(setup, topology, nodes = setup.nodes) {
  const changed = { ...setup, topology, nodes };
  if (!hasOpeningStopRule(setup) || isLocked('stop') || isLocked('k')) return changed;
  const { k: _, ...others } = setup.knobs;
  return { ...changed, knobs: { ...others, ...stopRuleFor(changed) } };
}

/**
 * Returns a setup at another size, without its commands. Only the opening's own settings change with it.
 * @param {Setup} setup
 * @param {Setup['nodes']} nodes
 * @returns {Setup}
 */
export function resized(setup, nodes) {
  const { clock: _, ...others } = setup.knobs;
  const knobs = followsOpening(setup) ? { ...others, ...settingsFor({ ...setup, nodes }) } : setup.knobs;
  return { ...setup, nodes, knobs, commands: [], branches: [] };
}
