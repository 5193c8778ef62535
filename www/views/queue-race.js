/** The race that decides a suspect's fate: an accuser's suspicion timer against the refutation's wait in the queue. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { badge } from './marks.js';
import { COLOR, label, rectangle } from './shapes.js';
import { textWidth } from './text.js';

/** @import { QueueData } from './queue-data.js' */

const SECOND_US = 1_000_000;
const LABEL = 30;
const BAR = 16;
const LANE = LABEL + BAR + 12;
export const RACE_HEIGHT = 2 * LANE;

/**
 * @param {QueueData} data
 * @param {number} accuser
 * @param {import('./plot.js').Scales} scales Of the chart below, whose time axis the bars share.
 * @param {number} top
 */
export function drawRace({ suspicion, refutation, now }, accuser, { x, area }, top) {
  const say = words.views.queue;
  const xOf = (/** @type {number} */ us) => x(us / SECOND_US);
  /**
   * A bar that is filled up to the present.
   * @param {number} y
   * @param {[from: number, to: number]} span
   * @param {(time: string) => string} name
   */
  const lane = (y, [from, to], name) => {
    const text = name(decimal((to - from) / SECOND_US, 1));
    const left = Math.max(0, Math.min(xOf(from) + 22, area.x + area.width - textWidth(text, 22)));
    const bar = (/** @type {number} */ end) => ({
      x: xOf(from),
      y: y + LABEL,
      width: xOf(end) - xOf(from),
      height: BAR,
    });
    return svg`<g data-race=${to - from}>${label(left, y + 12, text, { size: 22, weight: 650 })}
      ${rectangle(bar(to), { radius: 4 })}${rectangle(bar(Math.min(to, now)), { fill: COLOR.edge, radius: 4 })}</g>`;
  };
  const sign = (/** @type {number | undefined} */ at, /** @type {'suspect' | 'dead'} */ shape) =>
    at === undefined ? nothing : badge({ x: xOf(at), y: top + LABEL + BAR / 2 + 2 }, shape);
  const { since, deadAt } = suspicion;
  return [
    since === undefined ? nothing : lane(top, [since, deadAt ?? now], (time) => say.timer(accuser, time)),
    refutation ? lane(top + LANE, [refutation.sent, refutation.leaves], say.refutationWaits) : nothing,
    sign(since, 'suspect'),
    sign(deadAt, 'dead'),
  ];
}
