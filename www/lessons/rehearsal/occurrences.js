/** Finds messages and log events in a run. */

/** @import { Workshop } from '../../engine/types.js' */
/** @import { EventWait, MessageWait } from '../types.js' */

/** More lines than the engine's log keeps. */
const WHOLE_LOG = 1 << 16;
const NOTABLE = ['accused', 'down', 'up', 'wrote', 'learned', 'repaired', 'takeover', 'said', 'forgot'];

/**
 * Returns a function that lists all messages so far that have delivered an update, whether or not it was new. It reads
 * each line of the log once, so the run must not be before the time of the previous call. Lines that the log has
 * dropped since then are missed.
 * @param {Workshop} engine At time zero.
 */
export function watchDeliveries(engine) {
  const read = linesFromStart(engine);
  /** @type {import('../types.js').Moment['deliveries']} */
  let deliveries = [];
  return () => {
    const lines = read().filter(({ kind }) => kind === 'useful' || kind === 'redundant');
    deliveries = deliveries.concat(lines.map((line) => ({ from: line.peer, to: line.node, at: line.at_us })));
    return deliveries;
  };
}

/**
 * Lists the messages that have arrived after `since`, or would have if they are lost.
 * @param {Workshop} engine
 * @param {number} since
 */
export function messagesSince(engine, since) {
  const { from, to, carries, arrives_at: times, now } = engine.frame(since);
  return Array.from(times, (at, i) => ({ from: from[i], to: to[i], at, carries: carries[i] === 1 })).filter(
    ({ at }) => since < at && at <= now,
  );
}

/**
 * Starts watching the run. The result returns the times of the matches since it was last called.
 * @param {Workshop} engine
 * @param {MessageWait | EventWait} wait
 * @returns {() => number[]}
 */
export const watch = (engine, wait) => ('message' in wait ? watchMessages(engine, wait) : watchLog(engine, wait));

/**
 * @param {Workshop} engine
 * @param {MessageWait} wait
 */
function watchMessages(engine, { message, from, to }) {
  const names = engine.protocol().messages.map(({ name }) => name);
  if (message !== 'any' && !names.includes(message)) {
    throw new Error(`There is no message “${message}”. This protocol has: ${names.join(', ')}.`);
  }
  let checked = engine.now();
  return () => {
    const since = checked;
    const frame = engine.frame(since);
    checked = frame.now;
    const matches = (/** @type {number} */ i) =>
      (message === 'any' || names[frame.kind[i]] === message) && fits(from, frame.from[i]) && fits(to, frame.to[i]);
    return [...frame.arrives_at.filter((at, i) => since < at && at <= frame.now && matches(i)).sort()];
  };
}

/**
 * @param {Workshop} engine
 * @param {EventWait} wait
 */
function watchLog(engine, { event, node, peer, belief, id }) {
  const read = newLines(engine);
  return () =>
    read()
      .filter((line) => [event].flat().includes(line.kind) && fits(node, line.node) && fits(peer, line.peer))
      .filter((line) => fits(belief, line.belief) && fits(id, line.id))
      .map((line) => line.at_us);
}

/**
 * Returns a function that returns the lines logged since it was last called, or else all of them.
 * @param {Workshop} engine
 */
function linesFromStart(engine) {
  let next = 0;
  return () => {
    const lines = engine.log(next, WHOLE_LOG);
    next = (lines.at(-1)?.index ?? next - 1) + 1;
    return lines;
  };
}

/**
 * Like `linesFromStart`, but leaves out the lines logged so far.
 * @param {Workshop} engine
 */
function newLines(engine) {
  const read = linesFromStart(engine);
  read();
  return read;
}

/**
 * Replays the run from `from` to now, and returns the first event of each kind. By now, the log may have lost them.
 * @param {Workshop} engine
 * @param {number} from
 */
export function eventsSince(engine, from) {
  const { now, interval } = engine.frame(engine.now());
  engine.seek(from);
  const read = newLines(engine);
  /** @type {Map<string, import('../../engine/types.js').LogLine>} */
  const firsts = new Map();
  while (engine.now() < now) {
    engine.seek(Math.min(now, engine.now() + interval));
    for (const line of read()) if (NOTABLE.includes(line.kind) && !firsts.has(line.kind)) firsts.set(line.kind, line);
  }
  return [...firsts.values()];
}

/**
 * @template Value
 * @param {Value | undefined} wanted
 * @param {Value} value
 */
const fits = (wanted, value) => wanted === undefined || wanted === value;
