/** A seeded random number generator (Park and Miller). */
export class Random {
  #state;

  /** @param {number} seed A positive whole number. */
  constructor(seed) {
    this.#state = 7919 * seed;
  }

  /** Returns a whole number from 0 to `limit - 1`. */
  below(limit) {
    this.#state = (this.#state * 48271) % 2147483647;
    return this.#state % limit;
  }

  between(first, last) {
    return first + this.below(last - first + 1);
  }

  chance(percent) {
    return this.below(100) < percent;
  }

  pick(list) {
    return list[this.below(list.length)];
  }
}
