/** Shows views side by side in an element and keeps them in step with their runs. An empty host does no work. */

import { Refusal } from '../engine/client.js';
import { el } from '../ui/dom.js';
import { frameLoop } from '../ui/frame-loop.js';
import { html, render } from '../vendor/lit-html-3.3.3.js';
import { translated, words } from '../words/words.js';
import { figure } from './figure.js';
import { VIEW_KINDS } from './kinds.js';
import { FONT } from './text.js';

/** @import { Canvas, HostOptions, Source, ViewKind, ViewSpec } from './types.js' */

const MIN_RELOAD_MS = 80;
/** After a load, a view waits this many times as long as the load took, which leaves the engine to the run. */
const RELOAD_BACKOFF = 4;
/** A drawing shrinks to no less than this share of its size, and its text to no less than this font size. */
const MIN_SHRINK = 0.75;
const MIN_FONT_PX = 16;

/** One view: its element, and the data that was last loaded for it. */
class Panel {
  element = el('div', { className: 'view' });
  /** @type {{ spec: ViewSpec, kind: ViewKind, source: Source, key: string } | null} */
  #wanted = null;
  /** @type {{ spec: ViewSpec, kind: ViewKind, source: Source, clock: number, data?: unknown, refusal?: string }?} */
  loaded = null;
  #version = -1;
  #drawnClock = -1;
  #scale = 1;
  /** What was last scrolled into sight, and in which size. */
  #revealed = '';

  constructor() {
    this.element.addEventListener('scroll', () => this.#pin());
  }

  #pin() {
    this.element.style.setProperty('--scrolled', `${this.element.scrollTop / this.#scale}px`);
  }

