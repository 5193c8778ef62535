/** The dialog in which a teacher picks, edits, starts, shares and prints a course plan. */
import { Dialog } from '../../ui/dialog.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { way } from '../board/strip.js';
import { COURSE } from '../course.js';
import { checkLessons } from '../custom/edits.js';
import { LessonError } from '../custom/lesson-error.js';
import { minutesOf } from '../custom/outline.js';
import { myPlans, namedLessons, refreshed } from '../custom/store.js';
import { wordsOf } from '../takes.js';
import { openHandout } from './handout.js';
import { prepareHandouts } from './handout-data.js';
import { sharedWithOriginal } from './originals.js';
import { hasMarkdown, nameOf, presets } from './plan.js';
import { slideBoxes } from './slide-boxes.js';

/** @import { Plan, PlanItem } from './plan.js' */
/** @typedef {{ target: HTMLInputElement }} InputEvent */

/** @param {PlanItem} item */
function summaryOf(item) {
  if (typeof item !== 'string') {
    return { name: nameOf(item), minutes: hasMarkdown(item) ? minutesOf(item.markdown) : item.minutes };
  }
  const lesson = COURSE.find(({ id }) => id === item);
  return { name: lesson ? wordsOf(lesson).name : item, minutes: lesson?.minutes ?? 0 };
}

export class Planner {
  /** Closing discards the handouts, whether they are ready or not. */
  #dialog = new Dialog('planner', { isBusy: () => this.#progress !== '', onClose: () => this.#printing.abort() });
  #app;
  #lessons;
  #editor;
  #id = '50';
  #error = '';
  /**
   * The mistake in a lesson that `#error` names, if it does.
   * @type {LessonError | undefined}
   */
  #mistake;
  #progress = '';
  #printing = new AbortController();
  /** @type {import('./handout-data.js').Chapter[] | null} */
  #chapters = null;
  /**
   * The slides ticked for each lesson's worksheet, by the lesson's content. They last until the page closes.
   * @type {Map<string, Set<number>>}
   */
  #chosen = new Map();

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../lessons.js').Lessons} lessons
   * @param {import('../custom/editor.js').Editor} editor
   */
  constructor(app, lessons, editor) {
    this.#editor = editor;
    this.#app = app;
    this.#lessons = lessons;
    myPlans.onChangeElsewhere(() => this.#dialog.isOpen && this.#draw());
  }

  open() {
    this.#select(this.#plans.some(({ id }) => id === 'playing') ? 'playing' : this.#id);
    this.#dialog.open();
  }

  /** Includes what is playing, if that came from a link or is one of the user's lessons. */
  get #plans() {
    const plans = [...presets(), ...myPlans.entries];
    const { plan } = this.#lessons;
    if (!plan || 'id' in plan) return plans;
    return [...plans, { ...plan, id: 'playing', name: plan.name || summaryOf(plan.lessons[0]).name }];
  }

  get #plan() {
    const plans = this.#plans;
    return refreshed(plans.find(({ id }) => id === this.#id) ?? plans[0]);
  }

  /** @param {string} id */
  #select(id) {
    this.#printing.abort();
    this.#id = id;
    this.#chapters = null;
    this.#progress = '';
    this.#mistake = undefined;
    this.#error = myPlans.unsaved.has(id) ? words.myLessons.unsaved : '';
    this.#draw();
  }

