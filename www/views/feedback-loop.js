/** The causes and effects of a gossip storm. Each appears only once the run has shown it and its cause. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';
import { arrow, COLOR, paragraph, rectangle, translate } from './shapes.js';

/** @import { QueueData } from './queue-data.js' */
/** @import { Box, Point } from './shapes.js' */
/** @import { Effect } from './types.js' */

/** @type {{ name: Effect, column: number, row: number, cause?: Effect }[]} */
const EFFECTS = [
  { name: 'rejoins', column: 0, row: 0 },
  { name: 'delay', column: 0, row: 1, cause: 'rejoins' },
  { name: 'lateAcks', column: 1, row: 1, cause: 'delay' },
  { name: 'suspicions', column: 1, row: 2, cause: 'lateAcks' },
  { name: 'dead', column: 1, row: 3, cause: 'suspicions' },
  { name: 'gossip', column: 0, row: 2, cause: 'suspicions' },
];
const CARD_HEIGHT = 64;
const COLUMN_GAP = 38;
/** The gaps above the rows, as shares of the spare height. The loop's name goes in the widest. */
const GAPS_ABOVE = [0, 0.27, 0.73, 1];
export const MIN_LOOP_HEIGHT = 4 * CARD_HEIGHT + 124;

/**
 * Returns the effects that the run has shown, in order, up to `upTo`.
 * @param {QueueData} data
 * @param {Pick<import('./types.js').QueueSpec, 'upTo' | 'countDead'>} spec
 */
export function effectsOf({ totals, delay }, { upTo = 'gossip', countDead }) {
  const amounts = { ...totals, delay: delay.y.reduce((a, b) => Math.max(a, b)) };
  const allowed = EFFECTS.slice(0, EFFECTS.findIndex(({ name }) => name === upTo) + 1);
  /** @type {(effect?: (typeof EFFECTS)[number]) => boolean} */
  const isShown = (effect) =>
    !effect || (amounts[effect.name] > 0 && isShown(EFFECTS.find(({ name }) => name === effect.cause)));
  const say = words.views.queue;
  const texts = countDead ? { ...say.effects, dead: say.dead(totals.dead) } : say.effects;
  return allowed.filter(isShown).map((effect) => ({ ...effect, text: texts[effect.name] }));
}

/**
 * An arrow between the facing edges of two neighboring cards.
 * @param {Point} from
 * @param {Point} to
 * @param {number} cardWidth
 * @param {boolean} isInLoop
 */
function drawLink(from, to, cardWidth, isInLoop) {
  const dx = Math.sign(to.x - from.x) * (cardWidth / 2 + 5);
  const dy = Math.sign(to.y - from.y) * (CARD_HEIGHT / 2 + 5);
  const style = isInLoop ? { color: COLOR.ink, width: 5 } : { color: COLOR.edge, width: 3.5 };
  const [start, end] = [
    { x: from.x + dx, y: from.y + dy },
    { x: to.x - dx, y: to.y - dy },
  ];
  return arrow(start, end, { ...style, head: 'open', length: 17 });
}

/**
 * @param {ReturnType<typeof effectsOf>} effects
 * @param {Box} box
 */
export function drawFeedbackLoop(effects, box) {
  const width = (box.width - COLUMN_GAP) / 2 - 2;
  const spare = Math.min(box.height - 4, 1.3 * MIN_LOOP_HEIGHT) - 4 * CARD_HEIGHT;
  const centers = Object.fromEntries(
    EFFECTS.map(({ name, column, row }) => {
      const x = box.x + 2 + width / 2 + column * (width + COLUMN_GAP);
      return [name, { x, y: box.y + 2 + (row + 0.5) * CARD_HEIGHT + GAPS_ABOVE[row] * spare }];
    }),
  );
  const isClosed = effects.some(({ name }) => name === 'gossip');
  const cards = effects.map(({ name, cause, row, text }) => {
    const { x, y } = centers[name];
    const card = { x: x - width / 2, y: y - CARD_HEIGHT / 2, width, height: CARD_HEIGHT };
    const isInLoop = isClosed && cause !== 'rejoins' && row < 3;
    const title = paragraph(x, 0, text, width - 6, { size: 22, weight: 650, anchor: 'middle' });
    return svg`<g data-effect=${name}>${rectangle(card, { fill: COLOR.wash, stroke: COLOR.wash })}
      ${translate(0, y - title.height / 2, title.body)}
      ${cause ? drawLink(centers[cause], centers[name], width, isInLoop) : nothing}</g>`;
  });
  if (!isClosed) return cards;
  const title = paragraph(box.x + box.width / 2, 0, words.views.queue.loop, width + COLUMN_GAP - 24, {
    size: 22,
    weight: 700,
    anchor: 'middle',
  });
  const top = (centers.delay.y + centers.gossip.y - title.height) / 2;
  return [
    cards,
    svg`<g data-loop="closed">${drawLink(centers.gossip, centers.delay, width, true)}
      ${translate(0, top, title.body)}</g>`,
  ];
}
