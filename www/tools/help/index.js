/** The Help dialog: gestures and tools, keys, URL parameters, and how the simulation works. */

import { named } from '../../actions/buttons.js';
import { Dialog } from '../../ui/dialog.js';
import { HIDEABLE } from '../../ui/look.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { AVAILABLE_LANGUAGES, words } from '../../words/words.js';
import { basics } from './basics.js';
import { keyGroups } from './keys.js';

/** @param {unknown[][]} rows A term and its explanation each. */
const definitions = (rows) =>
  html`<dl class="definitions">${rows.map(([term, text]) => html`<div><dt>${term}</dt><dd>${text}</dd></div>`)}</dl>`;

function parameters() {
  const text = words.help.parameters;
  const rows = [
    ['?protocol=swim&nodes=50', text.run],
    ['?lesson=four-nodes', text.lesson],
    ['?present', text.present],
    ['?embed', text.embed],
    ['?only=inject,kill', text.only],
    ['?lock=fanout,loss', text.lock],
    ['?hide=deck,timeline', text.hide(HIDEABLE.join(', '))],
    ['?theme=dark', text.theme],
    ['?text=1.5', text.text],
    ['?lang=de', text.lang(Object.keys(AVAILABLE_LANGUAGES).join(', '))],
  ].map(([example, effect]) => [html`<code>${example}</code>`, effect]);
  return html`<p>${words.help.parametersAbout}</p>${definitions(rows)}`;
}

function model() {
  const text = words.help;
  return definitions([
    [text.reading, text.question],
    [text.zooming, text.zoom],
    [text.rewinding, text.timeline],
    [text.simplified, text.ofTruth],
  ]);
}

/** @type {import('../../app.js').Part} */
export default (app) => {
  const dialog = new Dialog('help', { size: 'wide' });
  /** @type {Record<string, () => unknown>} */
  const panels = { basics: () => basics(app, dialog), keys: () => keyGroups(app), address: parameters, model };

  /** @param {string} selected */
  function show(selected) {
    const tabs = { labels: words.help.tabs, selected, select: show };
    dialog.render({ title: named(app, 'help')[0], tabs, body: panels[selected]() });
    dialog.open();
  }

  return { actions: { help: { keys: ['?'], needs: 'nothing', place: 'more', act: () => show('basics') } } };
};
