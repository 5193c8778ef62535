/** Offers every view of the run for export, whether or not the workbench has been opened. */
import { VIEW_KINDS } from '../../views/kinds.js';
import { runFigure, viewPanel } from '../../views/slides/panels.js';
import { translated } from '../../words/words.js';

/** @import { ViewSpec } from '../../views/types.js' */

/**
 * @param {import('../../app.js').App} app
 * @param {import('./view-options.js').ViewOptions} options
 * @param {import('./spread.js').SpreadView} spread
 */
export async function figuresOf(app, options, spread) {
  const catalog = await app.client.ask('reports');
  const figure = (/** @type {string} */ name, /** @type {string} */ label, /** @type {ViewSpec} */ spec) =>
    runFigure({ name, label, panels: [viewPanel(spec, spec.kind === 'spread' ? spread : undefined)] });
  return Object.entries(VIEW_KINDS).flatMap(([kind, { tab }]) => {
    if (!tab || tab.exportsOnlyWhenShown) return [];
    const menu = tab.options.find((option) => option === 'gauge' || option === 'graph');
    if (!menu) return figure(kind, tab.label(), options.spec(kind));
    return catalog[`${menu}s`].map(({ name, title }) =>
      figure(name, `${tab.label()}: ${translated(title)}`, options.spec(kind, { [menu]: name })),
    );
  });
}
