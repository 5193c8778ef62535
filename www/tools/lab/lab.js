/** The Lab: runs the chosen question in the pool, and keeps its form and its output in step. The stage's run goes on. */
import { Refusal } from '../../engine/client.js';
import { el } from '../../ui/dom.js';
import { translated, words } from '../../words/words.js';
import { Form } from './form.js';
import { Output } from './output.js';
import { topologyKnob } from './question.js';
import { questionAbout, readyQuestions } from './ready.js';
import { Result } from './result.js';

/** @import { Question, Reading, Stage } from './types.js' */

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
  /** @type {Reading | null} */
  #reading = null;
  /** Aborted when another question replaces the current one. */
  #asking = new AbortController();
  /** Counts the drawings that were begun, so that a slow one never replaces a later one. */
  #drawings = 0;

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../../ui/dialog.js').Dialog} dialog
   */
  constructor(app, dialog) {
    this.#app = app;
    this.#dialog = dialog;
    this.#form = new Form(app.catalog.metrics, {
      submit: () => this.#submit(),
      chooseMeasure: (id) => this.#chooseMeasure(id),
      chooseAxis: () => this.#show(),
    });
    this.#output = new Output(app.client, { cancel: () => this.cancel(), announce: (text) => dialog.announce(text) });
    this.#body = el('div', { className: 'lab' }, this.#list, this.#output.element, this.#form.element);
  }

  get isRunning() {
    return this.#result?.state === 'running';
  }

  /**
   * Opens on `handed`, or else on the first question. The last result stays while the stage has not changed.
   * @param {Stage} stage
   * @param {import('./types.js').Handover} [handed]
   */
  async open(stage, handed) {
    const keyOf = (/** @type {Stage | null} */ one) => JSON.stringify([one?.run, one?.commanded]);
    const isCurrent = !handed && this.#result !== null && keyOf(stage) === keyOf(this.#stage);
    this.#dialog.render({ title: words.lab.title, body: this.#body });
    this.#dialog.open();
    if (isCurrent) return;
    const signal = this.#beginAsking();
    this.#stage = stage;
    this.#result = null;
    this.#output.clear();
    this.#list.replaceChildren();
    this.#form.element.hidden = true;
    try {
      const ready = await this.#app.pool.run((worker) => readyQuestions(worker, stage), signal);
      signal.throwIfAborted();
      const buttons = ready.map(({ id, question }) => this.#questionButton(words.lab.ready[id], question));
      this.#list.replaceChildren(...buttons);
      this.#form.element.hidden = false;
      if (handed) this.#choose(questionAbout(handed.run, stage.protocol, handed.plan));
      else this.#choose(ready[0].question, buttons[0]);
    } catch (error) {
      if (!signal.aborted) this.#fail(error);
    }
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

  /**
   * @param {string} label
   * @param {Question} question
   */
  #questionButton(label, question) {
    const button = el('button', { type: 'button', 'aria-pressed': 'false' }, label);
    button.addEventListener('click', () => this.#choose(question, button));
    return button;
  }

  /** The settings that can be varied. */
  get #knobs() {
    const { knobs = [], topology } = this.#stage?.protocol ?? {};
    return topology === 'used' ? [...knobs, topologyKnob(this.#app.catalog)] : knobs;
  }

  /**
   * @param {Question} question
   * @param {HTMLElement} [button] That of a ready question.
   */
  #choose(question, button) {
    this.#form.fill(question, this.#knobs);
    this.#ask(question, button);
  }

  #submit() {
    const question = this.#form.read();
    if (question) this.#ask(question);
  }

  /**
   * Draws a measure that the result has, and runs the sweep again for any other.
   * @param {string} id
   */
  #chooseMeasure(id) {
    if (!this.#result?.has(id)) return this.#submit();
    this.#result.shown = id;
    this.#draw(this.#result);
  }

  /**
   * @param {Question} question
   * @param {HTMLElement} [button]
   */
  async #ask(question, button) {
    const { pool, catalog } = this.#app;
    const { protocol } = /** @type {Stage} */ (this.#stage);
    const signal = this.#beginAsking();
    for (const one of this.#list.children) one.setAttribute('aria-pressed', String(one === button));
    /** @type {Result | undefined} */
    let result;
    try {
      result = await pool.run(
        (worker) => Result.plan(worker, question, { protocol, metrics: catalog.metrics }),
        signal,
      );
      signal.throwIfAborted();
      // The dialog may have been closed while the engine planned.
      if (this.#dialog.isOpen) await this.#run(result, signal);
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
    this.#result = result;
    this.#form.listMeasures(result.offered, result.shown);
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
    this.#output.show(result, reading, { knob, log: this.#form.isLogarithmic });
  }

  /** @param {unknown} error */
  #fail(error) {
    this.#beginAsking();
    this.#result = null;
    this.#output.clear(words.lab.broken(translated(/** @type {Error} */ (error).message).replace(/\.$/, '')));
  }
}
