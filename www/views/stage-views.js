/** Puts views in the place of the cluster stage, or beside it. Parts share this place: the last to open is shown. */
import { byId, el } from '../ui/dom.js';
import { OnDemand } from '../ui/on-demand.js';

/** @import { Composition } from './types.js' */

/**
 * By owner, in the order they were opened.
 * @type {Map<string, Composition>}
 */
const compositions = new Map();
/** @type {OnDemand<typeof import('./host.js'), import('./host.js').ViewHost> | undefined} */
let host;

/**
 * Opens or updates the views of `owner`. null closes them, which uncovers those of the previous owner.
 * @param {import('../app.js').App} app
 * @param {string} owner
 * @param {Composition | null} composition
 */
export function showViews(app, owner, composition) {
  if (composition) compositions.set(owner, composition);
  else if (!compositions.delete(owner)) return;
  host ??= new OnDemand(
    () => import('./host.js'),
    ({ ViewHost }) => new ViewHost(addElement(app), app),
  );
  if (host.value) present(host.value);
  else host.loadInBackground(app).then(() => host?.value && present(host.value));
}

/** @param {import('../app.js').App} app */
function addElement(app) {
  const element = el('section', { id: 'views' });
  byId('stage').after(element);
  // A click on a node does what it does on the stage.
  element.addEventListener('click', ({ target }) => {
    const node = /** @type {Element} */ (target).closest('[data-node][data-truth]')?.getAttribute('data-node');
    if (node && !app.beside) app.press('strike', Number(node));
  });
  return element;
}

/** @param {import('./host.js').ViewHost} viewHost */
function present(viewHost) {
  const { views = [], stage = 0, tab, ...options } = shownViews() ?? {};
  const { dataset, style } = document.documentElement;
  const mode = stage > 0 ? 'beside' : 'alone';
  if (views.length === 0) delete dataset.views;
  else if (dataset.views !== mode) dataset.views = mode;
  style.setProperty('--stage-share', String(stage));
  byId('views').role = tab ? 'tabpanel' : null;
  byId('views').setAttribute('aria-labelledby', tab ?? 'sentence');
  viewHost.show(views, options);
}

/** Returns the views that are in the stage's place now, if any. */
export const shownViews = () => [...compositions.values()].at(-1);
