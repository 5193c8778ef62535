/**
 * Speeds up playback while the stage is idle, until a pending line of the story has its result or the tombstones
 * expire.
 */

/** @import { Move } from '../../session/playback.js' */

/** After the caption has been read, the speed doubles this often. */
const DOUBLING_MS = 400;
/** Simulated time per wall time. */
const MAX_RATE = 20;
/** Playback does not speed up for a later expiry, which would take too long even at `MAX_RATE`. */
const MAX_EXPIRY_WAIT_US = 600e6;

/**
 * Returns the time up to which the story is waiting for something, or null.
 * @param {import('../../engine/types.js').Frame} frame
 */
function awaitedTime({ story, now }) {
  const expiry = story?.tombstones_expire_at ?? Infinity;
  return story?.open_until ?? (expiry - now <= MAX_EXPIRY_WAIT_US ? expiry : null);
}

export class OpenResults {
  /** Differs after a jump in time, and when the story or the caption has something new to read. */
  #topic = '';
  #quietMs = 0;

  /**
   * Returns where the clock goes in one animation frame, or undefined if the usual speed will do.
   * @param {import('../../session/run.js').Run} run
   * @param {number} ms
   * @param {number} readingMs How long the caption on the stage must stay.
   * @returns {Move | undefined}
   */
  move({ shown, clock, speed, acts, jumps }, ms, readingMs) {
    const [lines, until] = [shown.story?.lines ?? [], awaitedTime(shown)];
    const topic = `${jumps} ${lines.length} ${lines.filter((line) => line.is_open).length} ${readingMs}`;
    this.#quietMs = topic === this.#topic && until !== null ? this.#quietMs + ms : 0;
    this.#topic = topic;
    if (until === null || clock >= until || this.#quietMs <= readingMs) return undefined;
    const rate = Math.max(speed, Math.min(MAX_RATE, speed * 2 ** ((this.#quietMs - readingMs) / DOUBLING_MS)));
    const next = acts.find(({ at }) => at > shown.now)?.at ?? Infinity;
    return { clock: Math.min(next, until, Math.ceil(clock + 1000 * ms * rate)), tempo: rate / speed };
  }
}
