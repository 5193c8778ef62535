/** Marks terms in a lesson's text. term-tip.js shows their definitions. */
import { el } from '../../ui/dom.js';
import { html, render } from '../../vendor/lit-html-3.3.3.js';
import { splitAtTerms } from './terms.js';

/** @typedef {ReturnType<typeof splitAtTerms>} Parts */

/**
 * A mark is no `<button>`, which could not break across lines.
 * @param {Parts} parts
 */
const template = (parts) =>
  parts.map(({ text, id }) => (id ? html`<span class="term-mark" tabindex="0" data-term=${id}>${text}</span>` : text));

/** @param {Parts} parts */
function spanOf(parts) {
  const span = el('span');
  render(template(parts), span);
  return span;
}

/**
 * Returns a template of the text in which the first use of each term is marked.
 * @param {string} text
 * @param {string[]} ids
 */
export const marked = (text, ids) => template(splitAtTerms(text, new Set(ids)));

/**
 * Marks the terms in an element that holds only text. Marks that are right already stay, and keep the focus.
 * @param {HTMLElement} element
 * @param {string[]} ids
 */
export function markElement(element, ids) {
  const parts = splitAtTerms(element.textContent, new Set(ids));
  const shown = [...element.querySelectorAll('.term-mark')].map((mark) => mark.getAttribute('data-term'));
  const wanted = parts.flatMap(({ id }) => id ?? []);
  if (shown.join() !== wanted.join()) element.replaceChildren(spanOf(parts));
}

/**
 * Marks the terms in the prose of a new slide.
 * @param {HTMLElement} slide
 * @param {string[]} ids
 */
export function markSlide(slide, ids) {
  const wanted = new Set(ids);
  const walker = document.createTreeWalker(slide, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode()) texts.push(/** @type {Text} */ (walker.currentNode));
  for (const text of texts) {
    if (text.parentElement?.closest('a, code, table, .images, [aria-hidden=true]')) continue;
    const parts = splitAtTerms(text.data, wanted);
    if (parts.length > 1) text.replaceWith(spanOf(parts));
  }
}
