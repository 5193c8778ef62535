/** A node, what others believe about it, and its send queue. A message is as wide as the time it takes to send. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { badge, message } from './marks.js';
import { COLOR, disc, label, legend, path, rectangle, translate } from './shapes.js';
import { textWidth } from './text.js';

/** @import { Queued, QueueData } from './queue-data.js' */
/** @import { Box } from './shapes.js' */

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

/**
 * An ack or a refutation is too small to see at this scale, so it gets a marker. An ack also gets its whole wait.
 * @param {Queued} queued
 * @param {'ack' | 'refutation' | 'suspicion'} name
 * @param {number} x
 * @param {Box} lane
 * @param {string} [content] What the message says.
 */
function drawFollowed({ sent, leaves }, name, x, lane, content) {
  const say = words.views.queue;
  const right = lane.x + lane.width;
  const text =
    name === 'ack' ? say.ackWaits(`${decimal((leaves - sent) / 1e6, 1)}\u00a0s`) : (content ?? say.refutation);
  const half = textWidth(text, 22) / 2;
  const middle = Math.max(lane.x + half, Math.min(name === 'ack' ? (x + right) / 2 : x, right - half));
  const bottom = lane.y + lane.height;
  return svg`<g data-queued=${name}>
    ${path(`M${x} ${lane.y + 4}V${bottom + 12}`, { color: content ? COLOR.second : COLOR.ink, width: 7 })}
    ${name === 'ack' ? path(`M${x} ${bottom + 12}H${right}v-6`, { color: COLOR.ink }) : nothing}
    ${label(middle, bottom + 29, text, { size: 22, weight: 650, anchor: 'middle' })}</g>`;
}

/**
 * @param {QueueData} data
 * @param {'ack' | 'refutation' | 'suspicion' | 'none'} follow
 * @param {number} minSpan
 * @param {Box} lane
 */
function drawWaiting({ waiting, refutation, relayed, now }, follow, minSpan, lane) {
  const span = Math.max(minSpan, (waiting.at(-1)?.leaves ?? now) - now);
  const x = (/** @type {number} */ at) => lane.x + lane.width * (1 - Math.max(0, at - now) / span);
  const gossipLast = waiting.toSorted((a, b) => Number(a.category === 'gossip') - Number(b.category === 'gossip'));
  const boxes = gossipLast.map(({ category, to, starts, leaves }) => {
    const style = STYLES[category === 'ack' ? 'other' : category];
    const width = Math.max(category === 'gossip' ? MIN_MESSAGE_WIDTH : 1, x(starts) - x(leaves) - 1);
    const box = { x: x(leaves) + 0.5, y: lane.y + 7, width, height: lane.height - 14 };
    const text = category === 'memberList' && textWidth(String(to)) < box.width - 20 ? to : '';
    return svg`<g data-queued=${category}>${rectangle(box, style)}
      ${label(box.x + box.width / 2, lane.y + lane.height / 2, text, { anchor: 'middle' })}</g>`;
  });
  if (follow === 'none') return boxes;
  if (follow === 'suspicion') {
    const copy = waiting.find(({ sent, to }) => sent === relayed?.sent && to === relayed.to);
    const content = relayed && words.views.queue.suspicionOf(relayed.suspect);
    return [boxes, copy ? drawFollowed(copy, follow, x(copy.leaves), lane, content) : nothing];
  }
  const followed = waiting.findLast((one) => (follow === 'ack' ? one.category === 'ack' : one === refutation));
  return [boxes, followed ? drawFollowed(followed, follow, x(followed.leaves), lane) : nothing];
}

/**
 * @param {QueueData} data
 * @param {import('./types.js').QueueSpec} spec
 * @param {number} width
 * @param {boolean} hasBeliefs
 */
export function drawQueueStrip(data, { node, follow = 'ack', span }, width, hasBeliefs) {
  const say = words.views.queue;
  const lane = { x: 2 * RADIUS + 22, y: ROW + 6, width: width - 2 * RADIUS - 22 - EXIT, height: LANE };
  const [middle, bottom, right] = [lane.y + LANE / 2, lane.y + LANE, lane.x + lane.width];
  const entries = [
    { text: say.memberList, swatch: STYLES.memberList },
    { text: say.gossip, swatch: STYLES.gossip },
    { text: say.other, swatch: STYLES.other },
  ];
  const keyWidth = entries.reduce((sum, { text }) => sum + textWidth(text) + 54, 0);
  const key = legend(entries, width);
  const isWide = width >= keyWidth + BELIEFS_WIDTH;
  return {
    height: bottom + 46 + (isWide ? 0 : key.height),
    body: [
      hasBeliefs ? drawBeliefs(data.beliefs) : nothing,
      disc({ x: RADIUS + 2, y: middle }, RADIUS, { node }),
      label(2, bottom + 20, say.server, { color: COLOR.soft }),
      path(`M${2 * RADIUS + 3} ${middle}H${lane.x - 4}M${lane.x} ${lane.y}H${right}M${lane.x} ${bottom}H${right}`, {
        width: 3,
      }),
      drawWaiting(data, follow, span, lane),
      message({ x: right + 4, y: middle }, { x: width - 2, y: middle }, 'routine'),
      isWide ? translate(width - keyWidth, 2, key.body) : translate(0, bottom + 44, key.body),
    ],
  };
}
