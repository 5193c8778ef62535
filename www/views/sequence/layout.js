/**
 * Places the events of a sequence diagram. Time runs down, in order but not to scale: events on one lifeline keep their
 * order, no effect is above its cause, messages arrive in their real order, and a labeled row is below everything that
 * happened before it.
 */
import { Flights, PITCH, SLOPE } from './flights.js';

/** @import { LinkedEvent } from '../trace.js' */
/**
 * @typedef {object} Layout
 * @property {number[][]} columns The nodes on each lifeline. When there are too many, minor nodes share lifelines.
 * @property {Map<number, number>} columnOf
 * @property {Map<LinkedEvent, number>} y
 * @property {Map<LinkedEvent, number>} landings Where the arrow of each send ends.
 * @property {LinkedEvent[]} rows The events that have a label of their own.
 * @property {Map<LinkedEvent, LinkedEvent[]>} together All events of each row that has several.
 * @property {{ from: LinkedEvent, to: LinkedEvent, labeled: boolean }[]} waits
 * @property {number} height
 */

/** The height of a row's second line. */
const DETAIL = 22;
const MIN_GAP = 8;
/** How many messages a labeled row is worth when nodes compete for lifelines. */
const ROW_WEIGHT = 5;
/** When several nodes do one of these at the same time, they share a row. */
const SIMULTANEOUS = ['crash', 'leave', 'join', 'restart', 'wipe', 'pause', 'resume'];

/**
 * @param {LinkedEvent[]} events
 * @param {object} options
 * @param {number[]} options.order All nodes, from left to right.
 * @param {number[]} options.pinned Nodes that never share a lifeline.
 * @param {number} options.maxColumns
 * @param {boolean} options.stacked Whether labels stand above their rows rather than beside them.
 * @param {(event: LinkedEvent) => string} [options.detail] A row's second line, if any.
 * @param {(events: LinkedEvent[]) => boolean} [options.fits] Whether one label can name all these events.
 * @param {boolean} [options.live] Gives each message its own line, since its name may be wider than its arrow.
 * @returns {Layout}
 */
export function layOut(events, { order, pinned, maxColumns, stacked, detail, fits, live }) {
  const columns = assignColumns(events, order, pinned, maxColumns);
  const columnOf = new Map(columns.flatMap((nodes, column) => nodes.map((node) => [node, column])));
  const [ys, landings] = [new Map(), new Map()];
  /** @type {Layout} */
  const layout = { columns, columnOf, y: ys, landings, rows: [], together: new Map(), waits: [], height: 0 };
  const results = firstResults(events);
  const senders = new Set(events.filter(({ message }) => message).map(({ cause }) => cause));
  /** @type {Map<number, number>} */
  const bottoms = new Map();
  let lastRow = live ? 0 : -MIN_GAP;
  let labelEnd = lastRow;
  const flights = new Flights(layout, events, Boolean(live));
  for (const event of events) {
    if (layout.y.has(event)) continue;
    flights.landBefore(event.at);
    const arriving = event.kind === 'receive' && event.cause && flights.has(event.cause) ? event.cause : null;
    const column = columnOf.get(event.node) ?? 0;
    const causeY = event.cause && layout.y.get(event.cause);
    const bottom = bottoms.get(event.node) ?? 0;
    const continues = event.kind === 'send' && causeY === bottom;
    const gap = columns[column].length > 1 ? PITCH - SLOPE : MIN_GAP;
    let y = Math.max(lastRow, flights.lastY, bottom + (continues ? 0 : gap));
    if (arriving) y = flights.earliest(arriving, y);
    const joinsFan = event.kind === 'send' && !live && columns[column].length === 1 && flights.followsSibling(event);
    const row = results.get(event) ?? (event.kind === 'send' || event.kind === 'receive' ? null : event);
    const above = layout.rows.at(-1);
    const together = above && row ? [...(layout.together.get(above) ?? [above]), row] : [];
    const aboveY = (above && layout.y.get(above)) ?? 0;
    const isFree = bottom < aboveY && (causeY ?? 0) <= aboveY && columns[column].length === 1;
    if (above && row && isFree && areSimultaneous(above, row) && fits?.(together)) {
      y = aboveY;
      layout.together.set(above, together);
      layout.y.set(row, y);
    } else if (row) {
      const wait = waitBefore(event, row, layout.y);
      if (wait) layout.waits.push(wait);
      const isArrival = event.kind === 'receive';
      const clearance = isArrival ? 0 : PITCH - SLOPE + (wait?.labeled ? PITCH : 0) + (stacked ? PITCH : 0);
      // Leaves room for the row's first message to start at its dot.
      if (!isArrival && senders.has(event)) y = Math.max(y, flights.firstFreeY);
      y = lastRow = Math.max(y, Math.max(lastRow, labelEnd) + PITCH, layout.height + clearance);
      // A stacked label stands above its row, or below it where an arrow comes in.
      if (stacked && isArrival) lastRow += PITCH;
      if (!stacked && detail?.(row)) labelEnd = y + DETAIL;
      layout.rows.push(row);
      layout.y.set(row, y);
    } else if (joinsFan) {
      y = bottom;
    } else if (event.kind === 'send') {
      const followsRow = causeY !== undefined && causeY >= lastRow;
      y = flights.claim(event, followsRow ? y : Math.max(y, lastRow + PITCH));
    }
    layout.y.set(event, y);
    bottoms.set(event.node, y);
    layout.height = Math.max(layout.height, lastRow, labelEnd, y + (event.kind === 'send' ? SLOPE : 0));
    if (arriving) flights.land(arriving, y);
    if (event.kind === 'send') flights.start(event);
  }
  flights.landBefore(Infinity);
  return layout;
}

