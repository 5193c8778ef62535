/** A spread's bars, beside the gray ones of a typical run with the old value. */
import { spreadOf } from '../../../engine/rounds.js';
import { html, nothing } from '../../../vendor/lit-html-3.3.3.js';
import { words } from '../../../words/words.js';
import { lengthText } from '../wording.js';

const MIN_SLOTS = 8;
/** The width of one bar, as a share of its round's slot. */
const BAR_WIDTH = 0.42;

/**
 * Returns the SVG path of one run's bars, in a box that is 1 high and 1 wide for each round.
 * @param {{ round: number, yes: number }[]} rounds Those in which the count has changed.
 * @param {number} nodes
 * @param {number} offset Of a bar within its slot.
 */
function pathOf(rounds, nodes, offset) {
  const bars = Array.from({ length: (rounds.at(-1)?.round ?? -1) + 1 }, (_, round) => {
    const share = (rounds.findLast((one) => one.round <= round)?.yes ?? 0) / nodes;
    return `M${round + offset} 1h${BAR_WIDTH}v${-share}h${-BAR_WIDTH}z`;
  });
  return bars.join('');
}

/**
 * The figures below say the same to a screen reader.
 * @param {import('../../../engine/types.js').Frame} frame
 * @param {import('./measurement.js').Measurement} measurement
 * @param {string[]} labels Of the old value and the new one.
 * @param {boolean} isRevealed Until then, the new value's bars grow with the run on stage.
 */
export function spreadBars(
  frame,
  { previous, spreads: [spread, oldSpread], inRounds },
  [oldLabel, newLabel],
  isRevealed,
) {
  if (!spread) return nothing;
  const rounds = (isRevealed ? spread : spreadOf(frame))?.rounds ?? [];
  // Rounds of another length would not line up.
  const earlier = oldSpread?.round === spread.round ? oldSpread.rounds : [];
  const last = Math.max(MIN_SLOTS, rounds.at(-1)?.round ?? 0, earlier.at(-1)?.round ?? 0);
  const end = inRounds ? words.stage.round(last) : lengthText(last * spread.round);
  return html`<figure class="spread" aria-hidden="true">
    <svg viewBox="0 0 ${last + 1} 1" preserveAspectRatio="none">
      <path class="old" d=${pathOf(earlier, Number(previous.nodes), 0.5 - BAR_WIDTH)}></path>
      <path class="new" d=${pathOf(rounds, frame.nodes, 0.5)}></path></svg>
    <figcaption><span>${words.whatIf.bars} ${earlier.length > 0 ? html`<b class="old">${oldLabel}</b>` : nothing}
      <b class="new">${newLabel}</b></span><span>${end}</span></figcaption></figure>`;
}
