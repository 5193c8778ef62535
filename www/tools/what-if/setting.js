/** The settings to choose from, the line with the chosen one's controls, and how a presenter's remote moves through them. */
import { button } from '../../actions/buttons.js';
import { el } from '../../ui/dom.js';
import { ignoreSecondClick } from '../../ui/double-click.js';
import { keepFocus, picture } from '../../ui/ui.js';
import { isUpright } from '../../ui/zoom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../words/words.js';
import { fieldOf } from '../workbench/fields.js';
import { isAdjustable, nextValue, settingsOf } from './controls.js';
import { skippedText } from './this-run/own-run.js';
import { valueText } from './wording.js';

/** @import { Field } from '../workbench/settings.js' */
/** @import { Setting } from './controls.js' */

/** The menu begins on this setting, which every protocol has. */
const FIRST_SETTING = 'loss';
/** The least height of a line of the list, in multiples of its font size. */
const MIN_LINE_EMS = 1.45;
/** The remote reaches these right after the setting that has changed. */
const TRIAL_ACTIONS = ['revealResults', 'skipToResults', 'comparisonChart', 'sideBySide', 'keepSetting'];
const SEARCH_ACTIONS = ['findFailure', 'startSearch', 'cancelSearch', 'keepFailure', 'closeSearch'];
const NOTHING_WANTED = Object.freeze({ name: '', value: '', problem: '' });

/** @param {Field} field */
const shownValue = (field) => (field.value ? valueText(field, field.value) : (field.placeholder ?? ''));

export class SettingPicker {
  #app;
  #experiment;
  #host = el('section', { id: 'what-if', className: 'what-if', tabIndex: -1, hidden: true });
  /**
   * The value that was asked for last, until the run has it. If the engine refuses it, it stays with the reason.
   * @type {{ name: string, value: string, problem: string }}
   */
  #wanted = NOTHING_WANTED;
  /** The field or action that the remote has selected; '' if none. */
  selected = '';
  /** Whether the focused control was reached by pointer, so that it should give the keys back when it is done. */
  #isPointed = false;
  /** The setting whose control is shown; '' until the user chooses one. */
  #chosen = '';
  /** Whether Find a failure has the column. The picker then only takes the remote's keys. */
  #isEmpty = false;
  /**
   * The column, if the list may use it.
   * @type {HTMLElement | null}
   */
  #column = null;
  /**
   * Whether to answer for this run. Until the user or the first change has decided, the run on screen does.
   * @type {boolean | undefined}
   */
  prefersOwn;
  isOpen = false;
  /** Whether the field has a value that has yet to be entered. */
  isTyping = false;
  /** Whether the list of all settings has the column. */
  showsList = false;

