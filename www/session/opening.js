/** The opening exercise, and the presets that continue it at other sizes and in other shapes. */
import { presetRulesOf } from '../engine/classroom.js';
import { shapeOf } from '../engine/network.js';

/** @import { Setup } from '../engine/types.js' */

const PROTOCOL = 'rumor';
const NODES = 4;

/**
 * Returns the settings that the page gives a system at a size and in a shape.
 * @param {Pick<Setup, 'protocol' | 'nodes' | 'topology'>} setup
 * @returns {Setup['knobs']}
 */
export function presetOf({ protocol, nodes, topology }) {
  // A size that is no positive integer is the engine's to refuse, so it must not spoil the other settings.
  const size = Number.isInteger(Number(nodes)) && Number(nodes) > 0 ? Number(nodes) : NODES;
  /** @type {Setup['knobs']} */
  const preset = {};
  for (const rule of presetRulesOf(protocol)) {
    if (rule.mesh_only && shapeOf(topology) !== 'mesh') continue;
    const value = rule.from_size.findLast(([from]) => from <= size)?.[1];
    if (value) preset[rule.setting] = value;
  }
  return preset;
}

/**
 * Nodes only push, and stop after seven sends. All live nodes then hear in 99 runs of 100, and a node that was dead is
 * told nothing until anti-entropy.
 * @type {Setup}
 */
export const OPENING = Object.freeze({
  protocol: PROTOCOL,
  nodes: NODES,
  seed: 1,
  topology: 'mesh',
  knobs: presetOf({ protocol: PROTOCOL, nodes: NODES, topology: 'mesh' }),
  commands: [],
});

/**
 * Returns the opening's setup at another size.
 * @param {number} nodes
 * @returns {Setup}
 */
export const openingAt = (nodes) => ({ ...OPENING, nodes, knobs: presetOf({ ...OPENING, nodes }) });
