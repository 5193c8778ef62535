/**
 * Decides which of its two questions the stage shows, unless the user has picked a line of the story. An update that a
 * kill interrupts finishes first. Once the earlier question is over, the latest one takes the stage and keeps it.
 */
import { hadNoEffect, isSettled } from '../../engine/questions.js';

/** @import { ActionQuestion } from '../../engine/types.js' */
/** @typedef {Pick<import('../../session/view.js').View, 'earlierThan' | 'handedOverAt' | 'picked'>} HandoverView */

export class Handover {
  #view;
  /** Identifies the latest question. */
  #latest = '';
  #now = 0;
  /** How long the earlier question has played with nothing left to show. */
  #idleMs = 0;

  /** @param {HandoverView} view */
  constructor(view) {
    this.#view = view;
  }

  /**
   * Call it before each frame is drawn.
   * @param {ActionQuestion[]} questions The newest first.
   * @param {number} now
   */
  follow([latest, earlier], now) {
    const view = this.#view;
    const key = latest ? `${latest.id} ${latest.start} ${latest.command}` : '';
    const isNew = key !== this.#latest;
    const isPicked = view.picked?.at === now;
    if (isNew || isPicked || now < this.#now) {
      view.handedOverAt = null;
      this.#idleMs = 0;
    }
    if (isNew && !isPicked) {
      // A kill that ends a spread at once shows that too.
      const waits = latest?.interrupts && (earlier.state === 'open' || now === latest.start);
      view.earlierThan = waits ? latest.id : null;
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
    const view = this.#view;
    if (!earlier || view.earlierThan === null) return;
    // An action that changed nothing must not replace an answer.
    if (isSettled(earlier) && hadNoEffect(latest)) return;
    this.#idleMs = isSettled(earlier) || isOverdue ? this.#idleMs + ms : 0;
    if (this.#idleMs <= readingMs) return;
    view.earlierThan = null;
    view.handedOverAt = this.#now;
  }
}
