/** Settings as labeled fields. */
import { shapeOf } from '../../engine/network.js';
import { isFixed, isLocked } from '../../session/allowed.js';
import { NUMERIC_KINDS, readSetting } from '../../ui/typed-value.js';
import { delayClickFor } from '../../ui/typing.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { localized, readable, stepped } from './values.js';

/** @import { Field } from './settings.js' */
/**
 * `problem` says why the value is unreadable. If this returns a promise, the click that entered the value waits for it.
 * @typedef {(name: string, value: string, problem?: string) => unknown} Change
 */

/** @param {Event} event */
const inputOf = ({ target }) => /** @type {HTMLInputElement} */ (target);
/** @param {Field} field */
function isDisabled({ name, cosmetic, isIgnored, scope }) {
  // Only locks bind an experiment.
  const mustStay = scope === 'what-if' ? isLocked : isFixed;
  return isIgnored || (!cosmetic && mustStay(name));
}
/** @param {Field} field */
const idOf = ({ name, scope = 'set' }) => `${scope}-${name}`;
/** @param {string} value */
const isCustomGraph = (value) => shapeOf(value) === 'lists';

/**
 * Numbers get − and + buttons. The arrow keys do the same, so the buttons are for pointers only.
 * @param {Field} field
 * @param {Change} change
 */
function textInput(field, change) {
  const { name, help, value, kind = '', problem, placeholder } = field;
  const step = (/** @type {number} */ direction) => {
    const next = stepped(field, direction);
    if (next !== null) change(name, next);
  };
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'ArrowUp' || event.key === 'ArrowDown') step(event.key === 'ArrowUp' ? 1 : -1);
  };
  const onChange = (/** @type {Event} */ event) => {
    const input = inputOf(event);
    // A bare number takes the unit of the last value that was not refused.
    if (!problem) input.dataset.accepted = value;
    const typed = readSetting(input.value, kind, input.dataset.accepted);
    delayClickFor(change(name, typed.value, typed.problem));
  };
  // A refused value stays as its error quotes it.
  const text = problem || !NUMERIC_KINDS.includes(kind) ? readable(value, kind) : localized(readable(value, kind));
  const input = html`<input type="text" id="${idOf(field)}" title=${help} ?disabled=${isDisabled(field)}
    .value=${text} placeholder=${placeholder ?? nothing} autocomplete="off" spellcheck="false"
    aria-invalid=${problem !== ''} aria-describedby="${idOf(field)}-problem" @keydown=${onKey}
    @change=${onChange}>`;
  if (!field.steps && !(field.range && ['int', 'number', 'share'].includes(kind))) return input;
  const stepButton = (/** @type {number} */ direction, /** @type {string} */ sign) =>
    html`<button type="button" tabindex="-1" aria-hidden="true" @click=${() => step(direction)}
      ?disabled=${isDisabled(field) || stepped(field, direction) === null}>${sign}</button>`;
  return html`<div class="stepper">${stepButton(-1, '−')}${input}${stepButton(1, '+')}</div>`;
}

/**
 * @param {Field} field
 * @param {Change} change
 */
function control(field, change) {
  const { name, help, value, choices, kind, problem } = field;
  if (kind === 'switch') {
    return html`<input type="checkbox" id="${idOf(field)}" title=${help} ?disabled=${isDisabled(field)}
      .checked=${value === 'true' || value === 'on'}
      @change=${(/** @type {Event} */ event) => change(name, String(inputOf(event).checked))}>`;
  }
  if (choices.length === 0) return textInput(field, change);
  const custom = { name: value, label: isCustomGraph(value) ? words.settings.custom : value };
  const others = choices.filter((choice) => !(isCustomGraph(value) && isCustomGraph(choice.name)));
  const options = (others.some((choice) => choice.name === value) ? others : [...others, custom]).map(
    (choice) => html`<option value=${choice.name} .selected=${choice.name === value}>${choice.label}</option>`,
  );
  const onChange = (/** @type {Event} */ event) => {
    const chosen = inputOf(event).value;
    // Custom opens the editor; the shape stays until a link is changed.
    if (isCustomGraph(chosen)) inputOf(event).value = value;
    change(name, chosen);
  };
  return html`<select id="${idOf(field)}" title=${help} ?disabled=${isDisabled(field)} aria-invalid=${problem !== ''}
    aria-describedby="${idOf(field)}-problem" @change=${onChange}>${options}</select>`;
}

/**
 * @param {Field} field
 * @param {Change} change
 */
function segments(field, change) {
  const options = field.choices.map(
    ({ name, label }) => html`<label><input type="radio" name="choice" .checked=${name === field.value}
      @change=${() => change(field.name, name)}>${label}</label>`,
  );
  // A form groups the buttons. Lit reuses them for other fields, and renaming a checked one would uncheck another.
  const group = html`<form class="segments" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>${options}</form>`;
  return html`<fieldset class="field" title=${field.help} ?disabled=${isDisabled(field)}>
    <legend>${field.label}</legend>${group}</fieldset>`;
}

/**
 * @param {Field} field
 * @param {Change} change
 */
export function fieldOf(field, change) {
  if (field.isSegmented && field.choices.length > 0) return segments(field, change);
  const waiting = field.isWaiting ? html`<p class="hint">${words.settings.waits}</p>` : nothing;
  return html`<div class="field">
    <label for="${idOf(field)}">${field.label}</label>${control(field, change)}
    <span class="error" id="${idOf(field)}-problem">${field.problem}</span>${field.button ?? waiting}</div>`;
}
