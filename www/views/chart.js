/** The Chart view: a gauge over time against its threshold, under lanes that show what was really happening. */
import { nothing } from '../vendor/lit-html-3.3.3.js';
import { decimal, translated, words } from '../words/words.js';
import { describePlot, drawPlot } from './plot/index.js';
import { COLOR, disc, heading, label, paragraph, path, rectangle, STATUS_STYLE } from './shapes.js';
import { textWidth } from './text.js';

/** @import { Gauge } from './reports.js' */
/** @import { ChartSpec, Plot, ViewKind } from './types.js' */

const SECOND_US = 1_000_000;
const MIN_SPAN_US = 5 * SECOND_US;
const LANE = 48;
/** Smaller charts have no room for lanes, or for the two nodes beside them. */
const MIN_HEIGHT_FOR_LANES = 340;
const MIN_WIDTH_FOR_NODES = 900;
const NODES_WIDTH = 180;
const MARK_SHAPES = /** @type {const} */ ({
  dead: 'dead',
  'false-positive': 'dead',
  suspect: 'suspect',
  alive: 'ring',
  peak: 'ring',
});
const TRUTH_STYLE = {
  running: STATUS_STYLE.stale,
  paused: STATUS_STYLE.missing,
  crashed: { fill: COLOR.ink, stroke: COLOR.ink, text: COLOR.paper },
};

/**
 * The top of a gauge's y axis, with room for labels above the threshold.
 * @param {Gauge} gauge
 */
function ceilingOf({ values, threshold }) {
  const highest = (/** @type {(number | null)[]} */ all) => Math.max(0, ...all.map(Number));
  return Math.max(1.05 * highest(values), threshold ? 1.25 * highest([threshold.value, ...threshold.values]) : 0);
}

/**
 * Marks only the highest of the peaks that stayed below the threshold, and none if there is a false positive.
 * @param {Gauge} gauge
 * @returns {NonNullable<Plot['marks']>}
 */
function marksOf({ marks }) {
  const hasFalsePositive = marks.some(({ kind }) => kind === 'false-positive');
  const [highest] = hasFalsePositive
    ? []
    : marks.filter(({ kind }) => kind === 'peak').sort((a, b) => b.value - a.value);
  const shown = marks.filter((mark) => mark.kind !== 'peak' || mark === highest);
  return shown.map((mark) => ({
    x: mark.at / SECOND_US,
    y: mark.value,
    label: `${mark.kind === 'peak' ? `${words.views.peak} ${decimal(mark.value, 1)}: ` : ''}${translated(mark.label)}`,
    shape: MARK_SHAPES[mark.kind],
  }));
}

/**
 * @param {Gauge} gauge
 * @param {ChartSpec} spec
 * @param {Gauge[]} peers
 * @returns {Plot}
 */
function plotOf(gauge, spec, peers) {
  const { threshold, since } = gauge;
  const [title, unit] = [translated(gauge.title), gauge.unit === 's' ? words.views.seconds : translated(gauge.unit)];
  const until = spec.until ?? since + Math.max(1, Math.ceil((gauge.until - since) / MIN_SPAN_US)) * MIN_SPAN_US;
  const alike = [gauge, ...peers.filter(({ name, unit }) => name === gauge.name && unit === gauge.unit)];
  return {
    title,
    x: {
      label: spec.labelsTime ? words.timeline.runTime : '',
      suffix: ' s',
      min: since / SECOND_US,
      max: until / SECOND_US,
    },
    y: {
      label: spec.title === undefined ? unit : `${title} (${unit})`,
      shortLabel: unit,
      max: Math.max(spec.max ?? 0, ...alike.map(ceilingOf)),
    },
    lines: [
      { label: '', x: gauge.at.map((at) => at / SECOND_US), y: gauge.values, stepped: gauge.stepped, area: true },
    ],
    threshold: threshold && { ...threshold, label: translated(threshold.label), excess: translated(threshold.excess) },
    marks: marksOf(gauge),
  };
}

/**
 * @param {Gauge} gauge
 * @param {(us: number) => number} x
 * @param {number} top
 */
