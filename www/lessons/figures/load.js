/** A server, with lines for the messages that it receives in a round, inside a ring of the others. */
import { html } from '../../vendor/lit-html-3.3.3.js';
import { count, words } from '../../words/words.js';
import { most } from '../reading.js';
import { dots } from './dots.js';

export const RING_DOTS = 500;
/** Successive multiples of this angle spread points evenly. */
export const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));
/** Beyond this many, lines merge into a solid area anyway. */
const MAX_LINES = 150;

/** @type {import('../types.js').Figure<'load'>} */
export function load({ step, cast, hub }, { track }) {
  const moment = track.takes[cast][step];
  const { frame } = moment;
  const messages = Math.round(most(moment, 'busiest'));

  return ({ width, height, em }) => {
    const text = words.figures;
    // The numbers go under the ring in a tall panel, and beside it in a wide one.
    const wide = width > 1.3 * height;
    const radius = Math.max(em, wide ? Math.min(height / 2, width / 5) : Math.min(width, height - 7.9 * em) / 2) - 5;
    const center = wide ? { x: width / 5, y: height / 2 } : { x: width / 2, y: radius + 5 };
    const point = (/** @type {number} */ i, /** @type {number} */ share) => [
      center.x + share * radius * Math.cos(i * GOLDEN_ANGLE),
      center.y + share * radius * Math.sin(i * GOLDEN_ANGLE),
    ];
    const lines = Array.from({ length: Math.min(messages, MAX_LINES) }, (_, i) => `M${point(i, 0.78)}L${point(i, 0)}`);
    const ring = Array.from({ length: RING_DOTS }, (_, i) => point(i, 0.8 + (0.2 * i) / RING_DOTS));
    const amount = `≈ ${count(Number(messages.toPrecision(2)))}`;
    const [unit, nodes] = [text.received, words.nodes(frame.nodes)];
    const [x, y] = wide ? [0.7 * width, height / 2 - 3 * em] : [width / 2, 2 * radius + 14];
    return html`<svg role="img" aria-label="${track.label(cast)}: ${amount} ${unit}. ${nodes}">
      <path d=${lines.join('')} stroke="var(--soft)" stroke-width=${radius / 150} />${dots(ring, radius / 30, 'speck')}
      <circle class="stale" cx=${center.x} cy=${center.y} r=${radius / 4.5} />
      <text class="on-disc" x=${center.x} y=${center.y} font-size=${radius / 4}>${hub}</text>
      <g transform="translate(${x} ${y}) scale(${width > 45 * em ? 1.5 : 1})" text-anchor="middle">
        <text class="title" y=${1.2 * em}>${track.label(cast)}</text><text class="large" y=${3.2 * em}>${amount}</text>
        <text y=${4.5 * em}>${unit}</text><text class="soft" y=${5.9 * em}>${nodes}</text>
        <text class="soft" y=${7.2 * em}>${text.perDot(Math.ceil(frame.nodes / RING_DOTS))}</text>
      </g></svg>`;
  };
}
