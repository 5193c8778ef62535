/** The list of tests below the stage, with the explanation of a failure. */
import { inLanguage } from '../../ui/language.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { RUNS } from './trials.js';

/** @import { Challenge, Verdict } from '../../engine/types.js' */

/**
 * Translates an explanation, which the engine composes from whole sentences.
 * @param {Verdict} verdict
 */
export function explanation({ says = '' }) {
  const sentences = says.split(/(?<=\.) (?=[A-Z])/);
  return sentences.map((sentence) => inLanguage({ says: sentence }).says).join(' ');
}

/**
 * Says so if a failure is shown in a smaller cluster than its test has, or if no line could be blamed for it.
 * @param {Challenge} challenge
 * @param {Verdict} verdict
 */
export function notes({ rows }, { name, nodes = 0, blames_line }) {
  const tested = rows.find((row) => row.name === name)?.nodes ?? 0;
  const shrunk = nodes > 0 && nodes < tested ? words.program.shrunk(nodes, tested) : '';
  return `${shrunk} ${blames_line ? '' : words.stepper.noLine}`.trim();
}

/**
 * Returns the points that were earned, and those of the whole challenge.
 * @param {Challenge} challenge
 * @param {Verdict[]} verdicts
 * @returns {[score: number, maxScore: number]}
 */
export function totalOf({ rows }, verdicts) {
  return [verdicts.reduce((sum, { score }) => sum + score, 0), rows.reduce((sum, { points }) => sum + points, 0)];
}

/** @param {Verdict | undefined} verdict */
function dots(verdict) {
  const made = verdict?.runs.slice(0, verdict.of - verdict.skipped) ?? [];
  const marks = made.map((passed) => (passed ? 'good' : 'bad'));
  return Array.from({ length: RUNS }, (_, run) => html`<i class=${marks[run] ?? ''}></i>`);
}

/**
 * @param {Challenge} challenge
 * @param {Verdict[]} verdicts Those of the tests that have finished.
 * @param {{ isRunning: boolean, cannotRun: boolean }} state
 * @param {Record<'replay' | 'step', (verdict: Verdict) => void>} open Ways to look at a failure.
 */
export function results(challenge, verdicts, { isRunning, cannotRun }, { replay, step }) {
  const { rows, file } = challenge;
  const text = words.program;
  const firstFailure = verdicts.find(({ says }) => says);
  const items = rows.map(({ label, points }, index) => {
    const verdict = verdicts.at(index);
    const outcome = verdict?.says ? [verdict === firstFailure ? 'failed' : 'also-failed', '✕'] : ['passed', '✓'];
    const [state, mark] = verdict ? outcome : ['', ''];
    const pending = isRunning && index === verdicts.length ? text.next : '';
    const failure = (/** @type {Verdict} */ failed) => html`<p>${explanation(failed)}
        <small>${notes(challenge, failed)}</small></p>
      <div class="ways">
        <button type="button" class="button" @click=${() => step(failed)}>${words.stepper[failed.blames_line ? 'openFailure' : 'openRun']}</button>
        <button type="button" class="button" @click=${() => replay(failed)}>${text.replay}</button></div>`;
    // Later failures often have the same cause, so they are folded.
    const shown = (/** @type {Verdict} */ failed) =>
      failed === firstFailure
        ? failure(failed)
        : html`<details><summary>${text.explanation}</summary>${failure(failed)}</details>`;
    return html`<li class=${state}>
      <span aria-hidden="true">${mark}</span>
      <b>${label}${file ? html` <small>${text.points(points)}</small>` : nothing}</b>
      <span class="dots" aria-hidden="true">${dots(verdict)}</span>
      <span class="score">${verdict ? text.score(verdict.passed, verdict.of) : pending}</span>
      ${verdict?.says ? shown(verdict) : nothing}
    </li>`;
  });
  const latest = firstFailure ?? verdicts.at(-1);
  const status = latest ? text.verdict(latest.label, text.score(latest.passed, latest.of), explanation(latest)) : '';
  const isComplete = !isRunning && verdicts.length === rows.length;
  const isSolved = isComplete && !firstFailure;
  const isFinal = isComplete || cannotRun;
  const total = (isFinal ? text.total : text.totalSoFar)(...totalOf(challenge, verdicts));
  const summary = html`<p class="summary"><b>${total}</b>
    ${isSolved ? html`<span class="solved">${text.solved}</span>` : nothing}</p>`;
  const announced = isSolved ? `${total}. ${text.solved}` : isFinal ? total : status;
  return html`${isFinal || isRunning || latest ? summary : nothing}
    <ol tabindex="0" aria-label=${text.tests}>${items}</ol><p class="unseen" role="status">${announced}</p>`;
}
