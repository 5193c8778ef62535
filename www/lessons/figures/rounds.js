/** A small cluster round by round: a ring of nodes for each round, with the messages that were sent in it. */
import { html, nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { message } from '../../views/marks.js';
import { arrow, COLOR, circle, label, legend, path, STATUS_STYLE, toward, translate } from '../../views/shapes.js';
import { FONT } from '../../views/text.js';
import { words } from '../../words/words.js';
import { STOPPED_COLOR } from './dots.js';
import { roundsIn } from './rounds-data.js';

/** @import { Point } from '../../views/shapes.js' */
/** @import { Round } from './rounds-data.js' */

const LINE = 28;
const MAX_NODE_RADIUS = 30;
/** Leaves room for the line under a ring. */
const MIN_CELL_WIDTH = 200;
const MIN_NUMBERED_RADIUS = 12;
/** A ring may be this much taller than it is wide. */
const MAX_STRETCH = 1.25;
/** Arrows bend by this share of their length, so that a request and its reply stay apart. */
const BEND = 0.22;
/** They also curve this far toward the center, so that they clear the nodes between their ends. */
const INWARD = 0.65;
/** Arrows that end at the same node are this far apart on its rim, in radians. */
const ARRIVAL_GAP = 0.8;
/** The room beside a ring for the number of messages that a node receives. */
const LOAD_WIDTH = 70;
const LOOKS = {
  lacks: STATUS_STYLE.stale,
  has: STATUS_STYLE.current,
  stopped: { fill: STOPPED_COLOR, stroke: STOPPED_COLOR, text: COLOR.ink },
};

/** @type {import('../types.js').Figure<'rounds'>} */
export function rounds(spec, { track, app }) {
  const moment = track.takes[track.cast][spec.step];
  const all = roundsIn(moment, spec);
  /** @param {Round} round */
  const titleOf = ({ number }) =>
    spec.title ? track.label(spec.title) : number ? words.rings.round(number) : words.rings.result;

  return (size) => {
    const scale = size.em / FONT;
    const [width, height] = [size.width / scale, size.height / scale];
    const key = legend(keyOf(all, spec), width);
    const cell = gridOf(all.length, width, height - key.height - 6);
    if (spec.load) cell.diameter = Math.min(cell.diameter, cell.width - 2 * LOAD_WIDTH);
    const shown = all.filter(({ end }) => end <= app.run.shown.now);
    const rings = shown.map((round, i) =>
      translate(((i % cell.columns) + 0.5) * cell.width, Math.floor(i / cell.columns) * cell.height, [
        i % cell.columns > 0
          ? path(`M${-cell.width / 2} ${LINE}V${cell.height - LINE}`, { color: COLOR.line })
          : nothing,
        ring(round, titleOf(round), cell, spec.load),
      ]),
    );
    return html`<svg role="img" aria-label=${shown.map((round) => `${titleOf(round)}: ${summaryOf(round)}`).join('. ')}>
      <g transform="scale(${scale})">${rings}${translate(0, height - key.height, key.body)}</g></svg>`;
  };
}

/**
 * Returns the grid with the largest rings. Each cell also holds two lines of text.
 * @param {number} cells
 * @param {number} width
 * @param {number} height
 */
function gridOf(cells, width, height) {
  const grids = Array.from({ length: Math.max(1, Math.min(cells, Math.floor(width / MIN_CELL_WIDTH))) }, (_, i) => {
    const cell = { columns: i + 1, width: width / (i + 1), height: height / Math.ceil(cells / (i + 1)) };
    return { ...cell, diameter: Math.min(cell.width - 1.2 * LINE, cell.height - 2.8 * LINE) };
  });
  return grids.reduce((best, grid) => (grid.diameter > best.diameter ? grid : best));
}

/** @param {Round} round */
function summaryOf({ number, states, messages }) {
  if (!number) return words.figures.reach(states.filter((state) => state !== 'lacks').length, states.length);
  const times = (/** @type {string} */ role) => messages.filter((one) => one.role === role).length;
  if (times('reply') > 0) return words.rings.exchanges(times('request'), times('reply'));
  const [news, duplicates] = [times('news'), times('duplicate')];
  return words.rings.news(news) + (duplicates > 0 ? `, ${words.figures.duplicates(duplicates)}` : '');
}

/**
 * Draws one round, centered on x = 0.
 * @param {Round} round
 * @param {string} title
 * @param {{ height: number, diameter: number }} cell
 * @param {boolean} [load]
 */
function ring(round, title, { height, diameter }, load) {
  const { states, messages } = round;
  const radius = Math.min(MAX_NODE_RADIUS, diameter * Math.min(0.11, 0.76 / states.length));
  const tall = Math.min(height - 2.8 * LINE, MAX_STRETCH * diameter);
  const center = { x: 0, y: height / 2 };
  const places = states.map((_, i) => {
    const angle = (2 * Math.PI * i) / states.length;
    return { x: Math.sin(angle) * (diameter / 2 - radius), y: center.y - Math.cos(angle) * (tall / 2 - radius) };
  });
  const routes = messages.map(({ from, to, role }) => {
    const [a, b] = [places[from - 1], places[to - 1]];
    const middle = { x: (a.x + b.x) / 2 + BEND * (b.y - a.y), y: (a.y + b.y) / 2 - BEND * (b.x - a.x) };
    // Between neighbors, the full inward curve would lay two opposite arrows on top of each other.
    const areNeighbors = [1, states.length - 1].includes(Math.abs(from - to));
    const isMutual = messages.some((other) => other.from === to && other.to === from);
    const depth = areNeighbors && isMutual ? INWARD / 4 : INWARD;
    const via = toward(middle, center, depth * Math.hypot(middle.x, middle.y - center.y));
    const inward = Math.atan2(center.y - b.y, -b.x);
    const turn = Math.atan2(via.y - b.y, via.x - b.x) - inward;
    return { a, b, via, role, inward, side: Math.atan2(Math.sin(turn), Math.cos(turn)) };
  });
  routes.sort((one, other) => one.side - other.side);
  const arrows = routes.map((route) => {
    const { a, b, via, role, inward } = route;
    const arrivals = routes.filter((other) => other.b === b);
    const mean = arrivals.reduce((sum, { side }) => sum + side, 0) / arrivals.length;
    const angle = inward + mean + (arrivals.indexOf(route) - (arrivals.length - 1) / 2) * ARRIVAL_GAP;
    const end = { x: b.x + (radius + 2) * Math.cos(angle), y: b.y + (radius + 2) * Math.sin(angle) };
    return arrowOf(role, toward(a, via, radius), end, via);
  });
  const nodes = states.map((state, i) => {
    const { x, y } = places[i];
    const size = Math.max(FONT, 0.85 * radius);
    const number = radius < MIN_NUMBERED_RADIUS ? '' : i + 1;
    return svg`${circle(places[i], radius, { ...LOOKS[state], width: 2.5 })}
      <g color=${LOOKS[state].text}>${label(x, y, number, { size, weight: 600, anchor: 'middle' })}</g>`;
  });
  const loads = (load ? places : []).map(({ x, y }, i) => {
    const text = words.rings.gets(messages.filter(({ to }) => to === i + 1).length);
    const side = x < -1 ? -1 : 1;
    return label(x + side * (radius + 8), y, text, { weight: 700, anchor: side < 0 ? 'end' : 'start' });
  });
  const offset = tall / 2 + 0.75 * LINE;
  return [
    label(0, center.y - offset, title, { size: 24, weight: 700, anchor: 'middle' }),
    arrows,
    nodes,
    loads,
    label(0, center.y + offset, summaryOf(round), { anchor: 'middle' }),
  ];
}

/**
 * @param {Round['messages'][number]['role']} role
 * @param {Point} from
 * @param {Point} to
 * @param {Point} [via]
 */
function arrowOf(role, from, to, via) {
  if (role === 'reply') return arrow(from, to, { color: STOPPED_COLOR, width: 3, via });
  return message(from, to, role === 'news' ? 'news' : 'routine', via);
}

/**
 * Lists the marks that occur.
 * @param {Round[]} all
 * @param {{ stops?: boolean, answered?: boolean, load?: boolean }} options
 */
function keyOf(all, { stops, answered, load }) {
  const text = words.rings;
  const request = load ? text.valueAndRequest : answered ? text.answered : text.roles.request;
  const used = new Set(all.flatMap(({ states, messages }) => [...states, ...messages.map(({ role }) => role)]));
  const nodes = /** @type {const} */ (['lacks', 'has', 'stopped']).filter((state) => used.has(state));
  const roles = /** @type {const} */ (['news', 'duplicate', 'request', 'reply']).filter((role) => used.has(role));
  return [
    ...(used.has('reply') ? [] : nodes).map((state) => ({
      text: stops && state === 'has' ? text.spreading : text[state],
      sample: circle({ x: 28, y: 0 }, 10, { ...LOOKS[state], width: 2 }),
    })),
    ...roles.map((role) => ({
      text: role === 'request' ? request : text.roles[role],
      sample: arrowOf(role, { x: 2, y: 0 }, { x: 42, y: 0 }),
    })),
  ];
}
