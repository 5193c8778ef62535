/** Reads the shape and the links of a run's network, for its frames. */
import { withoutNames } from './node-names.js';

/**
 * @typedef {object} Network
 * @property {string} shape The topology's name without its numbers, such as `imperfect grid`, `random` or `lists`.
 * @property {number} founders How many nodes the run began with. Only these form the shape.
 * @property {number[]} contacts The node that each added node is linked to.
 * @property {number[][]} [oneWay] The links that have no reverse, each as sender and receiver.
 * @property {boolean} [isTooLarge] Whether it has too many nodes or links for a frame to list its links.
 */

/** A larger network is drawn without its links. The Topology view has the same limits, in neighbors.rs. */
const MAX_LINKED_NODES = 300;
const MAX_EDGES = 1500;

/**
 * Returns a topology's name without its numbers and its nodes' names.
 * @param {string} [topology]
 */
export const shapeOf = (topology = '') => /^\D*/.exec(withoutNames(topology))?.[0].trim() || 'mesh';

/**
 * Returns each pair of neighbors once, and the links that have no reverse.
 * @param {import('./types.js').Workshop} engine
 * @param {number} count
 */
function linksOf(engine, count) {
  const tooLarge = { edges: [], oneWay: [], isTooLarge: true };
  if (count > MAX_LINKED_NODES) return tooLarge;
  const neighbors = Array.from({ length: count }, (_, i) => engine.inspect(i + 1).neighbours);
  const arcs = neighbors.flatMap((others, i) => others.map((other) => [i + 1, other]));
  const oneWay = new Set(arcs.filter(([from, to]) => !neighbors[to - 1].includes(from)));
  const edges = arcs.filter((arc) => arc[0] < arc[1] || oneWay.has(arc)).map((arc) => arc.toSorted((a, b) => a - b));
  return edges.length > MAX_EDGES ? tooLarge : { edges, oneWay: [...oneWay], isTooLarge: false };
}

export class NetworkReader {
  #engine;
  #shape;
  #founders;
  /** @type {{ count: number, fields: { edges: number[][], network: Network } } | null} */
  #cached = null;

  /** @param {import('./types.js').Workshop} engine */
  constructor(engine) {
    const { nodes, topology } = engine.setup();
    this.#engine = engine;
    this.#founders = Number(nodes);
    this.#shape = shapeOf(topology);
  }

  /** Call this when the commands have changed: an added node may now have another contact. */
  forget() {
    if (this.#cached?.count !== this.#founders) this.#cached = null;
  }

  /**
   * Returns a frame's fields. A full mesh has no `network` and no edges.
   * @param {number} count The nodes so far.
   * @returns {{ edges: number[][], network?: Network }}
   */
  read(count) {
    const [engine, shape, founders] = [this.#engine, this.#shape, this.#founders];
    if (shape === 'mesh') return { edges: [] };
    if (this.#cached?.count !== count) {
      const { edges, ...links } = linksOf(engine, count);
      // Neighbors are in ascending order, and only its contact is older than an added node.
      const contactOf = (/** @type {number} */ node) => engine.inspect(node).neighbours[0];
      const contacts = Array.from({ length: count - founders }, (_, i) => contactOf(founders + i + 1));
      this.#cached = { count, fields: { edges, network: { shape, founders, contacts, ...links } } };
    }
    return this.#cached.fields;
  }
}
