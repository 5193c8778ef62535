/** The Glossary dialog: every standard term, in alphabetical order. */
import { Dialog } from '../../ui/dialog.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @type {import('../../app.js').Part} */
export default () => {
  const dialog = new Dialog('glossary');

  function open() {
    const { title, terms } = words.glossary;
    const entries = Object.values(terms).sort((a, b) => a.term.localeCompare(b.term, words.locale));
    const rows = entries.map(({ term, definition }) => html`<div><dt>${term}</dt><dd>${definition}</dd></div>`);
    dialog.render({ title, body: html`<dl class="definitions">${rows}</dl>` });
    dialog.open();
  }

  return { actions: { glossary: { needs: 'nothing', place: 'more', act: open } } };
};
