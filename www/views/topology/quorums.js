/** Which copies a Dynamo run's latest write and read counted, and the tags that mark them. */
import { translated, words } from '../../words/words.js';
import { COLOR, label, rectangle } from '../shapes.js';
import { loadEvents } from '../trace-events.js';

/** @import { Graph } from '../reports.js' */
/** @import { TraceEvent } from '../trace.js' */

const OPERATIONS = /** @type {const} */ (['write', 'read']);
const TAG = { width: 102, height: 54, gap: 6 };
/** The room that the tags take at a card's right edge. */
export const TAGS_WIDTH = OPERATIONS.length * (TAG.width + TAG.gap) + 4;
const WHOLE_LOG = 1 << 16;

/**
 * Returns the coordinator of the latest such command and the first nodes that replied, once they make a quorum.
 * @param {TraceEvent[]} events
 * @param {string} command
 * @param {string} reply
 * @param {number} size
 */
function quorumOf(events, command, reply, size) {
  const start = events.findLastIndex(({ kind, name }) => kind === 'command' && name.startsWith(command));
  const replies = start < 0 ? [] : events.slice(start).filter(({ kind, name }) => kind === 'receive' && name === reply);
  const nodes = [replies[0]?.node, ...replies.map(({ peer }) => peer)];
  return nodes.length < size ? [] : nodes.slice(0, size);
}

/**
 * Adds both quorums to a preference list, and replaces its notes with what the read returned.
 * @param {Graph} graph
 * @param {import('../types.js').Source} source
 * @param {number} size
 * @returns {Promise<Graph>}
 */
export async function withQuorums(graph, source, size) {
  const events = await loadEvents(source, { nodes: [] });
  const quorums = { write: quorumOf(events, 'put', 'written', size), read: quorumOf(events, 'get', 'found', size) };
  const log = quorums.read.length > 0 ? await source.client.ask('log', 0, WHOLE_LOG) : [];
  const items = log.findLast(({ kind }) => kind === 'said')?.text.match(/ holds ([^(]+)/)?.[1];
  if (!items) return { ...graph, quorums, notes: [] };
  const text = items.trim().split(', ').map(translated).join(', ');
  return { ...graph, quorums, notes: [{ label: words.views.readReturns, text, status: 'neutral' }] };
}

/**
 * The text alternative of the tags.
 * @param {Graph['quorums']} quorums
 */
export const describeQuorums = (quorums) =>
  OPERATIONS.flatMap((name) =>
    quorums?.[name].length ? `${words.views.quorums[name].join(' ')}: ${quorums[name].join(', ')}` : [],
  );

/**
 * Draws a tag for each quorum that includes `node`. Each quorum has a column, so an overlap is a row with two tags.
 * @param {Graph['quorums']} quorums
 * @param {number} node
 * @param {number} left
 * @param {number} y The tags' center.
 */
export function drawQuorumTags(quorums, node, left, y) {
  return OPERATIONS.flatMap((name, column) => {
    if (!quorums?.[name].includes(node)) return [];
    const x = left + column * (TAG.width + TAG.gap);
    return [
      rectangle({ ...TAG, x, y: y - TAG.height / 2 }, { fill: COLOR.soft, stroke: COLOR.soft, radius: 8 }),
      words.views.quorums[name].map((line, i) =>
        label(x + TAG.width / 2, y - 12 + 22 * i, line, { weight: 650, color: COLOR.paper, anchor: 'middle' }),
      ),
    ];
  });
}
