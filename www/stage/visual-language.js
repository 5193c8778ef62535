/**
 * The marks that the stage, the views, the legends and the exports share. Each has one meaning:
 *
 * | Mark | Meaning |
 * | --- | --- |
 * | fill | a node's answer to the question on screen, or else what it holds |
 * | glow | what is happening now; it fades |
 * | tag | a node's role |
 * | badge | what other nodes believe about a node |
 * | ring | a timer, with its name |
 * | card | rows of a node's state |
 * | tally | what a node has counted, against what it needs |
 * | bar | how long a message waits in a node's queue |
 * | arrow | a message |
 * | band | an anti-entropy exchange, with a card of what both nodes had |
 *
 * Colors are names of properties in `style/colors.css`. Sizes are pixels beside text of `MIN_TEXT_PX`.
 */

/** More nodes are a crowd: marks are smaller, heavy traffic is sampled, and text no longer gives way to every arrow. */
export const MAX_SPARSE_NODES = 24;

/** The smallest text in a window of 1366 by 768. Labels that do not fit are never shrunk. */
export const MIN_TEXT_PX = 20;

/** A node's fill, the text on it, and its outline. */
export const FILLS = /** @type {const} */ ({
  latest: { fill: 'knows', ink: 'on-knows' },
  hollow: { fill: 'empty', ink: 'on-empty', edge: 'edge' },
  rival: { fill: 'rival', ink: 'on-rival' },
  doubt: { fill: 'suspect', ink: 'on-suspect' },
  verdict: { fill: 'verdict', ink: 'ink', edge: 'verdict-edge' },
  crashed: { fill: 'dead', ink: 'on-dead' },
});

/** `width` is how far the glow reaches beyond its mark. */
export const GLOW = /** @type {const} */ ({ color: 'glow', pointer: 'fresh', width: 12, fadeMs: 900 });

/** The opacity of what does not matter at the moment. */
export const DIMMED = 0.3;

/** An arrow that brought news earlier. It keeps a contrast of 3:1, and a width that a projector shows. */
export const EARLIER_NEWS = /** @type {const} */ ({ opacity: 0.8, minWidthPx: 2 });

export const TAG = /** @type {const} */ ({ color: 'soft', weight: 600 });

/** A rounded square with a symbol. */
export const BADGE = /** @type {const} */ ({
  looks: { suspect: FILLS.doubt, dead: FILLS.verdict },
  size: 27,
  corner: 7,
  outline: 2,
  symbols: { suspect: '?', dead: '!' },
});

/** The elapsed time fills the track clockwise from 12 o'clock. */
export const TIMER = /** @type {const} */ ({ color: 'ink', track: 'line', width: 6 });

/** News for the receiver, earlier news, routine traffic, and a lost message. `head` is the head's length. */
export const ARROWS = /** @type {const} */ ({
  news: { color: 'knows', width: 7, head: 28, dashes: [], text: 'knows', weight: 700 },
  past: { color: 'knows', width: 2.4, head: 15, dashes: [], text: 'knows', weight: 600 },
  routine: { color: 'edge', width: 3, head: 21, dashes: [], text: 'soft', weight: 500 },
  lost: { color: 'edge', width: 3, head: 21, dashes: [9, 8], text: 'soft', weight: 500 },
});

/** @typedef {keyof typeof ARROWS} ArrowVariant */

/** The band of an exchange. It is as wide as its arrows need, and each direction keeps `lane` from the middle. */
export const BAND = /** @type {const} */ ({
  fill: 'band',
  paleFill: 'comparison',
  edge: 'repaired',
  edgeWidth: 2.5,
  widths: { pale: 7, routine: 27, news: 46, twoWay: 64 },
  lane: 14,
});

/** A solid head of length 1 that points along the x axis, with its tip at the origin. */
export const ARROWHEAD = /** @type {const} */ ([
  [0, 0],
  [-1, -0.48],
  [-0.78, 0],
  [-1, 0.48],
]);

/** The bar at which a lost message ends, `gap` beyond the tip of its head. */
export const LOST_BAR = /** @type {const} */ ({ color: 'ink', length: 30, width: 5, gap: 7 });

/** A link's queue, in ems. `margin` is the room that a layout makes for it, and `late` its color beyond a deadline. */
export const QUEUE_BAR = /** @type {const} */ ({ color: 'edge', late: 'doubt', length: 2.1, width: 0.55, margin: 1.7 });
