/** All settings with their help, in groups that fold. A group says how many of its values are changed. */
import { isLocked } from '../../session/allowed.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { capitalized } from '../../words/values.js';
import { words } from '../../words/words.js';
import { fieldOf } from './fields.js';

/** @import { Field } from './settings.js' */

export class SettingGroups {
  /**
   * The names of the groups that are unfolded.
   * @type {Set<string>}
   */
  #open = new Set();

  /**
   * @param {readonly Field[]} fields
   * @param {import('./fields.js').Change} change
   * @param {() => void} randomizeSeed
   */
  template(fields, change, randomizeSeed) {
    const random = html`<button type="button" class="button small" ?disabled=${isLocked('seed')}
      @click=${randomizeSeed}>${words.settings.dice}</button>`;
    const row = (/** @type {Field} */ field) => html`<div class=${field.isChanged ? 'changed' : nothing}>
      ${fieldOf(field, change)}${field.name === 'seed' ? random : nothing}
      ${field.meaning ? html`<p class="hint">${field.meaning}</p>` : nothing}
      ${field.help ? html`<p class="hint setting-help">${field.help}</p>` : nothing}</div>`;
    const groups = [...Map.groupBy(fields, ({ group }) => group)];
    // The style sheet shows the help while this is checked. Always on, it would bury the fields in so narrow a column.
    return html`<label class="check shows-help"><input type="checkbox">${words.settings.showHelp}</label>
      ${groups.map(([name, members]) => this.#group(name, members, row))}`;
  }

  /**
   * @param {string} name
   * @param {Field[]} fields
   * @param {(field: Field) => unknown} row
   */
  #group(name, fields, row) {
    // A refusal stands at its field, where it must be seen.
    const hasProblem = fields.some(({ problem }) => problem);
    if (hasProblem) this.#open.add(name);
    const changed = fields.filter(({ isChanged }) => isChanged).length;
    const onToggle = (/** @type {Event} */ { target }) => {
      const details = /** @type {HTMLDetailsElement} */ (target);
      if (hasProblem) details.open = true;
      if (details.open) this.#open.add(name);
      else this.#open.delete(name);
    };
    return html`<details class="setting-group" ?open=${this.#open.has(name)} @toggle=${onToggle}>
      <summary>${capitalized(name)}
        ${changed > 0 ? html`<span class="changed">${words.settings.changed(changed)}</span>` : nothing}</summary>
      ${fields.map(row)}</details>`;
  }
}
