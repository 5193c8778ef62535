/** The busiest node, with one line for each message that it receives in a round, inside a ring of the others. */
import { isUp, NODE } from '../../engine/frame.js';
import { html, nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { cross } from '../../views/shapes.js';
import { count, words } from '../../words/words.js';
import { most } from '../reading.js';
import { dots } from './dots.js';

export const RING_DOTS = 500;
/** Successive multiples of this angle spread points evenly. */
export const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));
/** Beyond this many, lines merge into a solid area anyway. */
const MAX_LINES = 1500;

/** @type {import('../types.js').Figure<'load'>} */
export function load({ step, cast, hub }, { track, app }) {
  const moment = track.takes[cast][step];
  const received = Math.round(most(moment, 'busiest'));

  return ({ width, height, em }) => {
    const frame = track.moment === moment ? app.run.shown : moment.frame;
    const text = words.figures;
    const crashed = hub !== undefined && !isUp(frame, hub - 1);
    const hasValue = hub ? frame.state[hub - 1] & NODE.KNOWS : frame.knows === frame.up;
    const messages = crashed ? moment.frame.undeliverable / ((moment.at - moment.from) / frame.interval) : received;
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
    const informed = ring.filter((_, i) => frame.state[Math.floor(((i + 0.5) * frame.nodes) / RING_DOTS)] & NODE.KNOWS);
    // A few informed nodes would fall between the samples.
    if (informed.length === 0 && frame.updates > 0 && frame.knows > 0) informed.push(ring[RING_DOTS - 1]);
    const amount = count(Number(messages.toPrecision(2)));
    const unit = crashed ? text.unanswered : text.received;
    const reach = frame.updates > 0 ? text.reach(frame.knows, frame.up) : words.nodes(frame.nodes);
    const [x, y] = wide ? [0.7 * width, height / 2 - 3 * em] : [width / 2, 2 * radius + 14];
    return html`<svg role="img" aria-label="${track.label(cast)}: ${amount} ${unit}. ${reach}">
      <path d=${lines.join('')} stroke="var(--${crashed ? 'speck' : 'soft'})"
        stroke-width=${messages > RING_DOTS ? radius / 400 : 3} />
      ${dots(ring, radius / 30, 'speck')}${dots(informed, radius / (informed.length === 1 ? 10 : 24), 'knows')}
      <circle class=${crashed ? 'crashed' : hasValue ? 'current' : 'stale'} cx=${center.x} cy=${center.y} r=${radius / 4.5} />
      ${crashed ? cross(center, radius / 11, 'var(--on-dead)') : nothing}
      ${hub && !crashed ? svg`<text class="on-disc" x=${center.x} y=${center.y} font-size=${radius / 4}>${hub}</text>` : nothing}
      <g transform="translate(${x} ${y}) scale(${width > 45 * em ? 1.5 : 1})" text-anchor="middle">
        <text class="title" y=${1.2 * em}>${track.label(cast)}</text><text class="large" y=${3.2 * em}>${amount}</text>
        <text y=${4.5 * em}>${unit}</text><text class="soft" y=${5.9 * em}>${reach}</text>
        <text class="soft" y=${7.2 * em}>${text.perDot(Math.ceil(frame.nodes / RING_DOTS))}</text>
      </g></svg>`;
  };
}
