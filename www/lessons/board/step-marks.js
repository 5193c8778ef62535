/** One mark for each step of the lesson, to jump to it. A long lesson has a list instead. */
import { html } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { Track } from '../track.js' */

const MAX_MARKS = 15;

/** @type {WeakMap<Track, { key: string, names: string[] }>} */
const cache = new WeakMap();

/**
 * Names each step by its first caption, which gives no result away.
 * @param {Track} track
 */
function namesOf(track) {
  const key = `${words.locale} ${track.isRehearsed}`;
  const cached = cache.get(track);
  if (cached?.key === key) return cached.names;
  const names = track.lesson.steps.map((_, place) => {
    const caption = track.said(place, true);
    return `${place + 1}. ${track.isRehearsed ? caption : caption.replace(/\{\w+\}/g, '…')}`;
  });
  cache.set(track, { key, names });
  return names;
}

/**
 * @param {Track} track
 * @param {(place: number) => void} goTo
 */
export function stepMarks(track, goTo) {
  const names = namesOf(track);
  const mark = (/** @type {string} */ name, /** @type {number} */ place) =>
    html`<button type="button" class=${place <= track.place ? 'reached' : ''} title=${name} aria-label=${name}
      aria-current=${place === track.place ? 'step' : 'false'} @click=${() => goTo(place)}></button>`;
  const option = (/** @type {string} */ name, /** @type {number} */ place) =>
    html`<option .selected=${place === track.place}>${name}</option>`;
  /** @param {Event} event */
  function onChange({ target }) {
    const list = /** @type {HTMLSelectElement} */ (target);
    // A list that was clicked would keep the remote's keys.
    if (list.dataset.clicked) list.blur();
    goTo(list.selectedIndex);
  }
  const noteInput = (/** @type {Event} */ { type, currentTarget }) => {
    /** @type {HTMLElement} */ (currentTarget).dataset.clicked = type === 'pointerdown' ? 'true' : '';
  };
  const list = () =>
    html`<select dir="auto" aria-label=${words.lesson.steps} @change=${onChange} @pointerdown=${noteInput}
      @keydown=${noteInput}>${names.map(option)}</select>`;
  const marks = names.length > MAX_MARKS ? list() : names.map(mark);
  return html`<nav class="lesson-marks" aria-label=${words.lesson.steps}>${marks}</nav>`;
}
