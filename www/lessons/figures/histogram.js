/** The lesson's `spread`: one measurement over many seeds. The bars grow as the runs finish. */
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { count, words } from '../../words/words.js';
import { scriptsOf, takesOf, wordsOf } from '../takes.js';
import { binsOf, tailOf } from './bins.js';

/** @type {import('../types.js').Figure<'histogram'>} */
export function histogram({ tail }, { track, lessons, redraw, signal }) {
  const { runs, measure } = /** @type {import('../types.js').Spread} */ (track.lesson.spread);
  /** @type {number[]} */
  const values = [];

  async function gather() {
    for (let seed = 1; seed <= runs && !signal.aborted; seed += 1) {
      const [[name, script]] = scriptsOf(track.lesson, track.setup('main'), seed);
      values.push(measure(takesOf([[name, await lessons.rehearse(script)]]).main));
      redraw();
    }
  }
  gather();

  return ({ width, em }) => {
    const isBusy = values.length < runs;
    const title = isBusy ? words.figures.runsSoFar(values.length, runs) : words.figures.allRuns(runs);
    const heading = html`<figcaption>${title}</figcaption>`;
    if (values.length === 0) return html`<figure class="lesson-histogram" aria-busy="true">${heading}</figure>`;
    const bins = binsOf(values);
    const highest = Math.max(...bins.map(({ times }) => times));
    const own = measure(track.takes.main);
    const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
    const axis = track.words(wordsOf(track.lesson).axis ?? '');
    const summary = words.figures.summary(mean, Math.min(...values), Math.max(...values));
    const span = tail && !isBusy && tailOf(bins, tail.from);
    const bracket = span
      ? html`<span class="tail" style="--width: ${span.width}; --share: ${span.height}">${track.label(tail.label)}</span>`
      : nothing;
    return html`<figure class="lesson-histogram" aria-busy=${isBusy}>${heading}
      <p>${summary} <i class="highlight"></i> ${words.figures.thisRun(own)}</p>
      <div role="img" aria-label="${axis}. ${summary}">${bins.map(
        ({ from, to, times }) => html`<div><small>${times ? count(times) : ''}</small>
          <i class=${from <= own && own < to ? 'highlight' : ''} style="--share: ${times / highest}"></i>
          <b>${count(from)}${to > from + 1 && width > 45 * em ? `–${count(to - 1)}` : ''}</b></div>`,
      )}${bracket}</div>
      <p class="axis-title">${axis}</p></figure>`;
  };
}
