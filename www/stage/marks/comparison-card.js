/** The card of an anti-entropy exchange: what both nodes had, by one end of their band. */
import { decimal, words } from '../../words/words.js';
import { countBox, distanceTo, overlaps } from '../layout/boxes.js';
import { CLEARANCE } from '../space.js';
import { BAND, FILLS } from '../visual-language.js';
import { strokePart } from './arrow.js';
import { spotsBeside } from './beside.js';
import { drawOutlined, measure, write, writeFitting } from './text.js';

/** @import { Held, WriteStamp } from '../../engine/generated.js' */
/** @import { Exchange } from '../traffic/exchanges.js' */
/** @import { Box } from '../layout/boxes.js' */
/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */
/** @typedef {{ holder: string, value: string, isNewer: boolean, version?: string }} Row */
/**
 * @typedef {object} Card
 * @property {number} node The node that it stands by.
 * @property {Row[]} rows The sender's side, then the receiver's.
 * @property {string} verdict It stands beside the newer row, or else between the two. Versions replace it.
 * @property {string} more A note below the rows, such as the number of other differences, or ''.
 */
/** @typedef {{ box: Box, em: number, isNarrow: boolean, padding: number, hidesCount: boolean }} Placement */
/** @typedef {Card & Placement & { columns: number[] }} PlacedCard */

/** In ems. */
const PADDING = 0.6;
const GAP = 0.5;
const ROW = 1.85;
const FOOT = 1.25;
const CHIP = { height: 1.5, padding: 0.6, minWidth: 2.6, maxWidth: 9 };
const DISTANCES = [0.9, 1.8, 3, 4.6, 7];
/** How far a line below the rows may shrink to fit. */
const MIN_FOOT_SCALE = 0.8;
/** The card's sizes in order of preference. A narrow one has its verdict below the rows. */
const FORMS = [
  { scale: 1.15, isNarrow: false, padding: PADDING, cost: 0 },
  { scale: 1, isNarrow: false, padding: PADDING, cost: 5 },
  { scale: 1, isNarrow: true, padding: PADDING, cost: 14 },
  // On a phone, nothing wider fits between two nodes, and the text must not get smaller.
  { scale: 1, isNarrow: true, padding: 0.3, cost: 40 },
];
/** Taking the count's place is worse than any form, but better than covering the exchange's band. */
const HIDDEN_COUNT_COST = 60;
/** Standing inside the cluster, where messages pass, is worse than the narrow form. */
const INSIDE_COST = 16;

/** A counter with more writers shows only its totals. */
const MAX_COUNTS = 4;

/**
 * Returns a counter as the sum of its counts per node, such as “1 + 0 = 1”.
 * @param {number[]} counts
 */
const sumText = (counts) => `${counts.join(' + ').replaceAll('+ -', '- ')} = ${counts.reduce((sum, one) => sum + one)}`;

/** @param {Held} held */
function textOf(held) {
  const { version, hash } = words.marks.exchange;
  if (held.type === 'nothing') return '–';
  if (held.type === 'version') return version(held.text);
  return held.type === 'hash' ? hash(held.text) : held.text;
}

/**
 * Says why the last writer wins: the two timestamps, with enough digits to differ, or in a tie the two writers.
 * @param {WriteStamp[]} stamps
 */
function stampNotes(stamps) {
  const say = words.marks.exchange;
  const timesWith = (/** @type {number} */ digits) => stamps.map(({ at }) => `${decimal(at / 1e6, digits)} s`);
  const times = [1, 2, 3, 4, 5, 6].map(timesWith).find(([first, second]) => first !== second);
  if (times) return { notes: times.map(say.writtenAt), more: '' };
  return { notes: stamps.map(({ node }) => say.writtenBy(node)), more: say.tieAt(timesWith(1)[0]) };
}

/**
 * @param {Exchange} exchange
 * @param {boolean} showsVersions
 * @param {boolean} keepsAll Whether the merge rule is known to lose no write.
 * @returns {Card | undefined}
 */
