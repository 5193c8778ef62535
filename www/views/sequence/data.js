/** Loads the events of a Sequence view, and keeps those that its spec asks for. */

import { isUp, NODE } from '../../engine/frame.js';
import { hasLeft } from '../../stage/colors.js';
import { foldRepeats } from './repeats.js';
import { isOwnAccusation } from './text.js';

/** @import { LinkedEvent, SequenceData, SequenceSpec, Slice, TraceEvent } from '../trace.js' */
/** @import { Source } from '../types.js' */

/** Up to this many nodes, all traffic is shown by default. With more, it is a tangle. */
const TINY_CLUSTER = 4;
/** Up to this many nodes, all of a node's peers keep a lifeline, so that the diagram holds still. */
const SMALL_CLUSTER = 6;
/** Events kept of the latest traffic, and of a window that a spec names. */
const CAPACITY = { latest: 200, window: 4000 };
/** How far back the latest traffic reaches, in rounds. A large cluster is slow to replay. */
const LOOKBACK = { usual: 60, large: 5 };
const LARGE_CLUSTER = 120;
/** These are shown only if something that is shown came of them. */
const TRIGGERS = new Set(['order', 'timer', 'timeout', 'disconnect']);

/**
 * @param {Source} source
 * @param {SequenceSpec} spec
 * @returns {Promise<SequenceData>}
 */
export async function loadSequence({ client, run }, spec) {
  const { shown, acts } = run;
  const until = spec.until ?? shown.now;
  /**
   * Asks for slices until the result is there, or the run has changed.
   * @template Result
   * @param {() => Promise<Slice<Result>>} ask
   */
  async function finish(ask) {
    for (;;) {
      const { result } = await ask();
      if (result || run.acts !== acts) return result;
    }
  }
  const selected = /** @type {Partial<import('../../session/run.js').Run>} */ (run).tracked ?? null;
  // A node that has left is drawn like one that has not joined yet.
  const states = shown.state.map((state, i) => (hasLeft(shown, i) ? state | NODE.ABSENT : state));
  const common = { states, hasUpdate: shown.updates > 0, now: shown.now, selected };
  const { why } = spec;
  const explanation = spec.explanation ?? (why && (await finish(() => client.ask('why', { ...why, at: until }))));
  if (explanation) {
    const { node, about } = explanation.claim;
    const nodes = spec.nodes ?? (about.node ? [node, about.node] : [node]);
    const linked = link(explanation.events, run);
    const chain = explanation.truncated ? linked : withStartOfSilence(linked);
    return { ...common, explanation, nodes, events: select(chain, spec, spec.nodes ?? []) };
  }
  const nodes = spec.nodes?.length ? spec.nodes : defaultNodes(run);
  const rounds = shown.nodes > LARGE_CLUSTER ? LOOKBACK.large : LOOKBACK.usual;
  const since = Math.min(until, spec.since ?? Math.max(0, until - rounds * shown.interval));
  const isFiltered = spec.since !== undefined || spec.messageKinds || (nodes.length > 1 && nodes.length < shown.nodes);
  const capacity = isFiltered ? CAPACITY.window : CAPACITY.latest;
  const events = await finish(() => client.ask('trace', { nodes, since, until, capacity }));
  const showsAll = nodes.length === 1 && shown.nodes <= SMALL_CLUSTER && spec.until === undefined;
  const lifelines = showsAll ? [...new Set([...nodes, ...allNodes(shown)])] : nodes;
  const linked = link(events ?? [], run);
  const isLive = spec.since === undefined && spec.until === undefined;
  const kept = select(isLive ? foldRepeats(linked, until) : linked, spec, nodes);
  return { ...common, explanation: null, nodes: lifelines, events: isLive ? withoutRoutineTimers(kept) : kept };
}

/**
 * A periodic timer that only sends messages says no more than they do, and its label would take their room.
 * @param {LinkedEvent[]} events
 */
function withoutRoutineTimers(events) {
  const causes = new Set(events.filter(({ kind }) => kind !== 'send').map(({ cause }) => cause));
  return events.filter((event) => event.kind !== 'timer' || causes.has(event));
}

