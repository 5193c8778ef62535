/** A timer against the wait of the queued message that should stop it, on a time axis of their own. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { badge } from './marks.js';
import { COLOR, disc, label, NARROW, paragraph, path, rectangle, translate } from './shapes.js';
import { textWidth } from './text.js';

/** @import { Race } from './queue-data.js' */

const SECOND_US = 1_000_000;
const MARGIN = 24;
const BAR = 22;
const RADIUS = 26;
const LANE = 108;
export const RACE_HEIGHT = 2 * LANE + 76;

/**
 * Returns the names of the two bars.
 * @param {Race} race
 * @param {number} now
 */
export function raceLabels({ accuser, suspect, since, verdict, queued }, now) {
  const say = words.views.queue;
  const timer = decimal(((verdict?.at ?? now) - since) / SECOND_US, 1);
  const wait = decimal((queued.leaves - queued.sent) / SECOND_US, 1);
  return suspect
    ? [say.noAck(timer, accuser, suspect), say.pingWaits(wait)]
    : [say.timer(accuser, timer), say.refutationWaits(wait)];
}

/**
 * @param {Race} race
 * @param {number} now
 * @param {number} width
 */
export function drawRace(race, now, width) {
  const { suspect, since, verdict, queued } = race;
  const seconds = Math.ceil(queued.leaves / SECOND_US);
  const x = (/** @type {number} */ at) => MARGIN + ((width - 2 * MARGIN) * at) / (seconds * SECOND_US);
  const middle = (/** @type {number} */ lane) => (lane + 1) * LANE - RADIUS - 2;
  const spans = [
    [since, verdict?.at ?? now],
    [queued.sent, queued.leaves],
  ];
  const lanes = raceLabels(race, now).map((text, i) => {
    const [from, to] = spans[i];
    const left = Math.max(0, Math.min(x(from), width - textWidth(text, 22) - 4));
    const name = paragraph(left, 0, text, width, { size: 22, weight: 650, halo: true });
    const bar = (/** @type {number} */ end) => ({
      x: x(from),
      y: middle(i) - BAR / 2,
      width: x(end) - x(from),
      height: BAR,
    });
    return svg`<g data-race=${to - from}>${translate(0, middle(i) - RADIUS - name.height, name.body)}
      ${rectangle(bar(to), { radius: 4 })}${rectangle(bar(Math.min(to, now)), { fill: COLOR.edge, radius: 4 })}</g>`;
  });
  const axis = 2 * LANE;
  const soft = /** @type {const} */ ({ color: COLOR.soft, anchor: 'middle' });
  const ticks = Array.from({ length: seconds + 1 }, (_, second) => {
    const at = x(second * SECOND_US);
    const isCrowded = width < NARROW && seconds > 6 && second % 2 === 1;
    return [path(`M${at} ${axis}v6`), label(at, axis + 21, isCrowded ? '' : `${second} s`, soft)];
  });
  const end = { x: x(spans[0][1]), y: middle(0) };
  return [
    path(`M${MARGIN} ${axis}H${width - MARGIN}`),
    ticks,
    label(width / 2, axis + 50, words.views.queue.time(decimal(now / SECOND_US, 1)), soft),
    lanes,
    suspect && verdict
      ? [path(`M${end.x} ${end.y}h40`), disc({ x: end.x + 30 + RADIUS, y: end.y }, RADIUS - 2, { node: suspect })]
      : nothing,
    suspect ? nothing : badge({ x: x(since), y: end.y }, 'suspect'),
    verdict ? badge(end, suspect ? 'suspect' : 'dead') : nothing,
  ];
}
