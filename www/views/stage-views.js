/** Puts views in the place of the cluster stage, or beside it. Parts share this place: the last to open is shown. */
import { byId, el } from '../ui/dom.js';
import { OnDemand } from '../ui/on-demand.js';

/** @import { Canvas, Composition, Source } from './types.js' */

export class StageViews {
  /**
   * By owner, in the order they were opened.
   * @type {Map<string, Composition>}
   */
  #compositions = new Map();
  #host;
  #notice;
  #refresh;

  /**
   * @param {Source & Pick<Canvas, 'press'>} source
   * @param {import('../ui/notice.js').Notice} notice Says so if the views' code cannot be loaded.
   * @param {() => void} refresh Repaints the page once that code has loaded.
   * @param {(node: number) => void} onNodeClick
   */
  constructor(source, notice, refresh, onNodeClick) {
    this.#notice = notice;
    this.#refresh = refresh;
    this.#host = new OnDemand(
      () => import('./host.js'),
      ({ ViewHost }) => new ViewHost(addElement(onNodeClick), source),
    );
  }

  /** The views that are in the stage's place now, if any. */
  get shown() {
    return [...this.#compositions.values()].at(-1);
  }

  /**
   * Opens or updates the views of `owner`. null closes them, which uncovers those of the previous owner.
   * @param {string} owner
   * @param {Composition | null} composition
   */
  show(owner, composition) {
    if (composition) this.#compositions.set(owner, composition);
    else if (!this.#compositions.delete(owner)) return;
    if (this.#host.value) this.#present();
    else this.#host.loadInBackground(this.#notice, this.#refresh).then(() => this.#present());
  }

  #present() {
    const host = this.#host.value;
    if (!host) return;
    const { views = [], stage = 0, tab, ...options } = this.shown ?? {};
    const { dataset, style } = document.documentElement;
    const mode = stage > 0 ? 'beside' : 'alone';
    if (views.length === 0) delete dataset.views;
    else if (dataset.views !== mode) dataset.views = mode;
    style.setProperty('--stage-share', String(stage));
    byId('views').role = tab ? 'tabpanel' : null;
    byId('views').setAttribute('aria-labelledby', tab ?? 'sentence');
    host.show(views, options);
  }
}

/** @param {(node: number) => void} onNodeClick */
function addElement(onNodeClick) {
  const element = el('section', { id: 'views' });
  byId('stage').after(element);
  element.addEventListener('click', ({ target }) => {
    const node = /** @type {Element} */ (target).closest('[data-node][data-truth]')?.getAttribute('data-node');
    if (node) onNodeClick(Number(node));
  });
  return element;
}
