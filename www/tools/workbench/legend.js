/** The legend of the stage, with the number of nodes that have each fill. */
import { legendOf } from '../../stage/legend.js';
import { swatch } from '../../stage/swatch.js';
import { html, render } from '../../vendor/lit-html-3.3.3.js';
import { count } from '../../words/words.js';

/**
 * @param {HTMLElement} host
 * @param {import('../../app.js').App} app
 */
export function renderLegend(host, app) {
  const sides = (app.beside ? [app, app.beside] : [app]).map(({ run: { shown: frame, clock }, stage }) => {
    const coloring = app.repertoire.coloringOf(frame, app.view, app.protocol.groups);
    return legendOf({
      coloring,
      frame,
      clock,
      drawn: stage.scene?.drawn ?? new Set(),
      arrows: stage.scene?.arrows,
      layout: stage.scene?.layout,
    });
  });
  const entries = new Map(sides.flat().map((entry) => [entry.label, entry]));
  const rows = [...entries.values()].map(({ label, shapes, nodes }) => {
    const counts = nodes ? sides.map((side) => side.find((entry) => entry.label === label)?.nodes ?? 0) : [];
    const cells = counts.map((number, i) => html`<b class=${i === 0 ? 'left' : 'right'}>${count(number)}</b>`);
    return html`<li><span>${swatch(shapes)}</span><span>${label}</span>${cells}</li>`;
  });
  render(html`<ul>${rows}</ul>`, host);
}
