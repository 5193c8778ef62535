/** Remembers when the latest moments of a run were on screen, so that arrows age evenly while the tempo changes. */

/** Longer than any arrow or exchange lingers. */
const KEPT_MS = 5000;

export class WatchTime {
  /** The clock in microseconds, and the wall time played until then. Neither ever decreases. */
  #samples;
  #usPerMs;

  /**
   * @param {number} clock
   * @param {number} rate Simulated time per wall time, which is assumed for all earlier moments.
   */
  constructor(clock, rate) {
    this.#samples = [{ clock, ms: 0 }];
    this.#usPerMs = 1000 * rate;
  }

  get #latest() {
    return this.#samples[this.#samples.length - 1];
  }

  /**
   * Notes some time of playing, in which the clock may have stood still.
   * @param {number} clock
   * @param {number} ms
   */
  add(clock, ms) {
    if (ms <= 0) return;
    this.#samples.push({ clock: Math.max(clock, this.#latest.clock), ms: this.#latest.ms + ms });
    while (this.#samples[1].ms < this.#latest.ms - KEPT_MS) this.#samples.shift();
  }

  /**
   * Returns how many milliseconds have been played since the clock reached a moment.
   * @param {number} us
   */
  since(us) {
    const index = this.#samples.findIndex(({ clock }) => clock >= us);
    const [before, after = this.#latest] = [this.#samples[index - 1], this.#samples[index]];
    const usPerMs = before ? (after.clock - before.clock) / (after.ms - before.ms) : this.#usPerMs;
    return this.#latest.ms - after.ms + (after.clock - us) / usPerMs;
  }

  /**
   * Returns at least how far the clock has come in the last milliseconds of playing.
   * @param {number} ms
   */
  coveredIn(ms) {
    const from = this.#latest.ms - ms;
    const sample = this.#samples.findLast((one) => one.ms <= from) ?? this.#samples[0];
    return this.#latest.clock - sample.clock + Math.max(0, sample.ms - from) * this.#usPerMs;
  }
}
