/** How many nodes have an update after each round. */
import { html } from '../../vendor/lit-html-3.3.3.js';
import { count, words } from '../../words/words.js';

/** @typedef {{ at: number, round: number, yes: number, followsGap: boolean }} Bar */

/** A longer stretch of rounds without a change is left out. */
const MAX_IDLE_ROUNDS = 2;
const SLOTS = { min: 8, max: 40 };
/** About how many digits fit side by side in the column. */
const DIGITS_PER_ROW = 28;

/**
 * @param {import('../../engine/answer-summary.js').AnswerSummary} summary
 * @param {number} now The latest round may still be under way.
 * @returns {Bar[]}
 */
export function barsOf({ start, round: length, rounds }, now) {
  /** @type {(round: number, yes: number, followsGap?: boolean) => Bar} */
  const bar = (round, yes, followsGap = false) => ({
    at: Math.min(now, start + round * (length ?? 0)),
    round,
    yes,
    followsGap,
  });
  const all = rounds.flatMap(({ round, yes }, i) => {
    const idle = i > 0 ? round - rounds[i - 1].round - 1 : 0;
    if (idle > MAX_IDLE_ROUNDS) return [bar(round, yes, true)];
    return [...Array.from({ length: idle }, (_, k) => bar(round - idle + k, rounds[i - 1].yes)), bar(round, yes)];
  });
  const stride = Math.ceil(all.length / SLOTS.max);
  return all.filter(({ followsGap }, i) => followsGap || i % stride === 0 || i === all.length - 1);
}

/**
 * Returns the indexes of the texts that fit in one row. The current one always does.
 * @param {string[]} texts
 * @param {number} slots
 * @param {number} current
 */
function fitting(texts, slots, current) {
  const shown = [current];
  /** @type {(a: number, b: number) => boolean} */
  const areApart = (a, b) =>
    (Math.abs(a - b) * DIGITS_PER_ROW) / slots >= (texts[a].length + texts[b].length) / 2 + 0.3;
  for (const i of texts.keys()) if (shown.every((other) => areApart(i, other))) shown.push(i);
  return shown;
}

/**
 * @param {Bar[]} bars
 * @param {{ total: number, current: number, visit: (index: number) => void }} state
 */
export function barChart(bars, { total, current, visit }) {
  const slots = Math.max(SLOTS.min, bars.length);
  const top = Math.max(1, total, ...bars.map(({ yes }) => yes));
  const [values, rounds] = [bars.map(({ yes }) => count(yes)), bars.map(({ round }) => count(round))].map((texts) => {
    const shown = fitting(texts, slots, current);
    return texts.map((text, i) => (shown.includes(i) ? text : ''));
  });
  const items = bars.map(
    ({ round, yes, followsGap }, i) => html`<li ?data-later=${i > current} ?data-gap=${followsGap}>
      <button type="button" aria-label=${words.how.bar(round, yes)} aria-current=${i === current}
        style=${`--share:${yes / top}`} @click=${() => visit(i)}><b>${values[i]}</b><i></i><span>${rounds[i]}</span></button>
    </li>`,
  );
  return html`<figure class="round-bars">
    <ol aria-label=${words.how.bars} style=${`--slots:${slots}`}>${items}</ol>
    <figcaption>${words.how.round}</figcaption>
  </figure>`;
}
