/** The menu of challenges, in the editor and in Grade a class. */
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { Challenge } from '../../engine/types.js' */

/**
 * @param {Challenge[]} all
 * @param {Challenge} chosen
 * @param {(challenge: Challenge) => unknown} choose
 * @param {string} [id] For a visible label.
 */
export function challengeMenu(all, chosen, choose, id) {
  const onChange = (/** @type {{ target: HTMLSelectElement }} */ { target }) => choose(all[target.selectedIndex]);
  const options = all.map(({ name, label }) => html`<option .selected=${name === chosen.name}>${label}</option>`);
  return html`<select id=${id ?? nothing} aria-label=${words.program.challenge} @change=${onChange}>${options}</select>`;
}