/**
 * @param {LinkedEvent} a
 * @param {LinkedEvent} b
 */
const areSimultaneous = (a, b) => a.at === b.at && a.kind === b.kind && SIMULTANEOUS.includes(a.kind);

/**
 * Maps each trigger to the change that directly follows it. The two share a row, which is named after the change.
 * @param {LinkedEvent[]} events
 */
function firstResults(events) {
  /** @type {Map<LinkedEvent, LinkedEvent>} */
  const results = new Map();
  events.forEach((event, index) => {
    const { cause, kind } = event;
    const isTrigger = cause && ['receive', 'timer', 'timeout', 'order'].includes(cause.kind);
    const isChange = !['send', 'timer', 'timeout'].includes(kind);
    if (isTrigger && isChange && cause === events[index - 1]) results.set(cause, event);
  });
  return results;
}

/**
 * Returns the time that a node spent waiting before a row: for a timer that it set, or since the grounds of a verdict.
 * @param {LinkedEvent} trigger
 * @param {LinkedEvent} row
 * @param {Map<LinkedEvent, number>} placed
 */
function waitBefore(trigger, row, placed) {
  if (trigger.kind !== 'timer' && trigger.kind !== 'timeout') return null;
  const from = row.basis ?? trigger.cause;
  const labeled = row.kind === 'verdict' && from === row.basis;
  return from?.node === row.node && placed.has(from) ? { from, to: row, labeled } : null;
}

/**
 * The nodes that do the most get lifelines of their own. The rest share one, or two side by side if they exchange
 * messages.
 * @param {LinkedEvent[]} events
 * @param {number[]} order
 * @param {number[]} pinned
 * @param {number} maxColumns
 */
function assignColumns(events, order, pinned, maxColumns) {
  if (order.length <= maxColumns) return order.map((node) => [node]);
  const activity = new Map(order.map((node) => [node, pinned.includes(node) ? events.length * ROW_WEIGHT : 0]));
  for (const { node, kind } of events) {
    activity.set(node, (activity.get(node) ?? 0) + (kind === 'send' || kind === 'receive' ? 1 : ROW_WEIGHT));
  }
  const ranked = order.toSorted((a, b) => Number(activity.get(b)) - Number(activity.get(a)));
  const links = new Set(events.flatMap(({ message, node, peer }) => (message ? [`${node} ${peer}`] : [])));
  const talksToAny = (/** @type {number} */ node, /** @type {number[]} */ nodes) =>
    nodes.some((other) => links.has(`${node} ${other}`) || links.has(`${other} ${node}`));
  const minor = ranked.slice(maxColumns - 1);
  /** @type {number[][]} */
  const shared = minor.some((node) => talksToAny(node, minor)) ? [[], []] : [[]];
  const own = ranked.slice(0, maxColumns - shared.length);
  const rest = order.filter((node) => !own.includes(node));
  for (const node of rest) {
    const cost = (/** @type {number[]} */ nodes) => nodes.length + (talksToAny(node, nodes) ? order.length : 0);
    shared.reduce((best, nodes) => (cost(nodes) < cost(best) ? nodes : best)).push(node);
  }
  return order.flatMap((node) => {
    if (own.includes(node)) return [[node]];
    return node === rest[0] ? shared.filter((nodes) => nodes.length > 0) : [];
  });
}
