/** What the run costs: as a table of numbers, each with what it means. */
import { countsCopies } from '../../engine/frame.js';
import { bytes, count, decimal, percent, words } from '../../words/words.js';

/** @import { Frame, Series } from '../../engine/types.js' */

const MICROSECONDS = 1_000_000;

/**
 * @typedef {object} Cost
 * @property {string} name  Of its words.
 * @property {(frame: Frame, series: Series) => string} value
 * @property {(frame: Frame) => boolean} [where]  Whether it means anything there; everywhere, if missing.
 */

/** Where beliefs are what there is to see, news is counted once there is some. @param {Frame} frame */
const isNews = ({ believes, updates }) => !believes || updates > 0;
/** @param {Frame} frame */
const hasRedundancy = (frame) => isNews(frame) && countsCopies(frame) && frame.redundant + frame.useful > 0;
/** @param {Frame} frame */
const believes = (frame) => frame.believes;
/** Counted by the round. @param {Frame} frame @param {Float64Array} column */
const aSecond = ({ interval }, column) => (column.at(-1) ?? 0) / (interval / MICROSECONDS);

/** @type {readonly Cost[]} */
export const COSTS = Object.freeze([
  { name: 'sends', value: (frame, series) => `${bytes(aSecond(frame, series.bytes_out_mean))}/s` },
  { name: 'again', value: (frame) => percent(frame.redundant, frame.redundant + frame.useful), where: hasRedundancy },
  { name: 'lost', value: (frame) => count(frame.lost + frame.undeliverable) },
  { name: 'messages', value: (frame) => count(frame.sent) },
  { name: 'missing', value: (frame) => (frame.updates ? count(frame.up - frame.knows) : '–'), where: isNews },
  { name: 'busiest', value: (_, series) => count(series.busiest.at(-1) ?? 0) },
  { name: 'inbox', value: (_, series) => count(series.deepest_inbox.at(-1) ?? 0), where: ({ deepest_ever: ever }) => ever > 0 },
  { name: 'falseSuspicions', value: (frame) => count(frame.false_suspicions), where: believes },
  { name: 'falseDeaths', value: (frame) => count(frame.false_positives), where: believes },
]);

/** @param {number} value */
const some = (value) => (Number.isInteger(value) ? count(value) : decimal(value, 1));

/** Mean, what nineteen of twenty do not exceed, and the most. @param {Uint16Array} each @returns {number[]} */
export function spread(each) {
  const sorted = each.slice().sort();
  return [each.reduce((sum, one) => sum + one, 0) / each.length, sorted[Math.floor(each.length * 0.95)], sorted[each.length - 1]];
}

/** What it costs each node, between the mean and the most. @param {Frame} frame @param {Series} series @returns {{ name: string, values: string[] }[]} */
export function perNode(frame, series) {
  const sent = [series.bytes_out_mean, series.bytes_out_p95, series.bytes_out_max];
  const heard = [series.bytes_in_mean, series.bytes_in_p95, series.bytes_in_max];
  const say = words.costs;
  return [
    { name: say.out, values: sent.map((column) => bytes(aSecond(frame, column))) },
    { name: say.in, values: heard.map((column) => bytes(aSecond(frame, column))) },
    ...(frame.updates > 0 && countsCopies(frame) ? [{ name: say.told, values: spread(frame.times_heard).map(some) }] : []),
    ...(frame.deepest_ever > 0 ? [{ name: say.waiting, values: spread(frame.inbox).map(some) }] : []),
  ];
}
