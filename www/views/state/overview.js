/** The State tab's first view of a small cluster: every node, each with a short card. */
import { words } from '../../words/words.js';

/** @import { NodeCard, Row } from '../reports.js' */

/** The largest cluster whose short cards all fit above the timeline. */
export const MAX_OVERVIEW_NODES = 6;

/**
 * Returns whether short cards would keep all data, which has room for only one row.
 * @param {NodeCard[]} cards
 */
export const fitsOverview = (cards) =>
  cards.every(({ rows }) => rows.filter(({ section }) => section === 'data').length <= 1);

/** @param {Row} row */
const isRoutine = ({ section, belief, status }) => section === 'members' && belief === 'alive' && status !== 'stale';

/**
 * A heartbeat's age would take a second line.
 * @param {Row & { age?: number }} row
 * @returns {Row}
 */
const withoutAge = ({ age: _, ...row }) => row;

/**
 * Returns a card without its details, and with one row for all members that it rightly believes alive.
 * @param {NodeCard} card
 * @returns {NodeCard}
 */
export function shortCard(card) {
  const routine = card.rows.filter(isRoutine);
  const rows = card.rows.filter((row) => row.section !== 'details' && !isRoutine(row)).map(withoutAge);
  if (routine.length > 0) {
    const [first] = routine;
    const label = words.nodes(routine.length);
    const status = /** @type {const} */ ('current');
    const items = [{ ...first.items[0], status }];
    const { id, section, belief } = first;
    rows.push({ key: 'alive', id, section, belief, label, literal: true, items, version: null, clock: [], status });
  }
  // “No data” would be false of a node that has only details left.
  const isBare = rows.length === 0 && card.rows.length > 0;
  return { ...card, rows, title: card.title || (isBare ? words.views.truth[card.truth] : '') };
}
