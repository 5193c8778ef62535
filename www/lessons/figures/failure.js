/** How each cast handled one failure: detection time against false positives. A system's name opens its run. */
import { html } from '../../vendor/lit-html-3.3.3.js';
import { count, words } from '../../words/words.js';
import { summed } from '../noticing.js';
import { wordsOf } from '../takes.js';

const SECOND_US = 1_000_000;

/**
 * The lesson's labels `detection` and `mistaken` head the results, and `load` states the workload under the table.
 * @type {import('../types.js').Figure<'failure'>}
 */
export function failure({ step, column }, { track, app }) {
  const watch = /** @type {import('../types.js').Watch} */ (
    track.lesson.steps.find(({ name }) => name === step)?.watches
  );
  const systems = Object.entries(track.takes).map(([cast, take]) => ({ cast, ...summed(take[step].noticed ?? []) }));
  const longest = Math.min(watch.seconds, Math.max(...systems.map(({ all }) => all)));

  /** @param {string} cast */
  async function open(cast) {
    await app.open(track.setup(cast), { paused: true });
    await app.run.seek((watch.from - 1) * SECOND_US);
    app.session.play();
  }

  return () => {
    const text = words.figures;
    const [setting, ...values] = (wordsOf(track.lesson).table ?? []).map((row) => row[column]);
    const rows = systems.map(
      ({ cast, all, gaveUp, others }, i) => html`<tr>
        <th scope="row"><button type="button" @click=${() => open(cast)}>${track.option(cast)}</button></th>
        <td>${values[i]}</td>
        <td><i style="--share: ${Math.min(1, all / longest)}"></i>
          ${all === Infinity ? `> ${count(watch.seconds)}` : count(all)}\u00a0s</td>
        <td><i style="--share: ${gaveUp / others}"></i> ${count(gaveUp)}</td></tr>`,
    );
    return html`<table class="compared lesson-failure">
      <caption>${track.label('load')}. ${text.medians(watch.runs)}</caption>
      <thead><tr><td></td><th scope="col">${setting}</th><th scope="col">${track.label('detection')}</th>
        <th scope="col">${track.label('mistaken')}</th></tr></thead>
      <tbody>${rows}</tbody></table>`;
  };
}
