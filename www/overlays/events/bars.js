/** How many nodes have an update after each round, or how far their estimates are off. */
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { count, decimal, words } from '../../words/words.js';
import { placeLabels } from './bar-labels.js';

/**
 * @typedef {object} Bar
 * @property {number} at
 * @property {number} round
 * @property {number} [yes] How many nodes have the update.
 * @property {number} [error] Or else the largest error of an estimate.
 * @property {boolean} [followsGap] Whether idle rounds before it are left out.
 * @property {boolean} [isPending] Whether its round is under way, and has changed nothing yet.
 * @property {string[]} [verbs] The commands that were given in its round.
 */

/** A longer stretch of idle rounds is left out, if it ends at an action or is more than this share of all rounds. */
const MAX_IDLE_ROUNDS = 2;
const MAX_IDLE_SHARE = 0.25;
const SLOTS = { min: 8, max: 40 };
const MAX_TICKS = 11;

/**
 * Keeps every 2nd, 5th, 10th… round of a long spread, with the first and the last.
 * @template {{ round: number }} Item
 * @param {Item[]} items
 * @param {(item: Item) => boolean} [isNeeded]
 */
function thinned(items, isNeeded) {
  const least = Math.ceil(items.length / SLOTS.max);
  const power = 10 ** Math.floor(Math.log10(least));
  const stride = power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
  return items.filter((item, i) => item.round % stride === 0 || i === 0 || i === items.length - 1 || isNeeded?.(item));
}

/**
 * @param {import('../../engine/answer-summary.js').AnswerSummary} summary
 * @param {number} now The latest round may still be under way.
 * @param {import('../../engine/acts.js').Act[]} [acts]
 * @param {number} [current] The round that a running stopwatch names.
 * @returns {Bar[]}
 */
export function barsOf({ start, round: length, rounds }, now, acts = [], current = 0) {
  if (!length) return [];
  const marks = acts
    .filter(({ at }) => at > start && at <= now)
    .map(({ at, verb }) => ({ round: Math.ceil((at - start) / length), verb }));
  /** @type {(slot: { round: number, followsGap: boolean }) => Bar} */
  const bar = ({ round, followsGap }) => ({
    at: Math.min(now, start + round * length),
    round,
    yes: rounds.findLast((one) => one.round <= round)?.yes ?? 0,
    followsGap,
    isPending: round === current && round > (rounds.at(-1)?.round ?? 0),
    verbs: marks.filter((mark) => mark.round === round).map(({ verb }) => verb),
  });
  const wanted = [...rounds, ...marks, ...(current > 0 ? [{ round: current }] : [])];
  const eventful = [...new Set(wanted.map(({ round }) => round))].sort((a, b) => a - b);
  const marked = new Set(marks.map(({ round }) => round));
  const all = eventful.flatMap((round, i) => {
    const idle = i > 0 ? round - eventful[i - 1] - 1 : 0;
    const isLong = marked.has(round) || idle > MAX_IDLE_SHARE * eventful[eventful.length - 1];
    return idle > MAX_IDLE_ROUNDS && isLong
      ? { round, followsGap: true }
      : Array.from({ length: idle + 1 }, (_, k) => ({ round: round - idle + k, followsGap: false }));
  });
  return thinned(all, ({ round, followsGap }) => followsGap || marked.has(round)).map(bar);
}

/**
 * @param {{ round: number | null, errors: number[] }} narrative It may reach into the future.
 * @param {import('../../engine/types.js').ActionQuestion} question
 * @param {number} now
 * @returns {Bar[]}
 */
export function errorBarsOf({ round: length, errors }, { start }, now) {
  const all = length ? errors.map((error, round) => ({ at: start + round * length, round, error })) : [];
  return thinned(all.filter(({ at }) => at <= now));
}

/** @param {Bar} bar */
const heightOf = ({ yes, error }) => yes ?? error ?? 0;

/** @param {Bar} bar */
const valueText = ({ yes = 0, error }) =>
  error === undefined ? count(yes) : decimal(error, error < 1 ? 2 : error < 10 ? 1 : 0);

/** @param {Bar} bar */
const markText = ({ verbs = [] }) => [...new Set(verbs)].map((verb) => words.how.marks[verb] ?? verb).join(', ');

/** @param {Bar} bar */
export function barText(bar) {
  const text =
    bar.yes === undefined ? words.how.errorBar(bar.round, valueText(bar)) : words.how.bar(bar.round, bar.yes);
  return markText(bar) ? `${text} (${markText(bar)})` : text;
}

/**
 * @param {Bar[]} bars
 * @param {{ total: number, current: number, textScale: number, visit: (index: number) => void }} state
 */
export function barChart(bars, { total, current, textScale, visit }) {
  const slots = Math.max(SLOTS.min, bars.length);
  const hasErrors = bars[0].yes === undefined;
  const top = Math.max(total, ...bars.map(heightOf)) || 1;
  const indexes = [...bars.keys()];
  const row = { slots, textScale };
  // A full bar's value is the total, which the count above gives.
  const valueTexts = bars.map((bar) => (bar.isPending || bar.yes === total ? '' : valueText(bar)));
  const wanted = [current, bars[current]?.isPending ? current - 1 : current, ...indexes];
  const values = placeLabels(valueTexts, wanted, { ...row, heights: bars.map(heightOf) });
  const step = Math.ceil(slots / MAX_TICKS);
  const ticks = [current, ...indexes.filter((i) => bars[i].followsGap), ...indexes.filter((i) => i % step === 0)];
  const roundTexts = bars.map(({ round }) => count(round));
  const rounds = placeLabels(roundTexts, ticks, row);
  const items = bars.map((bar, i) => {
    const share = heightOf(bar) / top;
    return html`<li ?data-later=${i > current} ?data-gap=${bar.followsGap} ?data-low=${share < 0.5}
      ?data-pending=${bar.isPending} data-action-mark=${markText(bar) || nothing}>
      <button type="button" aria-label=${barText(bar)} aria-current=${i === current} style=${`--share:${share}`}
        @click=${() => visit(i)}><b data-align=${values.get(i) ?? nothing}>${values.has(i) ? valueTexts[i] : ''}</b><i></i>
        <span data-align=${rounds.get(i) ?? nothing}>${rounds.has(i) ? roundTexts[i] : ''}</span></button>
    </li>`;
  });
  return html`<figure class="round-bars" ?data-errors=${hasErrors}>
    <ol aria-label=${hasErrors ? words.how.errors : words.how.bars} style=${`--slots:${slots}`}>${items}</ol>
    <figcaption>${hasErrors ? words.how.errors : words.how.round}</figcaption>
  </figure>`;
}