function cardOf({ compared, outcome }, showsVersions, keepsAll) {
  if (!compared?.comparison) return undefined;
  const say = words.marks.exchange;
  const { sender, receiver, result, more, counts, versions, stamps, winner } = compared.comparison;
  const holder = outcome === 'pending' ? say.has : say.had;
  /** @type {Row[]} */
  const rows = [
    { holder: holder(compared.from), value: textOf(sender), isNewer: result === 'sender-newer' },
    { holder: holder(compared.to), value: textOf(receiver), isNewer: result === 'receiver-newer' },
  ];
  const node = compared.to;
  if (compared.comparison.is_conflict) return { node, rows, verdict: '', more: say.conflict };
  if (stamps.some(Boolean)) {
    // The two nodes may differ only in which losing writes they have seen.
    if (winner === null) return { node, rows, verdict: say.same, more: '' };
    rows[winner].isNewer = true;
    if (!stamps[0] || !stamps[1]) return { node, rows, verdict: say.new, more: '' };
    const { notes, more: tie } = stampNotes([stamps[0], stamps[1]]);
    return { node, rows: rows.map((row, side) => ({ ...row, version: notes[side] })), verdict: '', more: tie };
  }
  let verdict = result === 'merges' && outcome === 'repaired' && keepsAll ? say.merged : say.differ;
  if (rows.some(({ isNewer }) => isNewer)) {
    verdict = [sender, receiver].some(({ type }) => type === 'nothing') ? say.new : say.newer;
  }
  if (versions && showsVersions) {
    for (const [side, row] of rows.entries()) row.version = versions[side] > 0 ? say.version(versions[side]) : '';
    verdict = '';
  }
  if (counts.length > 1 && counts.length <= MAX_COUNTS) {
    for (const [side, row] of rows.entries()) row.value = sumText(counts.map(([, pair]) => pair[side]));
    return { node, rows, verdict, more: say.countsOf(counts.map(([writer]) => writer)) };
  }
  return { node, rows, verdict, more: more > 0 ? say.more(more) : '' };
}

/**
 * Returns what a screen reader says of a node's part in the exchange that has the card.
 * @param {Scene} scene
 * @param {number} node
 */
export function describeComparison({ exchanges }, node) {
  const { caller, peer, card } = exchanges.find((exchange) => exchange.card) ?? {};
  if (!card || !caller || !peer || (node !== caller && node !== peer)) return [];
  const rows = card.rows.map(({ holder, value, isNewer, version }) => {
    const held = value === '–' ? words.marks.exchange.nothing : value;
    const note = version || (isNewer && card.verdict);
    return note ? `${holder} ${held} (${note})` : `${holder} ${held}`;
  });
  const verdict = card.rows.some(({ isNewer }) => isNewer) ? '' : card.verdict;
  return [words.marks.exchange.with(node === caller ? peer : caller), ...rows, verdict, card.more].filter(Boolean);
}

/**
 * Returns the lines below a card's rows.
 * @param {Card} card
 * @param {boolean} isNarrow
 */
function footOf({ rows, verdict, more }, isNarrow) {
  const newer = rows.find(({ isNewer }) => isNewer);
  const say = words.marks.exchange;
  const versions = rows.map(({ value, version }) => (version ? say.versionOf(value, version) : ''));
  const below = verdict ? [newer ? say.verdictOn(newer.value, verdict) : verdict] : versions;
  return [...(isNarrow ? below : []), more].filter(Boolean);
}

/**
 * Returns the count's box if a card may take its place, which is often the only room on a phone. A question or a
 * lesson's step keeps its count, because its captions refer to it.
 * @param {Scene} scene
 */
const optionalCount = ({ layout, view }) => (layout.countRoom || view.step ? null : countBox(layout));

/**
 * Returns whether a box stands on the side of a node that faces the cluster.
 * @param {Scene['layout']} layout
 * @param {number} node
 * @param {Box} box
 */
function isInward({ x, y, middle }, node, box) {
  const [nodeX, nodeY] = [x[node - 1], y[node - 1]];
  return (box.x - nodeX) * (middle.x - nodeX) + (box.y - nodeY) * (middle.y - nodeY) > 0;
}

/**
 * Finds room for an exchange's card, and reserves it. It keeps no state, so an export shows the same place.
 * @param {Context} context
 * @param {Scene} scene
 * @param {Exchange} exchange
 * @returns {PlacedCard | undefined} Undefined if every place would cover a node or other text.
 */