/** @param {{ nodes: number }} frame */
const allNodes = ({ nodes }) => Array.from({ length: nodes }, (_, index) => index + 1);

/**
 * All nodes of a tiny cluster; otherwise the running node that was last acted on.
 * @param {Source['run']} run
 */
function defaultNodes({ shown, acts }) {
  if (shown.nodes <= TINY_CLUSTER) return allNodes(shown);
  const targets = acts.filter(({ at }) => at <= shown.now).map(({ text }) => Number(text.split(/[ ,]/)[1]));
  const isRunning = (/** @type {number} */ node) => isUp(shown, node - 1);
  return [targets.findLast(isRunning) ?? allNodes(shown).find(isRunning) ?? 1];
}

/**
 * @param {LinkedEvent[]} events
 * @param {SequenceSpec} spec
 * @param {number[]} nodes Empty for all.
 */
function select(events, { since = 0, messageKinds, startedBy, hide = [] }, nodes) {
  const isShown = (/** @type {number} */ node) => nodes.length === 0 || nodes.includes(node);
  const executed = new Set(events.map(({ cause }) => cause));
  /**
   * @param {LinkedEvent} event
   * @returns {boolean}
   */
  function isWanted(event) {
    const { kind, node, peer, cause } = event;
    if (event.at < since || hide.includes(kind)) return false;
    if (kind === 'command') return !executed.has(event);
    if (kind === 'receive') return cause !== undefined && isWanted(cause);
    if (kind !== 'send') return isShown(node);
    const isRelayed = cause?.kind === 'receive' && isShown(cause.peer);
    const hasEnds = nodes.length === 1 ? isShown(node) || isShown(peer) || isRelayed : isShown(node) && isShown(peer);
    return hasEnds && (messageKinds?.includes(event.name) ?? true) && (startedBy?.includes(initiator(event)) ?? true);
  }
  const causes = new Set();
  const kept = [];
  for (const event of events.reverse()) {
    if (!isWanted(event) || (TRIGGERS.has(event.kind) && !causes.has(event))) continue;
    kept.push(event);
    causes.add(event.cause);
  }
  return kept.reverse();
}

/**
 * The node that sent the first message of the exchange to which `event` belongs.
 * @param {LinkedEvent} event
 * @returns {number}
 */
const initiator = ({ node, cause }) => (cause?.kind === 'send' || cause?.kind === 'receive' ? initiator(cause) : node);

/**
 * @param {TraceEvent[]} trace
 * @param {Source['run']} run
 */
function link(trace, { protocol, acts }) {
  /** @type {LinkedEvent[]} */
  const events = [];
  for (const entry of trace) {
    const label = protocol?.messages[entry.message?.kind ?? -1]?.label ?? entry.name;
    /** @type {LinkedEvent} */
    const event = { ...entry, label, cause: events[entry.cause ?? -1], basis: events[entry.basis ?? -1] };
    if (event.kind === 'command') event.command = acts.find(({ text }) => text === entry.name)?.command;
    if (event.kind === 'receive' && event.cause) event.cause.arrival = event;
    const send = event.cause?.kind === 'receive' ? event.cause.cause : undefined;
    if (send && (event.kind === 'learn' || event.adopted)) send.news ??= event;
    if (event.message) event.news = event.basis;
    events.push(event);
  }
  return events;
}

/**
 * A node that never heard from another has waited since the run began. Adds that start, so that the silence shows.
 * @param {LinkedEvent[]} events
 * @returns {LinkedEvent[]}
 */
function withStartOfSilence(events) {
  const verdict = events.find(isOwnAccusation);
  const isTimed = verdict?.cause?.kind === 'timer' || verdict?.cause?.kind === 'timeout';
  if (!verdict || !isTimed || verdict.basis || events.some(({ message }) => message)) return events;
  verdict.basis = {
    ...verdict,
    kind: 'join',
    at: 0,
    peer: 0,
    belief: null,
    counter: null,
    phi: null,
    cause: undefined,
  };
  return [verdict.basis, ...events];
}
