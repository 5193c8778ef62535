/** The legend of a scene: the marks that were drawn in it, each with a label and a swatch. */
import { words } from '../words/words.js';
import { LOOKS } from './colors.js';
import { labelOf } from './staged.js';
import { ARROWHEAD, ARROWS, BADGE, BAND, GLOW, LOST_BAR, QUEUE_BAR, TIMER } from './visual-language.js';

/** @import { Look } from './colors.js' */
/** @import { Color } from './palette.js' */
/**
 * An SVG path within `SWATCH`, which a canvas can draw too.
 * @typedef {{ path: string, fill?: Color, stroke?: Color, width?: number, dashes?: readonly number[] }} Shape
 */
/** @typedef {{ label: string, shapes: Shape[], nodes?: number }} LegendEntry */
/** @typedef {keyof typeof MARKS} MarkName */

export const SWATCH = { width: 36, height: 26 };

/** @param {number} radius */
const circle = (radius) =>
  `M18 ${13 - radius}a${radius} ${radius} 0 0 0 0 ${2 * radius}a${radius} ${radius} 0 0 0 0 ${-2 * radius}z`;

/**
 * @param {Look} look
 * @param {number} [radius]
 * @returns {Shape[]}
 */
const node = ({ fill, ink, edge, ghost, cross, paused }, radius = 10) => [
  { path: circle(radius), fill, stroke: edge, dashes: ghost ? [2, 5.85] : [] },
  ...(cross ? [{ path: 'M14 9l8 8m0-8l-8 8', stroke: ink, width: 2.5 }] : []),
  ...(paused ? [{ path: 'M15 9v8m6-8v8', stroke: ink, width: 2.5 }] : []),
];

/**
 * @param {import('./visual-language.js').ArrowVariant} variant
 * @param {number} [tip]
 * @param {Color} [color]
 * @returns {Shape[]}
 */
function arrow(variant, tip = 35, color = ARROWS[variant].color) {
  const { width, head, dashes } = ARROWS[variant];
  const size = 0.6 * head;
  return [
    { path: `M3 13H${tip - 0.7 * size}`, stroke: color, width: 0.8 * width, dashes: dashes.map((dash) => dash / 2) },
    { path: `M${ARROWHEAD.map(([x, y]) => `${tip + x * size} ${13 + y * size}`).join('L')}z`, fill: color },
  ];
}

/**
 * @param {keyof typeof BADGE.looks} doubt
 * @param {string} symbol A path.
 * @returns {Shape[]}
 */
const badge = (doubt, symbol) => [
  {
    path: 'M13 2h10q6 0 6 6v10q0 6-6 6H13q-6 0-6-6V8q0-6 6-6z',
    fill: BADGE.looks[doubt].fill,
    stroke: BADGE.looks[doubt].ink,
  },
  { path: `${symbol}M18 19v.1`, stroke: BADGE.looks[doubt].ink, width: 2.6 },
];

/** In the legend's order. Each has its label in `words.marks.legend`. */
export const MARKS = /** @satisfies {Record<string, Shape[]>} */ ({
  glow: [{ path: circle(13), fill: GLOW.color }, ...node(LOOKS.knows, 7)],
  changed: [{ path: 'M8 5h20q4 0 4 4v8q0 4-4 4H8q-4 0-4-4V9q0-4 4-4z', fill: GLOW.color }],
  news: arrow('news'),
  past: arrow('past'),
  routine: arrow('routine'),
  lost: [...arrow('lost', 30), { path: 'M34 5v16', stroke: LOST_BAR.color, width: 3 }],
  exchange: [
    { path: 'M1 5h34v16H1z', fill: BAND.fill },
    { path: 'M1 5h34M1 21h34', stroke: BAND.edge },
  ],
  suspect: badge('suspect', 'M14.5 9.5c0-4.5 7-4.5 7 0c0 2.5-3.5 2.5-3.5 5'),
  dead: badge('dead', 'M18 7v7.5'),
  timer: [
    { path: circle(10), stroke: TIMER.track, width: 3.5 },
    { path: 'M18 3a10 10 0 1 1-8.7 15', stroke: TIMER.color, width: 3.5 },
  ],
  queue: [{ path: 'M13 3h10v20H13z', fill: QUEUE_BAR.late }],
  ownTimer: [{ path: `${circle(10)}M18 7v6h5`, stroke: 'ink' }],
  disconnect: [{ path: `${circle(10)}M16 7v4m4-4v4M14 11.5h8l-2 3.5h-4zM16 13h4M18 15v5`, stroke: 'ink' }],
  wall: [{ path: 'M12 23L24 3', stroke: 'ink', width: 5 }],
  blocked: [
    { path: 'M1 13h8m19 0h8', stroke: 'ink', dashes: [1, 5] },
    { path: 'M12 7l12 12m0-12L12 19', stroke: 'ink', width: 4 },
  ],
  owned: [{ path: 'M4 7h28v12H4z', fill: 'line' }],
  orphaned: [{ path: 'M4 7h28v12H4z', fill: 'dead' }],
  link: [{ path: 'M3 13h30', stroke: 'speck' }],
  eager: [{ path: 'M3 13h30', stroke: 'speck', width: 5 }],
  lazy: [{ path: 'M3 13h30', stroke: 'speck', width: 3, dashes: [4, 7] }],
  branch: [{ path: 'M8 3c0 12 20 8 20 20', stroke: 'speck' }],
  path: [{ path: 'M3 13h30m-8-7l8 7l-8 7', stroke: 'ink', width: 3 }],
  focus: [{ path: 'M7 8V2h6m10 0h6v6m0 10v6h-6m-10 0H7v-6', stroke: 'ink', width: 2.5 }],
});

