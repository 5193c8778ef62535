/**
 * Draws messages that take no simulated time, as in synchronous rounds, in the order in which they were sent. While
 * they travel, the clock stands still and the nodes keep their earlier state. The run itself does not change.
 */
import { FATE, fateOf, keyOf, nameOf } from '../engine/frame.js';

/** @import { Frame, MessageKind, MessageName } from '../engine/types.js' */

/** Wall time for one hop, such as all the requests of a round, and for all hops together. */
const HOP_MS = 550;
const MAX_MS = 1650;
/** The engine names the causes of an answer only up to this size. */
export const MAX_NARRATED_NODES = 60;
/** A long spread has shown how it works after this many rounds, and should not take longer still. */
const MAX_PER_QUESTION = 12;
/** Messages of these shapes answer no other message. */
const OPENING_SHAPES = ['push', 'request', 'exchange'];

/** @type {WeakMap<Frame, Map<string, number>>} */
const hopCache = new WeakMap();

/**
 * Returns how many hops precede each instantaneous message of a frame, by the message's key.
 * @param {Frame} frame
 * @param {MessageKind[]} kinds
 */
export function hopsIn(frame, kinds) {
  let hops = hopCache.get(frame);
  if (hops) return hops;
  hops = new Map();
  const usedLinks = new Set();
  // A frame lists its messages in the order in which they were sent.
  for (const [i, at] of frame.sent_at.entries()) {
    if (frame.arrives_at[i] > at) continue;
    const message = nameOf(frame, i);
    const mayAnswer = !OPENING_SHAPES.includes(kinds[message.kind]?.shape);
    hops.set(keyOf(message), mayAnswer && usedLinks.has(`${message.to} ${message.from} ${at}`) ? 1 : 0);
    usedLinks.add(`${message.from} ${message.to} ${at}`);
  }
  const legs = (frame.exchanges ?? []).flatMap(({ messages }) => [...messages.entries()]);
  // When two nodes pick each other, a reply has the same key as a first message, and the earlier hop must win.
  for (const [index, message] of legs.sort(([a], [b]) => b - a)) {
    // The first hop of an exchange shows only which peer each node has picked.
    if (hops.has(keyOf(message))) hops.set(keyOf(message), index + 1);
  }
  hopCache.set(frame, hops);
  return hops;
}

/** The passage from the frame on screen to the next one. */
export class Transit {
  elapsedMs = 0;
  #hops;
  #hopCount;
  #questionId;
  /** Its position among the transits of its question. */
  #ordinal = 1;

  /**
   * Returns a transit if the next frame has instantaneous messages and changes an answer, or else null.
   * @param {Frame} shown
   * @param {Frame} next
   * @param {MessageKind[]} kinds
   * @param {Transit | null} previous
   */
  static between(shown, next, kinds, previous) {
    const before = shown.questions?.questions[0];
    const after = next.questions?.questions[0];
    if (!before || before.id !== after?.id || before.revision === after.revision) return null;
    // An estimate has no single cause to wait for.
    if (after.kind === 'average' || next.nodes > MAX_NARRATED_NODES || next.nodes !== shown.nodes) return null;
    // If any message takes time, the clock animates the frame, even if a blocked TCP attempt in it takes none.
    if (next.arrives_at.some((at, i) => at > shown.now && at > next.sent_at[i])) return null;
    // A blocked message takes no time under any clock, and no answer waits for it.
    if (!next.sent_at.some((at, i) => at > shown.now && fateOf(next.fate[i]) === FATE.ARRIVES)) return null;
    const transit = new Transit(shown, next, kinds);
    if (previous && previous.#questionId === after.id) transit.#ordinal = previous.#ordinal + 1;
    return transit.#hopCount > 0 && transit.#ordinal <= MAX_PER_QUESTION ? transit : null;
  }

  /**
   * @param {Frame} shown
   * @param {Frame} next
   * @param {MessageKind[]} kinds
   */
  constructor(shown, next, kinds) {
    /** The transit draws the messages that were sent after `from`, up to `to`. */
    this.from = shown.now;
    this.to = next.now;
    this.#questionId = next.questions?.questions[0].id;
    this.#hops = hopsIn(next, kinds);
    const own = [...next.sent_at.keys()].filter((i) => this.covers(next.sent_at[i]));
    this.#hopCount = Math.max(0, ...own.map((i) => this.#hopOf(nameOf(next, i)) + 1));
  }

  /** How many hops have passed, with a fraction for the current one. */
  get progress() {
    return this.elapsedMs / Math.min(HOP_MS, MAX_MS / this.#hopCount);
  }

  get isOver() {
    return this.progress >= this.#hopCount;
  }

  /**
   * Makes the transits of two runs side by side end together, so that neither run seems to lead.
   * @param {Transit | null} other
   */
  alignWith(other) {
    if (!other || this.isOver || other.isOver) return;
    this.#hopCount = other.#hopCount = Math.max(this.#hopCount, other.#hopCount);
    this.elapsedMs = other.elapsedMs = Math.min(this.elapsedMs, other.elapsedMs);
  }

  finish() {
    this.elapsedMs = Infinity;
  }

  /** @param {number} sentAt */
  covers(sentAt) {
    return this.from < sentAt && sentAt <= this.to;
  }

  /**
   * Returns how far a message has traveled, as a fraction of its path. The result is negative until it is sent.
   * @param {MessageName} message
   */
  shareOf(message) {
    return Math.min(1, this.progress - this.#hopOf(message));
  }

  /** @param {MessageName} message */
  #hopOf(message) {
    return this.#hops.get(keyOf(message)) ?? 0;
  }
}

/** @typedef {{ run?: { transit?: Transit | null } }} HasTransit */

/**
 * Returns the transit that is drawing the messages of a moment, if there is one.
 * @param {HasTransit} scene
 * @param {number} sentAt
 */
export const transitAt = ({ run }, sentAt) =>
  run?.transit?.covers(sentAt) && !run.transit.isOver ? run.transit : null;

/**
 * Returns how much of its way a message has covered, up to 1. It is negative while the message waits for its hop.
 * @param {HasTransit & { clock: number }} scene
 * @param {MessageName} message
 * @param {number} stopsAt When it arrives or is stopped.
 */
export function flownShare(scene, message, stopsAt) {
  const sentAt = message.sent_at;
  if (stopsAt > sentAt) return Math.max(0, Math.min(1, (scene.clock - sentAt) / (stopsAt - sentAt)));
  return transitAt(scene, sentAt)?.shareOf(message) ?? 1;
}

/**
 * Returns whether routine traffic that ended at some time has given way to a later round.
 * @param {HasTransit} scene
 * @param {number} endedAt
 */
export const precedesTransit = ({ run }, endedAt) => endedAt <= (run?.transit?.from ?? -1);
