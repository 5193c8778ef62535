/** The words for the events of a sequence diagram. */
import { count, decimal, translated, words } from '../../words/words.js';
import { linkLabel } from '../link-label.js';
import { lateness, resendCount, resendRemarks, wasBlocked } from './resends.js';

/** @import { Explanation, LinkedEvent } from '../trace.js' */

/**
 * @param {number} us
 * @param {number} [digits]
 */
export function timeText(us, digits = 1) {
  const seconds = us / 1_000_000;
  // A negative time that rounds to zero would keep its sign.
  const isZero = Number(seconds.toFixed(digits)) === 0;
  return `${decimal(isZero ? 0 : seconds, digits, digits)} s`;
}

/** @param {LinkedEvent} event */
const counterText = ({ counter }) => (counter ? `${translated(counter[0])} ${count(counter[1])}` : '');

/** @param {LinkedEvent} event */
export const isRefutation = ({ kind, node, peer, cause }) =>
  kind === 'counter' && node === peer && cause?.kind === 'receive';

/** @param {Pick<LinkedEvent, 'kind' | 'belief' | 'adopted'>} event */
export const isOwnAccusation = ({ kind, belief, adopted }) =>
  kind === 'verdict' && (belief === 'suspect' || belief === 'dead') && !adopted;

/**
 * A row's second line.
 * @param {LinkedEvent} event
 * @param {boolean} counters Whether verdicts name their counters.
 */
export function detailText(event, counters) {
  if (event.phi) return `φ = ${decimal(event.phi[0], 2, 2)} ≥ ${decimal(event.phi[1], 2, 0)}`;
  return isRefutation(event) || (counters && event.kind === 'verdict') ? counterText(event) : '';
}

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
      if (isRefutation(event)) return say.refutes(node);
      return node === peer ? `${node}: ${counterText(event)}` : say.learn(node, counterText(event));
    case 'write':
    case 'learn':
      return say[kind](node, updateText(name));
    case 'state':
      return `${node}: ${name || '–'}`;
    case 'disconnect':
    case 'takeover':
      return say[kind](node, peer);
    case 'timer':
    case 'timeout':
      return translated(name);
    case 'command':
      return linkLabel(event.command) || name;
    case 'order':
    case 'send':
    case 'receive':
      return name;
    default:
      return say.process[kind](node);
  }
}

/**
 * Turns "3 crashes", which can be read as a count, into "node 3 crashes".
 * @param {string} phrase
 */
export const withNoun = (phrase) => (/^\d+ /.test(phrase) ? words.sequence.withNoun(phrase) : phrase);

/**
 * An update is named by its text, which is quoted, or else by its number.
 * @param {string} name
 */
export const updateText = (name) => (name.startsWith('“') ? name : words.sequence.update(name.split(' ').at(-1) ?? ''));

/** A longer series may have begun before the loaded events, so its length is not known. */
const MAX_ATTEMPTS = 9;

/** @param {LinkedEvent} send */
export function messageName({ label, attempts }) {
  if (!attempts) return translated(label);
  return `${translated(label)} ×${attempts > MAX_ATTEMPTS ? `${MAX_ATTEMPTS}+` : attempts}`;
}

/**
 * Says how often a message was resent and how late it came, once the diagram has reached the end of its story.
 * @param {LinkedEvent} send
 * @param {import('../trace.js').Delivery} delivery
 */
const remarksAt = (send, delivery) => (delivery === send.message?.delivery ? resendRemarks(send, timeText) : []);

/**
 * The name of a message with what it tells its receiver, or with why it failed.
 * @param {LinkedEvent} send
 * @param {import('../trace.js').Delivery} delivery
 * @param {{ noun?: boolean, counters?: boolean, noAnswer?: boolean }} [options] What a longer label adds.
 */
export function messageLabel(send, delivery, { noun, counters, noAnswer } = {}) {
  const { deliveries, carried } = words.sequence;
  const name = messageName(send);
  const remarks = remarksAt(send, delivery);
  if (delivery === 'down' && noAnswer) return `${name} (${words.sequence.noAnswer})`;
  if (delivery !== 'pending' && delivery !== 'delivered')
    remarks.push(deliveries[delivery === 'down' ? 'lost' : delivery]);
  if (remarks.length > 0) return `${name} (${remarks.join(', ')})`;
  const { news } = send;
  if (news?.kind === 'learn' || news?.kind === 'write') return `${name}: ${updateText(news.name)}`;
  const belief = news && isRefutation(news) ? 'alive' : news?.belief;
  if (news && belief && belief !== 'unknown') {
    const claim = carried[belief](news.peer);
    const counter = (counters ?? isRefutation(news)) && news.counter ? `, ${counterText(news)}` : '';
    return `${name}: ${noun ? withNoun(claim) : claim}${counter}`;
  }
  return news?.counter ? `${name}: ${counterText(news)}` : name;
}

