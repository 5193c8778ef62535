/** Shows the glossary's sentence for a marked term while it is pointed at, was tapped or has the focus. */
import { el } from '../../ui/dom.js';
import { words } from '../../words/words.js';

const MARGIN_PX = 8;

export class TermTip {
  #element = el('p', { id: 'term-tip', role: 'tooltip', hidden: true });
  /** @type {HTMLElement | null} */
  #mark = null;
  /** The mark's term when the tip opened. A template can reuse the element for another. */
  #id = '';

  constructor() {
    document.body.append(this.#element);
    for (const type of ['focusin', 'pointerdown']) addEventListener(type, ({ target }) => this.#follow(target));
    addEventListener('pointerover', ({ target, pointerType }) => {
      const isPinned = this.#mark === document.activeElement && !markAt(target);
      if (pointerType !== 'touch' && !isPinned) this.#follow(target);
    });
    addEventListener('focusout', ({ target }) => target === this.#mark && this.#hide());
    addEventListener('resize', () => this.#hide());
    addEventListener('keydown', (event) => this.#onKey(event), { capture: true });
  }

  /** Closes the tip once its term has left the screen. */
  update() {
    if (!this.#mark?.isConnected || this.#mark.dataset.term !== this.#id) this.#hide();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.key !== 'Escape' || !this.#mark) return;
    event.preventDefault(); // The summary stays open.
    this.#hide();
  }

  /** @param {EventTarget | null} target */
  #follow(target) {
    // The pointer may move onto the tip, as when the screen is magnified.
    if (target instanceof Node && this.#element.contains(target)) return;
    const mark = markAt(target);
    this.#hide();
    if (mark) this.#show(mark);
  }

  /** @param {HTMLElement} mark */
  #show(mark) {
    const tip = this.#element;
    const id = /** @type {keyof typeof words.glossary.terms} */ (mark.dataset.term);
    const { term, definition } = words.glossary.terms[id];
    this.#mark = mark;
    this.#id = id;
    mark.setAttribute('aria-describedby', tip.id);
    tip.replaceChildren(el('dfn', {}, term), `: ${definition}`);
    tip.hidden = false;
    const { left, width, top, bottom } = mark.getBoundingClientRect();
    const centered = left + (width - tip.offsetWidth) / 2;
    const fitsBelow = bottom + tip.offsetHeight < innerHeight && top < innerHeight / 2;
    tip.style.left = `${Math.max(MARGIN_PX, Math.min(centered, innerWidth - tip.offsetWidth - MARGIN_PX))}px`;
    tip.style.top = `${fitsBelow ? bottom : top - tip.offsetHeight}px`;
  }

  #hide() {
    if (!this.#mark) return;
    this.#mark.removeAttribute('aria-describedby');
    this.#mark = null;
    this.#element.hidden = true;
  }
}

/**
 * @param {EventTarget | null} target
 * @returns {HTMLElement | null}
 */
const markAt = (target) => (target instanceof Element ? target.closest('.term-mark') : null);
