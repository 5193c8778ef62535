/** The run that a choice in the title's menu starts. */
import { followsOpening, resized, SCALED_SETTINGS } from '../../session/opening.js';
import { words } from '../../words/words.js';

/** @import { Catalog, Setup } from '../../engine/types.js' */
/** @typedef {{ protocol: string } | { nodes: string }} Choice */

/** A smaller cluster waits for Inject, so that a node can be killed or cut off first. */
const MIN_SELF_STARTING_NODES = 13;

/**
 * Returns the setups that would satisfy a choice, the closest to the current one first.
 *
 * Another size keeps the settings and the topology, if they fit it. Another system has its own defaults, and enough
 * nodes to show its mechanism. None has commands, except that the opening's rumor starts at once in a large cluster.
 * @param {Setup} setup
 * @param {Choice} choice
 * @param {Catalog} catalog
 * @param {(setting: string) => boolean} isLocked Locked settings keep their values.
 * @returns {Setup[]}
 */
export function candidatesFor(setup, choice, catalog, isLocked) {
  const name = 'protocol' in choice ? choice.protocol : setup.protocol;
  const protocol = catalog.protocols.find((one) => one.name === name);
  const isKept = (/** @type {string} */ knob) => isLocked(knob) && protocol?.knobs.some((one) => one.name === knob);
  const defaults = {
    topology: isLocked('topology') ? setup.topology : 'mesh',
    knobs: Object.fromEntries(Object.entries(setup.knobs).filter(([knob]) => isKept(knob))),
  };
  if ('nodes' in choice) {
    const plain = { ...setup, nodes: choice.nodes, commands: [], branches: [] };
    const candidates = [plain, { ...plain, topology: defaults.topology }, { ...plain, ...defaults }];
    if (!followsOpening(setup) || SCALED_SETTINGS.some(isLocked)) return candidates;
    const commands = Number(choice.nodes) >= MIN_SELF_STARTING_NODES ? [`0s inject 1 ${words.news[0]}`] : [];
    return [{ ...resized(setup, choice.nodes), commands }, ...candidates];
  }
  const needed = protocol?.default_nodes ?? 1;
  const sizes = isLocked('nodes') ? [setup.nodes] : [Math.max(Number(setup.nodes), needed), needed];
  return sizes.map((nodes) => ({ protocol: name, nodes, seed: setup.seed, commands: [], ...defaults }));
}

/**
 * Returns a typed size without its thousands separators, in any language. Other text stays, for the engine to refuse.
 * @param {string} text
 */
export function typedSize(text) {
  const size = text.trim();
  return /^\d{1,3}([,.\s]\d{3})+$/.test(size) ? size.replace(/\D/g, '') : size;
}
