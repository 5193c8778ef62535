/** Reads the shopping cart of the Dynamo lessons from a moment of their run. */
import { factsOf } from '../engine/facts.js';

/** @import { Moment } from './types.js' */

/** With this seed and one token per node, nodes 2, 3, 4 and 5 follow the cart's key on the ring. */
export const CART_SCENARIO = 'gossip 8; protocol dynamo; nodes 8; seed 3995; set tokens 1';

/**
 * Returns the running nodes that hold the cart, each with the items of every sibling.
 * @param {Moment} moment
 * @param {number} [owner] Looks for hints for this node instead.
 */
export function carts({ tables }, owner) {
  return tables
    .filter(({ up }) => up)
    .flatMap((view) =>
      factsOf(view, owner ? 'hint' : 'cart')
        .filter((fact) => fact.key === 'lunch' && fact.node === (owner ?? 0))
        .map(({ texts }) => ({ node: view.node, siblings: texts })),
    );
}

/**
 * Returns whether all three replicas hold all these items.
 * @param {Moment} moment
 * @param {string[]} items
 */
export function allReplicasHold(moment, items) {
  return carts(moment).filter(({ siblings }) => items.every((item) => siblings.join().includes(item))).length === 3;
}
