/** Hurries to a result that an earlier line of the story is waiting for, once the stage has nothing more to show. */

/** @import { Move } from '../../session/playback.js' */

/** After the caption has been read, the speed doubles this often. */
const DOUBLING_MS = 400;
/** Simulated time per wall time. */
const MAX_RATE = 20;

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
    const { lines = [], open_until: until = null } = shown.story ?? {};
    const topic = `${jumps} ${lines.length} ${lines.filter((line) => line.is_open).length} ${readingMs}`;
    this.#quietMs = topic === this.#topic && until !== null ? this.#quietMs + ms : 0;
    this.#topic = topic;
    if (until === null || clock >= until || this.#quietMs <= readingMs) return undefined;
    const rate = Math.max(speed, Math.min(MAX_RATE, speed * 2 ** ((this.#quietMs - readingMs) / DOUBLING_MS)));
    const next = acts.find(({ at }) => at > shown.now)?.at ?? Infinity;
    return { clock: Math.min(next, until, Math.ceil(clock + 1000 * ms * rate)), tempo: rate / speed };
  }
}