  /**
   * Changing a plan that is not the user's own makes a copy.
   * @param {Partial<Plan>} change
   */
  #edit(change) {
    const { id, name, lessons } = this.#plan;
    const isOwn = myPlans.get(id) !== undefined;
    const plan = { name: isOwn ? name : words.plans.copy(name), lessons, ...change };
    this.#select(myPlans.save(plan, isOwn ? id : undefined));
  }

  #draw() {
    const text = words.plans;
    const { id, name, lessons } = this.#plan;
    const isOwn = myPlans.get(id) !== undefined;
    const minutes = lessons.reduce((sum, item) => sum + summaryOf(item).minutes, 0);
    const available = [
      ...namedLessons().map(({ id, markdown, name }) => ({ name, item: { id, markdown } })),
      ...COURSE.map((lesson) => ({ name: wordsOf(lesson).name, item: lesson.id })),
    ];
    const add = () => {
      this.#edit({ lessons: [...lessons, available[this.#list('plan-add').selectedIndex].item] });
      this.#dialog.element.querySelector('li:last-child')?.scrollIntoView({ block: 'nearest' });
    };
    const rename = (/** @type {InputEvent} */ { target }) => this.#edit({ name: target.value.trim() || text.untitled });
    const isEmpty = lessons.length === 0;
    const status = this.#error || this.#progress || text.total(lessons.length, minutes);
    const body = html`<div class="group fields"><div class="field"><label for="plan">${text.plan}</label>
        <select id="plan" @change=${(/** @type {InputEvent} */ { target }) => this.#select(target.value)}>
          ${this.#plans.map((plan) => html`<option value=${plan.id}>${plan.name}</option>`)}</select></div>
        <div class="field" ?hidden=${!isOwn}><label for="plan-name">${words.myLessons.name}</label>
          <input id="plan-name" maxlength="80" .value=${name} @change=${rename}></div>
        ${way(text.create, () => this.#select(myPlans.save({ name: text.untitled, lessons: [] })))}
        ${isOwn ? way(words.myLessons.delete, () => this.#delete()) : nothing}</div>
      <ol>${lessons.map((_, index) => this.#row(lessons, index))}</ol>`;
    const footer = html`<div class="group fields"><div class="field"><label for="plan-add">${text.lesson}</label>
        <select id="plan-add">${available.map((one) => html`<option>${one.name}</option>`)}</select></div>
        ${way(text.add, add)}</div>
      ${way(text.start, () => this.#withPlan((plan) => this.#start(plan)), 'primary', isEmpty)}
      ${way(words.myLessons.share, () => this.#withPlan((plan) => this.#share(plan)), '', isEmpty)}
      ${this.#printButtons(isEmpty)}
      <p aria-live="polite" class=${this.#error ? 'error' : 'hint'}>${status}</p>
      ${this.#mistake ? this.#editButton(this.#mistake) : nothing}`;
    this.#dialog.render({ title: text.title, body, footer });
    this.#list('plan').value = id;
  }

  /** @param {LessonError} mistake */
  #editButton(mistake) {
    return way(words.myLessons.edit, () => {
      this.#dialog.close();
      this.#editor.openAt(mistake);
    });
  }

  /** @param {string} id */
  #list(id) {
    return /** @type {HTMLSelectElement} */ (this.#dialog.element.querySelector(`#${id}`));
  }

  /**
   * @param {PlanItem[]} lessons
   * @param {number} index
   */
  #row(lessons, index) {
    const { name, minutes } = summaryOf(lessons[index]);
    const others = lessons.toSpliced(index, 1);
    const chapter = typeof lessons[index] === 'string' ? undefined : this.#chapters?.[index];
    const button = (/** @type {'up' | 'down' | 'remove'} */ action, /** @type {string} */ sign, to = index) => {
      const onClick = () => {
        this.#edit({ lessons: action === 'remove' ? others : others.toSpliced(to, 0, lessons[index]) });
        const moved = this.#dialog.element.querySelector(`li:nth-child(${to + 1}) [name=${action}]:enabled`);
        /** @type {HTMLElement} */ (moved ?? this.#list('plan-add')).focus();
      };
      return html`<button type="button" class="button small" name=${action} aria-label="${words.plans[action]}: ${name}"
        ?disabled=${to < 0 || to >= lessons.length} @click=${onClick}>${sign}</button>`;
    };
    return html`<li><span>${index + 1}. ${name}</span><span class="hint">${words.course.minutes(minutes)}</span>
      ${button('up', '↑', index - 1)}${button('down', '↓', index + 1)}${button('remove', '×')}
      ${chapter ? slideBoxes(chapter) : nothing}</li>`;
  }

  /**
   * Browsers open a window only right after a click, so preparing and opening are separate buttons.
   * @param {boolean} isEmpty
   */
  #printButtons(isEmpty) {
    const chapters = this.#chapters;
    if (!chapters) return [way(words.plans.print, () => this.#withPlan((plan) => this.#prepare(plan)), '', isEmpty)];
    return /** @type {const} */ (['worksheet', 'key']).map((kind) =>
      way(words.handout[kind], () => {
        this.#error = openHandout(kind, this.#plan.name, chapters) ? '' : words.speaker.blocked;
        this.#draw();
      }),
    );
  }

  /**
   * Checks the user's own lessons first, so that none fails in the middle of a class.
   * @param {(plan: Plan) => Promise<void>} action
   */
  async #withPlan(action) {
    const plan = this.#plan;
    this.#error = '';
    this.#mistake = undefined;
    try {
      const ownLessons = plan.lessons.filter((item) => typeof item !== 'string');
      await checkLessons(this.#lessons, ownLessons);
      await action(plan);
    } catch (error) {
      const { message, cause } = /** @type {Error} */ (error);
      this.#error = message;
      if (cause instanceof LessonError) this.#mistake = cause;
    }
    this.#draw();
  }

  /** @param {Plan} plan */
  async #start(plan) {
    await this.#lessons.openPlan(this.#id === 'playing' ? { name: plan.name, lessons: plan.lessons } : plan);
    this.#dialog.close();
  }

  /** @param {Plan} plan */
  async #share(plan) {
    await this.#app.press('share', await sharedWithOriginal(plan));
  }

  /** @param {Plan} plan */
  async #prepare(plan) {
    this.#printing.abort();
    this.#printing = new AbortController();
    const { signal } = this.#printing;
    const onProgress = (/** @type {number} */ index) => {
      this.#progress = words.plans.preparing(index + 1, plan.lessons.length);
      this.#draw();
    };
    const chapters = await prepareHandouts(plan, { app: this.#app, lessons: this.#lessons, signal, onProgress });
    if (signal.aborted) return;
    for (const [index, chapter] of chapters.entries()) {
      const key = JSON.stringify(plan.lessons[index]);
      chapter.chosen = this.#chosen.get(key) ?? chapter.chosen;
      this.#chosen.set(key, chapter.chosen);
    }
    this.#chapters = chapters;
    this.#progress = words.plans.ready;
    this.#draw();
    this.#dialog.element.querySelector('li:has(fieldset)')?.scrollIntoView({ block: 'nearest' });
  }

  #delete() {
    if (!confirm(words.myLessons.confirmDelete(this.#plan.name))) return;
    myPlans.delete(this.#id);
    this.#select('50');
    this.#list('plan').focus();
  }
}