/**
 * A message as a sentence.
 * @param {LinkedEvent} send
 * @param {import('../trace.js').Delivery} delivery
 */
export function messageText(send, delivery) {
  const outcome = [...remarksAt(send, delivery), words.sequence.deliveries[delivery]];
  return `${send.node} → ${send.peer} ${messageName(send)}: ${outcome.join(', ')}`;
}

/**
 * The label of the wait that ended in a verdict.
 * @param {LinkedEvent} from
 * @param {LinkedEvent} to
 * @param {number} clock
 */
export function waitText(from, to, clock) {
  const elapsed = Math.min(clock, to.at) - from.at;
  // A silence that has only just begun is not worth naming.
  if (from.kind !== 'verdict') return 2 * elapsed < to.at - from.at ? '' : words.sequence.silence(timeText(elapsed));
  const length = timeText(to.at - from.at);
  return to.cause?.kind === 'timeout' ? `${translated(to.cause.name)}: ${length}` : words.sequence.later(length);
}

/**
 * The reason for the first accusation in a chain, if it has one.
 * @param {Explanation} explanation
 */
function reasonText({ claim, events }) {
  const verdict = claim.belief === 'suspect' || claim.belief === 'dead' ? events.find(isOwnAccusation) : undefined;
  if (!verdict) return '';
  const { node, peer, phi, at } = verdict;
  const say = words.sequence.reasons;
  const trigger = events[verdict.cause ?? -1]?.kind;
  if (phi) return say.phi(node, peer, decimal(phi[1], 2, 0));
  if (trigger === 'disconnect') return say.disconnected(node, peer);
  if (trigger !== 'timer' && trigger !== 'timeout') return '';
  const isUnanswered = (/** @type {Explanation['events'][number]} */ event) =>
    event.node === node && event.peer === peer && event.at <= at && event.message?.delivery !== 'delivered';
  const hasAsked = verdict.basis === null || events.some((event) => event.message && isUnanswered(event));
  return (hasAsked && events.some(({ message }) => message) ? say.unanswered : say.silent)(node, peer);
}

/**
 * Says that anti-entropy delivered the update in question, or returns ''. Its messages' names do not show that.
 * @param {Explanation} explanation
 */
function repairText({ claim, events }) {
  const learned = events.findLast(({ kind, node }) => kind === 'learn' && node === claim.node);
  const arrival = events[learned?.cause ?? -1];
  const send = events[arrival?.cause ?? -1];
  // Replication and schema pushes are drawn as repairs too.
  const isAntiEntropy = send?.message?.shape === 'repair' && send.name === 'state';
  return isAntiEntropy ? words.sequence.reasons.repaired(claim.node, send.node) : '';
}

/**
 * Names the last message between an accuser and the accused that TCP still held or was resending at the verdict.
 * @param {LinkedEvent[]} events A chain that explains an accusation.
 */
export function resendText(events) {
  const verdict = events.find(isOwnAccusation);
  const pair = [verdict?.node, verdict?.peer];
  const send = events.findLast((event) => {
    const isBetween = pair.includes(event.node) && pair.includes(event.peer);
    const isOnTime = event.message?.delivery === 'delivered' && event.message.due <= (verdict?.at ?? 0);
    return isBetween && (resendCount(event) > 0 || wasBlocked(event)) && !isOnTime;
  });
  if (!send) return '';
  const delay = lateness(send);
  const outcome = delay ? timeText(delay) : '';
  if (wasBlocked(send)) return words.sequence.reasons.blocked(translated(send.label), send.node, outcome);
  return words.sequence.reasons.resent(translated(send.label), send.node, resendCount(send), outcome);
}

/**
 * Returns the crash that a chain's verdict detected, if any.
 * @param {Explanation} explanation
 */
export function detectedCrash({ claim, events }) {
  if (claim.belief === 'alive') return undefined;
  const accusedAt = events.findLast(({ kind }) => kind === 'verdict')?.at ?? 0;
  return events.findLast(({ kind, node, at }) => kind === 'crash' && node === claim.about.node && at <= accusedAt);
}

/**
 * What the diagram cannot show: that nothing happened, that more did, or the reason in a sentence.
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
  return events.length === 0 ? say.initial(claim.node) : reasonText(explanation) || repairText(explanation);
}
