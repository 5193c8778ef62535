/** What Summary opens on a lesson's last step: the explanation, the standard terms and something to try. */
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { wordsOf } from '../takes.js';
import { taskOf } from '../task/turn.js';
import { marked } from '../terms/term-marks.js';

/** @param {import('../track.js').Track} track */
export function hasSummary({ lesson }) {
  const { why, next } = wordsOf(lesson);
  return Boolean(why || next || lesson.terms.length > 0);
}

/**
 * @param {import('../lessons.js').Lessons} lessons
 * @param {import('../track.js').Track} track
 */
export function summary(lessons, track) {
  const { why } = wordsOf(track.lesson);
  const terms = track.lesson.terms.map((id) => words.glossary.terms[id]);
  const text = words.lesson;
  const entries = terms.map(({ term, definition }) => html`<p class="term"><dfn>${term}</dfn>: ${definition}</p>`);
  const task = taskOf(track) || text.playOn;
  const explanation = marked(track.words(why), lessons.termsToMark('summary'));
  const { prediction } = track;
  const isMistake = lessons.study.isOn && prediction?.isCorrect === false;
  const correction = isMistake && text.mispredicted(track.option(prediction.guess), track.option(prediction.answer));
  return html`<section class="lesson-summary" aria-label=${text.summary} tabindex="0">
    ${correction ? html`<p class="correction" dir="auto"><b>${prediction.text}</b> ${correction}</p>` : nothing}
    ${why ? html`<div><h2>${text.why}</h2><p dir="auto">${explanation}</p></div>` : nothing}
    ${terms.length > 0 ? html`<div class="terms"><h2>${text.terms(terms.length)}</h2>${entries}</div>` : nothing}
    <button type="button" class="button primary" dir="auto" @click=${() => lessons.turn.begin()}>${task}</button>
  </section>`;
}
