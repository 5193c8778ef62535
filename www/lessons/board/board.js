/** Lays out what a step shows: the stage with its legend, views, and at the end the summary. */
import { el } from '../../ui/dom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { ViewHost } from '../../views/host.js';
import { legend } from './legend.js';
import { ScrollCue } from './scroll-cue.js';
import { summary } from './summary.js';
import { kindsOf, resolveSpec } from './view-specs.js';

/** @import { Track } from '../track.js' */

const root = document.documentElement;

/**
 * The summary leaves room for the stage or the panels, but not for both.
 * @param {Track} track
 * @returns {import('../types.js').Shown[]}
 */
function mainPicture({ shows, phone }) {
  const panels = shows.filter((spec) => spec !== 'stage');
  const prefersStage = shows.includes('stage') && phone === 'stage';
  return prefersStage || panels.length === 0 ? ['stage'] : panels;
}

export class Board {
  #app;
  #lessons;
  #host = el('div', { className: 'lesson-board', hidden: true });
  #cue = new ScrollCue(this.#host);
  /** The step and the parts that were last laid out. */
  #layout = '';
  /** @type {Track | null} */
  #track = null;
  #panel = el('div');
  #views;
  /** The most that this step's legend has needed. It never shrinks within a step, which would move the nodes. */
  #legendHeight = 0;
  #legendResizes = new ResizeObserver(([{ target }]) => {
    this.#legendHeight = Math.max(this.#legendHeight, target.clientHeight);
    root.style.setProperty('--legend-height', `${this.#legendHeight}px`);
  });

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../lessons.js').Lessons} lessons
   */
  constructor(app, lessons) {
    this.#app = app;
    this.#lessons = lessons;
    this.#views = new ViewHost(this.#panel, app);
    this.#views.minReloadMs = 0; // A view must keep up with the stage beside it.
    app.region('over').after(this.#host, this.#cue.element);
  }

  update() {
    // Views that the visitor opens, such as the answer to “Why?”, take the board's place.
    const track = this.#lessons.track?.strayed === false && !this.#app.stageViews.shown ? this.#lessons.track : null;
    if (track !== this.#track) this.#clear();
    this.#track = track;
    this.#host.classList.toggle('moving', Boolean(track?.moving));
    if (!track || track.moving || track.isVarying) return; // Between steps, the run on screen belongs to neither.
    const hasSummary = track.over && this.#lessons.showsSummary;
    const shows = hasSummary ? mainPicture(track) : track.shows;
    const hasStage = shows.includes('stage');
    const specs = shows.filter((spec) => spec !== 'stage');
    root.dataset.board = specs.length === 0 ? 'stage' : hasStage ? 'both' : 'panels';
    root.dataset.narrow = track.phone;
    root.toggleAttribute('data-summary', hasSummary);
    this.#host.hidden = false;
    const panels = specs.length > 0 ? html`<div class="lesson-panels">${this.#panel}</div>` : nothing;
    const key = hasStage ? legend(this.#app, Boolean(track.view.rounds)) : nothing;
    render(html`${key}${panels}${hasSummary ? summary(this.#lessons, track) : nothing}`, this.#host);
    const termsOf = (/** @type {string} */ kind) => (kind === 'text' ? this.#lessons.termsToMark('slide') : undefined);
    const resolved = specs.map((spec) => ({ ...resolveSpec(spec, track), terms: termsOf(spec.kind) }));
    this.#views.show(resolved, { kinds: kindsOf(track.lesson) });
    const layout = [track.place, hasSummary, hasStage, innerWidth].join();
    if (layout === this.#layout) return;
    this.#layout = layout;
    this.#cue.reset();
    this.#watchLegend();
  }

  #watchLegend() {
    this.#legendHeight = 0;
    this.#legendResizes.disconnect();
    const list = this.#host.querySelector('.lesson-legend');
    if (list) this.#legendResizes.observe(list);
  }

  #clear() {
    this.#views.show([]);
    this.#layout = '';
    this.#host.hidden = true;
    render(nothing, this.#host);
    root.removeAttribute('data-board');
    root.removeAttribute('data-narrow');
    root.removeAttribute('data-summary');
  }
}
