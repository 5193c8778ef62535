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
  /** The system that the task is about. */
  #protocol = '';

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
    // What if would hide the slider.
    if (nextIn === 'slider' && this.#showsWhatIf) await app.press('closeWhatIf');
    this.#track = track;
    this.#protocol = app.setup.protocol;
    app.refresh();
    this.#awaitsSlider = nextIn === 'slider';
    if (this.#awaitsSlider) return;
    if (taskOf(track) || lessons.neighbor(1)) app.session.end(app.session.activity);
    else lessons.close();
    app.session.play();
    if (nextIn === 'whatIf' && nextIn in app.gate.actions && !this.#showsWhatIf) await app.press(nextIn);
  }

  /** Ends the turn once the task can no longer be done on screen. */
  update() {
    const track = this.#track;
    if (!track) return;
    if (!this.isOn || !track.isLast || this.#hasLeftTask(track)) this.#track = null;
    else if (this.#awaitsSlider) this.#focusSlider();
  }

  get #showsWhatIf() {
    return this.#app.session.modes.has('what-if');
  }

  /**
   * A slider's task is done within the lesson. Any other is done in free play, on the lesson's system.
   * @param {import('./track.js').Track} track
   */
  #hasLeftTask(track) {
    if (track.lesson.nextIn === 'slider') return track.strayed || this.#showsWhatIf;
    const { session, setup } = this.#app;
    return session.isIn('lesson') || setup.protocol !== this.#protocol;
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
