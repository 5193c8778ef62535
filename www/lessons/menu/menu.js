/** All lessons on one page: in groups, with their minutes, what was finished, and the way on. */
import { Dialog } from '../../ui/dialog.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { COURSE, GROUPS } from '../course.js';
import { PICTURES } from './pictures.js';
import { presets } from '../plans/plan.js';
import { bookmark, finished, forgetProgress, upNext } from './progress.js';
import { Review } from './review.js';
import { way } from '../board/strip.js';
import { wordsOf } from '../takes.js';

/** @import { Lesson } from '../types.js' */

/** The ids of the plans that the menu offers first. */
const FEATURED_PLANS = ['10', '50'];

export class Menu {
  #dialog = new Dialog('course', { size: 'full' });
  #review;
  #lessons;
  #app;
  #teaching;

  /** @param {import('../lessons.js').Lessons} lessons @param {import('../../app.js').App} app @param {import('../custom/teaching.js').Teaching} teaching */
  constructor(lessons, app, teaching) {
    this.#teaching = teaching;
    this.#lessons = lessons;
    this.#app = app;
    this.#review = new Review(lessons, (id) => this.#choose(id));
  }

  open() {
    this.#draw();
    this.#dialog.open();
  }

  #draw() {
    const say = words.course;
    const done = finished();
    const saved = bookmark();
    const next = saved?.lesson ?? upNext();
    const hasProgress = done.size > 0 || saved !== null;
    const plans = presets().filter(({ id }) => FEATURED_PLANS.includes(id));
    const { tools, ownLessons } = this.#teaching.templates(() => this.#dialog.close());
    const body = html`<div class="group plans">${plans.map((plan) => way(plan.name, () => this.#start(plan), hasProgress ? '' : 'primary'))}
        ${next ? this.#wayOn(next, saved?.place, hasProgress) : nothing}
        ${done.size > 0 ? [way(words.review.title, () => this.#review.open()), html`<p>${say.done(done.size, COURSE.length)}</p>`] : nothing}</div>
      ${ownLessons}
      <main>${Object.entries(GROUPS).map(([name, lessons]) => {
        const group = /** @type {keyof typeof GROUPS} */ (name);
        const picture = PICTURES[group === 'further' ? 'systems' : group];
        return html`<section style="--rows: ${lessons.length + 2}"><h3>${picture}${say.groups[group]}</h3>
          <ul>${lessons.map((lesson) => this.#entry(lesson, done.has(lesson.id), lesson === next))}</ul></section>`;
      })}</main>
      <footer>${tools}
        ${hasProgress ? way(say.forget, () => this.#forget(), 'plain') : nothing}</footer>`;
    this.#dialog.render({ title: say.title, body });
  }

  /** @param {Lesson} lesson @param {number | undefined} place Where it was left half finished. @param {boolean} hasProgress */
  #wayOn(lesson, place, hasProgress) {
    const say = words.course;
    const { name } = wordsOf(lesson);
    const label = place ? say.resume(name, place + 1) : (hasProgress ? say.continue : say.begin)(name);
    return way(label, () => this.#choose(lesson.id, place), hasProgress ? 'primary' : '');
  }

  /** @param {Lesson} lesson @param {boolean} done @param {boolean} next */
  #entry(lesson, done, next) {
    return html`<li><button type="button" class=${next ? 'next' : ''} @click=${() => this.#choose(lesson.id)}>
      <span>${wordsOf(lesson).name}</span>
      ${done ? html`<svg class="tick" viewBox="0 0 24 24" role="img" aria-label=${words.course.finished}><path d="M4 13l5 5L20 6"></path></svg>` : html`<i>${words.course.minutes(lesson.minutes)}</i>`}
    </button></li>`;
  }

  #forget() {
    if (!confirm(words.course.confirmForget)) return;
    forgetProgress();
    this.#draw();
  }

  /** @param {string} id @param {number} [place] */
  #choose(id, place) {
    this.#dialog.close();
    this.#lessons.open(id, place);
  }

  /** @param {import('../plans/plan.js').Plan} plan */
  #start(plan) {
    this.#dialog.close();
    this.#lessons.openPlan(plan).catch(({ message }) => this.#app.refuse(message));
  }
}
