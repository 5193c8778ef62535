/** Review: each finished lesson's question, options, answer and reason, with the wrongly predicted ones first. */
import { Dialog } from '../../ui/dialog.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { COURSE } from '../course.js';
import { wordsOf } from '../takes.js';
import { finished, mistakeIn } from './progress.js';

/** @import { Lesson } from '../types.js' */
/** @import { Track } from '../track.js' */

/**
 * @param {string} label
 * @param {string} text
 */
const row = (label, text) => (text ? html`<dt>${label}</dt><dd>${text}</dd>` : nothing);

/** @param {Track} track */
function explanation(track) {
  const { setup = '', why, takeaway } = wordsOf(track.lesson);
  const { text, answer } = track.question;
  const mistake = mistakeIn(track.lesson);
  const options = track.lesson.steps.find(({ asks }) => asks)?.asks ?? [];
  return html`<p>${track.words(setup)} <b>${text}</b></p>
    <ul>${options.map((option) => html`<li>${track.option(option)}</li>`)}</ul>
    <details class="solution"><summary>${words.lesson.showAnswer}</summary><dl>
      ${row(words.review.prediction, mistake ? track.option(mistake) : '')}
      ${row(words.review.answer, track.option(answer))}
      ${row(words.lesson.why, track.words(why))}
      ${row(words.lesson.takeaway, track.words(takeaway))}
    </dl></details>`;
}

export class Review {
  #dialog = new Dialog('review');
  #lessons;
  #play;
  /**
   * By lesson, its runs or the reason why they failed. It is null while they are being simulated.
   * @type {Map<Lesson, Track | Error | null>}
   */
  #prepared = new Map();

  /**
   * @param {import('../lessons.js').Lessons} lessons
   * @param {(id: string) => void} play Opens a lesson.
   */
  constructor(lessons, play) {
    this.#lessons = lessons;
    this.#play = play;
  }

  open() {
    // The order may have changed, and an open entry would then stand for another lesson.
    for (const entry of this.#dialog.element.querySelectorAll('details')) entry.open = false;
    this.#render();
    this.#dialog.open();
  }

  #render() {
    const text = words.review;
    const done = finished();
    const lessons = COURSE.filter(({ id }) => done.has(id));
    const missed = lessons.filter(mistakeIn);
    const others = lessons.filter((lesson) => !missed.includes(lesson));
    const body = html`<p class="hint">${text.hint}</p>
      ${this.#group(text.missed, missed)}${this.#group(missed.length > 0 ? text.others : text.finished, others)}`;
    this.#dialog.render({ title: text.title, body });
  }

  /**
   * @param {string} title
   * @param {Lesson[]} lessons
   */
  #group(title, lessons) {
    return lessons.length > 0 ? html`<h3>${title}</h3>${lessons.map((lesson) => this.#entry(lesson))}` : nothing;
  }

  /** @param {Lesson} lesson */
  #entry(lesson) {
    const play = () => {
      this.#dialog.close();
      this.#play(lesson.id);
    };
    const onToggle = (/** @type {ToggleEvent} */ { newState }) => newState === 'open' && this.#prepare(lesson);
    return html`<details @toggle=${onToggle}><summary>${wordsOf(lesson).name}</summary>
      <div aria-live="polite">${this.#content(lesson)}</div>
      <button type="button" class="link" @click=${play}>${words.review.replay}</button></details>`;
  }

  /** @param {Lesson} lesson */
  #content(lesson) {
    const prepared = this.#prepared.get(lesson);
    if (prepared instanceof Error) return html`<p class="error">${prepared.message}</p>`;
    return prepared ? explanation(prepared) : html`<p class="hint">${words.lesson.preparing}</p>`;
  }

  /**
   * Runs a lesson off screen, because its answer and its figures come from the engine.
   * @param {Lesson} lesson
   */
  async #prepare(lesson) {
    if (this.#prepared.has(lesson) && !(this.#prepared.get(lesson) instanceof Error)) return;
    this.#prepared.set(lesson, null);
    this.#prepared.set(lesson, await this.#lessons.rehearsed(lesson.id).catch((error) => error));
    this.#render();
  }
}