export function placeCard(context, scene, exchange) {
  const merge = scene.frame.questions?.questions[0]?.merge;
  // A lesson's step has its own cards for versions.
  const card = cardOf(exchange, scene.view.since === null, Boolean(merge?.keeps_all));
  if (!card) return undefined;
  const widest = (/** @type {string[]} */ texts) => Math.max(0, ...texts.map((text) => measure(context, text, 700, 1)));
  const chip = widest(card.rows.map(({ value }) => value)) + 2 * CHIP.padding;
  const { layout, plan } = scene;
  const { has, had } = words.marks.exchange;
  const pair = [exchange.caller, exchange.peer];
  const columns = [
    // The card must not change its size, and so its place, when the exchange ends.
    widest(pair.flatMap((node) => [has(node), had(node)])),
    Math.max(CHIP.minWidth, Math.min(CHIP.maxWidth, chip)),
  ];
  const notes = [card.verdict, ...card.rows.map(({ version = '' }) => version)];
  const forms = FORMS.map(({ scale, isNarrow, padding, cost }) => {
    const foot = footOf(card, isNarrow);
    const row = columns[0] + GAP + columns[1] + (isNarrow ? 0 : GAP + widest(notes));
    const em = scale * scene.letters;
    const width = (Math.max(row, MIN_FOOT_SCALE * widest([card.more])) + 2 * padding) * em;
    return { em, isNarrow, padding, cost, width, height: (2 * ROW + foot.length * FOOT + PADDING) * em };
  });
  // A lesson tells which node compares.
  const spots = (plan ? [card.node] : pair).flatMap((node) => {
    // The card names its nodes, so unlike a question's notes, it may stand near others.
    const beside = spotsBeside({ ...scene, question: null }, node - 1, DISTANCES);
    return Array.from({ length: beside.count }, (_, index) => ({ node, beside, index }));
  });
  const count = optionalCount(scene);
  const candidateAt = (/** @type {number} */ index) => {
    const { em, isNarrow, padding, cost, ...extent } = forms[Math.floor(index / spots.length)];
    const { node, beside, index: place } = spots[index % spots.length];
    const spot = beside.at(place, extent);
    const insideCost = !plan && isInward(layout, node, spot.box) ? INSIDE_COST : 0;
    const hidesCount = count !== null && overlaps(spot.box, count, CLEARANCE);
    const total = spot.cost + cost + insideCost + (hidesCount ? HIDDEN_COUNT_COST : 0);
    return { box: spot.box, cost: total, node, em, isNarrow, padding, hidesCount };
  };
  const space = count ? scene.space.without(count) : scene.space;
  const index = space.choose({ count: forms.length * spots.length, candidateAt });
  if (index < 0) return undefined;
  const { box, node, em, isNarrow, padding, hidesCount } = candidateAt(index);
  scene.space.reserve(box);
  return { ...card, box, node, em, isNarrow, padding, hidesCount, columns };
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {PlacedCard} card
 */
export function drawCard(context, scene, card) {
  const { palette } = scene;
  const { box, em, columns, rows, verdict, isNarrow, padding } = card;
  const green = palette[BAND.edge];
  drawTie(context, scene, card);
  drawOutlined(context, box, { radius: 0.7 * em, fill: palette.paper, edge: green, edgeWidth: em / 8 });
  const left = box.x - box.width / 2 + padding * em;
  const chipLeft = left + (columns[0] + GAP) * em;
  const noteLeft = chipLeft + (columns[1] + GAP) * em;
  const top = box.y - box.height / 2 + (PADDING * em) / 2;
  const middleOf = (/** @type {number} */ row) => top + (row + 0.5) * ROW * em;
  for (const [row, { holder, value, isNewer, version }] of rows.entries()) {
    // A value has the color of the nodes that hold it.
    const look = value === scene.rival ? FILLS.rival : isNewer ? FILLS.latest : FILLS.hollow;
    const { fill, ink } = look;
    const width = columns[1] * em;
    const chip = { x: chipLeft + width / 2, y: middleOf(row), width, height: CHIP.height * em };
    const edge = palette[look === FILLS.hollow ? look.edge : fill];
    drawOutlined(context, chip, { radius: chip.height / 2, fill: palette[fill], edge, edgeWidth: em / 12 });
    context.fillStyle = palette[ink];
    context.textAlign = 'center';
    writeFitting(context, value, chip.x, chip.y, { weight: 700, size: em, least: em, room: width - CHIP.padding * em });
    context.fillStyle = palette.ink;
    context.textAlign = 'left';
    write(context, holder, left, chip.y, 600, em);
    context.fillStyle = isNewer ? green : palette.soft;
    if (version && !isNarrow) write(context, version, noteLeft, chip.y, isNewer ? 700 : 500, em);
  }
  context.fillStyle = green;
  const newer = rows.findIndex(({ isNewer }) => isNewer);
  if (verdict && !isNarrow) write(context, verdict, noteLeft, middleOf(newer < 0 ? 0.5 : newer), 700, em);
  context.textAlign = 'center';
  const style = { weight: 700, size: em, least: MIN_FOOT_SCALE * em, room: box.width - padding * em };
  for (const [line, text] of footOf(card, isNarrow).entries()) {
    writeFitting(context, text, box.x, top + (2 * ROW + (line + 0.45) * FOOT) * em, style);
  }
}

/**
 * Draws a line from a card to the rim of its node.
 * @param {Context} context
 * @param {Scene} scene
 * @param {PlacedCard} card
 */
function drawTie(context, { layout, palette }, { node, box, em }) {
  const [x, y] = [layout.x[node - 1], layout.y[node - 1]];
  // The line ends inside the card, clear of its round corners.
  const inner = { ...box, width: box.width - 2 * em, height: box.height - 2 * em };
  const endX = Math.max(inner.x - inner.width / 2, Math.min(inner.x + inner.width / 2, x));
  const endY = Math.max(inner.y - inner.height / 2, Math.min(inner.y + inner.height / 2, y));
  const rim = layout.radius / distanceTo(inner, x, y);
  strokePart(context, Float32Array.of(x, y, endX, endY), rim, 1, palette[BAND.edge], em / 8);
}
