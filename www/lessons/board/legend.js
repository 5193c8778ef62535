/** The line under the stage: what the marks on screen mean and, if the step asks for it, the round. */
import { currentRound, roundOf } from '../../engine/rounds.js';
import { legendOf } from '../../stage/legend.js';
import { swatch } from '../../stage/swatch.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { writtenAt } from '../reading.js';

/**
 * @param {import('../../app.js').App} app
 * @param {boolean} hasRound
 */
export function legend({ run, stage }, hasRound) {
  const frame = run.shown;
  const entries = stage.scene ? legendOf(stage.scene) : [];
  const round = () => currentRound(frame) ?? roundOf(frame.now - writtenAt(frame), frame.interval);
  return html`<ul class="lesson-legend" aria-label=${words.lesson.legend}>
    ${hasRound && frame.updates > 0 ? html`<li class="round">${words.lesson.round(round())}</li>` : nothing}
    ${entries.map(({ label, shapes }) => html`<li>${swatch(shapes)}${label}</li>`)}</ul>`;
}
