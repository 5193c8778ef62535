/** What the Queue view shows: one node's send queue, reconstructed from when its messages were sent and are due. */

import { findEvent, loadEvents } from './trace-events.js';

/** @import { TraceEvent } from './trace.js' */
/** @import { QueueSpec, Source } from './types.js' */
/** @typedef {keyof QueueSpec['messageKinds'] | 'other'} Category */
/** @typedef {{ category: Category, to: number, sent: number, starts: number, leaves: number }} Queued */
/**
 * @typedef {object} Race
 * @property {number} accuser The node whose timer runs.
 * @property {number} [suspect] The target of its probe. Without one, the timer is a suspicion timer.
 * @property {number} since
 * @property {TraceEvent} [verdict]
 * @property {Queued} queued
 */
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
 * Returns the probe behind a suspicion, or else the accuser's suspicion timer against the refutation.
 * @param {TraceEvent[]} events
 * @param {QueueSpec} spec
 * @param {Queued} [queued] The ping or the refutation.
 * @returns {Race | undefined}
 */
function raceOf(events, { node, accuser, follow }, queued) {
  if (!queued) return undefined;
  if (follow === 'ping') {
    const verdict = findEvent(events, { kind: 'verdict', node, peer: queued.to, belief: 'suspect' }, queued.sent);
    return { accuser: node, suspect: queued.to, since: queued.sent, verdict, queued };
  }
  const about = /** @type {const} */ ({ kind: 'verdict', node: accuser, peer: node });
  const since = findEvent(events, { ...about, belief: 'suspect' })?.at;
  if (!accuser || since === undefined) return undefined;
  return { accuser, since, verdict: findEvent(events, { ...about, belief: 'dead' }), queued };
}

/**
 * @param {Source} source
 * @param {QueueSpec} spec
 */
export async function loadQueue(source, spec) {
  const { node, accuser, messageKinds, deadline, follow } = spec;
  const { shown } = source.run;
  const { now } = shown;
  const nodes = accuser ? [node, accuser] : [node];
  const events = await loadEvents(source, { nodes, capacity: MAX_EVENTS });
  const own = events.filter((event) => event.node === node);
  const suspicions = own.filter(({ kind, belief }) => kind === 'verdict' && belief === 'suspect');
  const refutedAt = findEvent(own, { kind: 'counter', peer: node })?.at ?? Infinity;
  const sends = own.filter(({ kind }) => kind === 'send');
  const queued = queuedOf(sends, messageKinds);
  const ofCategory = (/** @type {Category} */ wanted) => queued.filter(({ category }) => category === wanted);
  const gossip = ofCategory('gossip');
  // The newest update is gossiped first, so the next gossip message carries it.
  const gossipAfter = (/** @type {number} */ at) => gossip.find(({ sent }) => sent >= at);
  const refutation = gossipAfter(refutedAt);
  const isLate = (/** @type {Queued} */ { sent, leaves }) => leaves - sent > deadline;
  const ping = ofCategory('ping').find(isLate);
  const suspicion = suspicions.findLast(({ at, peer }) => (follow !== 'ping' || peer === ping?.to) && gossipAfter(at));
  return {
    now,
    waiting: queued.filter(({ leaves }) => leaves > now),
    memberLists: ofCategory('memberList'),
    delay: delayOf(queued, now),
    beliefs: { suspect: shown.suspect[node - 1], dead: shown.dead[node - 1] },
    ping,
    refutation,
    suspicion: suspicion && { suspect: suspicion.peer, queued: gossipAfter(suspicion.at) },
    race: raceOf(events, spec, follow === 'ping' ? ping : refutation),
    totals: {
      rejoins: ofCategory('memberList').length,
      lateAcks: [...ofCategory('ack'), ...ofCategory('ping')].filter(isLate).length,
      suspicions: shown.false_suspicions,
      gossip: gossip.length,
      dead: shown.falsely_accused,
    },
  };
}
