/**
 * The page's one animation loop. It runs while something may be changing, and requests no frames otherwise. Input, an
 * answer from the engine and `app.refresh()` wake it for a second. Anything that changes by the wall clock after that
 * must call `wake` or `wakeAfter`.
 */

/** Longer than any transition that a change starts, such as nodes gliding to new positions. */
const SETTLE_MS = 1000;
const NOMINAL_FRAME_MS = 16;
/** Anything that the user does may change the picture. */
const INPUT_EVENTS = [
  ...['pointerdown', 'pointermove', 'pointerup', 'pointerout', 'pointercancel', 'wheel', 'click', 'keydown'],
  ...['input', 'change', 'focusin', 'focusout', 'toggle', 'close', 'resize', 'visibilitychange'],
];

/**
 * Returns true to get another frame.
 * @typedef {(now: number, elapsedMs: number) => unknown} FrameListener
 */

class FrameLoop {
  /** @type {Set<FrameListener>} */
  #listeners = new Set();
  #isRequested = false;
  #settlesAt = 0;
  /**
   * Null while the loop is idle.
   * @type {number | null}
   */
  #lastFrameAt = null;
  /** Whether this frame follows a recent change, so that it must be drawn in full. */
  isSettling = false;

  /** Wakes on user input from now on. */
  watchInput() {
    for (const type of INPUT_EVENTS) addEventListener(type, () => this.wake(), { capture: true, passive: true });
    matchMedia('(prefers-reduced-motion: reduce)').addEventListener('change', () => this.wake());
  }

  /** @param {FrameListener} listener */
  add(listener) {
    this.#listeners.add(listener);
    this.wake();
  }

  /** @param {FrameListener} listener */
  remove(listener) {
    this.#listeners.delete(listener);
  }

  /** Something has changed: draws frames until its transitions are over. */
  wake() {
    this.#settlesAt = performance.now() + SETTLE_MS;
    this.isSettling = true;
    this.#request();
  }

  /**
   * Something will change by the wall clock, such as a caption that expires.
   * @param {number} ms
   */
  wakeAfter(ms) {
    if (this.#listeners.size > 0 && Number.isFinite(ms)) setTimeout(() => this.wake(), ms);
  }

  #request() {
    if (this.#isRequested || this.#listeners.size === 0 || document.hidden) return;
    this.#isRequested = true;
    requestAnimationFrame((now) => this.#frame(now));
  }

  /** @param {number} now */
  #frame(now) {
    this.#isRequested = false;
    const elapsedMs = this.#lastFrameAt === null ? NOMINAL_FRAME_MS : now - this.#lastFrameAt;
    this.#lastFrameAt = now;
    const wanted = [...this.#listeners].map((listener) => this.#call(listener, now, elapsedMs));
    // Cleared only now, so that a transition gets its final frame however late that comes.
    this.isSettling = now < this.#settlesAt;
    if (this.isSettling || wanted.includes(true)) this.#request();
    else this.#lastFrameAt = null;
  }

  /**
   * An error in one frame must not stop the clock.
   * @param {FrameListener} listener
   * @param {number} now
   * @param {number} elapsedMs
   */
  #call(listener, now, elapsedMs) {
    try {
      return listener(now, elapsedMs);
    } catch (error) {
      reportError(error);
      return true;
    }
  }
}

export const frameLoop = new FrameLoop();
