/**
 * Remembers a question's steps or rounds as far as they were seen, so that a lecturer can return to one and still see
 * the later ones.
 * @template {{ at: number }} Stop
 */
export class Walkthrough {
  /**
   * In order of time.
   * @type {Stop[]}
   */
  stops = [];
  /** @type {unknown[]} */
  #identity = [];
  #now = 0;
  /** The latest moment that was seen, and whether the question was answered or stuck then. */
  #present = { at: -1, isSettled: false };

  /**
   * @param {unknown[]} identity Differs for another question, run or branch.
   * @param {number} now
   * @param {Stop[]} stops Those up to now.
   * @param {boolean} isSettled
   */
  update(identity, now, stops, isSettled) {
    this.#now = now;
    if (now < this.#present.at && identity.every((part, i) => part === this.#identity[i])) return;
    [this.#identity, this.stops, this.#present] = [identity, stops, { at: now, isSettled }];
  }

  /** The index of the stop on screen. */
  get current() {
    return Math.max(
      0,
      this.stops.findLastIndex(({ at }) => at <= this.#now),
    );
  }

  /** Whether the remote walks through the stops. */
  get isActive() {
    return this.#present.isSettled && this.stops.length > 0;
  }

  /** The time of the previous stop, unless this is the first. */
  get previous() {
    return this.stops.findLast(({ at }) => at < this.stops[this.current].at)?.at;
  }

  /** The time of the next stop or else of the present, unless that is on screen. */
  get next() {
    return [...this.stops, this.#present].find(({ at }) => at > this.#now)?.at;
  }
}
