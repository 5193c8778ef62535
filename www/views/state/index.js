/** The State view: what nodes hold and what their messages carry, with changes marked. */
import { NODE } from '../../engine/frame.js';
import { list, words } from '../../words/words.js';
import { affectedByLastAction, windowStart } from '../affected.js';
import { describeCard, drawMatchingCards, holderStatus } from '../card.js';
import { focusNodes } from '../focus.js';
import { LOCAL_STYLE, neutralRow } from '../rows.js';
import { circle, disc, heading, legend, path, STATUS_STYLE, translate } from '../shapes.js';
import { drawExchange, variantOf } from './exchange.js';
import { countRows, drawMerge } from './merge.js';
import { fitsOverview, MAX_OVERVIEW_NODES, shortCard } from './overview.js';

/** @import { Card, MessageCard, NodeCard } from '../reports.js' */
/** @import { Source, StateSpec, ViewKind } from '../types.js' */
/** @typedef {MessageCard & { name: string }} NamedMessage */
/**
 * @typedef {object} StateData
 * @property {NodeCard[]} cards
 * @property {NamedMessage[]} messages
 * @property {boolean} [isSplit]
 * @property {number} [total]
 * @property {boolean} [isOverview]
 */

const DEFAULT_NODES = 4;
const MAX_NODES = 12;
const DEFAULT_MESSAGES = 3;
/** A task plays on, so the exchange that it asks about may lie this many messages back. */
const TASK_MESSAGES = 1000;
/** Without `since`, a conversation reaches back this many rounds. */
const CONVERSATION_ROUNDS = 5;
const MIN_CARD_WIDTH = 230;
const MAX_CARD_WIDTH = 520;
const MAX_LIST_WIDTH = 640;
const MIN_LIST_PITCH = 96;
const GAP = 14;

/**
 * @template {Card} Kind
 * @param {Kind} card
 * @param {StateSpec} spec
 * @returns {Kind}
 */
function filterRows(card, spec) {
  const { sections, keys, neutral, cardTitles } = spec;
  const wanted = (/** @type {Card['rows'][number]} */ row) =>
    (sections?.includes(row.section) ?? true) && (keys?.includes(row.key) ?? true);
  // Omitted rows continue the last one's section.
  const continues = !keys && card.rows.slice(-1).every(wanted);
  const rows = card.rows.filter(wanted);
  const title = cardTitles === false ? '' : card.title;
  return { ...card, title, rows: neutral ? rows.map(neutralRow) : rows, omitted: continues ? card.omitted : 0 };
}

/** @param {Card['rows'][number]} row */
const lacksWrite = ({ key, status }) => key.startsWith('update:') && (status === 'missing' || status === 'stale');

/**
 * Returns the row with no item marked as just changed.
 * @param {Card['rows'][number]} row
 * @returns {Card['rows'][number]}
 */
const unchanged = (row) => ({
  ...row,
  items: row.items.map((item) => (item.status === 'new' ? { ...item, status: 'current' } : item)),
});

/** @param {NodeCard} card */
function withHeartbeatAges(card) {
  const ages = new Map(card.heartbeat_ages);
  const rows = card.rows.map((row) => (row.id === 'member' ? { ...row, age: ages.get(row.node ?? 0) } : row));
  return { ...card, rows };
}

/**
 * @param {NodeCard} card
 * @param {string[]} keys
 */
function affectedFirst(card, keys) {
  const rows = card.rows.map((row) => ({ ...row, affected: keys.includes(row.key) }));
  return { ...card, rows: rows.sort((a, b) => Number(b.affected) - Number(a.affected)) };
}

/**
 * @param {Source} source
 * @param {StateSpec} spec
 * @param {number[]} nodes
 * @returns {Promise<NamedMessage[]>}
 */
async function loadMessages({ client, run }, spec, nodes) {
  if (nodes.length !== 2 || spec.messages === 0) return [];
  const since = spec.since ?? Math.max(0, run.shown.now - CONVERSATION_ROUNDS * run.shown.interval);
  const kinds = run.protocol?.messages ?? [];
  const limit = spec.sinceLast && TASK_MESSAGES;
  const all = await client.ask('contents', spec.message ?? { nodes, since, limit });
  const messages = all.filter(({ outcome }) => spec.inFlight !== false || outcome !== 'in-flight');
  const lastNews = spec.sinceLast && !spec.merge ? messages.findLastIndex((one) => variantOf(one) === 'news') : -1;
  return messages
    .slice(0, lastNews < 0 ? undefined : lastNews + 1)
    .slice(spec.merge ? 0 : -(spec.messages ?? DEFAULT_MESSAGES))
    .map((message) => {
      const kind = kinds[message.kind];
      const card = filterRows(message, spec);
      const rows = message.outcome === 'lost' ? card.rows.map(unchanged) : card.rows;
      return { ...card, rows, name: kind?.label ?? '' };
    });
}

