/** The words for the events of a sequence diagram. */
import { count, decimal, translated, words } from '../words.js';

/** @import { Explanation, LinkedEvent } from './trace.js' */

/**
 * @param {number} us
 * @param {number} [digits]
 */
export const timeText = (us, digits = 1) => `${decimal(us / 1_000_000, digits, digits)} s`;

/** @param {LinkedEvent} event */
export const counterText = ({ counter }) => (counter ? `${translated(counter[0])} ${count(counter[1])}` : '');

/**
 * The label of an event's row.
 * @param {LinkedEvent} event
 */
export function rowText(event) {
  const { kind, node, peer, name } = event;
  const say = words.sequence;
  switch (kind) {
    case 'verdict':
      if (node === peer && event.belief === 'left') return say.announcesLeave(node);
      return say.verdicts[event.belief ?? 'unknown'](node, peer);
    case 'counter':
      if (node === peer && event.cause?.kind === 'receive') return say.refutes(node, counterText(event));
      return node === peer ? `${node}: ${counterText(event)}` : say.learn(node, counterText(event));
    case 'write':
    case 'learn':
      return say[kind](node, name);
    case 'state':
      return `${node}: ${name || '–'}`;
    case 'disconnect':
    case 'takeover':
      return say[kind](node, peer);
    case 'timer':
    case 'timeout':
      return translated(name);
    case 'command':
    case 'order':
    case 'send':
    case 'receive':
      return name;
    default:
      return say.process[kind](node);
  }
}

/** @param {LinkedEvent} send */
export const messageName = ({ label }) => translated(label);

/**
 * A message as a sentence.
 * @param {LinkedEvent} send
 * @param {import('./trace.js').Delivery} delivery
 */
export function messageText(send, delivery) {
  return `${send.node} → ${send.peer} ${messageName(send)}: ${words.sequence.deliveries[delivery]}`;
}

/**
 * The label of the wait that ended in a verdict.
 * @param {LinkedEvent} from
 * @param {LinkedEvent} to
 * @param {number} clock
 */
export function waitText(from, to, clock) {
  const length = timeText(Math.min(clock, to.at) - from.at);
  if (from.kind !== 'verdict') return words.sequence.silence(length);
  return to.cause?.kind === 'timeout' ? `${translated(to.cause.name)}: ${length}` : words.sequence.later(length);
}

/**
 * What the diagram cannot show: that nothing happened, or that more did.
 * @param {Explanation | null} explanation
 * @param {boolean} isEmpty
 */
export function footnote(explanation, isEmpty) {
  const say = words.sequence;
  if (!explanation) return isEmpty ? say.empty : '';
  const { claim, attempts, truncated, events } = explanation;
  if (truncated) return say.truncated;
  if (attempts > 0) return say.attempts(claim.node, attempts);
  if (claim.stale && claim.about.value !== undefined) return say.noAttempts(claim.node);
  if (claim.stale && claim.belief === 'alive') return say.unnoticed(claim.node);
  return events.length === 0 ? say.initial(claim.node) : '';
}
