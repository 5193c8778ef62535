/** Plays a lesson's step ahead on a second engine, so that the stage knows from the start all that it will draw. */
import { matchesRow } from './attached.js';
import { causesIn, changesOf } from './causes.js';
import { FATE, fateOf } from './frame.js';

/** @import { RowSelector } from './attached.js' */
/** @import { Frame, Workshop } from './types.js' */
/**
 * @typedef {object} PreviewQuery Times are microseconds.
 * @property {import('./types.js').Setup} setup With the step's commands.
 * @property {number} from
 * @property {number} until
 * @property {number} since From when changes count.
 * @property {{ node: number, rows?: RowSelector[], isCard?: boolean }[]} shown The rows on each card or tag. Default:
 *   the node's data.
 * @property {readonly { node: number, id: string }[]} tallies
 * @property {{ node?: number, subject?: number }[] | null} beliefs Whose beliefs are shown and about whom; null for all.
 */
/** @typedef {(engine: Workshop) => (from: number) => Frame} ReaderOf Reads frames as the stage needs them. */
/**
 * @typedef {object} Preview
 * @property {Frame[]} frames Moments of the step in order, from its start to its end.
 * @property {Frame | null} flights All of its messages. `news` marks only those that change their receiver.
 * @property {import('./causes.js').Cause[] | null} causes Null, like `flights`, if the step was not traced.
 */

/** Among more nodes, an arrow for each would hide the cluster. */
const MAX_TRACED_NODES = 24;
/** More nodes are dots, which have no text beside them. */
const MAX_NODES = 120;
/** A longer run would hold up the worker. */
const MAX_EVENTS = 200_000;
const MAX_TRACED_EVENTS = 20_000;
const EVEN_SAMPLES = [0, 0.25, 0.5, 0.75, 1];
const MAX_CHANGE_SAMPLES = 12;

/**
 * Returns null if the run is too large to play twice.
 * @param {Pick<import('./types.js').Glue, 'Workshop'>} glue
 * @param {PreviewQuery} query
 * @param {ReaderOf} readerOf
 * @returns {Preview | null}
 */
export function previewOf(glue, query, readerOf) {
  const { setup, from, until, since } = query;
  if (Number(setup.nodes) > MAX_NODES) return null;
  const engine = new glue.Workshop(setup);
  try {
    if (engine.advance(until, MAX_EVENTS) >= MAX_EVENTS) return null;
    const changes = Number(setup.nodes) <= MAX_TRACED_NODES ? changesIn(engine, query) : null;
    const own = changes?.filter(({ at, isShown }) => isShown && at <= until) ?? [];
    const read = readerOf(engine);
    const frames = sampleTimes(from, until, own).map((at) => {
      engine.seek(at);
      return read(at);
    });
    if (!changes) return { frames, flights: null, causes: null };
    // A request, or a message that waited in an inbox, may have arrived before the step.
    const arrivals = own.map(({ message, request = message }) => request?.message?.due ?? since);
    const flights = read(Math.max(0, Math.min(since, ...arrivals) - 1));
    flights.news = newsByRows(engine, flights, query);
    for (const { message } of causesIn(changes, flights)) if (message >= 0) flights.news[message] = 1;
    // Rows do not tell which of two messages that arrive at once changed them. The one with a labeled row goes last.
    const hasRow = (/** @type {{ message: number }} */ { message }) => Number(!!flights.attached?.contents[message]);
    const causes = causesIn(own, flights).sort((a, b) => a.at - b.at || hasRow(a) - hasRow(b));
    // A request stays thin beside its answer, unless the stage shows what it changed.
    for (const { request } of causes) if (request >= 0) flights.news[request] = 0;
    for (const { message } of causes) if (message >= 0) flights.news[message] = 1;
    return { frames, flights, causes };
  } finally {
    engine.free();
  }
}

/**
 * Marks the delivered messages whose labeled row was new to the receiver, even if no card shows it.
 * @param {Workshop} engine At the end of the step.
 * @param {Frame} flights
 * @param {PreviewQuery} query
 */
