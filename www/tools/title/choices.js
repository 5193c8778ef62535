/** The run that a choice in the title's menu starts. */
import { changeSetup } from '../../session/setup.js';

/** @import { Catalog, Setup } from '../../engine/types.js' */
/**
 * Any choice can come with a size, which was typed before its button was pressed.
 * @typedef {{ nodes: string } | ({ protocol: string } | { topology: string } | { reset: true }) & { nodes?: string }} Choice
 */

/**
 * Returns the setups that would satisfy a choice, the closest to the current one first.
 *
 * Another size keeps the changes and the topology, if they fit it. Another system has its own preset, and enough
 * nodes to show its mechanism. It keeps the topology if it uses one.
 * @param {Setup} setup
 * @param {Choice} choice
 * @param {Catalog} catalog
 * @param {(setting: string) => boolean} isLocked Locked settings keep their values.
 * @returns {Setup[]}
 */
export function candidatesFor(setup, choice, catalog, isLocked) {
  const name = 'protocol' in choice ? choice.protocol : setup.protocol;
  const protocol = catalog.protocols.find((one) => one.name === name);
  const size = choice.nodes === undefined ? undefined : { nodes: choice.nodes };
  const after = (/** @type {Setup['knobs']} */ choices) =>
    changeSetup({ ...setup, commands: [], branches: [] }, { ...choices, ...size }, protocol?.knobs ?? [], isLocked);
  // Naming the protocol drops all changes that the link does not lock.
  if ('reset' in choice) return [after({ protocol: name })];
  if ('topology' in choice) {
    // A small cluster has too few nodes for the usual number of random neighbors.
    const topologies = new Set([choice.topology, choice.topology.replace(/^random \d+/, 'random 1')]);
    return [...topologies].map((topology) => after({ topology }));
  }
  const topology = isLocked('topology') ? setup.topology : 'mesh';
  if (!('protocol' in choice)) return [after({}), after({ topology }), after({ topology, protocol: name })];
  const needed = protocol?.default_nodes ?? 1;
  const sizes = isLocked('nodes') ? [setup.nodes] : [Math.max(Number(setup.nodes), needed), needed];
  const plain = sizes.map((nodes) => ({ protocol: name, nodes: String(nodes), topology }));
  const all = protocol?.topology === 'used' ? [{ ...plain[0], topology: setup.topology }, ...plain] : plain;
  return all.map((choices) => ({ ...after(choices), program: '' }));
}
