/** The lesson's `spread`: one measurement over many seeds. The bars grow as the runs finish. */
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { count, words } from '../../words/words.js';
import { scriptsOf, takesOf, wordsOf } from '../takes.js';
import { binsOf } from './bins.js';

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
    if (values.length === 0) return nothing;
    const bins = binsOf(values);
    const highest = Math.max(...bins.map(({ times }) => times));
    const own = measure(track.takes.main);
    const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
    const axis = track.words(wordsOf(track.lesson).axis ?? '');
    const summary = words.figures.summary(mean, Math.min(...values), Math.max(...values));
    const tailShare = tail ? bins.filter(({ to }) => to > tail.from).length / bins.length : 0;
    const bracket = tail && html`<span class="tail" style="--share: ${tailShare}">${track.label(tail.label)}</span>`;
    return html`<figure class="lesson-histogram" aria-busy=${values.length < runs}>
      <figcaption>${words.figures.seeds(values.length)}</figcaption>
      <p>${summary} <i class="highlight"></i> ${words.figures.thisRun(own)}</p>
      <div role="img" aria-label="${axis}. ${summary}">${bins.map(
        ({ from, to, times }) => html`<div><small>${times ? count(times) : ''}</small>
          <i class=${from <= own && own < to ? 'highlight' : ''} style="--share: ${times / highest}"></i>
          <b>${count(from)}${to > from + 1 && width > 45 * em ? `–${count(to - 1)}` : ''}</b></div>`,
      )}${tailShare > 0 ? bracket : nothing}</div>
      <p class="axis-title">${axis}</p></figure>`;
  };
}
