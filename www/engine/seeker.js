/**
 * Replays a run up to a time in slices, so that the worker reports progress and can be interrupted. Requests about the
 * run wait until the seek ends, so nothing reads a time that is not on screen.
 */
import { playFor } from './play.js';

/** @typedef {Pick<import('./types.js').Workshop, 'advance' | 'now'>} Engine */

/** Browsers add about 4 ms between two slices. */
const SLICE_MS = 40;
/** A shorter replay reports no progress, which would only flicker. */
const QUIET_MS = 200;

export class Seeker {
  /**
   * The replay under way. Until it settles, the engine is at a time that nobody asked for.
   * @type {Promise<unknown> | null}
   */
  pending = null;
  /**
   * Receives the completed fraction of the next replay, whenever it has grown.
   * @type {(fraction: number) => void}
   */
  onProgress = () => {};
  #isInterrupted = false;
  #sliceMs;

  constructor(sliceMs = SLICE_MS) {
    this.#sliceMs = sliceMs;
  }

  /**
   * Returns the result of `finish`, or a promise of it if one slice is not enough.
   * @template Result
   * @param {Engine} engine
   * @param {number} untilUs
   * @param {(hasArrived: boolean) => Result} finish
   * @returns {Result | Promise<Result>}
   */
  play(engine, untilUs, finish) {
    const fromUs = engine.now();
    if (playFor(engine, untilUs, this.#sliceMs)) return finish(true);
    this.#isInterrupted = false;
    const result = this.#playRest(engine, fromUs, untilUs)
      .then(finish)
      .finally(() => {
        this.pending = null;
      });
    this.pending = result.catch(() => {});
    return result;
  }

  /** Ends the replay under way where it is. */
  interrupt() {
    this.#isInterrupted = true;
  }

  /**
   * @param {Engine} engine
   * @param {number} fromUs
   * @param {number} untilUs
   */
  async #playRest(engine, fromUs, untilUs) {
    const { onProgress } = this;
    const quietUntil = performance.now() + QUIET_MS;
    let reportedUs = fromUs;
    do {
      if (performance.now() > quietUntil && engine.now() > reportedUs) {
        reportedUs = engine.now();
        onProgress((reportedUs - fromUs) / (untilUs - fromUs));
      }
      await new Promise((resolve) => setTimeout(resolve));
      if (this.#isInterrupted) return false;
    } while (!playFor(engine, untilUs, this.#sliceMs));
    return true;
  }
}
