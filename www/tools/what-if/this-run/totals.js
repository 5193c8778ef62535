/** What each side of This run has cost so far, and the harms that set the sides apart. */
import { bytes, count, decimal } from '../../../words/words.js';

/** @import { Frame } from '../../../engine/types.js' */
/** @typedef {{ id: keyof typeof COSTS | keyof typeof HARMS, values: string[] }} Total Its values are left and right. */

/** Stands for a number that one side cannot have. */
export const ABSENT = '–';

/**
 * @param {Frame} frame
 * @param {import('../../../engine/generated.js').StoryEvent['type']} type
 */
const eventsIn = ({ story }, type) => story?.lines.filter(({ event }) => event.type === type).length ?? 0;

/**
 * Counts the clients' requests that ended in this way. Returns undefined if there has been no request.
 * @param {Frame} frame
 * @param {'failed' | 'stale'} verdict
 */
function requestsIn({ story }, verdict) {
  const verdicts = (story?.lines ?? []).flatMap(({ result }) => {
    if (result?.type === 'reply') return result.is_refusal || result.is_dead_end ? 'failed' : 'answered';
    return result?.type === 'requests' ? result.clients.map((client) => client.verdict) : [];
  });
  return verdicts.length > 0 ? verdicts.filter((one) => one === verdict).length : undefined;
}

/** @satisfies {Record<string, (frame: Frame) => string>} */
const COSTS = {
  messages: ({ sent, nodes }) => decimal(sent / nodes, sent < 10 * nodes ? 1 : 0),
  bytes: (frame) => bytes(frame.bytes / frame.nodes),
};

/**
 * In order of priority: the collapsed chart shows only the first harm that differs.
 * @satisfies {Record<string, (frame: Frame) => number | null | undefined>}
 */
const HARMS = {
  hub: ({ load }) => load?.hub?.requests_per_second,
  failed: (frame) => requestsIn(frame, 'failed'),
  stale: (frame) => requestsIn(frame, 'stale'),
  lost: (frame) => eventsIn(frame, 'value-lost'),
  returned: (frame) => eventsIn(frame, 'value-returned'),
  accused: (frame) => (frame.believes ? frame.falsely_accused : undefined),
  suspicions: (frame) => (frame.believes ? frame.false_suspicions : undefined),
};

/**
 * @param {Frame[]} frames Left and right.
 * @returns {Total[]}
 */
export function costsOf(frames) {
  return Object.entries(COSTS).map(([id, read]) => ({ id: /** @type {Total['id']} */ (id), values: frames.map(read) }));
}

/**
 * Returns the harms that differ. A side that cannot have one, such as a server's load without a server, has a dash.
 * @param {Frame[]} frames Left and right.
 * @returns {Total[]}
 */
export function harmsOf(frames) {
  return Object.entries(HARMS).flatMap(([id, read]) => {
    const amounts = frames.map((frame) => read(frame));
    if (Math.round(amounts[0] ?? 0) === Math.round(amounts[1] ?? 0)) return [];
    const values = amounts.map((amount) => (typeof amount === 'number' ? count(amount) : ABSENT));
    return { id: /** @type {Total['id']} */ (id), values };
  });
}
