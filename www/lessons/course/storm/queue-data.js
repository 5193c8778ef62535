/** One node's send queue, reconstructed from when its messages were sent and are due. */
import { loadEvents } from '../../../views/trace-events.js';

/** @typedef {'memberList' | 'gossip' | 'ack' | 'other'} Category */
/** @typedef {{ category: Category, sent: number, starts: number, leaves: number }} Queued */
/** @typedef {Awaited<ReturnType<typeof loadQueue>>} QueueData */

const SECOND_US = 1_000_000;
const MAX_EVENTS = 50_000;
/** @type {Record<string, Category>} */
const CATEGORIES = { 'push-pull-reply': 'memberList', gossip: 'gossip', ack: 'ack', 'tcp-ack': 'ack' };

/**
 * Returns the messages that entered the queue, in order. A full queue drops a message instead.
 * @param {import('../../../views/trace.js').Send[]} sends
 * @returns {Queued[]}
 */
function queuedOf(sends) {
  let free = 0;
  return sends.flatMap(({ at, name, due }) => {
    if (due <= at) return [];
    const starts = Math.max(at, free);
    free = Math.max(free, due);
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
 * Returns the delay up to the end of a step, in seconds, with its peak.
 * @param {import('../../types.js').Moment} moment Of a step that asks for `sends`.
 */
export function delayUntil({ sends = [], at }) {
  const { x, y } = delayOf(queuedOf(sends), at);
  return { x, y, peak: Math.max(...y) };
}

/**
 * Returns when a node first refuted a suspicion, or Infinity. This takes a replay of the run.
 * @param {import('../../../views/types.js').Source} source
 * @param {number} node
 */
async function firstRefutation(source, node) {
  const events = await loadEvents(source, { nodes: [node], capacity: MAX_EVENTS });
  return events.find((event) => event.kind === 'counter' && event.node === node && event.peer === node)?.at ?? Infinity;
}

/**
 * @param {import('../../../views/types.js').Source} source
 * @param {{ node: number, follow?: string }} spec
 */
export async function loadQueue(source, { node, follow }) {
  const { now } = source.run.shown;
  const [sends, refutedAt] = await Promise.all([
    source.client.ask('sends', node),
    follow === 'refutation' ? firstRefutation(source, node) : Infinity,
  ]);
  const queued = queuedOf(sends.filter(({ at }) => at <= now));
  return {
    now,
    waiting: queued.filter(({ leaves }) => leaves > now),
    delay: delayOf(queued, now),
    // The newest update is gossiped first, so the next gossip message carries it.
    refutation: queued.find(({ category, sent }) => category === 'gossip' && sent >= refutedAt),
  };
}
