/** What the Queue view shows: one node's send queue, reconstructed from when its messages were sent and are due. */

import { loadContents, loadEvents } from './trace-events.js';

/** @import { TraceEvent } from './trace.js' */
/** @import { QueueSpec, Source } from './types.js' */
/** @typedef {keyof QueueSpec['messageKinds'] | 'other'} Category */
/** @typedef {{ category: Category, to: number, sent: number, starts: number, leaves: number }} Queued */
/** @typedef {Awaited<ReturnType<typeof loadQueue>>} QueueData */

const SECOND_US = 1_000_000;
const MAX_EVENTS = 50_000;

/**
 * Returns the messages that entered the queue, in order. A full queue drops a message instead.
 * @param {TraceEvent[]} sends
 * @param {QueueSpec['messageKinds']} kinds
 * @returns {Queued[]}
 */
function queuedOf(sends, kinds) {
  const categories = /** @type {(keyof typeof kinds)[]} */ (Object.keys(kinds));
  let free = 0;
  return sends.flatMap(({ at, name, peer, message }) => {
    if (!message || message.due <= at) return [];
    const starts = Math.max(at, free);
    free = Math.max(free, message.due);
    const category = categories.find((one) => kinds[one].includes(name)) ?? 'other';
    return [{ category, to: peer, sent: at, starts, leaves: free }];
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
 * Returns the latest of these gossip messages that carries a suspicion, and which node it suspects.
 * @param {Source} source
 * @param {TraceEvent[]} sends
 */
async function latestSuspicion(source, sends) {
  for (const send of sends.toReversed()) {
    const row = (await loadContents(source, send)).find(({ items }) => items[0]?.text === 'suspect');
    if (row) return { sent: send.at, to: send.peer, suspect: row.key.replace('node ', '') };
  }
  return undefined;
}

/**
 * @param {Source} source
 * @param {QueueSpec} spec
 */
export async function loadQueue(source, { node, accuser, messageKinds, deadline, follow }) {
  const { run } = source;
  const { shown } = run;
  const { now } = shown;
  const nodes = accuser ? [node, accuser] : [node];
  const events = await loadEvents(source, { nodes, capacity: MAX_EVENTS });
  const about = events.filter((event) => event.peer === node);
  const accused = (/** @type {string} */ belief) =>
    about.find((event) => event.kind === 'verdict' && event.node === accuser && event.belief === belief)?.at;
  const refutedAt = about.find((event) => event.kind === 'counter' && event.node === node)?.at ?? Infinity;
  const sends = events.filter((event) => event.kind === 'send' && event.node === node);
  const queued = queuedOf(sends, messageKinds);
  const ofCategory = (/** @type {Category} */ wanted) => queued.filter(({ category }) => category === wanted);
  const gossip = sends.filter(({ name }) => messageKinds.gossip.includes(name));
  return {
    now,
    relayed: follow === 'suspicion' ? await latestSuspicion(source, gossip) : undefined,
    waiting: queued.filter(({ leaves }) => leaves > now),
    memberLists: ofCategory('memberList'),
    delay: delayOf(queued, now),
    beliefs: { suspect: shown.suspect[node - 1], dead: shown.dead[node - 1] },
    suspicion: { since: accused('suspect'), deadAt: accused('dead') },
    /** The first message after the node raised its incarnation number. */
    refutation: queued.find(({ sent }) => sent >= refutedAt),
    totals: {
      rejoins: ofCategory('memberList').length,
      lateAcks: ofCategory('ack').filter(({ sent, leaves }) => leaves - sent > deadline).length,
      suspicions: shown.false_suspicions,
      gossip: ofCategory('gossip').length,
      dead: shown.falsely_accused,
    },
  };
}
