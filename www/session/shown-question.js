/**
 * Decides which of its two questions the stage shows. An update that a kill interrupts finishes first. Once the earlier
 * question is over, the latest one takes the stage and keeps it. A line of the story that the user picks overrides both.
 * Each run gets a new instance.
 */
import { hadNoEffect, isSettled } from '../engine/questions.js';

/** @import { ActionQuestion, Frame } from '../engine/types.js' */
/**
 * A line of the story that the user has gone to. It holds only at that moment, and for those commands.
 * @typedef {{ line: number, at: number, acts: unknown }} PickedLine
 */

/** @param {Frame} frame */
const latestIn = ({ questions }) => questions?.questions[0];

export class ShownQuestion {
  /** @type {number | null} */
  #earlierThan = null;
  /** @type {PickedLine | null} */
  #picked = null;
  /** @type {number | null} */
  #handedOverAt = null;
  /** Identifies the latest question. */
  #latest = '';
  #now = 0;
  /** How long the earlier question has played with nothing left to show. */
  #idleMs = 0;

  /** The id of the latest question while the one before it is on the stage, or else null. */
  get earlierThan() {
    return this.#earlierThan;
  }

  get picked() {
    return this.#picked;
  }

  /** When the stage last went from one question to the other by itself. */
  get handedOverAt() {
    return this.#handedOverAt;
  }

  /**
   * Call it before each frame is drawn.
   * @param {ActionQuestion[]} questions The newest first.
   * @param {number} now
   * @param {unknown} acts The run's commands.
   */
  follow([latest, earlier], now, acts) {
    if (this.#picked?.at !== now || this.#picked.acts !== acts) this.#picked = null;
    const key = latest ? `${latest.id} ${latest.start} ${latest.command}` : '';
    const isNew = key !== this.#latest;
    if (isNew || this.#picked || now < this.#now) {
      this.#handedOverAt = null;
      this.#idleMs = 0;
    }
    if (isNew && !this.#picked) {
      // A kill that ends a spread at once shows that too.
      const waits = latest?.interrupts && (earlier.state === 'open' || now === latest.start);
      this.#earlierThan = waits ? latest.id : null;
    }
    this.#latest = key;
    this.#now = now;
  }

  /**
   * Call it while the run plays and no step is being shown.
   * @param {ActionQuestion[]} questions The newest first.
   * @param {number} ms
   * @param {number} readingMs How long the caption on the stage must stay.
   * @param {boolean} [isOverdue] Whether the question on the stage has no answer in sight.
   */
  idle([latest, earlier], ms, readingMs, isOverdue = false) {
    if (!earlier || this.#earlierThan === null) return;
    // An action that changed nothing must not replace an answer.
    if (isSettled(earlier) && hadNoEffect(latest)) return;
    this.#idleMs = isSettled(earlier) || isOverdue ? this.#idleMs + ms : 0;
    if (this.#idleMs <= readingMs) return;
    this.#earlierThan = null;
    this.#handedOverAt = this.#now;
  }

  /**
   * Shows the question of a line that the user has gone to, if the engine still has it.
   * @param {PickedLine | null} line Null for a moment without a line.
   * @param {ActionQuestion[]} questions The newest first.
   * @param {(question: ActionQuestion) => boolean} tellsOfLine
   */
  pick(line, [latest, earlier], tellsOfLine) {
    this.#picked = line;
    this.#earlierThan = line && !tellsOfLine(latest) && tellsOfLine(earlier) ? latest.id : null;
  }

  /**
   * Keeps the earlier question after a jump in time only while the same question follows it.
   * @param {Frame} frame
   */
  sought(frame) {
    if (latestIn(frame)?.id !== this.#earlierThan) this.showLatest();
  }

  /**
   * Returns to the latest question after a command that raised no new one.
   * @param {Frame} before
   * @param {Frame} after
   */
  commanded(before, after) {
    const latest = latestIn(after);
    if (latestIn(before)?.id === latest?.id && !latest?.interrupts) this.showLatest();
  }

  showLatest() {
    this.#earlierThan = null;
  }

  /** Returns a copy that stays as it is while the run plays on. */
  copy() {
    const copy = new ShownQuestion();
    copy.#earlierThan = this.#earlierThan;
    copy.#picked = this.#picked;
    copy.#handedOverAt = this.#handedOverAt;
    return copy;
  }
}
