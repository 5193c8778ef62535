/** The pieces of which panels are made. */
import { html } from '../vendor/lit-html-3.3.3.js';

/** Drawn in code, since a page from disk may load no pictures. Each fits a box of 24 by 24. */
const OUTLINES = Object.freeze({
  play: 'M6 3v18l15-9z',
  pause: 'M5 4h5v16H5zM14 4h5v16h-5z',
  step: 'M17 4h3v16h-3zM4 4l12 8L4 20z',
  back: 'M4 4h3v16H4zM20 4v16L8 12z',
  undo: 'M9 3v4h5a7 7 0 0 1 0 14H8v-3h6a4 4 0 0 0 0-8H9v4L2 8.5z',
  compare: 'M3 5h8v14H3zM13 5h8v14h-8',
});
/** @typedef {keyof typeof OUTLINES} Icon */

/** @param {Icon} name */
export const picture = (name) => html`<svg class="icon ${name === 'compare' ? '' : 'solid'}" viewBox="0 0 24 24" aria-hidden="true"><path d=${OUTLINES[name]}></path></svg>`;

/** Sign of a key, as it is printed on keyboards. @type {Record<string, string>} */
const SIGNS = Object.freeze({ ' ': 'Space', ArrowLeft: '←', ArrowRight: '→', 'Shift+ArrowLeft': 'Shift+←', 'Shift+ArrowRight': 'Shift+→',
  Escape: 'Esc', '-': '−' });
/** @param {string} key */
export const keySign = (key) => SIGNS[key] ?? (key.length === 1 ? key.toUpperCase() : key);

/**
 * A button's label that is as wide as the widest of `labels`, so that a change of label moves nothing.
 * @param {string} label
 * @param {readonly string[]} labels
 */
export const steadyLabel = (label, labels) => html`<span data-labels=${labels.join('\n')}>${label}</span>`;

/**
 * Keeps a clicked button from taking the focus, so that Space goes on meaning pause. `typing.js` leaves a field.
 * @param {MouseEvent} event
 */
export function keepFocus(event) {
  if (/** @type {HTMLElement} */ (event.target).closest('button')) event.preventDefault();
}
