/**
 * Thousands of nodes after the news has reached them all: sorted by who heard first, with the moment in the hand. The stage draws the disc;
 * beside it stand the curve of that run and its time.
 */
import { el } from '../../ui/dom.js';
import { NODE, heardLast } from '../../engine/frame.js';
import { frameLoop } from '../../ui/frame-loop.js';
import { button } from '../../actions/buttons.js';
import { keepFocus, picture } from '../../ui/ui.js';
import { html, nothing, render, svg } from '../../vendor/lit-html-3.3.3.js';
import { count, decimal, words } from '../../words/words.js';
import { placeDisc } from './disc.js';
import { Dots } from './dots.js';
import { drawSectors } from './sectors.js';

/** @import { Frame } from '../../engine/types.js' */

/** Fewer nodes are watched one by one. */
const MANY = 121;
const SECOND_US = 1e6;
const SORTED = 'heard';
/** The curve, in units of the design, and how many points it has. */
const CURVE = Object.freeze({ width: 460, height: 380, points: 90 });

/** Everybody who lives has heard. @param {Frame} frame */
const isDone = ({ nodes, updates, knows, up }) => nodes >= MANY && updates > 0 && knows === up && up > 0;

/**
 * In Compare, the button would cover the right run's stopwatch.
 * @param {import('../../app.js').App} app
 */
const offersSort = ({ run, session }) => isDone(run.shown) && !session.modes.has('compare');

/** When the nodes heard, in order of time. @param {Frame} frame */
function hearingsOf({ state, heard_at: at }) {
  return at.filter((_, i) => (state[i] & NODE.KNOWS) !== 0).sort();
}

/** How many of these are not after a moment. @param {Float64Array} times @param {number} moment */
function countUpTo(times, moment) {
  let [low, high] = [0, times.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times[middle] <= moment) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @type {import('../../app.js').Part} */
export default (app) => {
  const { view, run } = app;
  const host = el('section', { className: 'sorted', 'aria-label': words.sorted.name, onmousedown: keepFocus });
  app.region('over').append(host);
  const isSorted = () => view.arrange === SORTED;
  /** Of the run as it was sorted. */
  let times = new Float64Array();
  let playing = false;
  const first = () => times[0] ?? 0;
  const last = () => times[times.length - 1] ?? 0;

  function sort() {
    app.session.pause();
    playing = false;
    times = hearingsOf(run.shown);
    Object.assign(view, { arrange: SORTED, at: last(), followed: heardLast(run.shown), color: 'knows', eyes: 0 });
    view.select(0);
  }

  function leave(arrange = 'usual') {
    playing = false;
    Object.assign(view, { arrange, at: null, followed: 0 });
  }

  /** @param {Event} event */
  const seek = ({ target }) => {
    [playing, view.at] = [false, first() + Number(/** @type {HTMLInputElement} */ (target).value)];
  };

  function paintPanel() {
    const at = view.at ?? last();
    const [heard, before] = [at, at - run.shown.interval].map((moment) => countUpTo(times, moment));
    const toggle = () => ((playing = !playing), at >= last() && (view.at = first()));
    render(html`${told(run.shown, heard, (at - first()) / SECOND_US, app.stage.scene?.kin?.way ?? [])}
      ${curveOf(times, at, run.shown.interval, run.shown.nodes)}
      <input type="range" min="0" max=${last() - first()} step="10000" aria-label=${words.sorted.moment} .value=${String(at - first())} @input=${seek}>
      ${legendOf(run.shown.nodes - heard, heard - before, before)}
      <div class="doing">
        <button type="button" class="button" @click=${toggle}>${picture(playing ? 'pause' : 'play')}${words.actions[playing ? 'pause' : 'play'][0]}</button>
        ${button(app, 'sort', { text: words.sorted.back })}
      </div>`, host);
  }

  return {
    stage: { dots: (context) => new Dots(context), arrangements: [{ name: SORTED, moves: true, place: placeDisc }], above: [drawSectors] },
    actions: {
      sort: { needs: 'picture', can: ({ run: { shown } }) => isSorted() || isDone(shown), act: () => (isSorted() ? leave() : sort()) },
    },
    restyle: () => host.setAttribute('aria-label', words.sorted.name),
    opened: () => isSorted() && leave(),
    frame(elapsed) {
      if (!isSorted() || !playing) return;
      view.at = Math.min(last(), (view.at ?? first()) + elapsed * 1000 * run.speed);
      playing = view.at < last();
      frameLoop.wake();
    },
    paint() {
      if (isSorted() && view.at === null) sort(); // it was chosen among the arrangements
      if (!isSorted() && view.at !== null) leave(view.arrange); // another arrangement was chosen
      if (isSorted() && run.playing) leave();
      const alone = !app.session.modes.has('workbench', 'what-if');
      const open = isSorted() && alone;
      app.session.modes.set('sorted', open);
      host.classList.toggle('open', open);
      if (open) paintPanel();
      else render(alone && offersSort(app) ? button(app, 'sort', { look: 'primary' }) : nothing, host);
    },
    sentence: () => (isSorted() ? words.sorted.sentence : ''),
  };
};

/** How many had heard by then, and how the news came to the followed one. @param {import('../../engine/types.js').Frame} frame @param {number} heard @param {number} seconds @param {number[]} way */
function told(frame, heard, seconds, way) {
  return html`<p class="big">${count(heard)}</p>
    <p class="of">${words.sorted.after(frame.nodes, frame.watched_says, decimal(seconds, 1))}</p>
    <p class="way">${way.length > 1 ? words.sorted.through(way[way.length - 1], way.length - 2) : nothing}</p>`;
}

/** @param {number} notYet @param {number} lately @param {number} before */
const legendOf = (notYet, lately, before) => html`<ul>${[[notYet, 'speck', words.sorted.notYet], [lately, 'glow', words.sorted.lately], [before, 'knows', words.sorted.before]].map(([number, color, label]) =>
  html`<li style=${`--of:var(--${color})`}><b>${count(Number(number))}</b> ${label}</li>`)}</ul>`;

/** The share that has heard, over time: what is past in color, what comes pale. @param {Float64Array} times @param {number} at @param {number} round @param {number} nodes */
function curveOf(times, at, round, nodes) {
  const { width, height, points } = CURVE;
  const start = times[0] ?? 0;
  const span = Math.max(1, (times[times.length - 1] ?? 1) - start);
  const line = (/** @type {number} */ from, /** @type {number} */ to) => Array.from({ length: points + 1 }, (_, i) => from + ((to - from) * i) / points)
    .map((moment) => `${(((moment - start) / span) * width).toFixed(1)},${(height * (1 - countUpTo(times, moment) / nodes)).toFixed(1)}`).join(' ');
  const recent = Math.max(start, at - round);
  return html`<svg viewBox="-8 -8 ${width + 16} ${height + 16}" aria-hidden="true" fill="none" stroke-width="7" stroke-linecap="round" stroke-linejoin="round">
    ${[[at, start + span, 'line'], [start, recent, 'knows'], [recent, at, 'fresh']].map(([from, to, color]) => svg`<polyline points=${line(Number(from), Number(to))} style=${`stroke:var(--${color})`} />`)}
  </svg>`;
}