  /**
   * @param {import('../../app.js').App} app
   * @param {import('./experiment.js').Experiment} experiment
   */
  constructor(app, experiment) {
    this.#app = app;
    this.#experiment = experiment;
    this.#host.addEventListener('mousedown', keepFocus);
    this.#host.addEventListener('keydown', (event) => this.#passOn(event));
    this.#host.addEventListener('pointerdown', () => {
      this.#isPointed = true;
    });
    this.#host.addEventListener('click', (event) => {
      if (/** @type {Element} */ (event.target).closest('[data-action=keepSetting]')) ignoreSecondClick(event);
    });
    this.#host.addEventListener('change', ({ target }) => {
      if (this.#isPointed && target instanceof HTMLSelectElement) this.focus();
    });
    for (const type of ['input', 'change', 'focusout']) {
      this.#host.addEventListener(type, ({ target }) => {
        this.isTyping = type === 'input' && target instanceof HTMLInputElement && target.type === 'text';
        app.refresh();
      });
    }
    this.#host.addEventListener('focusin', ({ target }) => {
      if (target instanceof HTMLInputElement && target.type === 'text') target.select();
    });
  }

  /** @param {boolean} isOpen */
  show(isOpen) {
    if (isOpen === this.isOpen) return;
    this.isOpen = isOpen;
    this.#host.hidden = !isOpen;
    this.selected = '';
    this.#chosen = '';
    this.prefersOwn = undefined;
    this.#wanted = NOTHING_WANTED;
    if (!isOpen) render(nothing, this.#host);
    else this.#app.region('foot').append(this.#host);
  }

  /**
   * @param {HTMLElement | null} column
   * @param {{ isEmpty: boolean }} options
   */
  place(column, { isEmpty }) {
    this.#column = column;
    this.#isEmpty = isEmpty;
  }

  /** Only the list has the column. The controls are a line below the stage, in the same place for both answers. */
  #move() {
    const host = this.#host;
    const parent = (this.showsList && this.#column) || this.#app.region('foot');
    if (host.parentElement === parent) return;
    const hadFocus = host.contains(document.activeElement);
    parent.append(host);
    if (hadFocus) this.focus();
  }

  focus() {
    this.#host.focus({ preventScroll: true });
  }

  /** The fields with their values in the user's run. */
  get fields() {
    const { own, protocols } = this.#experiment;
    const source = { catalog: this.#app.catalog, protocol: own.protocol, setup: own.subject.setup };
    return settingsOf(source, protocols);
  }

  /** Whether the setting that has changed, or else the one whose control is shown, has an experiment. */
  get hasBothAnswers() {
    if (!this.isOpen || this.#isEmpty || this.showsList) return false;
    const name = this.#experiment.change?.name ?? this.#chosen;
    return this.fields.find((field) => field.name === name)?.isListed ?? true;
  }

  /** Whether the answer is, or would be, “This run”. */
  get isOwn() {
    const { change, own } = this.#experiment;
    return change?.isOwn ?? (!this.hasBothAnswers || (this.prefersOwn ?? own.isAboutScreen));
  }

  /** @param {boolean} isOwn */
  async switchAnswer(isOwn = !this.isOwn) {
    const { change } = this.#experiment;
    this.prefersOwn = isOwn;
    if (!change) return;
    this.#wanted = { name: change.name, value: change.value, problem: '' };
    await this.apply(change.name, change.value);
  }

  /** The fields with the value that was asked for last, or else with the one on stage. */
  get #shownFields() {
    const changes = [this.#wanted, this.#experiment.change];
    const shownOf = (/** @type {Field} */ field) => changes.find((one) => one?.name === field.name) ?? field;
    return this.fields.map((field) => ({ ...field, value: shownOf(field).value }));
  }

  /**
   * Shows the value at once, so that a second click steps on from it.
   * @param {string} name
   * @param {string} value
   * @param {string} [problem] Why the value is unreadable.
   */
  async #ask(name, value, problem = '') {
    const wanted = { name, value, problem };
    this.#wanted = wanted;
    this.#chosen = name;
    this.paint();
    if (problem) return;
    await this.#app.press('trySetting', name, value);
    // Back drops a press that is still waiting for its turn.
    if (this.#wanted === wanted) this.#wanted = NOTHING_WANTED;
    // The click that has entered the value comes next, and must find its button enabled.
    this.paint();
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  async apply(name, value) {
    const field = this.fields.find((one) => one.name === name);
    const isOwn = !field?.isListed || (this.prefersOwn ?? this.#experiment.own.isAboutScreen);
    const problem = field && isAdjustable(field) ? await this.#experiment.apply(field, value, isOwn) : '';
    const { change } = this.#experiment;
    // The answer never goes back to “In general” by itself.
    this.prefersOwn = change?.isOwn ?? this.prefersOwn;
    // After a reload, the setting was not chosen in the menu.
    if (change) this.#chosen ||= name;
    if (this.#wanted.name !== name || this.#wanted.value !== value) return;
    this.#wanted = { name: problem ? name : '', value, problem: translated(problem) };
  }

  /** Whether the field shows a value that was refused. */
  get hasProblem() {
    return this.#wanted.problem !== '';
  }

  /** Another run has replaced the one for which a value was refused. */
  forgetProblem() {
    if (this.#wanted.problem) this.#wanted = NOTHING_WANTED;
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
    if (!['PageUp', 'PageDown', 'Escape'].includes(key)) return false;
    const fields = this.#isEmpty ? [] : this.#shownFields.filter((one) => this.#isInReach(one));
    const selectedField = () => fields.find(({ name }) => name === this.selected);
    if (key === 'PageUp') {
      const stops = this.#stops(fields.map(({ name }) => name));
      this.selected = stops[stops.indexOf(this.selected) + 1] ?? '';
      // The list shows the selection itself.
      if (selectedField() && !this.showsList) this.#chosen = this.selected;
    } else if (key === 'PageDown') {
      const awaitsValue = !this.selected && !this.#isEmpty && !this.showsList && !this.#experiment.change;
      const field = awaitsValue ? this.#controlled(this.#shownFields) : selectedField();
      if (field && isAdjustable(field)) this.#ask(field.name, nextValue(field));
      else if (this.selected) this.#pressSelected();
      // The key is never passed on, because a paused lesson would take it.
      else this.#app.press('play');
    } else this.#app.press('closeWhatIf');
    this.#app.refresh();
    return true;
  }

  /**
   * Whether the remote stops at a setting. It skips the many others, unless one of them has changed.
   * @param {Setting} field
   */
  #isInReach(field) {
    return isAdjustable(field) && (field.isListed || field.name === this.#experiment.change?.name);
  }

  /**
   * Returns what the back key goes through, in order.
   * @param {string[]} names The fields.
   */
  #stops(names) {
    const { gate } = this.#app;
    const split = names.indexOf(this.#experiment.change?.name ?? '') + 1 || names.length;
    const available = (/** @type {string[]} */ actions) => actions.filter((name) => gate.can(name));
    return [
      ...names.slice(0, split),
      ...available(TRIAL_ACTIONS),
      ...names.slice(split),
      ...available(['resultDetails', ...SEARCH_ACTIONS]),
      // Find a failure has its own Close.
      ...(this.#isEmpty ? [] : available(['undoChange', 'showCluster', 'title', 'closeWhatIf'])),
    ];
  }

  /** Some buttons disappear when they are pressed, so the selection returns to the setting. */
  #pressSelected() {
    const action = /** @type {import('../../actions/names.js').ActionName} */ (this.selected);
    if (['revealResults', 'skipToResults', 'showCluster'].includes(action)) {
      this.selected = this.#experiment.change?.name ?? '';
      this.#chosen = this.selected || this.#chosen;
    }
    if (SEARCH_ACTIONS.includes(action)) this.selected = action === 'findFailure' ? 'startSearch' : '';
    if (action === 'title') this.#app.press('title', true);
    else this.#app.press(action);
  }

  get #note() {
    const { change } = this.#experiment;
    if (this.#wanted.problem || !change) return this.#wanted.problem;
    const say = words.whatIf;
    const { clock, stop, k } = change.after.knobs;
    const dropped = this.fields.find(({ name }) => name === change.dropped);
    const remarks = dropped ? [say.dropped(dropped.label, shownValue(dropped))] : [];
    if (change.changesClock) remarks.push(clock === 'rounds' ? say.usesRounds : say.usesTimers);
    if (change.adaptsStopRule) remarks.push(say.stopRule(stop === 'sends' ? k : undefined));
    return [remarks.map((text) => html`<span>${text}</span> `), skippedText(change.skipped)];
  }

  /** @param {string} name */
  #choose(name) {
    this.#chosen = name;
    this.selected = '';
    this.forgetProblem();
    this.paint();
    this.#app.refresh();
  }

  /** @param {string} name */
  #mark(name) {
    return name === this.selected ? 'selected' : '';
  }

  /** The switch between the two answers, Undo and Keep. */
  get #actions() {
    const app = this.#app;
    const say = words.whatIf.answers;
    const choices = [
      { name: 'true', label: say.own },
      { name: 'false', label: say.general },
    ];
    const field = { name: 'answer', label: say.label, help: words.actions.sideBySide[1], problem: '', group: '' };
    const control = fieldOf(
      { ...field, value: `${this.isOwn}`, choices, isSegmented: true, cosmetic: true },
      (_, value) => app.press('sideBySide', value === 'true'),
    );
    // A hidden switch keeps its room, so that nothing moves when another setting is chosen.
    const answers = html`${control}${this.hasBothAnswers ? nothing : html`<p class="only">${say.own}</p>`}`;
    const text = html`${picture('undo')}<span>${words.actions.undoChange[0]}</span>`;
    return html`<div class="answers ${this.hasBothAnswers ? '' : 'single'} ${this.#mark('sideBySide')}">${answers}</div>
      ${button(app, 'undoChange', { look: `plain ${this.#mark('undoChange')}`, text, keepsLabel: true })}
      ${button(app, 'keepSetting', { look: `plain ${this.#mark('keepSetting')}` })}`;
  }

  /**
   * Returns whether the column has room for the list's lines, below its heading. A phone's has not.
   * @param {number} lines
   */
  #hasRoomForList(lines) {
    const column = this.#column;
    if (!column || isUpright()) return false;
    const fontSize = Number.parseFloat(getComputedStyle(column).fontSize);
    // The controls take some of the column's height, which the list would get back.
    const height = column.clientHeight + (this.#host.parentElement === column ? 0 : this.#host.offsetHeight);
    return height >= (lines + 1) * MIN_LINE_EMS * fontSize;
  }

  /** @param {Field[]} fields */
  #list(fields) {
    /** @type {(field: Field, event: MouseEvent) => void} */
    const choose = ({ name }, { detail }) => {
      this.#choose(name);
      // The button is gone. A key goes on to the control, and a pointer leaves the keys to the page.
      const control = detail === 0 && this.#host.querySelector('.control :is([type=text], select, :checked)');
      if (control instanceof HTMLElement) control.focus();
      else this.focus();
    };
    const lines = fields.map(
      (field) => html`<button type="button" class="button ${this.#mark(field.name)}" data-setting=${field.name}
        title=${field.help || nothing} ?disabled=${!isAdjustable(field)}
        @click=${(/** @type {MouseEvent} */ event) => choose(field, event)}>
        <span>${field.label}</span> <b>${shownValue(field)}</b></button>`,
    );
    // The search is under More, which a remote does not reach.
    const search = this.selected === 'findFailure' && button(this.#app, 'findFailure', { look: 'plain selected' });
    return html`<h2>${words.whatIf.choose}</h2>${search || nothing}
      <div class="setting-list">${lines}</div>`;
  }

  /**
   * The menu has every setting's value, so that none is changed unseen.
   * @param {Setting[]} fields
   * @param {Setting} chosen
   */
  #menu(fields, chosen) {
    const option = (/** @type {Setting} */ field) =>
      html`<option value=${field.name} .selected=${field === chosen}>${field.label}: ${shownValue(field)}</option>`;
    const others = fields.filter(({ isListed }) => !isListed).map(option);
    const choose = (/** @type {Event} */ { target }) => this.#choose(/** @type {HTMLSelectElement} */ (target).value);
    return html`<div class="chooser"><span aria-hidden="true">${chosen.label}</span>
      <select aria-label=${words.compare.setting} @change=${choose}>${fields.filter(({ isListed }) => isListed).map(option)}
        <optgroup label=${words.compare.otherSettings}>${others}</optgroup></select></div>`;
  }

  /**
   * Returns the setting whose control is shown.
   * @param {Setting[]} fields
   */
  #controlled(fields) {
    const named = (/** @type {string} */ name) => fields.find((one) => one.name === name);
    const first = [named(FIRST_SETTING), ...fields].find((one) => one && isAdjustable(one));
    return named(this.#chosen) ?? first ?? fields[0];
  }

  /** @param {Setting[]} fields */
  #controls(fields) {
    const field = this.#controlled(fields);
    const problem = field.name === this.#wanted.name ? this.#wanted.problem : '';
    // On a phone, the control shares its line with the menu.
    const isSegmented = field.isSegmented && !isUpright();
    const control = fieldOf({ ...field, problem, isSegmented }, (...change) => this.#ask(...change));
    const look = field.name === this.#experiment.change?.name ? 'changed' : '';
    return html`${this.#menu(fields, field)}<div class="control ${look} ${this.#mark(field.name)}">${control}</div>
      ${this.#actions}<p class="note" aria-live="polite">${this.#note}</p>`;
  }

  paint() {
    // The remote also selects buttons outside of What if.
    document.body.dataset.remote = this.selected;
    if (!this.isOpen) return;
    const host = this.#host;
    const fields = this.#isEmpty ? [] : this.#shownFields;
    const isUnchosen = !this.#experiment.change && !fields.some(({ name }) => name === this.#chosen);
    // The last line stands for all other settings, which the menu has.
    const others = fields.filter((field) => !field.isListed && isAdjustable(field));
    const otherLine = { label: words.compare.otherSettings, value: '', placeholder: '', help: '' };
    const lines = [
      ...fields.filter(({ isListed }) => isListed),
      ...others.slice(0, 1).map((field) => ({ ...field, ...otherLine })),
    ];
    this.showsList = !this.#isEmpty && isUnchosen && this.#hasRoomForList(lines.length);
    this.#move();
    host.ariaLabel = words.actions.whatIf[0];
    host.classList.toggle('unseen', this.#isEmpty);
    host.classList.toggle('lists', this.showsList);
    if (this.#isEmpty) render(nothing, host);
    else render(this.showsList ? this.#list(lines) : this.#controls(fields), host);
  }
}
