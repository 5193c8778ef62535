/** Below the stage: which moment it shows, and what the nodes hold and print there, for whoever looks for a mistake. */
import { factsOf } from '../../engine/facts.js';
import { el } from '../../ui/dom.js';
import { button } from '../../actions/buttons.js';
import { picture } from '../../ui/ui.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { count, seconds, words } from '../../words/words.js';

/** @import { NodeView } from '../../engine/types.js' */

/** While no node is selected, what so many print is shown, the newest line of each; of the selected one so many lines. */
const HEARD = 12;
const LINES = 4;

export class Moment {
  element = el('section', { className: 'moment', hidden: true });
  #app;
  /** @type {NodeView[]} */
  #nodes = [];

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
  }

  async read() {
    const { client, run, view } = this.#app;
    const some = view.selected ? [view.selected] : Array.from({ length: Math.min(HEARD, run.shown.nodes) }, (_, i) => i + 1);
    const answers = await Promise.allSettled(some.map((node) => client.ask('inspect', node)));
    this.#nodes = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : [])); // a smaller run may have begun meanwhile
  }

  paint() {
    const app = this.#app;
    const { run, view } = app;
    const { program: said } = words;
    // A screen reader speaks every change of a focused slider.
    const pauseOnArrival = (/** @type {KeyboardEvent} */ { key }) => key === 'Tab' && run.playing && app.press('play');
    const seek = (/** @type {Event} */ { target }) => app.press('seek', Number(/** @type {HTMLInputElement} */ (target).value));
    const lines = this.#nodes.flatMap((inspected) => {
      const { node } = inspected;
      const isSelected = node === view.selected;
      const printed = factsOf(inspected, 'printed').map(({ text }) => text).slice(isSelected ? -LINES : -1);
      const held = isSelected ? factsOf(inspected, 'variable').map(({ label, text }) => [label, text]) : [];
      return [...held, ...(printed.length > 0 ? [[said.prints(node), printed.join('\n')]] : [])].map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`);
    });
    render(html`<div>${button(app, 'play', { look: 'plain', text: picture(run.playing ? 'pause' : 'play'), keepsLabel: true })}
        <input type="range" min="0" max=${Math.ceil(Math.max(run.clock, run.shown.seen))} aria-label=${words.timeline.name} aria-valuetext=${seconds(run.clock)} .value=${String(run.clock)} @input=${seek} @keyup=${pauseOnArrival}>
        <span class="in-flight">${said.inFlight(count(run.shown.in_flight))}</span>
        <output aria-hidden="true">${seconds(run.clock)}</output></div>
      ${lines.length > 0 ? html`<dl>${lines}</dl>` : nothing}`, this.element);
  }
}
