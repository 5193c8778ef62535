/** All lessons on one page: in groups, with their minutes, what was finished, and the way on. */
import { el } from '../ui/dom.js';
import { html, nothing, render } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';
import { COURSE, GROUPS } from './course.js';
import { PICTURES } from './pictures.js';
import { presets } from './plans/plan.js';
import { finished, forgetProgress, upNext } from './progress.js';
import { way } from './strip.js';
import { systems } from './systems.js';
import { wordsOf } from './takes.js';

/** @import { Lesson } from './types.js' */

/** The ids of the plans that the menu offers first. */
const FEATURED_PLANS = ['10', '50'];

export class Menu {
  #dialog = el('dialog', { id: 'course', 'aria-labelledby': 'course-title' });
  #lessons;
  #app;
  #teaching;

  /** @param {import('./lessons.js').Lessons} lessons @param {import('../app.js').App} app @param {import('./teaching.js').Teaching} teaching */
  constructor(lessons, app, teaching) {
    this.#teaching = teaching;
    this.#lessons = lessons;
    this.#app = app;
    document.body.append(this.#dialog);
  }

  open() {
    this.#draw();
    if (!this.#dialog.open) this.#dialog.showModal();
  }

  #draw() {
    const say = words.course;
    const done = finished();
    const next = upNext();
    const plans = presets().filter(({ id }) => FEATURED_PLANS.includes(id));
    const { tools, ownLessons } = this.#teaching.templates(() => this.#dialog.close());
    render(html`<header><h2 id="course-title" tabindex="-1" autofocus>${say.title}</h2>
      <p>${done.size > 0 ? say.done(done.size, COURSE.length) : nothing}</p>
      ${way(say.close, () => this.#dialog.close(), 'close')}</header>
      <div class="group plans">${plans.map((plan) => way(plan.name, () => this.#start(plan), done.size > 0 ? '' : 'primary'))}
        ${next ? way((done.size > 0 ? say.continue : say.begin)(wordsOf(next).name), () => this.#choose(next.id), done.size > 0 ? 'primary' : '') : nothing}</div>
      ${ownLessons}
      <main>${Object.entries(GROUPS).map(([name, lessons]) => {
        const group = /** @type {keyof typeof GROUPS} */ (name);
        const picture = PICTURES[group === 'further' ? 'systems' : group];
        return html`<section style="--rows: ${lessons.length + 2}"><h3>${picture}${say.groups[group]}</h3>
          <ul>${lessons.map((lesson) => this.#entry(lesson, done.has(lesson.id), lesson === next))}</ul></section>`;
      })}</main>
      ${systems(this.#app, () => this.#dialog.close())}
      <footer>${tools}
        ${done.size > 0 ? way(say.forget, () => { forgetProgress(); this.#draw(); }, 'plain') : nothing}</footer>`, this.#dialog);
  }

  /** @param {Lesson} lesson @param {boolean} done @param {boolean} next */
  #entry(lesson, done, next) {
    return html`<li><button type="button" class=${next ? 'next' : ''} @click=${() => this.#choose(lesson.id)}>
      <span>${wordsOf(lesson).name}</span>
      ${done ? html`<svg class="tick" viewBox="0 0 24 24" role="img" aria-label=${words.course.finished}><path d="M4 13l5 5L20 6"></path></svg>` : html`<i>${words.course.minutes(lesson.minutes)}</i>`}
    </button></li>`;
  }

  /** @param {string} id */
  #choose(id) {
    this.#dialog.close();
    this.#lessons.open(id);
  }

  /** @param {import('./plans/plan.js').Plan} plan */
  #start(plan) {
    this.#dialog.close();
    this.#lessons.openPlan(plan).catch(({ message }) => this.#app.refuse(message));
  }
}
