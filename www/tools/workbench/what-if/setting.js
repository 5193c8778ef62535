/** The row of large controls, and how a presenter's remote moves through it. */

import { button } from '../../../actions/buttons.js';
import { readAct } from '../../../engine/acts.js';
import { el } from '../../../ui/dom.js';
import { keepFocus } from '../../../ui/ui.js';
import { html, nothing, render } from '../../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../../words/words.js';
import { fieldOf } from '../fields.js';
import { isAdjustable, mainFields, nextValue, protocolField } from './controls.js';

const MAX_LISTED_COMMANDS = 3;
/** The row scrolls only this long after a press, so that a second tap still finds its button. */
const SCROLL_DELAY_MS = 600;
const PANEL_ACTIONS = ['acceptOffer', 'revealResults'];
const SEARCH_ACTIONS = ['findFailure', 'startSearch', 'cancelSearch', 'leaveFailure', 'closeSearch'];

export class Row {
  #app;
  #experiment;
  #host = el('section', { id: 'what-if', className: 'what-if', tabIndex: -1, hidden: true });
  /** The value that was asked for last, until the run has it. If the engine refuses it, it stays with the reason. */
  #wanted = { name: '', value: '', problem: '' };
  /** The field or action that the remote has selected; '' if none. */
  selected = '';
  /** Whether the focused control was reached by pointer, so that it should give the keys back when it is done. */
  #isPointed = false;
  /** The change whose control was last brought into view. */
  #scrolledTo = '';
  #scrollTimer = 0;

