/** How many nodes have the update after each round: the run on stage in blue, beside the earlier run in gray. */
import { html, nothing } from '../../../vendor/lit-html-3.3.3.js';
import { count, words } from '../../../words/words.js';

/** @typedef {import('../../../engine/answer-summary.js').AnswerSummary['rounds']} Rounds */

const SLOTS = { min: 8, max: 40 };
/** Two labels on the axis need this share of its width between them. */
const MIN_TICK_GAP = 0.1;

/** @param {Rounds} rounds */
const lastRound = (rounds) => rounds.at(-1)?.round ?? -1;

/**
 * Returns each slot's counts, of which that of a finished run is undefined. In a long spread, a slot has several rounds.
 * @param {Rounds} before
 * @param {Rounds} after
 */
export function slotsOf(before, after) {
  const last = Math.max(lastRound(before), lastRound(after));
  const stride = Math.max(1, Math.ceil(last / SLOTS.max));
  const lastSlot = (/** @type {Rounds} */ rounds) => (rounds.length > 0 ? Math.ceil(lastRound(rounds) / stride) : -1);
  /** @type {(rounds: Rounds, slot: number) => number | undefined} */
  const countAt = (rounds, slot) =>
    slot > lastSlot(rounds) ? undefined : (rounds.findLast(({ round }) => round <= slot * stride)?.yes ?? 0);
  const length = Math.max(SLOTS.min, Math.ceil(last / stride) + 1);
  const slots = Array.from({ length }, (_, slot) => ({ before: countAt(before, slot), after: countAt(after, slot) }));
  return { slots, ends: { before: lastSlot(before), after: lastSlot(after) } };
}

/**
 * @param {{ before: Rounds, after: Rounds }} runs
 * @param {{ before?: string, after: string }} labels
 * @param {number} total The number of nodes on stage.
 */
export function pairedBars(runs, labels, total) {
  const { slots, ends } = slotsOf(runs.before, runs.after);
  const top = Math.max(total, ...runs.before.map(({ yes }) => yes));
  const isCrowded = Math.abs(ends.before - ends.after) < MIN_TICK_GAP * slots.length && runs.after.length > 0;
  /** @type {(side: 'before' | 'after', slot: number) => unknown} */
  const tick = (side, slot) =>
    slot === ends[side] && !(side === 'before' && isCrowded)
      ? html`<span class=${side}>${count(lastRound(runs[side]))}</span>`
      : nothing;
  /** @type {(side: string, yes: number | undefined) => unknown} */
  const bar = (side, yes) => (yes === undefined ? nothing : html`<i class=${side} style="--share: ${yes / top}"></i>`);
  const items = slots.map(
    ({ before, after }, slot) => html`<div>${bar('before', before)}${bar('after', after)}
      ${tick('before', slot)}${tick('after', slot)}</div>`,
  );
  const legend = html`<span class="before">${labels.before}</span>
    <span class="after">${labels.before === undefined ? '' : labels.after}</span>`;
  // The list beside the stage tells a screen reader the same rounds.
  return html`<figure class="paired-bars" aria-hidden="true">
    <figcaption>${legend}</figcaption><span class="unit">${words.how.round}</span>
    <div class="slots">${items}</div></figure>`;
}
