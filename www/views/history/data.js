/** Loads what the History view draws: the values that nodes held over time, and the faults that they suffered. */
import { parseDuration } from '../../engine/duration.js';

/** @import { Item, Row } from '../reports.js' */
/** @import { TraceEvent } from '../trace.js' */
/** @import { HistorySpec, Source } from '../types.js' */
/** @typedef {{ since: number, until: number, isOngoing?: boolean }} Span */
/** @typedef {{ items: Item[], timestamp?: Item }} Value No items: the node holds nothing. */
/** @typedef {{ node: number, values: (Span & Value)[], crashes: Span[], skew: number }} Lane */
/** @typedef {Value & Span & { from: number, to: number, isNews: boolean }} Transfer */
/** @typedef {{ now: number, lanes: Lane[], partitions: Span[], transfers: Transfer[] }} HistoryData */

const MAX_EVENTS = 4096;
const CHANGES = ['write', 'learn', 'state', 'wipe'];
/** How exactly a change without an event is timed, in microseconds. */
const PRECISION = 100_000;

/**
 * @param {Row[]} rows
 * @returns {Value}
 */
function valueIn(rows) {
  const itemsOf = (/** @type {string} */ key) =>
    rows.find((row) => row.key === key && row.status !== 'missing')?.items.filter((one) => one.status !== 'missing');
  return { items: itemsOf('value') ?? [], timestamp: itemsOf('timestamp')?.[0] };
}

/** @param {Row[]} rows Of a message. */
const isNews = (rows) => rows.some(({ key, status }) => key === 'value' && status === 'new');

/** @param {Value} value */
export const valueKey = ({ items }) => items.map(({ text }) => text).join();

/**
 * Returns the spans from each event that `starts` accepts to the next that `ends` accepts, or to `now`.
 * @param {TraceEvent[]} events
 * @param {(event: TraceEvent) => boolean} starts
 * @param {(event: TraceEvent) => boolean} ends
 * @param {number} now
 * @returns {Span[]}
 */
const spans = (events, starts, ends, now) =>
  events.flatMap((event, i) => {
    if (!starts(event)) return [];
    const end = events.slice(i).find(ends);
    return { since: event.at, until: end?.at ?? now, isOngoing: !end };
  });

/**
 * Returns how far commands of the form `clock 1 +10s` have moved a node's clock, in microseconds.
 * @param {TraceEvent[]} commands
 * @param {number} node
 */
function skewOf(commands, node) {
  return commands.reduce((skew, { name }) => {
    const [, target, sign, amount] = /^clock (\d+) ([+-])(.+)$/.exec(name) ?? [];
    return Number(target) === node ? skew + (sign === '-' ? -1 : 1) * parseDuration(amount) : skew;
  }, 0);
}

/**
 * @param {Source} source
 * @param {number} node
 * @param {TraceEvent[]} events Of that node.
 * @param {number} now
 */
async function loadValues({ client }, node, events, now) {
  /** @param {number} at */
  async function sampleAt(at) {
    const [card] = await client.ask('cards', at < now ? { nodes: [node], since: at + 1 } : { nodes: [node] });
    return { since: at, ...valueIn(at < now ? card.before : card.rows) };
  }
  /**
   * A value can also expire, which leaves no event. Finds that moment by bisection.
   * @param {number} start
   * @param {number} end
   */
  async function samplesBetween(start, end) {
    let [first, last] = await Promise.all([sampleAt(start), sampleAt(end)]);
    const known = first;
    if (valueKey(first) === valueKey(last)) return [known];
    while (last.since - first.since > PRECISION) {
      const middle = await sampleAt(Math.floor((first.since + last.since) / 2));
      if (valueKey(middle) === valueKey(known)) first = middle;
      else last = middle;
    }
    return [known, last];
  }
  const times = [...new Set([0, ...events.filter(({ kind }) => CHANGES.includes(kind)).map(({ at }) => at)])];
  const samples = (await Promise.all(times.map((at, i) => samplesBetween(at, (times[i + 1] ?? now + 1) - 1)))).flat();
  const changes = samples.filter((sample, i) => i === 0 || valueKey(sample) !== valueKey(samples[i - 1]));
  return changes.map((change, i) => ({ ...change, until: changes[i + 1]?.since ?? now }));
}

/**
 * Returns the first value that `exchangeOf` delivered to another node after `since`, and the first other one it got.
 * With `copies`, returns the first new value that each node got.
 * @param {Source} source
 * @param {HistorySpec} spec
 * @param {TraceEvent[]} events
 * @returns {Promise<Transfer[]>}
 */
async function loadTransfers({ client }, { nodes, since, exchangeOf, copies }, events) {
  if (!exchangeOf && !copies) return [];
  const messages = await client.ask('contents', { nodes, since, limit: 256 });
  const carrying = messages.filter(({ outcome, rows }) => outcome === 'delivered' && valueKey(valueIn(rows)) !== '');
  const sent = carrying.find(({ from }) => from === exchangeOf);
  const sentKey = sent && valueKey(valueIn(sent.rows));
  const received = carrying.find(({ to, rows }) => to === exchangeOf && valueKey(valueIn(rows)) !== sentKey);
  const news = nodes.map((node) => carrying.find(({ to, rows }) => to === node && isNews(rows)));
  return (copies ? news : [sent, received])
    .flatMap((message) => message ?? [])
    .map(({ from, to, sent_at: at, rows }) => {
      const send = events.find((one) => one.kind === 'send' && one.at === at && one.node === from && one.peer === to);
      return { from, to, since: at, until: send?.message?.due ?? at, isNews: isNews(rows), ...valueIn(rows) };
    });
}

/**
 * @param {Source} source
 * @param {HistorySpec} spec
 * @returns {Promise<HistoryData>}
 */
export async function loadHistory(source, spec) {
  const { now } = source.run.shown;
  const query = { nodes: [], since: 0, until: now, capacity: MAX_EVENTS };
  const { acts } = source.run;
  let slice = await source.client.ask('trace', query);
  while (!slice.result && source.run.acts === acts) slice = await source.client.ask('trace', query);
  const events = slice.result ?? [];
  const commands = events.filter(({ kind }) => kind === 'command');
  const lanes = spec.nodes.map(async (node) => {
    const own = events.filter((event) => event.node === node);
    const isBack = (/** @type {TraceEvent} */ { kind }) => kind === 'restart' || kind === 'wipe';
    const crashes = spans(own, ({ kind }) => kind === 'crash', isBack, now);
    return { node, values: await loadValues(source, node, own, now), crashes, skew: skewOf(commands, node) };
  });
  const is = (/** @type {string} */ verb) => (/** @type {TraceEvent} */ event) => event.name.startsWith(verb);
  return {
    now,
    lanes: await Promise.all(lanes),
    partitions: spans(commands, is('partition'), ({ name }) => name === 'heal', now),
    transfers: await loadTransfers(source, spec, events),
  };
}
