/** Reads from the engine's trace why each node changed: by which message, or by its own timer. */
import { FATE, fateOf } from './frame.js';

/** @import { TraceEvent } from '../views/trace.js' */
/** @import { Frame } from './types.js' */
/**
 * @typedef {object} Cause
 * @property {number} node
 * @property {number} at When the node changed, in microseconds.
 * @property {'message' | 'timer' | 'disconnect'} kind
 * @property {boolean} isShown Whether the stage shows what changed.
 * @property {number} message The index of that message in the step's flights, or -1.
 * @property {number} request The index of the node's own message that it answers, or -1.
 */
/** @typedef {Omit<Cause, 'message' | 'request'> & { message?: TraceEvent, request?: TraceEvent }} Change */

const CHANGES = ['learn', 'write', 'verdict', 'takeover'];
/** @type {Partial<Record<TraceEvent['kind'], Cause['kind']>>} */
const TRIGGERS = { receive: 'message', timer: 'timer', timeout: 'timer', disconnect: 'disconnect' };

/**
 * Returns the changes from `since` on, in order. Those that a command makes are left to the caption.
 * @param {TraceEvent[]} events
 * @param {number} since If a command was given at this time, what happened before it does not count.
 * @param {(verdict: TraceEvent) => boolean} showsVerdict
 * @param {(trigger: TraceEvent) => boolean} changesRows Whether an arrival or a timer changes its node's attachments.
 * @returns {Change[]}
 */
export function changesOf(events, since, showsVerdict, changesRows) {
  const causeOf = (/** @type {TraceEvent | undefined} */ event) => events[event?.cause ?? -1];
  const command = events.findIndex(({ kind, at }) => kind === 'command' && at === since);
  const own = events.filter(({ at }, index) => at >= since && index > command);
  const traced = own.filter(({ kind }) => CHANGES.includes(kind));
  const isShown = (/** @type {TraceEvent} */ event) => event.kind !== 'verdict' || showsVerdict(event);
  const explained = new Set(traced.filter(isShown).map(({ node, at }) => `${node} ${at}`));
  const triggers = own.filter(({ kind, node, at }) => kind in TRIGGERS && !explained.has(`${node} ${at}`));
  const changes = [
    ...traced.map((event) => ({ event, trigger: causeOf(event) })),
    ...triggers.filter(changesRows).map((event) => ({ event, trigger: event })),
  ].flatMap(({ event, trigger }) => {
    const { node, at } = event;
    const kind = trigger && TRIGGERS[trigger.kind];
    if (!kind) return [];
    const message = kind === 'message' ? causeOf(trigger) : undefined;
    const prompt = causeOf(message);
    const request = prompt?.kind === 'receive' && prompt.peer === node ? causeOf(prompt) : undefined;
    return [{ node, at, kind, isShown: isShown(event), message, request }];
  });
  return changes.sort((a, b) => a.at - b.at);
}

/**
 * Finds the messages of each change among a frame's. Of TCP's attempts, that is the one that got through.
 * @param {Change[]} changes
 * @param {Frame} flights
 * @returns {Cause[]}
 */
export function causesIn(changes, { from, to, kind, fate, sent_at: sent, arrives_at: due }) {
  const indexOf = (/** @type {TraceEvent | undefined} */ send) => {
    if (!send?.message) return -1;
    const { node, peer, message } = send;
    // TCP delivers in order, so a message may be due long after its packet has arrived.
    const arrival = message.attempts.find(({ lost, blocked }) => !lost && !blocked)?.due ?? message.due;
    const isSame = (/** @type {number} */ i) => from[i] === node && to[i] === peer && kind[i] === message.kind;
    return due.findIndex(
      (at, i) => at === arrival && isSame(i) && fateOf(fate[i]) === FATE.ARRIVES && sent[i] >= send.at,
    );
  };
  return changes.map((change) => ({ ...change, message: indexOf(change.message), request: indexOf(change.request) }));
}
