/** Where the arrows of a sequence diagram end: each below all that ended before it, and clear of its siblings. */

/** @import { LinkedEvent } from '../trace.js' */

/** The height of a row or of an arrow with its name. */
export const PITCH = 33;
/** How far an arrow descends at least. */
export const SLOPE = 7;
/** How much lower a later arrival is at least. */
const ORDER_GAP = 10;
/** How far apart two arrows from one point are, where the shorter one ends. */
const FAN_GAP = 14;

export class Flights {
  /** Where the latest message ended. */
  lastY = 0;
  #lastAt = -1;
  /**
   * The messages under way, with the time at which each ends. It is null if the diagram has the arrival.
   * @type {Map<LinkedEvent, number | null>}
   */
  #open = new Map();
  /** @type {LinkedEvent[]} */
  #sends = [];
  /**
   * The columns and heights that arrows take up.
   * @type {{ left: number, right: number, y: number }[]}
   */
  #lanes = [];
  #isLive;
  #layout;
  #events;
  #resumptions;

  /**
   * @param {import('./layout.js').Layout} layout
   * @param {LinkedEvent[]} events
   * @param {boolean} isLive Gives each message its own line.
   */
  constructor(layout, events, isLive) {
    this.#isLive = isLive;
    this.#layout = layout;
    this.#events = new Set(events);
    this.#resumptions = events.filter(({ kind }) => kind === 'resume');
  }

  /** @param {LinkedEvent} send */
  start(send) {
    const { arrival, peer, message, at } = send;
    // A message to a paused node arrives at once, and waits there.
    const waits = this.#resumptions.some((one) => one.node === peer && one.at === arrival?.at);
    const isShown = arrival && this.#events.has(arrival);
    this.#open.set(send, waits ? at : isShown ? null : Math.max(at, message?.due ?? at));
    this.#sends.push(send);
  }

  /** @param {LinkedEvent} send */
  has(send) {
    return this.#open.has(send);
  }

  /**
   * Whether a node sent this in one go with the message before it.
   * @param {LinkedEvent} send
   */
  followsSibling({ node, at, cause }) {
    const previous = this.#sends.at(-1);
    return previous?.node === node && previous.at === at && previous.cause === cause;
  }

  /** Where an arrow is clear of all others. */
  get firstFreeY() {
    return Math.max(0, ...this.#lanes.map(({ y }) => y + PITCH + SLOPE));
  }

  /**
   * Reserves the highest place, from `top` down, at which a new arrow has room for its name.
   * @param {LinkedEvent} send
   * @param {number} top
   */
  claim(send, top) {
    const { left, right } = this.#spanOf(send);
    const crossed = this.#lanes.filter((other) => this.#isLive || (other.left < right && left < other.right));
    let y = top;
    for (const other of crossed.sort((a, b) => a.y - b.y)) {
      if (y > other.y - PITCH && y < other.y + PITCH + SLOPE) y = other.y + PITCH + SLOPE;
    }
    this.#lanes.push({ left, right, y });
    return y;
  }

  /**
   * Ends the messages without an arrival in the diagram, such as lost ones, that are due before `time`.
   * @param {number} time
   */
  landBefore(time) {
    const ends = [...this.#open].flatMap(([send, end]) => (end !== null && end < time ? [{ send, end }] : []));
    for (const { send } of ends.sort((a, b) => a.end - b.end)) this.land(send, this.earliest(send));
  }

  /**
   * Returns the highest place, from `top` down, at which a message can end now.
   * @param {LinkedEvent} send
   */
  earliest(send, top = 0) {
    const { y: ys, landings, columnOf } = this.#layout;
    const start = ys.get(send) ?? 0;
    const reach = (/** @type {LinkedEvent} */ one) => (columnOf.get(one.peer) ?? 0) - (columnOf.get(one.node) ?? 0);
    const fan = [...landings].filter(
      ([other]) => other.node === send.node && ys.get(other) === start && reach(other) * reach(send) > 0,
    );
    const gap = landings.size > 0 && this.#endOf(send) > this.#lastAt ? ORDER_GAP : 0;
    // The bars that end lost messages need more room than arrowheads.
    const bars = send.arrival ? [] : [...landings].filter(([other]) => other.peer === send.peer && !other.arrival);
    let y = Math.max(top, start + SLOPE, this.lastY + gap, ...[...fan, ...bars].map(([, end]) => end + PITCH));
    const isTooClose = (/** @type {[LinkedEvent, number]} */ [other, end]) => {
      const [own, its] = [Math.abs(reach(send)), Math.abs(reach(other))];
      return Math.abs((y - start) / own - (end - start) / its) * Math.min(own, its) < FAN_GAP;
    };
    while (fan.some(isTooClose)) y += SLOPE;
    return y;
  }

  /**
   * @param {LinkedEvent} send
   * @param {number} y
   */
  land(send, y) {
    [this.lastY, this.#lastAt] = [y, this.#endOf(send)];
    this.#layout.landings.set(send, y);
    this.#layout.height = Math.max(this.#layout.height, y);
    this.#open.delete(send);
    if (!this.#isLive) this.#lanes.push({ ...this.#spanOf(send), y: y - SLOPE });
  }

  /** @param {LinkedEvent} send */
  #spanOf({ node, peer }) {
    const [left, right] = [node, peer].map((end) => this.#layout.columnOf.get(end) ?? 0).sort((a, b) => a - b);
    return { left, right };
  }

  /** @param {LinkedEvent} send */
  #endOf(send) {
    return this.#open.get(send) ?? send.arrival?.at ?? send.at;
  }
}