function drawTruthLane({ truth }, x, top) {
  return truth.map(({ since, until, state }) => {
    const box = { x: x(since) + 2, y: top + 4, width: x(until) - x(since) - 4, height: LANE - 10 };
    const style = TRUTH_STYLE[state];
    const name = words.views.truth[state];
    const text = textWidth(name) < box.width + 2 ? name : '';
    return [
      rectangle(box, { ...style, radius: 8 }),
      label(box.x + box.width / 2, top + LANE / 2 - 1, text, { weight: 600, color: style.text, anchor: 'middle' }),
    ];
  });
}

/**
 * @param {Gauge} gauge
 * @param {(us: number) => number} x
 * @param {number} top
 */
function drawHeartbeatLane({ ticks, until, truth }, x, top) {
  const { silence } = words.views;
  const gaps = ticks.map((at, i) => {
    const next = ticks[i + 1] ?? until;
    const inOutage = truth.some((span) => span.state !== 'running' && span.since < next && span.until > at);
    if (!inOutage || x(next) - x(at) < textWidth(silence) + 20) return nothing;
    return label((x(at) + x(next)) / 2, top + LANE / 2, silence, { color: COLOR.soft, anchor: 'middle' });
  });
  return [path(ticks.map((at) => `M${x(at)} ${top + 10}v28`).join(''), { width: 4 }), gaps];
}

/**
 * The subject beside its lanes, and the observer beside its curve.
 * @param {Gauge} gauge
 * @param {number} top
 * @param {number} middle
 */
function drawNodes({ subject, observer, truth, ticks }, top, middle) {
  const x = NODES_WIDTH / 2 - 10;
  const say = words.views;
  const style = /** @type {const} */ ({ size: 22, anchor: 'middle' });
  return [
    disc({ x, y: top + 30 }, 29, { node: subject, truth: truth.at(-1)?.state }),
    label(x, top + 1.6 * LANE, ticks.length > 0 ? say.heartbeats : '', { ...style, weight: 600, color: COLOR.soft }),
    disc({ x, y: middle - 30 }, 38, { node: observer }),
    paragraph(x, middle + 18, say.monitors(subject), NODES_WIDTH - 24, style).body,
  ];
}

/** @type {ViewKind<ChartSpec, Gauge>} */
export const chartView = {
  tab: {
    label: () => words.workbench.tabs.chart,
    options: ['gauge'],
    spec: ({ gauge, observer, subject, nodes }) => ({ gauge, observer, subject, nodes }),
  },
  markdown: {
    reports: 'gauges',
    spec({ nodes, report, period }) {
      const [observer, subject] = nodes?.length === 2 ? nodes : [];
      return { nodes, gauge: report, observer, subject, until: period };
    },
  },

  async load({ client }, { gauge, observer, subject, nodes, since }) {
    const name = gauge ?? (await client.ask('reports')).gauges[0].name;
    return client.ask('gauge', { name, observer, subject, nodes, since });
  },

  draw(gauge, spec, canvas) {
    const { width, height, peers = [] } = canvas;
    const plot = plotOf(gauge, spec, /** @type {Gauge[]} */ (peers));
    const head = heading(spec.title ?? plot.title, width);
    const hasLanes = spec.lanes !== false && gauge.truth.length > 0 && height >= MIN_HEIGHT_FOR_LANES;
    const lanes = hasLanes ? [drawTruthLane, ...(gauge.ticks.length > 0 ? [drawHeartbeatLane] : [])] : [];
    const left = hasLanes && gauge.observer > 0 && width >= MIN_WIDTH_FOR_NODES ? NODES_WIDTH : 0;
    const top = head.height + lanes.length * LANE;
    const box = { x: left, y: top, width: width - left, height: height - top };
    const { body, scales, bottom } = drawPlot(plot, box);
    return {
      title: spec.title || plot.title,
      description: describePlot(plot),
      height: bottom,
      body: [
        head.body,
        lanes.map((draw, i) => draw(gauge, (us) => scales.x(us / SECOND_US), head.height + i * LANE)),
        left > 0 ? drawNodes(gauge, head.height, (top + bottom) / 2) : nothing,
        body,
      ],
    };
  },
};
