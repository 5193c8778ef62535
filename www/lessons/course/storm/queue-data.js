/** One node's send queue, reconstructed from when its messages were sent and are due. */
import { findEvent, loadEvents } from '../../../views/trace-events.js';

/** @import { TraceEvent } from '../../../views/trace.js' */
/** @typedef {'memberList' | 'gossip' | 'ack' | 'other'} Category */
/** @typedef {{ category: Category, sent: number, starts: number, leaves: number }} Queued */
/** @typedef {Awaited<ReturnType<typeof loadQueue>>} QueueData */

const SECOND_US = 1_000_000;
const MAX_EVENTS = 50_000;
/** @type {Record<string, Category>} */
const CATEGORIES = { 'push-pull-reply': 'memberList', gossip: 'gossip', ack: 'ack', 'tcp-ack': 'ack' };

/**
 * Returns the messages that entered the queue, in order. A full queue drops a message instead.
 * @param {TraceEvent[]} sends
 * @returns {Queued[]}
 */
function queuedOf(sends) {
  let free = 0;
  return sends.flatMap(({ at, name, message }) => {
    if (!message || message.due <= at) return [];
    const starts = Math.max(at, free);
    free = Math.max(free, message.due);
    return [{ category: CATEGORIES[name] ?? 'other', sent: at, starts, leaves: free }];
  });
}

/**
 * Returns how long a new message would wait, over time. The delay jumps at each send and drains in between.
 * @param {Queued[]} queued
 * @param {number} now
 */
function delayOf(queued, now) {
  const points = [[0, 0]];
  let free = 0;
  const drainUntil = (/** @type {number} */ at) => {
    if (free < at) points.push([free, 0]);
    points.push([at, Math.max(0, free - at)]);
  };
  for (const { sent, leaves } of queued) {
    drainUntil(sent);
    free = leaves;
    points.push([sent, leaves - sent]);
  }
  drainUntil(now);
  return { x: points.map(([at]) => at / SECOND_US), y: points.map(([, delay]) => delay / SECOND_US) };
}

/**
 * @param {import('../../../views/types.js').Source} source
 * @param {{ node: number }} spec
 */
export async function loadQueue(source, { node }) {
  const { now } = source.run.shown;
  const events = await loadEvents(source, { nodes: [node], capacity: MAX_EVENTS });
  const own = events.filter((event) => event.node === node && event.at <= now);
  const queued = queuedOf(own.filter(({ kind }) => kind === 'send'));
  const refutedAt = findEvent(own, { kind: 'counter', peer: node })?.at ?? Infinity;
  return {
    now,
    waiting: queued.filter(({ leaves }) => leaves > now),
    delay: delayOf(queued, now),
    // The newest update is gossiped first, so the next gossip message carries it.
    refutation: queued.find(({ category, sent }) => category === 'gossip' && sent >= refutedAt),
  };
}
