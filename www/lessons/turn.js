/** “Your turn”: a finished lesson hands over the controls, and keeps its task and the next lesson on screen. */
import { words } from '../words/words.js';
import { wordsOf } from './takes.js';

export class Turn {
  #app;
  #lessons;
  /**
   * The lesson that has handed over.
   * @type {import('./track.js').Track | null}
   */
  #track = null;
  /** Whether the slider is yet to take the focus. A phone shows it only once the summary has closed. */
  #awaitsSlider = false;

  /**
   * @param {import('../app.js').App} app
   * @param {import('./lessons.js').Lessons} lessons
   */
  constructor(app, lessons) {
    this.#app = app;
    this.#lessons = lessons;
  }

  get isOn() {
    return this.#track !== null && this.#track === this.#lessons.track;
  }

  /** The task that the user is working on, or ''. */
  get task() {
    return this.#track && this.isOn ? taskOf(this.#track) : '';
  }

  /** Opens the place where the task can be done. */
  async begin() {
    const app = this.#app;
    const lessons = this.#lessons;
    const { track } = lessons;
    if (!track?.over) return;
    const { nextIn } = track.lesson;
    if (lessons.showsSummary) lessons.toggleSummary();
    // The editor states its own task.
    if (nextIn === 'program' && nextIn in app.gate.actions) return app.press(nextIn);
    this.#track = track;
    app.refresh();
    this.#awaitsSlider = nextIn === 'slider';
    if (this.#awaitsSlider) return;
    if (taskOf(track) || lessons.neighbor(1)) app.session.end(app.session.activity);
    else lessons.close();
    app.session.play();
    if (nextIn === 'whatIf' && nextIn in app.gate.actions) await app.press(nextIn);
  }

  /** Ends the turn once the user has gone back into the lesson. */
  update() {
    const track = this.#track;
    if (!track) return;
    const isBack = track.lesson.nextIn !== 'slider' && this.#app.session.isIn('lesson');
    if (!this.isOn || !track.isLast || isBack) this.#track = null;
    else if (this.#awaitsSlider) this.#focusSlider();
  }

  #focusSlider() {
    const slider = document.getElementById('lesson-slider');
    slider?.focus();
    if (!slider || slider === document.activeElement) this.#awaitsSlider = false;
  }
}

/**
 * Returns “Your turn: …”, or '' if the lesson sets no task.
 * @param {import('./track.js').Track} track
 */
export function taskOf(track) {
  const { next } = wordsOf(track.lesson);
  return next && words.lesson.tryNext(track.words(next));
}
