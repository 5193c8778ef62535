/** The "⋯" button on the rim of the node under the pointer or the keyboard's focus, which opens its card. */
import { el } from '../ui/dom.js';
import { words } from '../words/words.js';

/** @import { Layout } from './layout/layout.js' */

const MIN_SIZE = 24;
const MAX_SIZE = 44;
/** The button stays outside this share of the node's radius. */
const CENTER = 0.6;

export class MoreButton {
  element = el('button', { type: 'button', className: 'node-more', hidden: true, 'aria-haspopup': 'dialog' });
  /** The node that has the button, or 0. */
  node = 0;
  /** @type {Layout | null} */
  #layout = null;

  /** @param {(node: number) => void} open */
  constructor(open) {
    this.element.addEventListener('mousedown', (event) => event.preventDefault());
    this.element.addEventListener('click', (event) => {
      event.stopPropagation();
      open(this.node);
    });
  }

  /**
   * @param {Layout} layout
   * @param {number} wanted The node, or 0 for none.
   */
  place(layout, wanted) {
    const node = layout.style === 'dots' || wanted > layout.count ? 0 : wanted;
    if (node === this.node && layout === this.#layout) return;
    [this.node, this.#layout] = [node, layout];
    this.element.hidden = !node;
    if (!node) return;
    const size = Math.max(MIN_SIZE, Math.min(MAX_SIZE, 0.8 * layout.radius));
    const offset = Math.max(layout.radius, CENTER * layout.radius + size / 2) * Math.SQRT1_2;
    const [left, top] = [layout.x[node - 1] + offset - size / 2, Math.max(0, layout.y[node - 1] - offset - size / 2)];
    this.element.style.cssText = `font-size: ${size}px; transform: translate(${left}px, ${top}px)`;
    this.element.setAttribute('aria-label', words.card.button(node));
  }
}