function newsByRows(engine, { attached, to, fate, arrives_at: due, now }, query) {
  const rowOf = (/** @type {number} */ i) => attached?.contents[i];
  const delivered = [...to.keys()].filter((i) => rowOf(i) && fateOf(fate[i]) === FATE.ARRIVES && due[i] <= now);
  const shown = delivered.map((i) => ({ node: to[i], rows: [{ row: rowOf(i)?.key }] }));
  const distinct = [...new Map(shown.map((one) => [JSON.stringify(one), one])).values()];
  const changesRow = rowWatcher(engine, { ...query, shown: distinct, tallies: [] });
  const news = new Uint8Array(to.length);
  for (const i of delivered.sort((a, b) => due[a] - due[b])) {
    news[i] = Number(changesRow({ kind: 'receive', node: to[i], at: due[i] }) || rowOf(i)?.status === 'new');
  }
  return news;
}

/**
 * Returns the step's changes and those of the messages that it leaves in flight, or null if there are too many events.
 * @param {Workshop} engine At the end of the step.
 * @param {PreviewQuery} query
 */
function changesIn(engine, query) {
  const { until, since, beliefs } = query;
  engine.advance(Math.max(until, ...engine.frame(until).arrives_at), MAX_EVENTS);
  const events = traceOf(engine, since);
  const isShown = (/** @type {{ node: number, peer: number }} */ { node, peer }) =>
    beliefs?.some((one) => (one.node ?? node) === node && (one.subject ?? peer) === peer) ?? true;
  return events && changesOf(events, since, isShown, rowWatcher(engine, query));
}

/**
 * Returns the events from `since` to now with their causes, or null if there are too many.
 * @param {Workshop} engine
 * @param {number} since
 */
function traceOf(engine, since) {
  const job = engine.trace(0, new Uint32Array(), 2 * MAX_TRACED_EVENTS);
  try {
    job.advance(engine.now(), MAX_EVENTS);
    const events = job.events(engine, since);
    return events.length < MAX_TRACED_EVENTS ? events : null;
  } finally {
    job.free();
  }
}

/**
 * Returns a test of whether an arrival changes its node's card, tag or tally, or a timer its card. Ask it in order.
 * @param {Workshop} engine At the last event.
 * @param {PreviewQuery} query
 * @returns {(trigger: { kind: string, node: number, at: number }) => boolean}
 */
function rowWatcher(engine, { since, tallies, shown: all }) {
  const { nodes, now } = engine.frame(engine.now());
  const shown = all.filter(({ node }) => node <= nodes);
  /** @type {(node: number, at: number) => string} */
  const read = (node, at) => {
    engine.seek(Math.max(0, at));
    const selections = shown.filter((one) => one.node === node);
    const rows = selections.length > 0 ? engine.cards({ nodes: [node] })[0].rows : [];
    const selected = rows.filter((row) =>
      selections.some((one) => one.rows?.some((selector) => matchesRow(row, selector)) ?? row.section === 'data'),
    );
    const ids = tallies.filter((one) => one.node === node).map(({ id }) => id);
    const counted = engine.progress(node).tallies.filter((one) => ids.includes(one.id) && one.nodes.length > 0);
    return JSON.stringify([selected.map(({ key, version, items }) => [key, version, items]), counted]);
  };
  // Reading rows is slow, so a card is watched only until it shows what it will at the end.
  const last = new Map(shown.map(({ node }) => [node, read(node, now)]));
  const watched = new Set([...last].flatMap(([node, rows]) => (read(node, since - 1) === rows ? [] : [node])));
  return ({ kind, node, at }) => {
    if (!watched.has(node) && !tallies.some((one) => one.node === node)) return false;
    if (kind !== 'receive' && !shown.some((one) => one.node === node && one.isCard)) return false;
    const [before, after] = [read(node, at - 1), read(node, at)];
    if (after === last.get(node)) watched.delete(node);
    return before !== after;
  };
}

/**
 * Returns times spread over a step, and those of some of its changes.
 * @param {number} from
 * @param {number} until
 * @param {{ at: number }[]} changes
 */
function sampleTimes(from, until, changes) {
  const times = [...new Set(changes.map(({ at }) => at))].filter((at) => at > from);
  const some = times.filter((_, i) => i % Math.ceil(times.length / MAX_CHANGE_SAMPLES) === 0);
  const even = EVEN_SAMPLES.map((share) => Math.round(from + share * (until - from)));
  return [...new Set([...even, ...some])].sort((a, b) => a - b);
}
