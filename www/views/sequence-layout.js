/**
 * Places the events of a sequence diagram. Time runs down, in order but not to scale: events on one lifeline keep their
 * order, no effect is above its cause, and a labeled row is below everything that happened before it.
 */

/** @import { LinkedEvent } from './trace.js' */
/**
 * @typedef {object} Layout
 * @property {number[][]} columns The nodes on each lifeline. When there are too many, minor nodes share lifelines.
 * @property {Map<number, number>} columnOf
 * @property {Map<LinkedEvent, number>} y
 * @property {LinkedEvent[]} rows The events that have a label of their own.
 * @property {{ from: LinkedEvent, to: LinkedEvent, labeled: boolean }[]} waits
 * @property {number} height
 */

/** The height of a row or of an arrow with its name. */
export const PITCH = 33;
/** How far an arrow descends at least. */
export const SLOPE = 7;
/** The height of a row's second line. */
const DETAIL = 20;
const MIN_GAP = 8;

/**
 * @param {LinkedEvent[]} events
 * @param {object} options
 * @param {number[]} options.order All nodes, from left to right.
 * @param {number[]} options.pinned Nodes that never share a lifeline.
 * @param {number} options.maxColumns
 * @param {boolean} options.stacked Whether labels stand above their rows rather than beside them.
 * @param {(event: LinkedEvent) => string} [options.detail] A row's second line, if any.
 * @param {boolean} [options.live] Gives each message a line of its own, since its name may be wider than its arrow.
 * @returns {Layout}
 */
export function layOut(events, { order, pinned, maxColumns, stacked, detail, live }) {
  const columns = assignColumns(events, order, pinned, maxColumns);
  const columnOf = new Map(columns.flatMap((nodes, column) => nodes.map((node) => [node, column])));
  /** @type {Layout} */
  const layout = { columns, columnOf, y: new Map(), rows: [], waits: [], height: 0 };
  const results = firstResults(events);
  const senders = new Set(events.filter(({ message }) => message).map(({ cause }) => cause));
  /** @type {Map<number, number>} */
  const bottoms = new Map();
  /** @type {{ left: number, right: number, y: number }[]} */
  const arrows = [];
  let lastRow = live ? 0 : -MIN_GAP;
  let labelEnd = lastRow;
  for (const event of events) {
    if (layout.y.has(event)) continue;
    const column = columnOf.get(event.node) ?? 0;
    const causeY = event.cause && layout.y.get(event.cause);
    const bottom = bottoms.get(event.node) ?? 0;
    const continues = event.kind === 'send' && causeY === bottom;
    const gap = columns[column].length > 1 ? PITCH - SLOPE : MIN_GAP;
    let y = Math.max(lastRow, bottom + (continues ? 0 : gap));
    if (event.kind === 'receive') y = Math.max(y, (causeY ?? 0) + SLOPE);
    const row = results.get(event) ?? (event.kind === 'send' || event.kind === 'receive' ? null : event);
    if (row) {
      const wait = waitBefore(event, row, layout.y);
      if (wait) layout.waits.push(wait);
      const isArrival = event.kind === 'receive';
      const clearance = isArrival ? 0 : PITCH - SLOPE + (wait?.labeled ? PITCH : 0) + (stacked ? PITCH : 0);
      // Leaves room for the row's first message to start at its dot.
      if (!isArrival && senders.has(event)) y = Math.max(y, ...arrows.map((arrow) => arrow.y + PITCH + SLOPE));
      y = lastRow = Math.max(y, Math.max(lastRow, labelEnd) + PITCH, layout.height + clearance);
      // A stacked label stands above its row, or below it where an arrow comes in.
      if (stacked && isArrival) lastRow += PITCH;
      if (!stacked && detail?.(row)) labelEnd = y + DETAIL;
      layout.rows.push(row);
      layout.y.set(row, y);
    } else if (event.kind === 'send') {
      const [left, right] = [column, columnOf.get(event.peer) ?? 0].sort((a, b) => a - b);
      const followsRow = causeY !== undefined && causeY >= lastRow;
      if (!followsRow) y = Math.max(y, lastRow + PITCH);
      const crossed = arrows.filter((other) => live || (other.left < right && left < other.right));
      crossed.sort((a, b) => a.y - b.y);
      for (const other of crossed) if (y > other.y - PITCH && y < other.y + PITCH + SLOPE) y = other.y + PITCH + SLOPE;
      arrows.push({ left, right, y });
    }
    layout.y.set(event, y);
    bottoms.set(event.node, y);
    layout.height = Math.max(layout.height, lastRow, labelEnd, y + (event.kind === 'send' ? SLOPE : 0));
  }
  return layout;
}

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
 * @param {LinkedEvent[]} events
 * @param {number[]} order
 * @param {number[]} pinned
 * @param {number} maxColumns
 */
function assignColumns(events, order, pinned, maxColumns) {
  if (order.length <= maxColumns) return order.map((node) => [node]);
  const own = order.filter((node) => pinned.includes(node)).slice(0, maxColumns - 2);
  /** @type {number[][]} */
  const shared = Array.from({ length: maxColumns - own.length }, () => []);
  const links = new Set(events.flatMap(({ message, node, peer }) => (message ? [`${node} ${peer}`] : [])));
  for (const node of order.filter((one) => !own.includes(one))) {
    const talksTo = (/** @type {number} */ other) => links.has(`${node} ${other}`) || links.has(`${other} ${node}`);
    const cost = (/** @type {number[]} */ nodes) => nodes.length + (nodes.some(talksTo) ? order.length : 0);
    shared.reduce((best, nodes) => (cost(nodes) < cost(best) ? nodes : best)).push(node);
  }
  const columns = [...own.map((node) => [node]), ...shared.filter((nodes) => nodes.length > 0)];
  return columns.sort((a, b) => order.indexOf(a[0]) - order.indexOf(b[0]));
}
