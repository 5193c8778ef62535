/** Reads the reports that the stage attaches to nodes and arrows. They travel inside a frame, so they never lag it. */

/** @import { Frame, Workshop } from './types.js' */
/** @import { Row } from '../views/reports.js' */
/**
 * Selects rows by their id or key, and optionally by the node that they are about.
 * @typedef {{ row?: string, about?: number }} RowSelector
 */
/**
 * @typedef {object} AttachedQuery
 * @property {number[]} cards The nodes whose state is needed.
 * @property {number[]} progress The nodes whose timers and tallies are needed.
 * @property {(RowSelector & { kind: number })[]} contents The row that is needed of each kind of message.
 * @property {number | null} since Rows that changed at or after this time are marked.
 * @property {boolean} trail Whether to keep the messages that ended since then.
 */
/**
 * @typedef {object} Attached
 * @property {Record<number, (Row & { changed: boolean })[]>} cards By node.
 * @property {Attached['cards']} facts What the inspector shows of the same nodes.
 * @property {Record<number, ReturnType<Workshop['progress']>>} progress By node.
 * @property {(Row | undefined)[]} contents The selected row of each message in the frame.
 */

/** The engine's limit for one query. */
const MAX_CARDS = 32;
const MAX_CACHED_MESSAGES = 20_000;

/**
 * @param {Row} row
 * @param {RowSelector} selector
 */
export const matchesRow = (row, { row: name, about }) =>
  (row.id === name || row.key === name) && (about === undefined || row.node === about);

/**
 * Returns a fact of the inspector as a row whose key is its id, so that a card can show either.
 * @param {import('./types.js').NodeView['details'][number]} fact
 * @returns {Row & { changed: boolean }}
 */
const rowOf = ({ id, label, text, node, numbers }) => ({
  key: id,
  node,
  label,
  items: [{ text, number: numbers[0] ?? null, literal: false, deleted: false, status: 'current' }],
  section: 'details',
  status: 'current',
  belief: null,
  version: null,
  clock: [],
  literal: false,
  changed: false,
});

/** @param {Row} row */
const signatureOf = ({ key, items, version }) => JSON.stringify([key, version, items.map(({ text }) => text)]);

/** Answers one query for the frames of one run. Make a new one when the run's commands change. */
export class AttachedReader {
  #engine;
  #query;
  /**
   * Each node's rows just before `since`.
   * @type {Map<number, Set<string>> | null}
   */
  #before = null;
  /**
   * A message's contents cost a replay, so they are read once.
   * @type {Map<string, Row | undefined>}
   */
  #contents = new Map();

  /**
   * @param {Workshop} engine
   * @param {AttachedQuery} query
   */
  constructor(engine, query) {
    this.#engine = engine;
    this.#query = query;
  }

  /**
   * Returns the present frame with its reports.
   * @param {number} from Messages that ended before this time are left out, unless they belong to the trail.
   * @returns {Frame}
   */
  frame(from) {
    const { since, trail, cards, progress } = this.#query;
    const frame = this.#engine.frame(trail && since !== null ? Math.min(from, since) : from);
    const exists = (/** @type {number} */ node) => node >= 1 && node <= frame.nodes;
    const nodes = cards.filter(exists).slice(0, MAX_CARDS);
    frame.attached = {
      cards: this.#cards(nodes, frame.now),
      facts: Object.fromEntries(nodes.map((node) => [node, this.#engine.inspect(node).details.map(rowOf)])),
      progress: Object.fromEntries(progress.filter(exists).map((node) => [node, this.#engine.progress(node)])),
      contents: this.#contentsOf(frame),
    };
    return frame;
  }

  /**
   * @param {number[]} nodes
   * @param {number} now
   */
  #cards(nodes, now) {
    if (nodes.length === 0) return {};
    const { since } = this.#query;
    const hasBegun = since !== null && since <= now;
    if (hasBegun && !this.#before) {
      const cards = this.#engine.cards({ nodes, since });
      this.#before = new Map(cards.map(({ node, before }) => [node, new Set(before.map(signatureOf))]));
    }
    const marked = this.#engine.cards({ nodes }).map(({ node, rows }) => {
      const before = hasBegun ? this.#before?.get(node) : undefined;
      const held = rows.filter(({ status }) => status !== 'missing');
      return [node, held.map((row) => ({ ...row, changed: before?.has(signatureOf(row)) === false }))];
    });
    return Object.fromEntries(marked);
  }

  /** @param {Frame} frame */
  #contentsOf({ from, to, kind, sent_at: sentAt }) {
    const { contents: selectors } = this.#query;
    if (selectors.length === 0) return [];
    if (this.#contents.size > MAX_CACHED_MESSAGES) this.#contents.clear();
    return Array.from(from, (sender, i) => {
      const selector = selectors.find((one) => one.kind === kind[i]);
      if (!selector) return undefined;
      const key = `${sender} ${to[i]} ${kind[i]} ${sentAt[i]}`;
      if (!this.#contents.has(key)) {
        const query = { from: sender, kind: kind[i], since: sentAt[i], limit: MAX_CACHED_MESSAGES };
        for (const card of this.#engine.contents(query)) {
          const row = card.rows.find((one) => matchesRow(one, selector));
          this.#contents.set(`${sender} ${card.to} ${card.kind} ${card.sent_at}`, row);
        }
      }
      return this.#contents.get(key);
    });
  }
}