/**
 * Returns the fills that nodes have, with their counts, and then the other marks. In a lesson, it has those of the
 * whole step.
 * @param {Pick<import('./scene.js').Scene, 'coloring' | 'frame' | 'clock' | 'drawn'> & Partial<Pick<import('./scene.js').Scene, 'arrows' | 'layout' | 'plan' | 'view'>>} scene
 * @returns {LegendEntry[]}
 */
export function legendOf({ coloring, frame, clock, drawn, arrows = [], layout, plan, view }) {
  /** @type {(look: Look) => Shape[]} */
  const shapesOf = (look) =>
    layout?.style === 'dots' && look.dot ? [{ path: circle(look.size ? 10 : 6), fill: look.dot }] : node(look);
  const present = coloring.legend(frame, clock);
  const looks = new Map([
    ...(plan?.fills ?? []),
    ...present.map(({ label, look }) => /** @type {const} */ ([label, look])),
  ]);
  const fills = [...looks].map(([label, look]) => ({
    label,
    shapes: shapesOf(look),
    nodes: present.find((row) => row.label === label)?.nodes ?? 0,
  }));
  const names = /** @type {MarkName[]} */ (Object.keys(MARKS)).filter(
    (name) => drawn.has(name) && !(name === 'glow' && drawn.has('changed')),
  );
  const { legend, otherMessage, causes } = words.marks;
  // News travels in messages too.
  const labels = {
    ...legend,
    ownTimer: causes.timer,
    queue: words.load.queues.bar,
    disconnect: causes.disconnect,
    changed: legend.glow,
    ...((drawn.has('news') || drawn.has('past')) && { routine: otherMessage }),
  };
  const omitted = layout?.isPlaced ? layout.x.filter(Number.isNaN).length : 0;
  const note = omitted > 0 ? [{ label: view?.labels.omitted ?? words.marks.omitted(omitted), shapes: [] }] : [];
  // If every news arrow has another color, such as a suspicion's, the legend's arrow takes that color.
  const newsColors = arrows.filter(({ variant }) => variant === 'news').map(({ color }) => color ?? ARROWS.news.color);
  const shapes = newsColors.includes(ARROWS.news.color)
    ? MARKS
    : { ...MARKS, news: arrow('news', undefined, newsColors[0]) };
  const marks = names.map((name) => ({ label: labels[name], shapes: shapes[name] }));
  return [...fills, ...marks, ...(view ? stagedEntries(view) : []), ...note];
}

/**
 * Returns the entries for marks that a lesson adds and names.
 * @param {import('./staging.js').Staging} view
 * @returns {LegendEntry[]}
 */
function stagedEntries(view) {
  const { ring, messages } = view;
  const entries = Object.values(messages).flatMap(({ distinctAs }) =>
    distinctAs ? [{ label: labelOf(view, distinctAs), shapes: arrow('news', undefined, 'ink') }] : [],
  );
  if (ring && !ring.isNamed)
    entries.push({ label: labelOf(view, ring.labels.key), shapes: [{ path: circle(5), fill: 'ink' }] });
  return entries;
}
