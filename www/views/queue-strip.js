/** A node, what others believe about it, and its send queue. A message is as wide as the time it takes to send. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { badge, message } from './marks.js';
import { COLOR, disc, label, legend, NARROW, path, rectangle, translate } from './shapes.js';
import { textWidth } from './text.js';

/** @import { Queued, QueueData } from './queue-data.js' */
/** @import { Box } from './shapes.js' */
/** @import { QueueSpec } from './types.js' */

const ROW = 36;
const LANE = 56;
const RADIUS = 30;
const EXIT = 44;
const MIN_MESSAGE_WIDTH = 5;
const BELIEFS_WIDTH = 290;
const STYLES = {
  memberList: { fill: COLOR.wash, stroke: COLOR.edge, radius: 5 },
  other: { fill: COLOR.edge, stroke: COLOR.edge, width: 0, radius: 0 },
  gossip: { fill: COLOR.second, stroke: COLOR.second, width: 0, radius: 0 },
};

/** @param {QueueData['beliefs']} beliefs */
function drawBeliefs({ suspect, dead }) {
  if (suspect + dead === 0) return nothing;
  const say = words.views.queue;
  const text = dead > 0 ? say.declareDead(dead) : say.suspect(suspect);
  return [
    path(`M${RADIUS + 2} ${ROW / 2}V${ROW + 4}`, { color: COLOR.ink }),
    badge({ x: RADIUS + 2, y: ROW / 2 - 2 }, dead > 0 ? 'dead' : 'suspect'),
    label(RADIUS + 28, ROW / 2 - 2, text, { size: 22, weight: 650 }),
  ];
}

/** @param {Queued['category']} category */
const styleOf = (category) => (category === 'ack' || category === 'ping' ? 'other' : category);

/**
 * Returns the messages to point out, with their labels.
 * @param {QueueData} data
 * @param {QueueSpec['follow']} follow
 * @returns {{ name: string, queued?: Queued, text: string }[]}
 */
function followedOf({ waiting, ping, refutation, suspicion }, follow = 'ack') {
  const say = words.views.queue;
  const ack = waiting.findLast(({ category }) => category === 'ack');
  const gossip = suspicion
    ? [{ name: 'suspicion', queued: suspicion.queued, text: say.suspicionOf(suspicion.suspect) }]
    : [];
  return {
    none: [],
    ack: ack ? [{ name: 'ack', queued: ack, text: say.ackWaits(decimal((ack.leaves - ack.sent) / 1e6, 1)) }] : [],
    refutation: [{ name: 'refutation', queued: refutation, text: say.refutation }],
    suspicion: gossip,
    ping: ping ? [{ name: 'ping', queued: ping, text: say.ping(ping.to) }, ...gossip] : [],
  }[follow];
}

/**
 * A single message is too small to see at this scale, so it gets a marker. An ack also gets its whole wait.
 * @param {{ name: string, text: string }} followed
 * @param {number} x
 * @param {Box} lane
 * @param {number} drop How much lower than usual the label is.
 */
function drawFollowed({ name, text }, x, lane, drop) {
  const right = lane.x + lane.width;
  const half = textWidth(text, 22) / 2;
  const middle = Math.max(lane.x + half, Math.min(name === 'ack' ? (x + right) / 2 : x, right + EXIT - half));
  const bottom = lane.y + lane.height + drop;
  const color = name === 'ack' || name === 'ping' ? COLOR.ink : COLOR.second;
  return svg`<g data-queued=${name}>${path(`M${x} ${lane.y + 4}V${bottom + 12}`, { color, width: 7 })}
    ${name === 'ack' ? path(`M${x} ${bottom + 12}H${right}v-6`, { color }) : nothing}
    ${label(middle, bottom + 29, text, { size: 22, weight: 650, anchor: 'middle' })}</g>`;
}

/**
 * @param {QueueData} data
 * @param {QueueSpec} spec
 * @param {Box} lane
 * @param {number} drop How much lower a second label is than the first.
 */
function drawWaiting(data, spec, lane, drop) {
  const { waiting, now } = data;
  const span = Math.max(spec.span, (waiting.at(-1)?.leaves ?? now) - now);
  const x = (/** @type {number} */ at) => lane.x + lane.width * (1 - Math.max(0, at - now) / span);
  const layer = (/** @type {Queued} */ { category }) => Object.keys(STYLES).indexOf(styleOf(category));
  const backToFront = waiting.toSorted((a, b) => layer(a) - layer(b));
  const boxes = backToFront.map(({ category, to, starts, leaves }) => {
    const width = Math.max(MIN_MESSAGE_WIDTH, x(starts) - x(leaves) - 1);
    const box = { x: x(leaves) + 0.5, y: lane.y + 7, width, height: lane.height - 14 };
    const hasNumber = category === 'memberList' && spec.parts?.includes('requests');
    const text = hasNumber && textWidth(String(to)) < box.width - 20 ? to : '';
    return svg`<g data-queued=${category}>${rectangle(box, STYLES[styleOf(category)])}
      ${label(box.x + box.width / 2, lane.y + lane.height / 2, text, { anchor: 'middle' })}</g>`;
  });
  const markers = followedOf(data, spec.follow).map(({ queued, ...followed }, i) =>
    queued && queued.leaves > now ? drawFollowed(followed, x(queued.leaves), lane, i * drop) : nothing,
  );
  return [boxes, markers];
}

/**
 * @param {QueueData} data
 * @param {QueueSpec} spec
 * @param {number} width
 * @param {boolean} hasBeliefs
 */
export function drawQueueStrip(data, spec, width, hasBeliefs) {
  const { node } = spec;
  const say = words.views.queue;
  const lane = { x: 2 * RADIUS + 22, y: ROW + 6, width: width - 2 * RADIUS - 22 - EXIT, height: LANE };
  const [middle, bottom, right] = [lane.y + LANE / 2, lane.y + LANE, lane.x + lane.width];
  const entries = /** @type {const} */ (['memberList', 'other', 'gossip'])
    .filter((name) => data.waiting.some(({ category }) => styleOf(category) === name))
    .map((name) => ({ text: say[name], swatch: STYLES[name] }));
  const keyWidth = entries.reduce((sum, { text }) => sum + textWidth(text) + 54, 0);
  const key = legend(entries, width);
  const drop = width < NARROW && spec.follow === 'ping' ? 30 : 0;
  const isBeside = width >= keyWidth + (hasBeliefs ? BELIEFS_WIDTH : 0);
  const keyTop = bottom + 44 + drop;
  return {
    height: keyTop + (isBeside ? 2 : key.height),
    body: [
      hasBeliefs ? drawBeliefs(data.beliefs) : nothing,
      disc({ x: RADIUS + 2, y: middle }, RADIUS, { node }),
      label(2, bottom + 20, say.server, { color: COLOR.soft }),
      path(`M${2 * RADIUS + 3} ${middle}H${lane.x - 4}M${lane.x} ${lane.y}H${right}M${lane.x} ${bottom}H${right}`, {
        width: 3,
      }),
      drawWaiting(data, spec, lane, drop),
      message({ x: right + 4, y: middle }, { x: width - 2, y: middle }, 'routine'),
      isBeside ? translate(width - keyWidth, 2, key.body) : translate(0, keyTop, key.body),
    ],
  };
}
