/** The Lab: runs the chosen question in the pool, and keeps its form and its output in step. The stage's run goes on. */
import { Refusal } from '../../engine/client.js';
import { isLocked } from '../../session/allowed.js';
import { el } from '../../ui/dom.js';
import { translated, words } from '../../words/words.js';
import { loadDraft, saveDraft } from './draft.js';
import { Form } from './form.js';
import { Output } from './output.js';
import { topologyKnob } from './question.js';
import { questionAbout, readyQuestions } from './ready.js';
import { Result } from './result.js';

/** @import { Question, Reading, Ready, Stage } from './types.js' */

/** The shortest time between two drawings of a running sweep. */
const REDRAW_MS = 250;

export class Lab {
  #app;
  #dialog;
  #form;
  #output;
  #list = el('div', { className: 'lab-questions', role: 'group', 'aria-label': words.lab.questions });
  #body;
  /** @type {Stage | null} */
  #stage = null;
  /** @type {Result | null} */
  #result = null;
  /**
   * Finished sweeps with the same runs as `#result`, each of other measures.
   * @type {Result[]}
   */
  #earlier = [];
  /**
   * The form's inputs when each result was asked for.
   * @type {WeakMap<Result, string>}
   */
  #inputs = new WeakMap();
  /**
   * The ready question that the form was filled with, if any.
   * @type {Ready | null}
   */
  #ready = null;
  /** @type {Reading | null} */
  #reading = null;
  /** Aborted when another question replaces the current one. */
  #asking = new AbortController();
  /** Aborted when the Lab opens again before its ready questions have arrived. */
  #listing = new AbortController();
  /** Counts the drawings that were begun, so that a slow one never replaces a later one. */
  #drawings = 0;

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../../ui/dialog.js').Dialog} dialog
   */
  constructor(app, dialog) {
    this.#app = app;
    this.#dialog = dialog;
    this.#form = new Form(app.catalog, {
      submit: () => this.#submit(),
      chooseMeasure: (id) => this.#chooseMeasure(id),
      chooseAxis: () => this.#show(),
      edit: () => this.#followForm(),
    });
    this.#output = new Output(app.client, { cancel: () => this.cancel(), announce: (text) => dialog.announce(text) });
    this.#body = el('div', { className: 'lab' }, this.#list, this.#output.element, this.#form.element);
  }

  get isRunning() {
    return this.#result?.state === 'running';
  }

  /**
   * Opens on `handed`, or else on the last question. An edited one stays as it is, and a ready one follows the stage.
   * Another system starts from its first question.
   * @param {Stage} stage
   * @param {import('./types.js').Handover} [handed]
   * @param {Question} [inherited] The edited question of a Lab that this one replaces.
   */
  async open(stage, handed, inherited) {
    const previous = this.#stage;
    this.#dialog.render({ title: words.lab.title, body: this.#body });
    this.#dialog.open();
    if (!handed && this.#result && isSame(stage, previous)) return;
    this.#stage = stage;
    const draft = previous ? null : loadDraft(systemOf(stage));
    if (handed || !previous || systemOf(stage) !== systemOf(previous)) this.#clear();
    this.#listing.abort();
    this.#listing = new AbortController();
    const { signal } = this.#listing;
    try {
      const all = await this.#app.pool.run((worker) => readyQuestions(worker, stage), signal);
      const ready = all.filter(({ question }) => !isLocked(question.knob));
      signal.throwIfAborted();
      this.#list.replaceChildren(...ready.map((one) => this.#questionButton(one)));
      this.#form.element.hidden = false;
      const own = handed ? questionAbout(handed.run, stage.protocol, handed.plan) : inherited;
      const last = this.#ready?.id ?? draft?.ready;
      if (own) this.#chooseOwn(own);
      else if (draft?.own && !isLocked(draft.own.question.knob)) this.#restore(draft.own);
      else if (!this.#form.isEdited) this.#follow(ready.find(({ id }) => id === last) ?? ready[0]);
    } catch (error) {
      if (!signal.aborted) this.#fail(error);
    }
  }

  /**
   * Returns the user's own question, if it was asked about this system.
   * @param {Stage} stage
   */
  ownQuestionFor(stage) {
    const isKept = this.#form.isEdited && this.#stage !== null && systemOf(stage) === systemOf(this.#stage);
    return isKept ? (this.#form.read() ?? this.#result?.question) : undefined;
  }

  /**
   * Asks a question that stays, like an edited one, whatever happens on the stage.
   * @param {Question} question
   */
  #chooseOwn(question) {
    this.#choose(question);
    this.#form.isEdited = true;
  }

  /**
   * Asks the question from before a reload again, beside the form as it was left.
   * @param {NonNullable<import('./draft.js').Draft['own']>} own
   */
  #restore({ question, inputs, form }) {
    // Numbers that were typed in another language could be misread.
    if (form.locale !== words.locale) return this.#chooseOwn(question);
    this.#fill(form.filled);
    this.#form.retype(form.texts);
    this.#ask(question, inputs);
  }

  #clear() {
    this.#beginAsking();
    this.#result = null;
    this.#ready = null;
    this.#form.isEdited = false;
    this.#form.element.hidden = true;
    this.#list.replaceChildren();
    this.#output.clear();
  }

  /**
   * Asks a ready question, unless its answer is on screen already.
   * @param {Ready} ready
   */
  #follow(ready) {
    if (this.#result?.state === 'done' && isSame(ready, this.#ready)) this.#markReady(ready.id);
    else this.#choose(ready.question, ready);
  }

  /** Stops a running sweep, and keeps its runs so far. */
  cancel() {
    if (!this.#result || !this.isRunning) return;
    this.#beginAsking();
    this.#draw(this.#result);
  }

  /** Ends all work on the previous question. */
  #beginAsking() {
    this.#asking.abort();
    if (this.#result && this.isRunning) this.#result.state = 'canceled';
    this.#asking = new AbortController();
    return this.#asking.signal;
  }

  /** @param {Ready} ready */
  #questionButton(ready) {
    const button = el('button', { type: 'button', name: ready.id, 'aria-pressed': 'false' }, words.lab.ready[ready.id]);
    button.addEventListener('click', () => this.#choose(ready.question, ready));
    return button;
  }

  /** @param {string | undefined} id Of the ready question that is answered, if any. */
  #markReady(id) {
    for (const button of this.#list.querySelectorAll('button'))
      button.setAttribute('aria-pressed', String(button.name === id));
  }

  /** The settings that can be varied. */
  get #knobs() {
    const { knobs = [], topology } = this.#stage?.protocol ?? {};
    const all = topology === 'used' ? [...knobs, topologyKnob(this.#app.catalog)] : knobs;
    return all.filter(({ name }) => !isLocked(name));
  }

  /**
   * @param {Question} question
   * @param {Ready | null} ready
   */
  #choose(question, ready = null) {
    this.#ready = ready;
    this.#fill(question);
    this.#ask(question);
  }

  /** @param {Question} question */
  #fill(question) {
    this.#form.fill(question, this.#knobs, this.#stage?.protocol.zeros ?? []);
  }

  #submit() {
    const question = this.#form.read();
    if (question) this.#ask(question);
    else this.#followForm();
  }

  /**
   * Draws a measure that has been taken of the runs that the form describes, and runs the sweep again for any other.
   * @param {string} id
   */
  #chooseMeasure(id) {
    const all = this.#result ? [this.#result, ...this.#earlier] : [];
    const result = all.find((one) => one.has(id) && this.#inputs.get(one) === this.#form.inputs);
    if (!result) return this.#submit();
    // A sweep for another measure may be planned or running.
    if (result.state !== 'running') this.#beginAsking();
    this.#replaceResult(result);
    result.shown = id;
    this.#draw(result);
  }

  /** @param {Result} result */
  #replaceResult(result) {
    const all = this.#result ? [this.#result, ...this.#earlier] : [];
    this.#earlier = all.filter((one) => one !== result && one.state === 'done' && result.complements(one));
    this.#result = result;
  }

  /**
   * @param {Question} question
   * @param {string} inputs What the form said when the question was read from it.
   */
  async #ask(question, inputs = this.#form.inputs) {
    const { pool, catalog } = this.#app;
    const { protocol } = /** @type {Stage} */ (this.#stage);
    const signal = this.#beginAsking();
    this.#markReady(this.#form.isEdited ? undefined : this.#ready?.id);
    /** @type {Result | undefined} */
    let result;
    try {
      result = await pool.run(
        (worker) => Result.plan(worker, question, { protocol, metrics: catalog.metrics }),
        signal,
      );
      signal.throwIfAborted();
      this.#inputs.set(result, inputs);
      // The dialog may have been closed while the engine planned.
      if (this.#dialog.isOpen) await this.#run(result, signal);
      else if (this.#form.isEdited && this.#result) this.#draw(this.#result);
      else this.#result = null;
    } catch (error) {
      if (signal.aborted) return;
      if (result || !(error instanceof Refusal)) return this.#fail(error);
      this.#form.mark(error);
      // The previous result stays, and may have been canceled for this question.
      if (this.#result) this.#draw(this.#result);
    }
  }

  /**
   * @param {Result} result
   * @param {AbortSignal} signal
   */
  async #run(result, signal) {
    this.#replaceResult(result);
    this.#form.listMeasures(result, this.#earlier);
    let drawnAt = performance.now();
    this.#draw(result);
    await result.run(this.#app.pool, signal, () => {
      if (performance.now() - drawnAt < REDRAW_MS) return;
      drawnAt = performance.now();
      this.#draw(result);
    });
    await this.#draw(result);
  }

  /**
   * Reads and shows a result, and then adds the theory, which takes longer.
   * @param {Result} result
   */
  async #draw(result) {
    const { client, pool } = this.#app;
    const { signal } = this.#asking;
    const drawing = ++this.#drawings;
    const show = (/** @type {Reading} */ reading) => {
      if (drawing !== this.#drawings || result !== this.#result) return;
      this.#reading = reading;
      this.#show();
    };
    try {
      const reading = await result.read(client);
      show(reading);
      if (reading.state !== 'running') show(await result.withTheory(pool, signal, reading));
    } catch (error) {
      if (!signal.aborted) this.#fail(error);
    }
  }

  #show() {
    const [result, reading] = [this.#result, this.#reading];
    if (!result || reading?.result !== result) return;
    const knob = this.#knobs.find(({ name }) => name === result.question.knob);
    const axis = this.#output.show(result, reading, { knob, log: this.#form.wantsLog });
    this.#form.showAxis(axis);
    this.#followForm();
  }

  /** Marks the result if the form no longer describes it, and stores both for a reload. */
  #followForm() {
    const result = this.#result;
    const form = this.#form.state;
    if (!result || !form || !this.#stage) return;
    const inputs = this.#inputs.get(result) ?? '';
    this.#output.markOutdated(inputs !== this.#form.inputs || result.shown !== this.#form.measure);
    const own = { question: { ...result.question, measure: result.shown }, inputs, form };
    saveDraft({ system: systemOf(this.#stage), ready: this.#ready?.id, ...(this.#form.isEdited && { own }) });
  }

  /** @param {unknown} error */
  #fail(error) {
    this.#beginAsking();
    this.#result = null;
    this.#output.clear(words.lab.broken(translated(/** @type {Error} */ (error).message).replace(/\.$/, '')));
  }
}

/** @type {(a: unknown, b: unknown) => boolean} */
const isSame = (a, b) => JSON.stringify(a) === JSON.stringify(b);
/** @param {Stage} stage */
const systemOf = ({ run }) => JSON.stringify([run.protocol, run.program ?? '']);