  /**
   * @param {import('../../../app.js').App} app
   * @param {import('./experiment.js').Experiment} experiment
   */
  constructor(app, experiment) {
    this.#app = app;
    this.#experiment = experiment;
    this.#host.addEventListener('mousedown', keepFocus);
    this.#host.addEventListener('keydown', (event) => this.#passOn(event));
    this.#host.addEventListener('pointerdown', () => {
      this.#isPointed = true;
      clearTimeout(this.#scrollTimer);
    });
    this.#host.addEventListener('change', ({ target }) => {
      if (this.#isPointed && target instanceof HTMLSelectElement) this.focus();
    });
    this.#host.addEventListener('focusin', ({ target }) => {
      if (target instanceof HTMLInputElement && target.type === 'text') target.select();
    });
  }

  get isOpen() {
    return !this.#host.hidden;
  }

  /** @param {boolean} isOpen */
  show(isOpen) {
    this.#host.hidden = !isOpen;
    this.selected = '';
    this.#scrolledTo = '';
    this.#wanted = { name: '', value: '', problem: '' };
    if (!isOpen) render(nothing, this.#host);
    else this.#app.region('foot').append(this.#host);
  }

  focus() {
    this.#host.focus({ preventScroll: true });
  }

  /** The fields with the run's values. */
  get fields() {
    return [protocolField(this.#app, this.#experiment.protocols), ...mainFields(this.#app)];
  }

  get #shownFields() {
    const wanted = this.#wanted;
    return this.fields.map((field) => (field.name === wanted.name ? { ...field, value: wanted.value } : field));
  }

  /**
   * Shows the value at once, so that a second click steps on from it.
   * @param {string} name
   * @param {string} value
   */
  async #ask(name, value) {
    const wanted = { name, value, problem: '' };
    this.#wanted = wanted;
    this.paint();
    await this.#app.press('trySetting', name, value);
    // Back drops a press that is still waiting for its turn.
    if (this.#wanted === wanted) this.#wanted = { name: '', value: '', problem: '' };
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  async apply(name, value) {
    const field = this.fields.find((one) => one.name === name);
    const problem = field && isAdjustable(field) ? await this.#experiment.apply(field, value) : '';
    if (this.#wanted.name !== name || this.#wanted.value !== value) return;
    this.#wanted = { name: problem ? name : '', value, problem: translated(problem) };
  }

  /** Another run has replaced the one for which a value was refused. */
  forgetProblem() {
    if (this.#wanted.problem) this.#wanted = { name: '', value: '', problem: '' };
  }

  /**
   * A text field or a menu keeps all keys to itself, but those of the remote must work after a click on one.
   * @param {KeyboardEvent} event
   */
  #passOn(event) {
    const target = /** @type {HTMLElement} */ (event.target);
    if (event.key === 'Tab') this.#isPointed = false;
    if (event.key === 'Enter' && this.#isPointed && target.matches('[type=text]')) this.focus();
    if (!target.matches('select, [type=text]') || !/^(PageUp|PageDown|Escape|F5)$/.test(event.key)) return;
    event.preventDefault();
    this.focus();
    this.#host.dispatchEvent(new KeyboardEvent('keydown', { key: event.key, bubbles: true }));
  }

  /**
   * As at a lesson's question, the back key selects and the forward key confirms. Returns whether it took the key.
   * @param {string} key
   */
  key(key) {
    const fields = this.#shownFields.filter(isAdjustable);
    if (key === 'PageUp') {
      const stops = this.#stops(fields.map(({ name }) => name));
      this.selected = stops[stops.indexOf(this.selected) + 1] ?? '';
      this.paint();
      this.#host.querySelector('.selected')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    } else if (key === 'PageDown' && this.selected) {
      const field = fields.find(({ name }) => name === this.selected);
      if (field) this.#ask(field.name, nextValue(field));
      else this.#pressSelected();
    } else if (key === 'Escape') this.#app.press('closeWhatIf');
    else return false;
    this.#app.refresh();
    return true;
  }

  /**
   * Returns what the back key goes through. The panel's button is one press away from the setting that has changed.
   * @param {string[]} names The fields.
   */
  #stops(names) {
    const { gate } = this.#app;
    const split = names.indexOf(this.#experiment.change?.name ?? '') + 1 || names.length;
    const available = (/** @type {string[]} */ actions) => actions.filter((name) => gate.can(name));
    return [
      ...names.slice(0, split),
      ...available(PANEL_ACTIONS),
      ...names.slice(split),
      ...available(['resultDetails', ...SEARCH_ACTIONS, 'undoChange', 'showCluster', 'title', 'closeWhatIf']),
    ];
  }

  /** Some buttons disappear when they are pressed, so the selection returns to the setting. */
  #pressSelected() {
    const action = /** @type {import('../../../actions/names.js').ActionName} */ (this.selected);
    if ([...PANEL_ACTIONS, 'showCluster'].includes(action)) this.selected = this.#experiment.change?.name ?? '';
    if (SEARCH_ACTIONS.includes(action)) this.selected = action === 'findFailure' ? 'startSearch' : '';
    if (action === 'title') this.#app.press('title', true);
    else this.#app.press(action);
  }

  get #note() {
    const { skipped = [], isUpdated, changesClock, adaptsStopRule } = this.#experiment.change ?? {};
    const listed = skipped.slice(0, MAX_LISTED_COMMANDS).map((command) => readAct(command).text);
    const list = skipped.length > 0 ? words.whatIf.skipped(listed, skipped.length - listed.length) : '';
    const { clock, stop, k } = this.#app.setup.knobs;
    const remarks = isUpdated ? [words.whatIf.updated] : [];
    if (changesClock) remarks.push(clock === 'rounds' ? words.whatIf.usesRounds : words.whatIf.usesTimers);
    if (adaptsStopRule) remarks.push(words.whatIf.stopRule(stop === 'sends' ? k : undefined));
    return this.#wanted.problem || [remarks.map((text) => html`<span>${text}</span> `), list];
  }

  paint() {
    if (!this.isOpen) return;
    const mark = (/** @type {string} */ name) => (name === this.selected ? 'selected' : '');
    const controls = this.#shownFields.map((field) => {
      const problem = field.name === this.#wanted.name ? this.#wanted.problem : '';
      const control = fieldOf({ ...field, problem }, (name, value) => this.#ask(name, value));
      const look = field.name === this.#experiment.change?.name ? 'changed' : '';
      return html`<div class="control ${look} ${mark(field.name)}" data-kind=${field.kind ?? nothing}>${control}</div>`;
    });
    this.#host.ariaLabel = words.actions.whatIf[0];
    this.#host.dataset.selected = this.selected;
    render(
      html`<p class="note" aria-live="polite">${this.#note}</p>
        <div class="controls">${controls}</div><span class="swipe" aria-hidden="true">${words.whatIf.swipe}</span>
        ${button(this.#app, 'undoChange', { look: mark('undoChange') })}`,
      this.#host,
    );
    this.#keepChangeInView();
  }

  /** Where the row scrolls sideways, it follows each change once, and is then the user's to scroll. */
  #keepChangeInView() {
    const { name = '', value = '' } = this.#experiment.change ?? {};
    if (this.#scrolledTo === `${name} ${value}`) return;
    this.#scrolledTo = `${name} ${value}`;
    clearTimeout(this.#scrollTimer);
    this.#scrollTimer = setTimeout(() => {
      const control = this.#host.querySelector('.control.selected') ?? this.#host.querySelector('.control.changed');
      control?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    }, SCROLL_DELAY_MS);
  }
}
