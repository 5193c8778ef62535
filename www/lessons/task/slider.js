/** The slider on a lesson's last step. Each position reruns the lesson with another value of one setting. */
import { ignoreAbort } from '../../engine/pool.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { hasTaskField, valueIn } from '../address.js';
import { wordsOf } from '../takes.js';
import { verdictAt } from './goals.js';
import { valueText } from './variation.js';

/** @import { Track } from '../track.js' */

export class LessonSlider {
  #app;
  #lessons;
  /**
   * Where the user has put the thumb, until the run has caught up with it.
   * @type {number | null}
   */
  #wanted = null;
  #running = new AbortController();

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../lessons.js').Lessons} lessons
   */
  constructor(app, lessons) {
    this.#app = app;
    this.#lessons = lessons;
  }

  /**
   * Applies an address's task and value. A value that the slider does not have, or no longer has, is ignored.
   * @param {string} hash
   */
  async restore(hash) {
    const lessons = this.#lessons;
    const { track } = lessons;
    if (track?.lesson.nextIn === 'slider' && hasTaskField(hash)) await lessons.turn.begin();
    const index = track?.lesson.slider?.values.indexOf(valueIn(hash) ?? '') ?? -1;
    if (index < 0 || !track) return;
    if (!track.over) await lessons.goTo(track.lesson.steps.length - 1);
    await lessons.vary(index);
  }

  /** @param {string} setting A knob, or `nodes`. */
  #labelOf(setting) {
    return this.#app.protocol.knobs.find(({ name }) => name === setting)?.label ?? words.lesson.clusterSize;
  }

  /**
   * Shows the last step at one position. The page's own engine runs the lesson's seed, which is most often the one to
   * show, and keeps that run. The pool runs the other seeds.
   * @param {Track} track
   * @param {number} index
   */
  rerun(track, index) {
    const { client, pool } = this.#app;
    const { signal } = this.#running;
    /** @type {import('./variation.js').Rehearse} */
    const rehearse = (script, isOwnSeed) =>
      isOwnSeed ? client.ask('rehearse', { ...script, keep: true }) : pool.ask(signal, 'rehearse', script);
    return track.vary(index, rehearse).catch(ignoreAbort);
  }

  /**
   * Returns where the thumb is, which the run may not have caught up with.
   * @param {Track} track
   * @param {import('../types.js').Slider} slider
   */
  indexIn(track, slider) {
    return this.#wanted ?? track.variation?.index ?? slider.values.indexOf(slider.initial);
  }

  /**
   * Judges a position against the task's goal, in the worker pool. Rejects if the lesson is left meanwhile.
   * @param {Track} track
   * @param {import('../types.js').Slider} slider
   * @param {number} index
   */
  judge(track, slider, index) {
    const { signal } = this.#running;
    const typicalAt = (/** @type {number} */ at) =>
      track.typicalAt(slider, at, (script) => this.#app.pool.ask(signal, 'rehearse', script));
    return verdictAt(slider, index, typicalAt);
  }

  /** Stops the runs that are under way. */
  cancel() {
    this.#running.abort();
    this.#running = new AbortController();
  }

  /**
   * A drag outpaces the engine, so only the latest position is simulated.
   * @param {number} index
   */
  async #moveTo(index) {
    const isBusy = this.#wanted !== null;
    this.#wanted = index;
    if (isBusy) return;
    try {
      for (let shown = -1; shown !== this.#wanted; await this.#lessons.vary(shown)) shown = this.#wanted;
    } finally {
      this.#wanted = null;
    }
  }

  /**
   * @param {Track} track
   * @param {import('../types.js').Slider} slider
   */
  template(track, slider) {
    const { turn, study } = this.#lessons;
    const index = this.indexIn(track, slider);
    const label = wordsOf(track.lesson).slider?.label ?? this.#labelOf(slider.setting);
    const value = valueText(slider.values[index]);
    const onInput = (/** @type {Event} */ { target }) =>
      this.#moveTo(Number(/** @type {HTMLInputElement} */ (target).value));
    // A student goes on with the arrow keys, which a teacher's remote needs for the lesson.
    const keepsFocus = turn.isAtSlider && study.isOn;
    return html`<div class="lesson-slider">
      <label for="lesson-slider">${label}</label><b aria-hidden="true">${value}</b>
      <progress aria-label=${words.lesson.preparing} ?hidden=${this.#wanted === null && !turn.isJudging}></progress>
      <input id="lesson-slider" type="range" min="0" max=${slider.values.length - 1} .value=${String(index)}
        ?data-keeps-focus=${keepsFocus} aria-valuetext=${value} @input=${onInput}></div>`;
  }
}
