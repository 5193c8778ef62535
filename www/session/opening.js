/** The opening exercise, and the same rumor at other sizes. */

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
 * Returns the opening's settings for a size. In synchronous rounds, 1 visibly becomes 2, 4 and 8.
 * @param {number} nodes
 * @returns {Setup['knobs']}
 */
function settingsFor(nodes) {
  if (nodes === OPENING.nodes) return OPENING.knobs;
  return { ...OPENING.knobs, clock: 'rounds', k: String(Math.ceil(Math.log(nodes) + SPARE_SENDS)) };
}

/**
 * Returns whether a setup still has the stop rule, latency and clock that the opening gives its size.
 * @param {Setup} setup
 */
export function followsOpening({ protocol, nodes, knobs }) {
  const expected = settingsFor(Number(nodes));
  const names = [...Object.keys(OPENING.knobs), ...SCALED_SETTINGS];
  return protocol === OPENING.protocol && names.every((name) => knobs[name] === expected[name]);
}

/**
 * Returns a setup at another size, without its commands. Only the opening's own settings change with it.
 * @param {Setup} setup
 * @param {Setup['nodes']} nodes
 * @returns {Setup}
 */
export function resized(setup, nodes) {
  const { clock: _, ...others } = setup.knobs;
  const knobs = followsOpening(setup) ? { ...others, ...settingsFor(Number(nodes)) } : setup.knobs;
  return { ...setup, nodes, knobs, commands: [], branches: [] };
}
