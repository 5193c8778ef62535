/** The card's element: a small dialog beside its subject, or a sheet on a phone. */

import { sidewaysPageKey } from '../../actions/keys.js';
import { el } from '../../ui/dom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { placeCard } from './placement.js';

/** @import { Button, Circle, Content, Form } from './types.js' */

const REMOTE_KEYS = ['PageDown', 'PageUp', 'F5'];

/** With more facts, the last line becomes a button that shows them all. */
const MAX_FACTS = 6;

export class Popover {
  // An automatic popover would close when the button or finger that opened it is released.
  #host = el('div', { id: 'card', role: 'dialog', popover: 'manual', tabIndex: -1, 'aria-labelledby': 'card-title' });
  /** @type {Content | null} */
  #content = null;
  /** @type {Element | null} */
  #opener = null;
  /** Whether the current press opened or dismissed the card, so that its click must do nothing else. */
  #isPressUsed = false;
  #isTouch = false;
  #isExpanded = false;
  #place = () => {};
  #close;
  #modes;

  /**
   * @param {import('../../session/modes.js').Modes} modes
   * @param {() => void} close Asks the owner to call `hide`.
   */
  constructor(modes, close) {
    this.#modes = modes;
    this.#close = close;
    document.body.append(this.#host);
    this.#host.addEventListener('contextmenu', (event) => isField(event.target) || event.preventDefault());
    addEventListener('keydown', (event) => this.#onKey(event), true);
    addEventListener('pointerdown', (event) => this.#onPress(event), true);
    addEventListener('mousedown', (event) => this.#isPressUsed && event.preventDefault(), true);
    addEventListener('click', (event) => this.#onClick(event), true);
  }

  /**
   * @param {Content} content
   * @param {Circle[]} subject What the card must not cover.
   * @param {Circle[]} others What it should not cover.
   */
  show(content, subject, others) {
    const host = this.#host;
    this.#opener = document.activeElement;
    this.#content = content;
    this.#isPressUsed = true;
    this.#isExpanded = false;
    this.#render();
    host.togglePopover(true);
    this.#place = () => {
      const viewport = { width: innerWidth, height: innerHeight };
      const { left, top } = placeCard(host.getBoundingClientRect(), viewport, subject, others);
      host.style.setProperty('--x', `${left}px`);
      host.style.setProperty('--y', `${top}px`);
    };
    this.#place();
    // On a touch screen, a focused field would cover the card with a keyboard.
    const field = this.#isTouch || content.shortcuts ? null : host.querySelector('input');
    (field ?? host).focus();
    field?.select();
  }

  hide() {
    if (!this.#content) return;
    this.#content = null;
    this.#host.togglePopover(false);
    render(nothing, this.#host);
    if (this.#opener instanceof HTMLElement) this.#opener.focus({ preventScroll: true });
  }

  /** @param {string} [problem] Why the field's value was refused. */
  #render(problem = '') {
    if (!this.#content) return;
    const { title, name, summary, nodeList, facts = [], links = [], note, form, buttons } = this.#content;
    const shown = this.#isExpanded || facts.length <= MAX_FACTS ? facts : facts.slice(0, MAX_FACTS - 1);
    const expander = html`<div class="card-links">
      <button type="button" class="button plain" @click=${() => this.#expand()}>${words.card.showMore}</button></div>`;
    const terms = shown.map(([label, value]) => html`<dt>${label}</dt><dd><bdi>${value}</bdi></dd>`);
    render(
      html`<h2 id="card-title">${title}</h2>
        <button type="button" class="button plain soft dismiss" aria-label=${words.notice.close}
          @click=${this.#close}>×</button>
        ${name ? html`<p><strong><bdi>${name}</bdi></strong></p>` : nothing}
        ${summary ? html`<p>${summary}</p>` : nothing}
        ${nodeList ? html`<p class="node-list">${nodeList}</p>` : nothing}
        ${terms.length > 0 ? html`<dl>${terms}</dl>` : nothing}
        ${shown === facts ? nothing : expander}
        ${this.#buttons('card-links', links, 'plain')}
        ${note ? html`<p class="hint">${note}</p>` : nothing}
        ${form ? this.#form(form, problem) : nothing}
        ${this.#buttons('card-actions', buttons)}`,
      this.#host,
    );
  }

  #expand() {
    this.#isExpanded = true;
    this.#host.focus();
    this.#render();
    this.#place();
  }

  /**
   * @param {string} className
   * @param {(Button | false)[]} buttons
   */
  #buttons(className, buttons, defaultLook = '') {
    const button = (/** @type {Button} */ { label, act, look = defaultLook }) =>
      html`<button type="button" class="button ${look}" @click=${() => this.#choose(act)}>${label}</button>`;
    const offered = buttons.filter((one) => one !== false);
    return offered.length > 0 ? html`<div class=${className}>${offered.map(button)}</div>` : nothing;
  }

  /**
   * @param {Form} form
   * @param {string} problem
   */
  #form({ fieldLabel, label, value, choices, isNumeric, validate, act, alternative }, problem) {
    // A sandboxed frame submits no forms, so this handles the button's click, which Enter also causes.
    const submit = (/** @type {Form['act']} */ use) => (/** @type {Event} */ event) => {
      event.preventDefault();
      const field = /** @type {HTMLInputElement} */ (this.#host.querySelector('input, select'));
      const text = field.value.trim().replace(/\s+/g, ' ');
      const reason = validate?.(text);
      if (!reason) return this.#choose(() => use(text));
      this.#render(reason);
      this.#place();
      field.focus();
    };
    const options = choices?.map(
      (one) => html`<option value=${one.name} ?selected=${one.name === value}>${one.label}</option>`,
    );
    const field = options
      ? html`<select aria-label=${fieldLabel}>${options}</select>`
      : html`<input value=${value} dir="auto" autocomplete="off" autocapitalize="none" aria-label=${fieldLabel}
          inputmode=${isNumeric ? 'numeric' : nothing} placeholder=${isNumeric ? fieldLabel : nothing}
          aria-invalid=${problem !== ''} aria-describedby="card-problem" @input=${() => this.#render()}
          @focus=${() => this.#host.querySelector('input')?.select()}>`;
    const second = alternative
      ? html`<button type="button" class="button whole" @click=${submit(alternative.act)}>${alternative.label}</button>`
      : nothing;
    return html`<form class="card-actions">${field}
      <button class="button primary" @click=${submit(act)}>${label}</button>${second}
      ${problem ? html`<p id="card-problem" class="error" role="alert">${problem}</p>` : nothing}</form>`;
  }

  /** @param {() => unknown} act */
  #choose(act) {
    this.#close();
    act();
  }

  /** @param {PointerEvent} event */
  #onPress(event) {
    this.#isTouch = event.pointerType === 'touch';
    const isOutside = !event.composedPath().includes(this.#host);
    this.#isPressUsed = isOutside && this.#content !== null;
    // The timeline acts on the press itself. On the stage, it may begin another gesture.
    if (this.#isPressUsed && !(/** @type {Element} */ (event.target).closest('.stage'))) event.stopPropagation();
    // This also cancels a card that still waits for the engine.
    if (isOutside) this.#close();
  }

  /** @param {MouseEvent} event */
  #onClick(event) {
    if (!this.#isPressUsed || event.detail === 0) return;
    event.stopPropagation();
    event.preventDefault();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { key, target, shiftKey } = event;
    if (!this.#content || event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return;
    event.stopPropagation();
    const shortcut = isField(target) ? undefined : this.#content.shortcuts?.[key.toLowerCase()];
    const arrow = target instanceof HTMLSelectElement ? undefined : { ArrowDown: 1, ArrowUp: -1 }[key];
    // The page leaves a field's keys alone, so a remote's are sent again from outside.
    const forward = () => document.body.dispatchEvent(new KeyboardEvent('keydown', event));
    // These blank the screen for an audience. Otherwise, B makes the selected nodes leave.
    const mayBlank = !isField(target) && (key === '.' || (key === 'b' && this.#content.shortcuts));
    if (key === 'Escape') this.#close();
    else if (REMOTE_KEYS.includes(key) || sidewaysPageKey(this.#modes, event) || mayBlank) {
      this.#close();
      if (forward()) return;
    } else if (shortcut) this.#choose(shortcut);
    else if (key === 'Tab' || arrow) this.#moveFocus(arrow ?? (shiftKey ? -1 : 1));
    else return;
    event.preventDefault();
  }

  /** @param {number} step */
  #moveFocus(step) {
    const controls = /** @type {HTMLElement[]} */ ([...this.#host.querySelectorAll('button, input, select')]);
    const current = Math.max(0, controls.indexOf(/** @type {HTMLElement} */ (document.activeElement)));
    controls.at((current + step) % controls.length)?.focus();
  }
}

/** @param {EventTarget | null} target */
const isField = (target) => target instanceof HTMLInputElement || target instanceof HTMLSelectElement;
