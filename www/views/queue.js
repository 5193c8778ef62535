/** The Queue view: a server's send queue, its delay against the probe deadline, and the feedback loop. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { drawFeedbackLoop, effectsOf, MIN_LOOP_HEIGHT } from './feedback-loop.js';
import { badge, message } from './marks.js';
import { describePlot, drawPlot } from './plot/index.js';
import { loadQueue } from './queue-data.js';
import { drawRace, RACE_HEIGHT, raceLabels } from './queue-race.js';
import { drawQueueStrip } from './queue-strip.js';
import { COLOR, disc, heading, label, translate } from './shapes.js';

/** @import { QueueData } from './queue-data.js' */
/** @import { Plot, QueueSpec, ViewKind } from './types.js' */

const SECOND_US = 1_000_000;
const LOOP_WIDTH = 396;
const GAP = 14;
const MIN_WIDTH_FOR_LOOP_BESIDE = 690;
const MIN_CHART_HEIGHT = 230;
const COUNT_HEIGHT = 44;

/**
 * @param {QueueData} data
 * @param {QueueSpec} spec
 * @returns {NonNullable<Plot['marks']>}
 */
function marksOf({ delay, now, refutation }, { deadline, timeout, lastRestart, markRecovery }) {
  const say = words.views.queue;
  const onCurve = (/** @type {number} */ time) => {
    const x = time / SECOND_US;
    return { x, y: delay.y[delay.x.findLastIndex((at) => at <= x)] };
  };
  /** @type {NonNullable<Plot['marks']>} */
  const marks =
    timeout && refutation ? [{ ...onCurve(refutation.sent), shape: 'dot', label: say.refutationQueued }] : [];
  if (lastRestart !== undefined && lastRestart <= now) {
    marks.push({ ...onCurve(lastRestart), shape: 'ring', label: say.lastRestart });
  }
  const last = delay.y.findLastIndex((y) => y * SECOND_US > 2 * deadline);
  const x = delay.x.find((_, i) => i > last && delay.y[i] === 0);
  if (!markRecovery || last < 0 || x === undefined) return marks;
  return [...marks, { x, y: 0, shape: 'dot', label: say.empty(decimal(x, 0)) }];
}

/**
 * @param {QueueData} data
 * @param {QueueSpec} spec
 * @param {QueueData[]} peers
 * @returns {Plot}
 */
function plotOf(data, spec, peers) {
  const say = words.views.queue;
  const highest = [data, ...peers].flatMap(({ delay }) => delay.y).reduce((a, b) => Math.max(a, b));
  const [end, deadline] = [(spec.until ?? data.now) / SECOND_US, (spec.timeout ?? spec.deadline) / SECOND_US];
  return {
    title: say.title(spec.node),
    x: { label: '', suffix: ' s', min: 0, max: end },
    y: { label: say.delay(spec.node), suffix: ' s', max: Math.max(spec.max ?? 0, 1.1 * highest) },
    lines: [
      { label: '', ...data.delay, color: COLOR.ink, area: true },
      // A line is named in the legend, where the curve cannot cross its name.
      {
        label: (spec.timeout ? say.timeout : say.deadline)(decimal(deadline, 1, 0)),
        x: [0, end],
        y: [deadline, deadline],
        color: COLOR.soft,
        dashed: true,
      },
    ].slice(0, spec.upTo === 'delay' ? 1 : 2),
    marks: marksOf(data, spec),
  };
}

/**
 * Each restarted node, above the jump in delay that its member list causes.
 * @param {QueueData} data
 * @param {import('./plot/index.js').Scales} scales
 */
function drawRequests({ memberLists }, { x, y, area }) {
  const radius = Math.min(24, area.width / 22);
  const top = area.y + 36 + radius;
  const requests = memberLists.map(({ to, sent, leaves }) => {
    const center = { x: Math.max(x(sent / SECOND_US), area.x + radius + 4), y: top };
    const jump = { x: x(sent / SECOND_US), y: y((leaves - sent) / SECOND_US) - 5 };
    return svg`<g data-request=${to}>${message(center, jump, 'routine')}${disc(center, radius, { node: to })}</g>`;
  });
  return [label(area.x + 12, area.y + 14, words.views.queue.requests, { size: 22, weight: 650 }), requests];
}

/**
 * @param {string} text
 * @param {number} total
 * @param {number} y
 */
function drawDeadCount(text, total, y) {
  return [total > 0 ? badge({ x: 18, y }, 'dead') : nothing, label(total > 0 ? 44 : 2, y, text, { size: 22 })];
}

/** @type {ViewKind<QueueSpec, QueueData>} */
export const queueView = {
  load: loadQueue,

  draw(data, spec, { width, height, peers = [] }) {
    const { parts = ['messages', 'beliefs', 'loop'] } = spec;
    const { race, now } = data;
    const hasLoop = parts.includes('loop');
    const isBeside = hasLoop && width >= MIN_WIDTH_FOR_LOOP_BESIDE;
    const left = isBeside ? width - LOOP_WIDTH - GAP : width;
    const plot = plotOf(data, spec, /** @type {QueueData[]} */ (peers));
    const head = heading(spec.title ?? '', left);
    const strip = parts.includes('messages')
      ? drawQueueStrip(data, spec, left, parts.includes('beliefs'))
      : { height: 0, body: nothing };
    const count = spec.countDead && !hasLoop ? words.views.queue.dead(data.totals.dead) : '';
    const top = head.height + strip.height + (count ? COUNT_HEIGHT : 0);
    const chartHeight = hasLoop && !isBeside ? MIN_CHART_HEIGHT : height - top;
    const { body, scales, bottom } = race
      ? { body: translate(0, top, drawRace(race, now, left)), scales: undefined, bottom: top + RACE_HEIGHT }
      : drawPlot(plot, { x: 0, y: top, width: left, height: chartHeight });
    const summary = race ? `${raceLabels(race, now).join('. ')}.` : describePlot(plot);
    const effects = hasLoop ? effectsOf(data, spec) : [];
    const loop = isBeside
      ? { x: left + GAP, y: 0, width: LOOP_WIDTH, height: Math.max(height, MIN_LOOP_HEIGHT) }
      : { x: 0, y: bottom + GAP, width, height: MIN_LOOP_HEIGHT };
    return {
      title: spec.title || plot.title,
      description: [summary, ...effects.map(({ text }) => `${text}.`), count].join(' ').trim(),
      height: Math.max(bottom, hasLoop ? loop.y + loop.height : 0),
      body: [
        head.body,
        translate(0, head.height, strip.body),
        count ? drawDeadCount(count, data.totals.dead, top - COUNT_HEIGHT / 2 - 4) : nothing,
        body,
        scales && parts.includes('requests') ? drawRequests(data, scales) : nothing,
        drawFeedbackLoop(effects, loop),
      ],
    };
  },
};
