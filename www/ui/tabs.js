/** A row of tabs, after the ARIA Authoring Practices: one stop for Tab, and the arrow keys select. */
import { html, nothing } from '../vendor/lit-html-3.3.3.js';

/**
 * @typedef {object} TabList
 * @property {string} id Prefix of the tabs' element ids.
 * @property {string} label Name of the row, for screen readers.
 * @property {Record<string, unknown>} labels Each tab's label, by its name.
 * @property {string} selected
 * @property {string} panel Id of the element that shows the selected tab.
 * @property {(name: string) => void} select Must draw the tabs again.
 */

/**
 * Returns a tab's element id, for its panel's `aria-labelledby`.
 * @param {string} id
 * @param {string} name
 */
export const tabId = (id, name) => `${id}-tab-${name}`;

/** @param {TabList} list */
export function tabList({ id, label, labels, selected, panel, select }) {
  const names = Object.keys(labels);
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    const index = names.indexOf(selected);
    const target = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key];
    if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const name = names[(target + names.length) % names.length];
    select(name);
    document.getElementById(tabId(id, name))?.focus();
  };
  const tab = (/** @type {string} */ name) => {
    const isSelected = name === selected;
    return html`<button type="button" role="tab" id=${tabId(id, name)} aria-selected=${isSelected}
      aria-controls=${isSelected ? panel : nothing} tabindex=${isSelected ? 0 : -1}
      @click=${() => select(name)}>${labels[name]}</button>`;
  };
  return html`<div class="tabs" role="tablist" aria-label=${label} @keydown=${onKey}>${names.map(tab)}</div>`;
}
