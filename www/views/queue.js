/** The Queue view: a server's send queue, its delay against the probe deadline, and the feedback loop. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { drawFeedbackLoop, effectsOf, MIN_LOOP_HEIGHT } from './feedback-loop.js';
import { message } from './marks.js';
import { describePlot, drawPlot } from './plot.js';
import { loadQueue } from './queue-data.js';
import { drawRace, RACE_HEIGHT } from './queue-race.js';
import { drawQueueStrip } from './queue-strip.js';
import { COLOR, disc, heading, label, translate } from './shapes.js';

/** @import { QueueData } from './queue-data.js' */
/** @import { Plot, QueueSpec, ViewKind } from './types.js' */

const SECOND_US = 1_000_000;
const LOOP_WIDTH = 396;
const GAP = 14;
const MIN_WIDTH_FOR_LOOP_BESIDE = 690;
const MIN_CHART_HEIGHT = 230;

/**
 * @param {QueueData} data
 * @param {QueueSpec} spec
 * @returns {NonNullable<Plot['marks']>}
 */
function marksOf({ delay, now }, { deadline, lastRestart, markRecovery }) {
  const say = words.views.queue;
  if (lastRestart !== undefined && lastRestart <= now) {
    const x = lastRestart / SECOND_US;
    return [{ x, y: delay.y[delay.x.findLastIndex((at) => at <= x)], shape: 'ring', label: say.lastRestart }];
  }
  const last = delay.y.findLastIndex((y) => y * SECOND_US > 2 * deadline);
  const x = delay.x.find((_, i) => i > last && delay.y[i] === 0);
  if (!markRecovery || last < 0 || x === undefined) return [];
  return [{ x, y: 0, shape: 'dot', label: say.empty(decimal(x, 0)) }];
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
  const [end, deadline] = [(spec.until ?? data.now) / SECOND_US, spec.deadline / SECOND_US];
  return {
    title: say.title(spec.node),
    x: { label: '', suffix: ' s', min: 0, max: end },
    y: { label: say.delay(spec.node), suffix: ' s', max: Math.max(spec.max ?? 0, 1.1 * highest) },
    lines: [
      { label: '', ...data.delay, color: COLOR.ink, area: true },
      // A line is named in the legend, where the curve cannot cross its name.
      {
        label: say.deadline(decimal(deadline, 1, 0)),
        x: [0, end],
        y: [deadline, deadline],
        color: COLOR.soft,
        dashed: true,
      },
    ],
    marks: marksOf(data, spec),
  };
}

/**
 * Each restarted node, above the jump in delay that its member list causes.
 * @param {QueueData} data
 * @param {import('./plot.js').Scales} scales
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

/** @type {ViewKind<QueueSpec, QueueData>} */
export const queueView = {
  load: loadQueue,

  draw(data, spec, { width, height, peers = [] }) {
    const { parts = ['messages', 'beliefs', 'loop'], accuser } = spec;
    const hasLoop = parts.includes('loop');
    const isBeside = hasLoop && width >= MIN_WIDTH_FOR_LOOP_BESIDE;
    const left = isBeside ? width - LOOP_WIDTH - GAP : width;
    const plot = plotOf(data, spec, /** @type {QueueData[]} */ (peers));
    const head = heading(spec.title ?? '', left);
    const strip = parts.includes('messages')
      ? drawQueueStrip(data, spec, left, parts.includes('beliefs'))
      : { height: 0, body: nothing };
    const top = head.height + strip.height + (accuser ? RACE_HEIGHT : 0);
    const chartHeight = hasLoop && !isBeside ? MIN_CHART_HEIGHT : height - top;
    const { body, scales, bottom } = drawPlot(plot, { x: 0, y: top, width: left, height: chartHeight });
    const effects = hasLoop ? effectsOf(data, spec) : [];
    const loop = isBeside
      ? { x: left + GAP, y: 0, width: LOOP_WIDTH, height: Math.max(height, MIN_LOOP_HEIGHT) }
      : { x: 0, y: bottom + GAP, width, height: MIN_LOOP_HEIGHT };
    return {
      title: spec.title || plot.title,
      description: [describePlot(plot), ...effects.map(({ text }) => `${text}.`)].join(' '),
      height: Math.max(bottom, hasLoop ? loop.y + loop.height : 0),
      body: [
        head.body,
        translate(0, head.height, strip.body),
        body,
        parts.includes('requests') ? drawRequests(data, scales) : nothing,
        accuser ? drawRace(data, accuser, scales, top - RACE_HEIGHT) : nothing,
        drawFeedbackLoop(effects, loop),
      ],
    };
  },
};
