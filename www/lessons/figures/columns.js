/** The informed nodes as a column of dots per round. With several casts, each gets a row on a shared axis. */
import { html, nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { count, words } from '../../words/words.js';
import { informedByRound, writtenAt } from '../reading.js';
import { dots } from './dots.js';
import { exchangeIcon } from './exchange.js';

/** @import { Figure, Size } from '../types.js' */

/** The most dots in a column, for one row and for several. */
const MAX_DOTS = Object.freeze({ single: 1200, compared: 120 });
/** The share of a column's width that holds dots. */
const FILL = 0.88;
/** The approximate width of a digit, in em. */
const DIGIT = 0.62;
/** Nodes that were informed in an earlier round are paler. */
const OLD_OPACITY = 0.45;

/** @type {Figure<'columns'>} */
export function columns(spec, { track, app }) {
  const { step, casts = [track.cast] } = spec;
  const runs = casts.map((cast) => informedByRound(track.takes[cast][step]));
  const { frame, at: end } = track.takes[casts[0]][step];
  const start = writtenAt(frame);
  const compared = casts.length > 1;
  const isOneSize = casts.every((cast) => track.takes[cast][step].frame.nodes === frame.nodes);
  const modes = casts.map((cast) => track.setup(cast).knobs.mode);
  const top = Math.max(spec.max ?? 0, frame.up);
  const perDot = 10 ** Math.max(0, Math.ceil(Math.log10(top / MAX_DOTS[compared ? 'compared' : 'single'])));
  const slots = Math.max((spec.rounds ?? 0) + 1, ...runs.map((counts) => counts.length));

  return ({ width, height, em }) => {
    const { now } = app.run.shown;
    const round = now >= end ? slots : Math.max(0, Math.floor((now - start) / frame.interval));
    const left = compared && width > 30 * em ? 7.5 * em : 0;
    const footer = 2.8 * em;
    const row = { width: width - left, height: (height - footer) / runs.length, em };
    const shown = runs.map((counts) => counts.slice(0, round + 1));
    const rows = casts.map((cast, i) => {
      const done = shown[i].length === runs[i].length ? words.rounds(runs[i].length - 1) : '';
      return svg`<g transform="translate(0 ${i * row.height})">
        ${compared ? svg`<text class="title" y=${(left ? 2 : 1.5) * em}>${track.label(cast)}</text>` : legend(perDot, em)}
        ${left && new Set(modes).size > 1 ? exchangeIcon(modes[i], 3.6 * em, em) : nothing}
        ${compared ? svg`<text class="title" x=${left && left + em} y=${(left ? 2 : 2.8) * em}>${done}</text>` : nothing}
        <g transform="translate(${left} 0)">${drawRow(shown[i], { slots, perDot, nodes: top }, row)}</g>
      </g>`;
    });
    const total = isOneSize && width > 50 * em ? words.figures.outOf(frame.nodes) : '';
    const note = svg`<text class="soft end" x=${width} y=${height - 0.3 * em}
      >${total} ${words.figures.perDot(perDot)}</text>`;
    const name = svg`<text class="soft ${compared ? '' : 'middle'}" x=${compared ? 0 : width / 2} y=${height - 0.3 * em}
      >${words.figures.round}</text>`;
    return html`<svg role="img" aria-label=${shown.map(words.figures.columns).join('. ')}>${rows}
      <g transform="translate(${left} ${height - footer + 1.2 * em})">${axis(slots, row)}</g>
      ${left ? svg`<text class="soft end" x=${left - 0.3 * em} y=${height - 1.6 * em}>${words.figures.round}</text>` : name}
      ${compared ? note : nothing}${left ? shadeKey(height - 0.3 * em, em) : nothing}</svg>`;
  };
}

/**
 * Draws one run. Each column is labeled with its count.
 * @param {number[]} counts
 * @param {{ slots: number, perDot: number, nodes: number }} scale
 * @param {Size} size
 */
function drawRow(counts, { slots, perDot, nodes }, { width, height, em }) {
  const slot = width / slots;
  const room = Math.max(1, height - 1.6 * em);
  const across = Math.max(1, Math.ceil(Math.sqrt((FILL * slot * nodes) / perDot / room)));
  const pitch = Math.min((FILL * slot) / across, room / Math.ceil(nodes / perDot / across));
  const fits = (/** @type {number} */ value) => (count(value).length * DIGIT + 0.4) * em <= slot;
  const drawn = counts.map((informed, round) => {
    const middle = (round + 0.5) * slot;
    const before = counts[round - 1] ?? 0;
    const total = Math.ceil(informed / perDot);
    const old = Math.min(Math.ceil(before / perDot), informed > before ? total - 1 : total);
    const points = Array.from({ length: total }, (_, i) => [
      middle + ((i % across) + 0.5 - Math.min(across, total) / 2) * pitch,
      height - (Math.floor(i / across) + 0.5) * pitch,
    ]);
    const label = count(informed);
    const hasRoom = round === counts.length - 1 || fits(counts[round + 1]);
    const y = height - Math.ceil(total / across) * pitch - 0.3 * em;
    const x = Math.min(middle, width - (label.length * DIGIT * em) / 2);
    return svg`<g opacity=${OLD_OPACITY}>${dots(points.slice(0, old), 0.9 * pitch, 'knows')}</g>
      ${dots(points.slice(old), pitch, 'knows')}
      ${hasRoom ? svg`<text class="strong middle" x=${x} y=${y}>${label}</text>` : nothing}`;
  });
  return svg`${drawn}<path class="rule" d="M0 ${height + 1}H${width}" />`;
}

/**
 * @param {number} slots
 * @param {Size} size
 */
function axis(slots, { width, em }) {
  const slot = width / slots;
  const every = Math.ceil((1.6 * em) / slot);
  const rounds = [...Array(slots).keys()].filter((round) => round % every === 0);
  return rounds.map((round) => svg`<text class="soft middle" x=${(round + 0.5) * slot}>${round}</text>`);
}

/**
 * @param {number} perDot
 * @param {number} em
 */
function legend(perDot, em) {
  const text = words.figures;
  return svg`<text class="strong" y=${em}>${text.informed}</text>
    ${dots([[0.4 * em, 2.1 * em]], 0.8 * em, 'knows')}<text class="soft" x=${1.2 * em} y=${2.4 * em}>${text.fresh}</text>
    <g opacity=${OLD_OPACITY}>${dots([[0.4 * em, 3.4 * em]], 0.8 * em, 'knows')}</g>
    <text class="soft" x=${1.2 * em} y=${3.7 * em}>${text.old}</text>
    <text class="soft" y=${5 * em}>${text.perDot(perDot)}</text>`;
}

/**
 * Explains the two shades in one line.
 * @param {number} y
 * @param {number} em
 */
function shadeKey(y, em) {
  const { fresh, old } = words.figures;
  const entry = (/** @type {string} */ text, /** @type {number} */ x, /** @type {number} */ opacity) =>
    svg`<g opacity=${opacity}>${dots([[x + 0.4 * em, y - 0.3 * em]], 0.8 * em, 'knows')}</g>
      <text class="soft" x=${x + 1.1 * em} y=${y}>${text}</text>`;
  return svg`${entry(fresh, 0, 1)}${entry(old, (0.5 * fresh.length + 1.8) * em, OLD_OPACITY)}`;
}
