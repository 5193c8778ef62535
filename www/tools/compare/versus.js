/** The dialog before two runs stand side by side: which one thing shall differ? */
import { withUnitOf } from '../../engine/duration.js';
import { Dialog } from '../../ui/dialog.js';
import { el } from '../../ui/dom.js';
import { asPercentage } from '../../ui/percentage.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../words/words.js';
import { variablesOf, varied } from './variables.js';

/** @import { Problem, Setup } from '../../engine/types.js' */

/** The class's first question. */
const FIRST = 'fanout';

/**
 * @typedef {object} Doors
 * @property {() => Parameters<typeof variablesOf>[0]} current
 * @property {(setup: Setup) => Promise<Problem[]>} check
 * @property {(setup: Setup) => Promise<string[]>} rivals Returns the protocols that What if offers for a run.
 * @property {() => AbortSignal} navigation Returns the signal of the current one.
 * @property {(setup: Setup) => Promise<{ setup: Setup, skipped: string[] }>} withValidCommands
 * @property {(right: Setup, skipped: string[]) => void} begin
 */

export class Versus {
  #dialog = new Dialog('versus', { size: 'narrow' });
  /** @type {string[]} */
  #rivals = [];
  #doors;
  #knob = el('select', { id: 'versus-knob', autofocus: true, 'aria-describedby': 'versus-help' });
  /** @type {HTMLInputElement | HTMLSelectElement} */
  #value = el('input', { id: 'versus-value' });
  #help = el('p', { className: 'hint', id: 'versus-help' });
  #left = el('p', { className: 'left-value' });
  #error = el('p', { className: 'error', id: 'versus-error' });
  #slot = el('div', { className: 'field' });

  /** @param {Doors} doors */
  constructor(doors) {
    this.#doors = doors;
    this.#knob.addEventListener('change', () => this.#ask());
  }

  async open() {
    const navigation = this.#doors.navigation();
    this.#rivals = await this.#doors.rivals(this.#doors.current().setup);
    if (navigation.aborted) return;
    const variables = variablesOf(this.#doors.current(), this.#rivals);
    const chosen = variables.some(({ name }) => name === this.#knob.value) ? this.#knob.value : FIRST;
    const group = (/** @type {string} */ label, /** @type {boolean} */ isMain) =>
      el('optgroup', { label }, ...variables.filter((one) => one.isMain === isMain)
        .map(({ name, label }) => el('option', { value: name, selected: name === chosen }, label)));
    this.#knob.replaceChildren(group(words.workbench.mainSettings, true), group(words.compare.otherSettings, false));
    this.#ask();
    this.#render();
    this.#dialog.open();
  }

  close() {
    this.#dialog.close();
  }

  #render() {
    const say = words.compare;
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.#submit();
    };
    this.#dialog.render({
      title: say.title,
      body: html`<form id="versus-form" novalidate @submit=${submit}><p>${say.about}</p>
        <div class="field"><label for="versus-knob">${say.setting}</label>${this.#knob}${this.#help}</div>
        <div class="sides"><div><p class="side-name">${say.left}</p>${this.#left}</div>${this.#slot}</div>
        ${this.#error}</form>`,
      footer: html`<button type="submit" form="versus-form" class="button primary">${say.both}</button>`,
    });
  }

  #chosen() {
    const variables = variablesOf(this.#doors.current(), this.#rivals);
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
    this.#left.textContent = left;
    this.#help.textContent = help;
    this.#error.textContent = '';
    this.#slot.replaceChildren(el('label', { for: 'versus-value' }, words.compare.right), this.#value);
  }

  async #submit() {
    const { setup, catalog } = this.#doors.current();
    const { name, kind, value } = this.#chosen();
    const text = withUnitOf(this.#value.value.trim(), value);
    const wanted = varied(setup, name, kind === 'share' ? asPercentage(text) : text, catalog);
    const navigation = this.#doors.navigation();
    // Another protocol may lack a command that was given, such as a lookup.
    const { setup: right, skipped } = name === 'protocol' ? await this.#doors.withValidCommands(wanted) : { setup: wanted, skipped: [] };
    const [problem] = await this.#doors.check(right);
    if (navigation.aborted || !this.#dialog.isOpen) return;
    this.#error.textContent = translated(problem?.message ?? '');
    this.#value.setAttribute('aria-invalid', String(Boolean(problem)));
    if (problem) return;
    this.#dialog.close();
    this.#doors.begin(right, skipped);
  }
}
