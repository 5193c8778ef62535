/**
 * The deck: time on the left, the four main controls in the center, and the rest on the right. In the opening, a large
 * button in the middle of the stage repeats the control to press next, and the sides show on hover or focus until they are needed.
 */
import { allows } from '../session/allowed.js';
import { byId } from '../ui/dom.js';
import { firstLiving } from '../engine/frame.js';
import { wantsStillness } from '../ui/look.js';
import { button, keepFocus, named, picture } from '../ui/ui.js';
import { html, nothing, render } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';

/** @import { App } from '../app.js' */
/** @import { ActionName } from './names.js' */

/** @type {readonly ActionName[]} */
const MAIN = Object.freeze(['inject', 'kill', 'restart', 'antiEntropy']);
/** @type {readonly ActionName[]} */
const EXTRA = Object.freeze(['partition', 'own']);
const IS_BORN = Object.freeze({ duration: 280, easing: 'cubic-bezier(.3,1.5,.5,1)' });

export class Deck {
  #host;
  #app;
  /** The button that stands in the middle of the stage. @type {string | undefined} */
  #middle;
  /** What was fitted into which window. */
  #shape = '';

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    host.addEventListener('mousedown', keepFocus);
  }

  update() {
    const app = this.#app;
    const { scene, stage, view, run } = app;
    const middle = scene?.middle;
    view.proposed = app.captioned;
    stage.aim = middle === 'inject' && run.shown.updates === 0 ? firstLiving(run.shown) : 0;
    // On a phone, the only room for either large button is the number's.
    const isCovered = middle === 'inject' || (middle && matchMedia('(max-aspect-ratio: 3/4)').matches);
    const hasCount = run.shown.updates > 0 || run.shown.estimates.length > 0;
    view.number = view.counts && !isCovered && hasCount && !app.numberAside && !app.session.modes.has('stepping');
    const { playing } = run;
    // The steps keep their room and the label its width, so that Play appears where Pause was.
    const look = playing ? 'reserved' : '';
    const label = html`<span data-other=${words.actions[playing ? 'play' : 'pause'][0]}>${named(app, 'play')[0]}</span>`;
    const time = html`${button(app, 'back', { icon: true, look })}
      ${button(app, 'play', { text: html`${picture(playing ? 'pause' : 'play')}${label}` })}
      ${button(app, 'step', { icon: true, look })}`;
    // Not every protocol compares notes.
    const has = (/** @type {string} */ name) => app.gate.actions[name]?.place === 'deck' && allows(name) && (name !== 'antiEntropy' || run.shown.anti_entropy !== null);
    const later = (/** @type {boolean} */ isNeeded) => (scene && !isNeeded ? 'later' : '');
    const offersRule = has('showRule') && app.gate.can('showRule');
    const canPartition = run.shown.cut || (run.zones.at(-1) ?? 1) > 1;
    render(html`${middle && has(middle) ? this.#prompt(middle) : nothing}
      <span class="time ${later(run.shown.updates > 0 || !playing)}">${time}</span>
      <span class="main">${MAIN.filter(has).map((name) => button(app, name, { look: app.gate.actions[name].on ? 'toggle' : '' }))}</span>
      <span class="extra">${offersRule ? button(app, 'showRule') : nothing}
        ${EXTRA.filter(has).map((name) => button(app, name, { look: later(canPartition) }))}
        ${button(app, 'newRun', { look: `new-run ${app.gate.actions.newRun.due?.(app) ? 'primary' : later(false)}` })}
        ${has('whatIf') ? button(app, 'whatIf', { look: app.isOpening ? 'corner' : '' }) : nothing}</span>`, this.#host);
    if (middle) this.#center();
    if (middle !== this.#middle && !wantsStillness()) this.#host.querySelector('.middle')?.animate([{ opacity: 0, scale: 0.8 }, { opacity: 1, scale: 1 }], IS_BORN);
    this.#middle = middle;
    this.#fit();
  }

  /** The stage says where its middle is. */
  #center() {
    const stage = byId('stage');
    const { left, top, width, height } = stage.getBoundingClientRect();
    const part = (/** @type {string} */ name) => (parseFloat(stage.style.getPropertyValue(name)) || 50) / 100;
    this.#host.style.setProperty('--stage-u', stage.style.getPropertyValue('--stage-u'));
    this.#host.style.setProperty('--x', `${left + width * part('--middle-x')}px`);
    this.#host.style.setProperty('--y', `${top + height * part('--middle-y')}px`);
  }

  /** Shrinks the buttons in a narrow window, or with large text or long words. */
  #fit() {
    const host = this.#host;
    const shape = `${innerWidth} ${innerHeight} ${document.documentElement.style.cssText} ${host.textContent} ${host.querySelectorAll('.later').length}`;
    if (shape === this.#shape) return;
    this.#shape = shape;
    host.className = 'deck';
    const overflows = () => host.scrollWidth > host.clientWidth + parseFloat(getComputedStyle(host).marginRight) / 2;
    for (const size of ['snug', 'tight', 'tighter', 'wrapped']) if (overflows()) host.classList.add(size);
  }

  /** The large button in the middle of the stage. @param {ActionName} name */
  #prompt(name) {
    const app = this.#app;
    const text = name === 'inject' ? words.opening.inject(app.nextWord) : html`${named(app, name)[0]} <small>${words.opening.antiEntropy}</small>`;
    return html`<button type="button" class="button middle ${name}" @click=${() => app.press(name)}>${text}</button>`;
  }
}
