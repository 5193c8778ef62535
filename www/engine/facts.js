/** Reads a node's facts by their stable ids. */

/** @import { FactId } from './ids.js' */
/** @import { NodeView } from './types.js' */

/**
 * Returns all of a node's facts of one kind.
 * @param {NodeView | undefined} view
 * @param {FactId} id
 */
export const factsOf = (view, id) => view?.details.filter((fact) => fact.id === id) ?? [];

/**
 * Returns a node's first fact of one kind, if it has any.
 * @param {NodeView | undefined} view
 * @param {FactId} id
 */
export const factOf = (view, id) => view?.details.find((fact) => fact.id === id);

/**
 * Returns the number in a node's fact, or NaN if it has no such fact.
 * @param {NodeView | undefined} view
 * @param {FactId} id
 */
export const numberOf = (view, id) => factOf(view, id)?.numbers[0] ?? Number.NaN;
