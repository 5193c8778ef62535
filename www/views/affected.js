/** Finds the nodes and rows that the last action affected, which a view shows unless it is told otherwise. */
import { focusNodes, parseNodes } from './focus.js';

/** @import { NodeCard, Row } from './reports.js' */
/** @import { Source } from './types.js' */

/** The engine returns at most this many cards at once. */
const MAX_CARDS = 32;
/** The comparison costs a replay, which is too slow in a larger cluster. */
const MAX_NODES = 200;
/** These change settings, not nodes. */
const SETTINGS = new Set(['set', 'anti-entropy']);

/**
 * Returns the last action up to the time on screen, with the first node that it names (0 if none).
 * @param {Source['run']} run
 */
export function lastAction({ acts, shown }) {
  const act = acts.findLast(({ at, verb }) => at <= shown.now && !SETTINGS.has(verb));
  return act && { ...act, node: parseNodes(act.text.split(' ')[1] ?? '', shown.nodes, Infinity)?.[0] ?? 0 };
}

/**
 * Returns the start of a view's time window: `since`, or the latest action that `sinceLast` names if that is later.
 * @param {Source['run']} run
 * @param {import('./types.js').BaseSpec} spec
 */
export function windowStart({ acts, shown }, { since, sinceLast }) {
  const act = acts.findLast(({ at, verb }) => at <= shown.now && (sinceLast === 'action' || sinceLast === verb));
  return act ? Math.max(act.at, since ?? 0) : since;
}

/**
 * A member's version is a counter that rises all the time, so only its status counts.
 * @param {Row} row
 */
const contentOf = ({ key, section, version, items }) =>
  JSON.stringify([key, section === 'data' && version, items.map(({ text }) => text)]);

/**
 * @param {NodeCard} card With the rows from before the action.
 * @param {number} target
 */
function affectedRows({ rows, before }, target) {
  const old = new Set(before.map(contentOf));
  return rows.filter((row) => {
    if (row.section === 'details' || row.status === 'missing') return false;
    if (row.section === 'data') return !old.has(contentOf(row));
    // A long list of members is cut short, so a live one may merely have come into view.
    const isRoutine = row.belief === 'alive' && row.status !== 'stale';
    return !isRoutine && (row.node === target || !old.has(contentOf(row)));
  });
}

/**
 * Returns the nodes whose data an action may have changed: all of a small cluster, else those that took over a role
 * or store a key.
 * @param {Source} source
 * @param {number} since
 */
async function candidates({ client, run: { shown }, journal }, since) {
  if (shown.nodes <= MAX_CARDS) return Array.from({ length: shown.nodes }, (_, index) => index + 1);
  const heirs = journal?.lines.filter(({ kind, at_us: at }) => kind === 'takeover' && at >= since) ?? [];
  const { graphs } = await client.ask('reports');
  const hasKeys = graphs.some(({ name }) => name === 'preference-list');
  const ring = hasKeys ? (await client.ask('graph', { name: 'preference-list' })).vertices : [];
  return [...heirs, ...ring.filter(({ card }) => card)].map(({ node }) => node);
}

/**
 * Returns up to `limit` nodes to show, and for each the keys of its affected rows.
 * @param {Source} source
 * @param {number} limit
 * @param {number[]} [chosen] Nodes that the user chose, which are kept as they are.
 */
export async function affectedByLastAction(source, limit, chosen) {
  const { client, run } = source;
  const action = lastAction(run);
  const usual = chosen ?? focusNodes(run.shown, limit);
  /** @type {Map<number, string[]>} */
  const keys = new Map();
  if (!action || run.shown.nodes > MAX_NODES) return { nodes: usual, keys };
  // An injected update reaches every node, and the usual choice shows how far it has come.
  const isFixed = chosen !== undefined || action.verb === 'inject';
  const pool = isFixed ? usual : [action.node, ...usual, ...(await candidates(source, action.at))];
  const nodes = [...new Set(pool)].filter(Boolean).slice(0, MAX_CARDS);
  const changed = [];
  for (const card of await client.ask('cards', { nodes, since: action.at })) {
    const rows = affectedRows(card, action.node);
    keys.set(
      card.node,
      rows.map(({ key }) => key),
    );
    if (rows.some(({ section }) => section === 'data')) changed.push(card.node);
  }
  if (isFixed) return { nodes: usual, keys };
  const ranked = [...changed.slice(0, limit - 1), action.node, ...changed, ...usual].filter(Boolean);
  return { nodes: [...new Set(ranked)].slice(0, limit).sort((a, b) => a - b), keys };
}