/**
 * Returns all nodes of a cluster that is a little too large for full cards, if short ones suit it.
 * @param {Source} source
 */
async function overviewNodes({ client, run: { shown } }) {
  if (shown.nodes <= DEFAULT_NODES || shown.nodes > MAX_OVERVIEW_NODES) return undefined;
  const nodes = Array.from({ length: shown.nodes }, (_, index) => index + 1);
  return fitsOverview(await client.ask('cards', { nodes, since: shown.now })) ? nodes : undefined;
}

/**
 * One row of cards has its discs on top; several rows have them on the left.
 * @param {NodeCard[]} cards
 * @param {number} width
 * @param {number} height
 * @param {boolean} [isOverview] Whether the cards are short ones, of two lines.
 */
function drawGrid(cards, width, height, isOverview) {
  const single = cards.length * (MIN_CARD_WIDTH + GAP) <= width + GAP;
  const radius = single ? Math.max(28, Math.min(52, height / 9)) : 27;
  const [indent, top] = single ? [0, 2 * radius + 20] : [2 * radius + 12, 2];
  const rows = Math.ceil(cards.length / Math.max(1, Math.floor((width + GAP) / (MIN_CARD_WIDTH + indent + GAP))));
  const columns = Math.ceil(cards.length / rows);
  const pitch = Math.min(MAX_CARD_WIDTH + indent, (width + GAP - 4) / columns);
  const leastRoom = isOverview ? 96 : 130;
  const maxHeight = cards.length === 1 ? Infinity : Math.max(leastRoom, (height + GAP) / rows - GAP - top - 2);
  const size = cards.some((card) => card.rows.length > 4) ? 24 : 44;
  const drawn = drawMatchingCards(cards, { width: pitch - GAP - indent, maxHeight, minHeight: 56, size });
  const rowPitch = top + (drawn[0]?.height ?? 0) + GAP;
  const needed = rows * rowPitch - GAP + 2;
  const body = drawn.map((card, i) => {
    const center = { x: single ? card.width / 2 : radius, y: radius + 3 };
    const x = (width + GAP - columns * pitch) / 2 + (i % columns) * pitch;
    return translate(x, Math.max(0, height - needed) / 3 + Math.floor(i / columns) * rowPitch, [
      path(`M${center.x} ${center.y}${single ? `V${top}` : `H${indent}`}`),
      disc(center, radius, { ...cards[i], status: holderStatus(cards[i]) }),
      translate(indent, top, card.body),
    ]);
  });
  return { body, height: needed };
}

/**
 * Cards of one line each, large and one below the other, so that their values line up.
 * @param {NodeCard[]} cards
 * @param {number} width
 * @param {number} height
 */
function drawList(cards, width, height) {
  const pitch = Math.min(140, height / cards.length);
  const radius = Math.min(pitch * 0.42, width / 12);
  const indent = 2 * radius + 24;
  const space = { width: Math.min(MAX_LIST_WIDTH, width - indent - 4), maxHeight: pitch - GAP, minHeight: 70 };
  const body = drawMatchingCards(cards, space).map((card, i) =>
    translate((width - indent - card.width) / 2, height / 2 + (i + 0.5 - cards.length / 2) * pitch, [
      path(`M${radius} 0H${indent}`),
      disc({ x: radius, y: 0 }, radius, { ...cards[i], status: holderStatus(cards[i]) }),
      translate(indent, -card.height / 2, card.body),
    ]),
  );
  return { body, height };
}

/**
 * @param {StateData} data
 * @param {StateSpec} spec
 * @param {number} width
 * @param {number} height
 */
function drawCards(data, spec, width, height) {
  const { cards } = data;
  if (cards.length === 2 && spec.messages !== 0) {
    if (spec.merge) return drawMerge(data, spec.merge, width, height);
    return drawExchange(data, width, height);
  }
  const short = cards.every(({ title, rows }) => !title && rows.length <= 1 && (rows[0]?.items.length ?? 0) <= 3);
  if (short && height / cards.length >= MIN_LIST_PITCH) return drawList(cards, width, height);
  return drawGrid(cards, width, height, data.isOverview);
}

/** @param {StateData} data */
function describe({ cards, messages }) {
  const say = words.views;
  return [
    ...cards.map((card) => `${words.node(card.node)} (${say.truth[card.truth]}): ${describeCard(card)}.`),
    ...messages.map(
      (one) => `${one.from} → ${one.to} ${one.name} (${say.outcome[one.outcome]}): ${describeCard(one)}.`,
    ),
  ].join(' ');
}

