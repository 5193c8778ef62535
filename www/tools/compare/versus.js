/** The dialog before two runs stand side by side: which one thing shall differ? */
import { el } from '../../ui/dom.js';
import { asPercentage } from '../../ui/percentage.js';
import { translated, words } from '../../words/words.js';
import { variablesOf, varied } from './variables.js';

/** @import { Catalog, Knob, Problem, Setup } from '../../engine/types.js' */

/** The class's first question. */
const FIRST = 'fanout';

/**
 * @typedef {object} Doors
 * @property {() => { setup: Setup, knobs: Knob[], catalog: Catalog }} current
 * @property {(setup: Setup) => Promise<Problem[]>} check
 * @property {() => AbortSignal} navigation Returns the signal of the current one.
 * @property {(setup: Setup) => Promise<{ setup: Setup, skipped: string[] }>} withValidCommands
 * @property {(right: Setup, skipped: string[]) => void} begin
 */

export class Versus {
  #dialog;
  #doors;
  #knob = el('select', { id: 'versus-knob' });
  /** @type {HTMLInputElement | HTMLSelectElement} */
  #value = el('input', { id: 'versus-value' });
  #left = el('p', { className: 'hint' });
  #error = el('p', { className: 'error', id: 'versus-error' });
  #slot = el('div', { className: 'field' });

  /** @param {HTMLDialogElement} dialog @param {Doors} doors */
  constructor(dialog, doors) {
    this.#dialog = dialog;
    this.#doors = doors;
    this.#knob.addEventListener('change', () => this.#ask());
    const cancel = el('button', { type: 'button', className: 'button' }, words.actions.cancel[0]);
    cancel.addEventListener('click', () => dialog.close());
    const form = el('form', { noValidate: true },
      el('p', {}, words.compare.about),
      el('div', { className: 'field' }, el('label', { for: 'versus-knob' }, words.compare.setting), this.#knob), this.#left, this.#slot,
      el('div', { className: 'group foot' }, el('button', { type: 'submit', className: 'button primary' }, words.compare.both), cancel));
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#submit();
    });
    dialog.append(el('h2', { id: 'versus-title' }, words.compare.title), form);
  }

  open() {
    const knobs = variablesOf(this.#doors.current());
    const chosen = knobs.some(({ name }) => name === this.#knob.value) ? this.#knob.value : FIRST;
    this.#knob.replaceChildren(...knobs.map(({ name, label }) => el('option', { value: name, selected: name === chosen }, label)));
    this.#ask();
    this.#dialog.showModal();
  }

  #chosen() {
    const variables = variablesOf(this.#doors.current());
    return variables.find(({ name }) => name === this.#knob.value) ?? variables[0];
  }

  /** A field for the value on the right, of the kind that the knob has. */
  #ask() {
    const { choices, value, suggestion, help } = this.#chosen();
    const left = choices.find(({ name }) => name === value)?.label ?? value;
    this.#value = choices.length > 0
      ? el('select', {}, ...choices.map(({ name, label }) => el('option', { value: name, selected: name === suggestion }, label)))
      : el('input', { type: 'text', value: suggestion, autocomplete: 'off', spellcheck: false });
    this.#value.id = 'versus-value';
    this.#value.setAttribute('aria-describedby', 'versus-error');
    this.#left.textContent = `${words.compare.left(left)} ${help}`;
    this.#error.textContent = '';
    this.#slot.replaceChildren(el('label', { for: 'versus-value' }, words.compare.right), this.#value, this.#error);
  }

  async #submit() {
    const { setup, catalog } = this.#doors.current();
    const { name, kind } = this.#chosen();
    const text = this.#value.value.trim();
    const wanted = varied(setup, name, kind === 'share' ? asPercentage(text) : text, catalog);
    const navigation = this.#doors.navigation();
    // Another protocol may lack a command that was given, such as a lookup.
    const { setup: right, skipped } = name === 'protocol' ? await this.#doors.withValidCommands(wanted) : { setup: wanted, skipped: [] };
    const [problem] = await this.#doors.check(right);
    if (navigation.aborted || !this.#dialog.open) return;
    this.#error.textContent = translated(problem?.message ?? '');
    this.#value.setAttribute('aria-invalid', String(Boolean(problem)));
    if (problem) return;
    this.#dialog.close();
    this.#doors.begin(right, skipped);
  }
}
