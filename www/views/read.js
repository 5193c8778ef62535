/** The Read view: a client asks nodes for the latest update, and each answers from its own copy. */
import { words } from '../words/words.js';
import { holderStatus } from './card.js';
import { arrowLabelStyle, message } from './marks.js';
import { itemText } from './rows.js';
import { disc, heading, label, rectangle } from './shapes.js';
import { textWidth } from './text.js';

/**
 * @typedef {object} ReadOptions
 * @property {number[]} nodes The nodes that are asked.
 * @property {{ client: string }} nodeLabels What to call the client.
 * @property {{ request: string }} messageLabels The question. It is left out where the rows are too close.
 */
/** @typedef {{ node: number, value: string, status: import('./reports.js').Status }} Answer */

const MAX_PITCH = 200;
const MIN_PITCH_FOR_REQUESTS = 130;
const MAX_WIDTH = 620;
const TEXT = /** @type {const} */ ({ size: 26, anchor: 'middle' });

/** @type {import('./types.js').ViewKind<import('./types.js').BaseSpec & ReadOptions, Answer[]>} */
export const readView = {
  async load({ client }, { nodes }) {
    const cards = await client.ask('cards', { nodes });
    return cards.map((card) => {
      const copy = card.rows.findLast(({ section, status }) => section === 'data' && status !== 'missing');
      return { node: card.node, value: copy?.items.map(itemText).join(', ') ?? '', status: holderStatus(card) };
    });
  },

  draw(answers, { title = '', nodeLabels: { client }, messageLabels: { request } }, { width, height }) {
    const head = heading(title, width);
    const pitch = Math.min(MAX_PITCH, (height - head.height) / answers.length);
    const radius = Math.max(20, Math.min(48, pitch / 2 - 4));
    const margin = Math.max(2, (width - MAX_WIDTH) / 2);
    const top = (head.height + height - answers.length * pitch) / 2;
    const inset = pitch / 2 - radius;
    const box = {
      x: margin,
      y: top + inset,
      width: textWidth(client, 26) + 28,
      height: answers.length * pitch - 2 * inset,
    };
    const [left, right] = [box.x + box.width + 6, width - margin - 2 * radius - 6];
    const middle = (left + right) / 2;
    const hasRequests = pitch >= MIN_PITCH_FOR_REQUESTS;
    const rows = answers.map((answer, i) => {
      const y = top + (i + 0.5) * pitch;
      const replyY = y + (hasRequests ? 20 : 10);
      const variant = answer.status === 'current' ? 'news' : 'routine';
      return [
        hasRequests && [
          message({ x: left, y: y - 20 }, { x: right, y: y - 20 }, 'routine'),
          label(middle, y - 44, request, { ...arrowLabelStyle('routine'), ...TEXT }),
        ],
        message({ x: right, y: replyY }, { x: left, y: replyY }, variant),
        label(middle, replyY + (hasRequests ? 26 : -19), answer.value, {
          ...arrowLabelStyle(variant),
          ...TEXT,
          weight: 700,
        }),
        disc({ x: right + radius + 6, y }, radius, answer),
      ].filter(Boolean);
    });
    return {
      title: title || request,
      description: answers.map(({ node, value }) => `${words.node(node)}: ${value}.`).join(' '),
      body: [head.body, rectangle(box), label(box.x + box.width / 2, box.y + box.height / 2, client, TEXT), rows],
    };
  },
};
