/** Shows a caption in the line above the stage, at a size that fits. */
import { byId, el } from '../ui/dom.js';
import { wantsStillness } from '../ui/look.js';
import { FADE_IN_MS } from './passages.js';

/** The classes that make the text smaller. */
const SIZES = ['long', 'longer'];
const SENTENCE_END = /[.?!][”“»]? (?=[\p{Lu}¿¡])/gu;

/**
 * Returns where a caption of two lines can break between its sentences, or 0.
 * @param {string} text
 * @param {HTMLElement} probe
 */
function sentenceBreak(text, probe) {
  const heightOf = (/** @type {string} */ part) => {
    const span = el('span', { textContent: part });
    probe.replaceChildren(span);
    return span.offsetHeight;
  };
  const lineHeight = heightOf('x');
  const wraps = (/** @type {string} */ part) => heightOf(part) > 1.5 * lineHeight;
  if (!wraps(text)) return 0;
  const imbalance = (/** @type {number} */ offset) => Math.abs(offset - text.length / 2);
  const offsets = [...text.matchAll(SENTENCE_END)].map((match) => match.index + match[0].length);
  offsets.sort((a, b) => imbalance(a) - imbalance(b));
  return offsets.find((offset) => !wraps(text.slice(0, offset)) && !wraps(text.slice(offset))) ?? 0;
}

export class CaptionLine {
  host = byId('sentence');
  /** What was fitted into which window. */
  #fitted = '';
  #break = el('br');
  #breakOffset = 0;

  get text() {
    return this.host.textContent ?? '';
  }

  /**
   * @param {string} text
   * @param {boolean} fadesIn
   */
  show(text, fadesIn) {
    this.host.replaceChildren(el('span', { textContent: text }));
    if (fadesIn && !wantsStillness()) this.host.animate([{ opacity: 0 }, { opacity: 1 }], { duration: FADE_IN_MS });
  }

  /** Makes the next `fit` measure again. */
  restyle() {
    this.#fitted = '';
  }

  /**
   * The line keeps its height, so longer text is set smaller.
   * @param {boolean} isSmall Whether even a short caption takes the smaller size.
   * @param {() => string[]} group Returns captions that share one size.
   */
  fit(isSmall, group) {
    const key = `${innerWidth} ${innerHeight} ${this.text.replace(/\d/g, '0')}`;
    if (key !== this.#fitted) this.#measure(isSmall, group());
    this.#fitted = key;
    if (this.#breakOffset > 0 && !this.#break.isConnected) this.#insertBreak();
  }

  /**
   * @param {boolean} isSmall
   * @param {string[]} group
   */
  #measure(isSmall, group) {
    const { host, text } = this;
    this.#break.remove();
    // Trying texts in the line itself would take the focus from its marked terms.
    const probe = /** @type {HTMLElement} */ (host.cloneNode());
    probe.removeAttribute('id');
    probe.style.cssText = `position: absolute; visibility: hidden; box-sizing: border-box; width: ${host.offsetWidth}px`;
    host.after(probe);
    probe.classList.remove(...SIZES);
    if (isSmall) probe.classList.add(SIZES[0]);
    for (const tried of group.includes(text) ? group : [text]) {
      probe.textContent = tried;
      for (const size of SIZES) if (probe.scrollHeight > probe.clientHeight + 1) probe.classList.add(size);
    }
    host.className = probe.className;
    this.#breakOffset = sentenceBreak(text, probe);
    probe.remove();
  }

  /** A lesson's marked terms divide the caption into several text nodes. */
  #insertBreak() {
    const walker = document.createTreeWalker(this.host, NodeFilter.SHOW_TEXT);
    let offset = this.#breakOffset;
    while (walker.nextNode()) {
      const node = /** @type {Text} */ (walker.currentNode);
      if (offset <= node.length) {
        node.splitText(offset).before(this.#break);
        return;
      }
      offset -= node.length;
    }
  }
}
