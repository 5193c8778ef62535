/** Beside the stage while a class gathers: the code that phones scan, who is there, and what the network between them does. */
import { button } from '../../actions/buttons.js';
import { generate } from '../../vendor/lean-qr-2.7.4.esm.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */
/** @import { Classroom } from './classroom.js' */

/** What a network can be made to do: knobs of a simulation, from nothing to a great deal. @type {Record<string, readonly string[]>} */
const WORSE = Object.freeze({ loss: ['0%', '10%', '30%', '60%'], latency: ['0ms', '100ms', '400ms', '1s'] });

export class Gathering {
  #app;
  #host;
  /** Which of the laptop's addresses the code says. */
  #link = 0;
  #drawn = '';

  /** @param {App} app @param {HTMLElement} host */
  constructor(app, host) {
    this.#app = app;
    this.#host = host;
  }

  /** Ten times a second, so only what differs is drawn. @param {Classroom} room */
  draw(room) {
    const { links, faces } = room;
    const state = `${words.name} ${this.#link} ${JSON.stringify(faces)}`;
    if (state === this.#drawn) return;
    this.#drawn = state;
    const say = words.classroom;
    const link = links[this.#link];
    render(html`${link ? html`<canvas role="img" aria-label=${say.code}></canvas>` : html`<p>${say.noNetwork}</p>`}
      ${links.map((one, i) => html`<button type="button" class="link" aria-pressed=${String(i === this.#link)} @click=${() => (this.#link = i)}>${one.replace('http://', '')}</button>`)}
      ${faces.phones > 0 ? this.#names(room) : html`<p class="hint">${say.nobody}</p>${button(this.#app, 'simulateClass')}`}
      <div class="worse">${Object.entries(WORSE).map(([knob, values]) => this.#field(room, knob, values))}</div>`, this.#host);
    const code = this.#host.querySelector('canvas');
    if (code) generate(link).toCanvas(code, { padX: 2, padY: 2 });
  }

  /** @param {Classroom} room */
  #names(room) {
    const say = words.classroom;
    const names = Object.entries(room.faces.names);
    if (names.length === 0) return nothing;
    return html`<ul>${names.map(([node, name]) => html`<li>${name}<button type="button" class="button plain" title=${say.unname(name)} aria-label=${say.unname(name)}
      @click=${() => room.command(`unname ${node}`)}>✕</button></li>`)}</ul>`;
  }

  /** @param {Classroom} room @param {string} knob @param {readonly string[]} values */
  #field(room, knob, values) {
    const { label } = this.#app.catalog.protocols[0].knobs.find(({ name }) => name === knob) ?? { label: knob };
    const current = room.faces.network[knob];
    const options = values.includes(current) ? values : [...values, current];
    const set = async (/** @type {any} */ { target }) => {
      const refusal = await room.command(`set ${knob} ${target.value}`);
      if (refusal) target.value = room.faces.network[knob];
    };
    return html`<label>${label} <select @change=${set}>${options.map((value) => html`<option .selected=${value === current}>${value}</option>`)}</select></label>`;
  }
}
