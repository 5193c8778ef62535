/** The opening exercise, and the presets that continue it at other sizes and in other shapes. */
import { shapeOf } from '../engine/network.js';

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

/** After k sends each, about n·e⁻ᵏ nodes have not heard. With k = ln n + 5.5, that is one node in 245 runs. */
const SPARE_SENDS = 5.5;

/**
 * Returns the settings that the page gives a system at a size and in a shape. Only the opening's system has any.
 * @param {Pick<Setup, 'protocol' | 'nodes' | 'topology'>} setup
 * @returns {Setup['knobs']}
 */
export function presetOf({ protocol, nodes, topology }) {
  if (protocol !== OPENING.protocol) return {};
  // A size that is no positive integer is the engine's to refuse, so it must not spoil the other settings.
  const size = Number.isInteger(Number(nodes)) && Number(nodes) > 0 ? Number(nodes) : Number(OPENING.nodes);
  /** @type {Setup['knobs']} */
  const preset = { latency: OPENING.knobs.latency };
  // Outside a mesh, a node may be the only path to others, so it must keep sending.
  if (shapeOf(topology) === 'mesh') {
    preset.stop = OPENING.knobs.stop;
    preset.k = String(Math.ceil(Math.log(size) + SPARE_SENDS));
  }
  // In synchronous rounds, 1 visibly becomes 2, 4 and 8.
  if (size !== OPENING.nodes) preset.clock = 'rounds';
  return preset;
}

/**
 * Returns the opening's setup at another size.
 * @param {number} nodes
 * @returns {Setup}
 */
export const openingAt = (nodes) => ({ ...OPENING, nodes, knobs: presetOf({ ...OPENING, nodes }) });
