/** The picking modes, in which a click picks a node instead of killing it. Their bar takes the caption's place. */
import { byId, el } from '../../ui/dom.js';
import { keepFocus } from '../../ui/ui.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */
/** @import { Stage } from '../../stage/stage.js' */

export class Picker {
  #bar = el('div', { className: 'picking-bar', hidden: true });
  #app;
  #onToggle;
  /**
   * Where the latest node was picked.
   * @type {Stage | undefined}
   */
  #stage;

  /**
   * @param {App} app
   * @param {() => void} onToggle
   */
  constructor(app, onToggle) {
    this.#app = app;
    this.#onToggle = onToggle;
    byId('stage').before(this.#bar);
    this.#bar.addEventListener('mousedown', keepFocus);
  }

  /**
   * Starts or changes a mode. Null ends it.
   * @param {App['view']['picking']} picking
   * @param {string} [problem] Replaces the prompt.
   */
  set(picking, problem) {
    this.#app.view.picking = picking;
    this.#bar.hidden = !picking;
    this.#onToggle();
    if (!picking) {
      this.#stage = undefined;
      return;
    }
    const say = words.card.picking;
    const { mode, nodes } = picking;
    const done = html`<button type="button" class="button primary" ?disabled=${nodes.length === 0}
      @click=${() => this.#app.press('card', undefined, this.#stage)}>${say.done}</button>`;
    render(
      html`<p role="alert">${problem ?? (mode === 'link' ? say.link(nodes[0]) : say.select(nodes.length))}</p>
        ${mode === 'select' ? done : nothing}
        <button type="button" class="button" @click=${() => this.cancel()}>${words.actions.cancel[0]}</button>`,
      this.#bar,
    );
  }

  /** Returns whether a mode was on. */
  cancel() {
    if (!this.#app.view.picking) return false;
    this.set(null);
    return true;
  }

  /**
   * Picks a node. Outside a mode, adds it to the selection, or takes it out.
   * @param {number} node
   * @param {Stage} [stage]
   */
  pick(node, stage) {
    const { picking, chosen } = this.#app.view;
    const nodes = chosen.includes(node) ? chosen.filter((other) => other !== node) : [...chosen, node];
    if (!picking) return this.#app.choose(nodes);
    this.#stage = stage;
    if (picking.mode === 'select') return this.set({ ...picking, nodes });
    if (nodes.length === 0) return this.set(picking, words.card.picking.sameNode(node));
    return this.#app.press('card', { link: nodes }, stage);
  }
}
