/** A server's send queue, above its delay over time. A message is as wide as the time that it takes to send. */
import { BADGE } from '../../../stage/visual-language.js';
import { nothing, svg } from '../../../vendor/lit-html-3.3.3.js';
import { message } from '../../../views/marks.js';
import { describePlot, drawPlot } from '../../../views/plot/index.js';
import { COLOR, label, legend, NARROW, path, rectangle, translate } from '../../../views/shapes.js';
import { textWidth } from '../../../views/text.js';
import { decimal } from '../../../words/words.js';
import { loadQueue } from './queue-data.js';

/** @import { Queued, QueueData } from './queue-data.js' */
/** @import { Box } from '../../../views/shapes.js' */
/**
 * @typedef {object} QueueFields
 * @property {number} node
 * @property {number} until
 * @property {number} max The longest delay, in seconds, that the lane and the chart have room for.
 * @property {{ name: string, seconds: number }} limit A delay to draw as a line. Its name is a label.
 * @property {boolean} [isChartOptional] Draws only the queue if the chart does not fit.
 * @property {'ack' | 'refutation'} [follow] Points out the latest ack, or the first refutation.
 * @property {{ text(name: string): string, curves?: Curve[] }} data `text` looks up the lesson's labels. `curves`
 *   compares runs; one without points stands for the run on screen.
 * @typedef {{ label: string, color: string, x?: number[], y?: number[] }} Curve
 * @typedef {import('../../../views/types.js').BaseSpec & QueueFields} QueueSpec
 */

const SECOND_US = 1_000_000;
const LANE = { y: 34, height: 48 };
const EXIT_WIDTH = 40;
const MIN_MESSAGE_WIDTH = 3;
const MIN_CHART_HEIGHT = 150;
/** From back to front. */
const STYLES = {
  memberList: { fill: COLOR.paper, stroke: COLOR.edge, radius: 4 },
  gossip: { fill: `var(--${BADGE.looks.suspect.fill})`, stroke: COLOR.edge, width: 0, radius: 0 },
  other: { fill: COLOR.ink, stroke: COLOR.ink, width: 0, radius: 0 },
};

/** @param {Queued} queued */
const styleOf = ({ category }) => (category === 'ack' ? 'other' : category);

/**
 * A single message is too small to see at this scale, so it gets a bracket over the rest of its way.
 * @param {string} text
 * @param {number} x
 * @param {Box} lane
 * @param {string} color
 */
function drawFollowed(text, x, lane, color) {
  const [right, bottom] = [lane.x + lane.width, lane.y + lane.height];
  const half = textWidth(text, 22) / 2;
  const middle = Math.max(half, Math.min((x + right) / 2, right + EXIT_WIDTH - half));
  return [
    path(`M${x} ${lane.y - 4}V${bottom + 10}`, { color: COLOR.ink, width: 9 }),
    path(`M${x} ${lane.y - 2}V${bottom + 8}`, { color, width: 5 }),
    path(`M${x} ${bottom + 10}H${right}v-6`, { color: COLOR.ink }),
    label(middle, bottom + 27, text, { size: 22, weight: 650, anchor: 'middle' }),
  ];
}

/**
 * @param {QueueData} data
 * @param {QueueSpec} spec
 * @param {Box} lane
 */
function drawLane({ waiting, refutation, now }, { max, follow, data: { text } }, lane) {
  const [right, middle] = [lane.x + lane.width, lane.y + lane.height / 2];
  const span = Math.max(max * SECOND_US, (waiting.at(-1)?.leaves ?? now) - now);
  const x = (/** @type {number} */ at) => right - (lane.width * Math.max(0, at - now)) / span;
  const boxes = Object.entries(STYLES).map(([name, style]) =>
    waiting
      .filter((queued) => styleOf(queued) === name)
      .map(({ category, starts, leaves }) => {
        const width = Math.max(MIN_MESSAGE_WIDTH, x(starts) - x(leaves) - 1);
        const box = { x: x(leaves), y: lane.y + 6, width, height: lane.height - 12 };
        return svg`<g data-queued=${category}>${rectangle(box, style)}</g>`;
      }),
  );
  const followed = follow && { ack: waiting.findLast(({ category }) => category === 'ack'), refutation }[follow];
  const wait = followed ? decimal((followed.leaves - followed.sent) / SECOND_US, 1) : '';
  return [
    path(`M${lane.x} ${lane.y}H${right}M${lane.x} ${lane.y + lane.height}H${right}`, { width: 3 }),
    boxes,
    follow && followed && followed.leaves > now
      ? drawFollowed(text(follow).replace('{value}', wait), x(followed.leaves), lane, STYLES[styleOf(followed)].fill)
      : nothing,
    message({ x: right + 4, y: middle }, { x: right + EXIT_WIDTH - 2, y: middle }, 'routine'),
  ];
}

/** @param {QueueSpec} spec */
const limitText = ({ limit, data }) => `${data.text(limit.name)}: ${decimal(limit.seconds, 0)}\u00a0s`;

/**
 * @param {QueueData} data
 * @param {QueueSpec} spec
 * @param {string} limitLabel The limit's legend entry; '' for none.
 * @returns {import('../../../views/types.js').Plot}
 */
function plotOf({ delay }, spec, limitLabel) {
  const { text, curves = [{ label: '', color: COLOR.ink }] } = spec.data;
  const [end, limit] = [spec.until / SECOND_US, spec.limit.seconds];
  return {
    title: text('delay'),
    x: { label: text('time'), suffix: ' s', min: 0, max: end },
    y: { label: text('delay'), suffix: ' s', max: spec.max },
    lines: [
      { label: limitLabel, x: [0, end], y: [limit, limit], color: COLOR.soft, dashed: true },
      ...curves.map((curve) => ({ ...delay, ...curve })),
    ],
  };
}

/**
 * A narrow chart labels the limit in the legend, because an inline label would cover a curve.
 * @param {QueueData} data
 * @param {QueueSpec} spec
 * @param {Box} box
 */
function drawChart(data, spec, box) {
  const isNarrow = box.width < NARROW;
  const { body, bottom, scales } = drawPlot(plotOf(data, spec, isNarrow ? limitText(spec) : ''), box);
  const [x, y] = [scales.x(spec.until / SECOND_US), scales.y(spec.limit.seconds) - 15];
  const name = isNarrow ? nothing : label(x, y, limitText(spec), { weight: 650, anchor: 'end', halo: true });
  return { body: [body, name], bottom };
}

/** @type {import('../../../views/types.js').ViewKind<QueueSpec, QueueData>} */
export const queueView = {
  load: loadQueue,

  draw(data, spec, { width, height }) {
    const title = spec.title ?? '';
    const entries = Object.entries(STYLES).map(([name, swatch]) => ({ text: spec.data.text(name), swatch }));
    const key = legend(entries, width);
    const keyTop = LANE.y + LANE.height + 42;
    const top = keyTop + key.height;
    const hasChart = !spec.isChartOptional || height - top >= MIN_CHART_HEIGHT;
    const chart = hasChart
      ? drawChart(data, spec, { x: 0, y: top, width, height: Math.max(MIN_CHART_HEIGHT, height - top) })
      : null;
    return {
      title,
      description: `${describePlot(plotOf(data, spec, ''))} ${limitText(spec)}.`,
      height: chart?.bottom ?? top,
      body: [
        label(2, 14, title, { size: 22, weight: 700 }),
        drawLane(data, spec, { ...LANE, x: 4, width: width - 4 - EXIT_WIDTH }),
        translate(0, keyTop, key.body),
        chart?.body ?? nothing,
      ],
    };
  },
};
