/**
 * Decides when the stage goes from one of its two questions to the other by itself. An update that a kill interrupts
 * finishes first, and a question that is over makes way for an open one. Both times, the latest question returns,
 * unless its action changed nothing.
 */
import { hadNoEffect, isSettled } from '../../engine/questions.js';

/** @import { ActionQuestion } from '../../engine/types.js' */

/** These waits may never end. */
const ENDLESS = ['false-alarm', 'detour'];

export class Handover {
  /** @type {Pick<import('../../session/view.js').View, 'earlierThan' | 'handedOverAt'>} */
  #view;
  /** Identifies the latest question. */
  #latest = '';
  /** @type {'latest' | 'earlier' | 'done'} Once it is done, only the user changes the question. */
  #phase = 'done';
  #now = 0;
  /** @type {number | null} The view's `earlierThan`, unless the user has changed that. */
  #chosen = null;
  /** How long the question on the stage has played with nothing left to show. */
  #idleMs = 0;

  /** @param {Pick<import('../../session/view.js').View, 'earlierThan' | 'handedOverAt'>} view */
  constructor(view) {
    this.#view = view;
  }

  /**
   * Call it before each frame is drawn.
   * @param {ActionQuestion[]} questions The newest first.
   * @param {number} now
   */
  follow([latest, earlier], now) {
    const key = latest ? `${latest.id} ${latest.start} ${latest.command}` : '';
    const isSwitched = this.#view.earlierThan !== this.#chosen;
    if (key !== this.#latest || now < this.#now || isSwitched) this.#view.handedOverAt = null;
    if (key !== this.#latest) {
      this.#latest = key;
      // A kill that ends a spread at once shows that too.
      const waits = latest?.interrupts && (earlier.state === 'open' || now === latest.start);
      this.#enter(waits ? 'earlier' : 'latest', latest);
    } else if ((this.#phase === 'earlier') !== (this.#view.earlierThan !== null)) this.#phase = 'done';
    else if (now < this.#now) this.#enter(this.#phase === 'earlier' ? 'earlier' : 'latest', latest);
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
    if (!earlier || this.#phase === 'done') return;
    // An action that changed nothing must not replace an answer.
    if (this.#phase === 'earlier' && isSettled(earlier) && hadNoEffect(latest)) return;
    const isOpen = earlier.state === 'open' && !ENDLESS.includes(earlier.waiting ?? '');
    // What a client got is the point of its request.
    const keepsStage = latest.state === 'answered' && latest.kind === 'replicas';
    const isOver =
      this.#phase === 'earlier' ? isSettled(earlier) || isOverdue : !keepsStage && isSettled(latest) && isOpen;
    this.#idleMs = isOver ? this.#idleMs + ms : 0;
    if (this.#idleMs <= readingMs) return;
    this.#enter(this.#phase === 'earlier' ? 'done' : 'earlier', latest);
    this.#view.handedOverAt = this.#now;
  }

  /**
   * @param {'latest' | 'earlier' | 'done'} phase
   * @param {ActionQuestion} latest
   */
  #enter(phase, latest) {
    [this.#phase, this.#idleMs] = [phase, 0];
    this.#chosen = phase === 'earlier' ? latest.id : null;
    this.#view.earlierThan = this.#chosen;
  }
}