/**
 * Lists the fills that the cards use. It is as high as the full list, so that the cards hold still.
 * @param {StateData} data
 * @param {StateSpec} spec
 * @param {number} width
 */
function drawLegend({ cards, messages }, { merge, neutral }, width) {
  const names = words.views.status;
  const all = [...cards, ...messages].flatMap((card) => card.rows);
  const rows = [
    ...all.filter(({ section }) => section !== 'details'),
    ...(merge ? all.flatMap((row) => countRows([row])) : []),
  ];
  const onChips = rows
    .filter((row) => row.status === 'new' || (row.section === 'data' && !row.local))
    .map(({ status }) => status);
  const used = new Set([...onChips, ...cards.filter(({ truth }) => truth !== 'crashed').map(holderStatus)]);
  const swatches = { current: STATUS_STYLE.current, new: LOCAL_STYLE.new, stale: STATUS_STYLE.stale };
  const entries = /** @type {const} */ (['current', 'new', 'stale']).map((status) => ({
    status,
    text: names[status],
    swatch: swatches[status],
    sample:
      status === 'stale' && !onChips.includes(status) && circle({ x: 12, y: 0 }, 11, { ...swatches.stale, width: 2 }),
  }));
  const { body } = legend(
    entries.filter(({ status }) => !neutral && used.has(status)),
    width,
  );
  return { body, height: legend(entries, width).height };
}

/** @type {ViewKind<StateSpec, StateData>} */
export const stateView = {
  tab: {
    label: () => words.workbench.tabs.state,
    options: ['nodes'],
    spec: ({ nodes, selected, message }) =>
      message && !nodes ? { message } : { nodes: nodes ?? selected, countsNodes: true },
    isUntitled: true,
  },
  markdown: {},

  async load(source, given) {
    const { shown } = source.run;
    const spec = { ...given, since: windowStart(source.run, given) };
    const wanted = spec.message ? [spec.message.from, spec.message.to] : spec.nodes;
    const chosen = wanted?.length ? wanted.slice(0, MAX_NODES) : undefined;
    const everyNode = spec.countsNodes && !chosen ? await overviewNodes(source) : undefined;
    const { nodes, keys } =
      spec.since === undefined
        ? await affectedByLastAction(source, DEFAULT_NODES, chosen ?? everyNode)
        : { nodes: chosen ?? focusNodes(shown, DEFAULT_NODES), keys: undefined };
    const since = spec.since ?? Math.max(0, shown.now - shown.interval);
    // Other windows may hold messages from before the partition, which would cross its wall.
    const showsWall = shown.cut && (spec.merge || spec.sinceLast);
    const [cards, messages, cuts] = await Promise.all([
      source.client.ask('cards', { nodes, since }),
      loadMessages(source, spec, nodes),
      showsWall ? source.client.ask('cuts') : undefined,
    ]);
    const before = (/** @type {NodeCard} */ card) => filterRows({ ...card, rows: card.before }, spec).rows;
    const prepare = (/** @type {NodeCard} */ card) => ({
      ...affectedFirst(filterRows(withHeartbeatAges(card), spec), keys?.get(card.node) ?? []),
      before: before(card),
      behind: !spec.neutral && spec.keys?.includes('value') && card.rows.some(lacksWrite),
      informed: !spec.neutral && shown.updates > 0 && (shown.state[card.node - 1] & NODE.KNOWS) !== 0,
    });
    const isSplit = cuts?.sides[nodes[0] - 1] !== cuts?.sides[nodes[1] - 1];
    const full = cards.map(prepare);
    const isOverview = everyNode !== undefined;
    return { cards: isOverview ? full.map(shortCard) : full, messages, isSplit, total: shown.nodes, isOverview };
  },

  draw(data, spec, { width, height }) {
    const say = words.views;
    const title = spec.title || say.stateOf(data.cards.length, list(data.cards.map(({ node }) => node)));
    const { cards, total = 0 } = data;
    const note = spec.countsNodes && cards.length < total ? say.someNodes(cards.length, total) : '';
    const head = heading([spec.title ?? title, note].filter(Boolean).join(' · '), width);
    const key = drawLegend(data, spec, width);
    const room = height - head.height - key.height - 6;
    const content = drawCards(data, spec, width, room);
    const bottom = head.height + Math.max(room, content.height || 0) + 6;
    return {
      title,
      description: describe(data),
      body: [head.body, translate(0, head.height, content.body), translate(0, bottom, key.body)],
      height: bottom + key.height,
    };
  },
};
