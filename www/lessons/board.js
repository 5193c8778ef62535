/** Lays out what a step shows: the stage with its legend, views, and at the end the summary. */
import { el } from '../ui/dom.js';
import { html, nothing, render } from '../vendor/lit-html-3.3.3.js';
import { shownViews } from '../views/stage-views.js';
import { FigurePanel } from './figure-panel.js';
import { legend } from './legend.js';
import { ScrollCue } from './scroll-cue.js';
import { summary } from './summary.js';
import { ViewPanel } from './view-panel.js';

/** @import { Track } from './track.js' */
/** @import { PanelSpec } from './types.js' */

const root = document.documentElement;

export class Board {
  #app;
  #lessons;
  #host = el('div', { className: 'lesson-board', hidden: true });
  #cue = new ScrollCue(this.#host);
  /** The step and the parts that were last laid out. */
  #layout = '';
  /** @type {Track | null} */
  #track = null;
  /** @type {Track['variation'] | undefined} */
  #variation;
  /**
   * Figures are keyed by their specs, so that they stay mounted from step to step. All views share one panel.
   * @type {Map<string, FigurePanel | ViewPanel>}
   */
  #panels = new Map();

  /**
   * @param {import('../app.js').App} app
   * @param {import('./lessons.js').Lessons} lessons
   */
  constructor(app, lessons) {
    this.#app = app;
    this.#lessons = lessons;
    app.region('over').after(this.#host, this.#cue.element);
  }

  update() {
    // Views that the visitor opens, such as the answer to “Why?”, take the board's place.
    const track = this.#lessons.track?.strayed === false && !shownViews() ? this.#lessons.track : null;
    if (track !== this.#track) this.#clear();
    // Figures read the lesson's results when they are mounted.
    if (track?.variation !== this.#variation) this.#unmountFigures();
    this.#variation = track?.variation;
    this.#track = track;
    this.#host.classList.toggle('moving', Boolean(track?.moving));
    if (!track || track.moving || track.isVarying) return; // Between steps, the run on screen belongs to neither.
    const { shows } = track;
    const hasStage = shows.includes('stage');
    const specs = shows.filter((spec) => spec !== 'stage');
    this.#mount(specs, track);
    root.dataset.board = specs.length === 0 ? 'stage' : hasStage ? 'both' : 'panels';
    root.dataset.narrow = track.phone;
    const hasSummary = track.over && this.#lessons.showsSummary;
    this.#host.hidden = false;
    render(
      html`${hasStage ? legend(this.#app, track) : nothing}<div class="lesson-panels">${[...this.#panels.values()].map(({ element }) => element)}</div>
        ${hasSummary ? summary(track) : nothing}`,
      this.#host,
    );
    for (const panel of this.#panels.values()) panel.update();
    const layout = [track.place, hasSummary, ...this.#panels.keys()].join();
    if (layout !== this.#layout) this.#cue.reset();
    this.#layout = layout;
  }

  /** Call it in every frame, so that a second run does not lag behind the one on the stage. */
  keepTime() {
    for (const panel of this.#panels.values()) if (panel instanceof ViewPanel) panel.keepTime();
  }

  #unmountFigures() {
    for (const [key, panel] of this.#panels) {
      if (panel instanceof FigurePanel && this.#panels.delete(key)) panel.dispose();
    }
  }

  #clear() {
    for (const panel of this.#panels.values()) panel.dispose();
    this.#panels.clear();
    this.#layout = '';
    this.#host.hidden = true;
    render(nothing, this.#host);
    root.removeAttribute('data-board');
    root.removeAttribute('data-narrow');
  }

  /**
   * @param {PanelSpec[]} specs
   * @param {Track} track
   */
  #mount(specs, track) {
    const context = { track, app: this.#app, lessons: this.#lessons };
    const before = this.#panels;
    this.#panels = new Map();
    for (const [key, spec] of new Map(specs.map((spec) => [keyOf(spec), spec]))) {
      const panel = before.get(key) ?? ('kind' in spec ? new ViewPanel(context) : new FigurePanel(spec, context));
      const total = specs.filter((one) => keyOf(one) === key).reduce((sum, { weight = 1 }) => sum + weight, 0);
      panel.element.style.flexGrow = String(total);
      this.#panels.set(key, panel);
    }
    for (const [key, panel] of before) if (!this.#panels.has(key)) panel.dispose();
  }
}

/** @param {PanelSpec} spec */
const keyOf = (spec) => ('kind' in spec ? 'views' : JSON.stringify(spec));