  /**
   * @param {ViewSpec} spec
   * @param {ViewKind} kind
   * @param {Source} source
   */
  show(spec, kind, source) {
    const key = JSON.stringify(spec);
    if (key === this.#wanted?.key && source.run === this.#wanted.source.run) return;
    this.#wanted = { spec, kind, source, key };
    this.element.classList.add('outdated');
    this.#version = -1;
    this.#revealed = '';
    this.element.style.removeProperty('--full-height');
    this.element.style.flexGrow = String(spec.weight ?? 1);
    this.element.ariaBusy = 'true';
    frameLoop.wake();
  }

  /** Whether the spec has changed since the last load began. */
  get isNew() {
    return this.#version === -1;
  }

  get isStale() {
    const run = this.#wanted?.source.run;
    return Boolean(run?.shown) && run?.version !== this.#version;
  }

  /**
   * Loads the data of the present moment. Returns a function that makes it the panel's own.
   * @param {boolean} playing
   */
  async load(playing) {
    const wanted = this.#wanted;
    if (!wanted || !this.isStale) return () => {};
    const { spec, kind, source } = wanted;
    const { version, generation, clock } = source.run;
    this.#version = version;
    if (!playing) this.element.ariaBusy = 'true';
    const result = await kind.load(source, spec).then(
      (data) => ({ data }),
      (error) => {
        if (!(error instanceof Refusal)) throw error;
        // It was asked of a run that has since been replaced or moved. The next frame asks again.
        return !source.run.playing && source.run.version !== version ? null : { refusal: error.message };
      },
    );
    return () => {
      // If the run was replaced, the data may not match this spec. The next frame loads it again.
      if (!result || source.run.generation !== generation) return;
      this.loaded = { ...wanted, ...result, clock };
      if (wanted === this.#wanted) this.element.ariaBusy = 'false';
    };
  }

  get needsFrame() {
    return Boolean(this.loaded?.kind.animated) && this.loaded?.source.run.clock !== this.#drawnClock;
  }

  /**
   * @param {Pick<Canvas, 'press' | 'peers'>} shared
   * @param {boolean} isLive Whether to draw at the run's clock, rather than at the moment that was loaded.
   */
  draw(shared, isLive) {
    const { element, loaded } = this;
    if (!loaded || element.clientWidth === 0 || element.clientHeight === 0) return;
    const { spec, kind, source, data, refusal } = loaded;
    this.#drawnClock = source.run.clock;
    element.dataset.view = spec.kind;
    const isOutdated = spec !== this.#wanted?.spec || source !== this.#wanted.source;
    element.classList.toggle('outdated', isOutdated);
    if (refusal !== undefined) {
      render(html`<p class="hint">${translated(refusal)}</p>`, element);
      return;
    }
    const clock = isLive ? source.run.clock : loaded.clock;
    const { canvas, drawing } = this.#fit({ ...shared, clock }, (sized) => kind.draw(data, spec, sized));
    const { width, height } = canvas;
    const scrolls = (drawing.height ?? 0) > height + 1;
    element.classList.toggle('scrolls', scrolls);
    if (scrolls) element.tabIndex = 0;
    else element.removeAttribute('tabindex');
    render(drawing.html ?? figure(drawing, canvas), element);
    this.#scale = element.clientWidth / width;
    // For a layout that would rather make room than let the view scroll. Given that room, the drawing must fit.
    const fullHeight = Math.ceil((drawing.height ?? 0) * this.#scale) + 4;
    if (scrolls && !isOutdated) element.style.setProperty('--full-height', `${fullHeight}px`);
    const revealed = `${drawing.reveal} ${width} ${height}`;
    if (revealed === this.#revealed) return;
    this.#revealed = revealed;
    if (drawing.reveal !== undefined) element.scrollTop = (drawing.reveal - height) * this.#scale;
    this.#pin();
  }

  /**
   * Draws at the element's font size, or smaller if the drawing would rather shrink than scroll.
   * @param {Omit<Canvas, 'width' | 'height' | 'scale'>} base
   * @param {(canvas: Canvas) => ReturnType<ViewKind['draw']>} draw
   */
  #fit(base, draw) {
    const { element } = this;
    const drawAt = (/** @type {number} */ font) => {
      const scale = font / FONT;
      const [width, height] = [element.clientWidth, element.clientHeight - 2].map((side) => Math.floor(side / scale));
      const canvas = { ...base, width, height, scale };
      return { canvas, drawing: draw(canvas) };
    };
    const style = getComputedStyle(element);
    const font = Number.parseFloat(style.fontSize);
    const full = drawAt(font);
    const share = full.canvas.height / (full.drawing.height ?? 0);
    if (!full.drawing.shrinks || share >= 1) return full;
    // Larger text must not hide what fits at the usual size.
    const minShare = MIN_SHRINK / Math.max(1, Number(style.getPropertyValue('--text-scale')));
    return drawAt(Math.max(MIN_FONT_PX, font * Math.max(minShare, share)));
  }
}

export class ViewHost {
  #element;
  #source;
  /** @type {Panel[]} */
  #panels = [];
  #resizes = new ResizeObserver(() => this.#invalidate());
  #onFrame = () => this.#frame();
  #isListening = false;
  #dirty = false;
  #loading = false;
  #nextLoadMs = 0;
  /** The least wall time between two loads while the run plays, in milliseconds. */
  minReloadMs = MIN_RELOAD_MS;
  #visible = true;
  /** The language and text size of the last drawing. */
  #appearance = '';

  /**
   * @param {HTMLElement} element An empty element whose size does not depend on its content.
   * @param {Source & Pick<Canvas, 'press'>} source Usually the app.
   */
  constructor(element, source) {
    this.#element = element;
    this.#source = source;
    element.classList.add('views');
  }

  /**
   * Replaces the views; an empty list closes the host. Calling it again with equal specs is cheap.
   * @param {ViewSpec[]} specs
   * @param {HostOptions} [options]
   */
  show(specs, { sources = {}, kinds = {} } = {}) {
    for (const { element } of this.#panels.splice(specs.length)) {
      this.#resizes.unobserve(element);
      element.remove();
    }
    specs.forEach((spec, index) => {
      const kind = kinds[spec.kind] ?? VIEW_KINDS[spec.kind];
      const source = spec.source ? sources[spec.source] : this.#source;
      if (!kind) throw new Error(`Unknown kind of view: ${spec.kind}`);
      if (!source) throw new Error(`Unknown source of a view: ${spec.source}`);
      (this.#panels[index] ?? this.#addPanel()).show(spec, kind, source);
    });
    if (specs.length === 0) frameLoop.remove(this.#onFrame);
    else if (!this.#isListening) frameLoop.add(this.#onFrame);
    this.#isListening = specs.length > 0;
  }

  #addPanel() {
    const panel = new Panel();
    this.#panels.push(panel);
    this.#element.append(panel.element);
    this.#resizes.observe(panel.element);
    return panel;
  }

  #invalidate() {
    this.#visible = this.#element.clientWidth > 0;
    this.#dirty = true;
    frameLoop.wake();
  }

  /** Loads all views at one moment, and shows them together. A run that has stopped gets its picture without delay. */
  async #reload() {
    const { playing } = this.#source.run;
    const started = performance.now();
    const isDue = !playing || started >= this.#nextLoadMs || this.#panels.some(({ isNew }) => isNew);
    if (this.#loading || !isDue || !this.#panels.some(({ isStale }) => isStale)) return;
    this.#loading = true;
    try {
      for (const commit of await Promise.all(this.#panels.map((panel) => panel.load(playing)))) commit();
    } finally {
      this.#loading = false;
    }
    this.#nextLoadMs = performance.now() + Math.max(this.minReloadMs, RELOAD_BACKOFF * (performance.now() - started));
    // Waiting for the next frame would leave the views one frame behind the stage.
    this.#draw(true);
    frameLoop.wake();
  }

  #frame() {
    if (!this.#visible) return;
    const appearance = `${words.locale} ${document.documentElement.style.cssText}`;
    const dirty = this.#dirty || appearance !== this.#appearance;
    this.#dirty = false;
    this.#appearance = appearance;
    this.#reload();
    this.#draw(dirty);
  }

  /** @param {boolean} dirty Whether to draw every view, rather than the animated ones. */
  #draw(dirty) {
    // An animated view would run ahead of one that changes only with its data.
    const isLive = !this.#source.run.playing || this.#panels.every(({ loaded }) => loaded?.kind.animated);
    for (const panel of this.#panels) {
      if (!dirty && !(isLive && panel.needsFrame)) continue;
      const peers = this.#panels.flatMap(({ loaded }) =>
        loaded?.data && loaded.kind === panel.loaded?.kind ? [loaded.data] : [],
      );
      panel.draw({ peers, press: this.#source.press?.bind(this.#source) }, isLive);
    }
  }
}
