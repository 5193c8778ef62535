/** What lessons read from the moments of a run. */
import { numberOf } from '../engine/facts.js';
import { BELIEF, NODE, isUp } from '../engine/frame.js';
import { roundOf } from '../engine/rounds.js';

/** @import { Moment } from './types.js' */

/** @param {Moment} moment @param {number} node */
export const knows = ({ frame }, node) => (frame.state[node - 1] & NODE.KNOWS) !== 0;

/** @param {Moment} moment */
export const allLivingKnow = ({ frame, came }) => came && frame.updates > 0 && frame.knows === frame.up;

/** Living nodes that do not know. @param {Moment} moment */
export const unaware = ({ frame }) => frame.up - frame.knows;

/** The word that a node has for what all share; '' if it never heard any. @param {Moment} moment @param {number} node */
export const says = ({ tables }, node) => tables[node - 1].known.find(({ says: word }) => word !== null)?.says ?? '';

/** Whether all living nodes say so. @param {Moment} moment @param {string} word */
export const allSay = (moment, word) => moment.tables.every(({ node, up }) => !up || says(moment, node) === word);

/** How long a step took, in microseconds. @param {Moment} moment */
export const lasted = ({ from, at }) => at - from;

/** How long a step took, in rounds. @param {Moment} moment */
export const roundsOf = ({ from, at, frame }) => (at - from) / frame.interval;

/**
 * Returns when the watched update was written, or the present time if no node has it.
 * @param {Moment['frame']} frame
 */
export const writtenAt = ({ heard_at: heard, now }) => heard.reduce((first, at) => (at < first ? at : first), now);

/**
 * Counts the nodes that have the watched update after each round, from its writing until the last one gets it.
 * @param {Moment} moment
 * @returns {number[]}
 */
export function informedByRound({ frame }) {
  const start = writtenAt(frame);
  const rounds = frame.heard_at.filter((at) => at >= start).map((at) => roundOf(at - start, frame.interval));
  const last = rounds.reduce((max, round) => Math.max(max, round), 0);
  const counts = Array(last + 1).fill(0);
  for (const round of rounds) counts[round] += 1;
  for (let round = 1; round <= last; round += 1) counts[round] += counts[round - 1];
  return counts;
}

/** Who answers for a place of the ring, by their own word. @param {Pick<Moment, 'frame'>} moment @param {number} place @returns {number[]} */
export const servedBy = ({ frame }, place) => [...frame.range_node].filter((node, k) =>
  isUp(frame, node - 1) && frame.range_answers[k] === 1 && frame.range_first[k] <= place && place <= frame.range_last[k]);

/**
 * Lists the ring's shards: where each starts, and the nodes that store it, master first.
 * @param {Moment} moment
 */
export function shardsOf({ frame: { range_node: nodes, range_first: firsts, range_answers: answers } }) {
  const ranges = [...nodes.keys()].sort((a, b) => answers[b] - answers[a]);
  return [...new Set(firsts.slice().sort())].map((place) => ({
    place,
    nodes: ranges.filter((k) => firsts[k] === place).map((k) => nodes[k]),
  }));
}

/** The most that a sample of a step shows. @param {Moment} moment @param {'busiest' | 'bytes_in_max' | 'bytes_out_max'} column */
export function most({ series, from, at }, column) {
  return Math.max(...series[column].filter((_, i) => 1_000_000 * series.at[i] > from && 1_000_000 * series.at[i] <= at));
}

/** Living nodes that one takes for dead. @param {Moment} moment @param {number} observer @returns {number[]} */
export function mournedBy({ frame, beliefs }, observer) {
  const held = beliefs.subarray((observer - 1) * frame.nodes, observer * frame.nodes);
  return [...held.keys()].filter((index) => held[index] === BELIEF.DEAD && isUp(frame, index)).map((index) => index + 1);
}

/**
 * Returns each node's merged value as its state card shows it, such as “A, B”.
 * @param {Moment} moment
 */
export const valuesOf = ({ cards }) =>
  cards.map(({ rows }) => {
    const items = rows.find(({ key }) => key === 'value')?.items ?? [];
    return items.filter(({ status }) => status !== 'missing').map(({ text }) => text).join(', ');
  });

/** Who told a node the watched update first; 0 if nobody did. @param {Moment} moment @param {number} node */
export const parentOf = ({ frame }, node) => frame.parent[node - 1];

/**
 * Who told whom first, from the writer to a node: the branch of the infection tree that reaches it.
 * @param {Moment} moment @param {number} node @returns {number[]}
 */
export function pathTo({ frame }, node) {
  const path = [node];
  for (let parent = frame.parent[node - 1]; parent !== 0; parent = frame.parent[parent - 1]) path.unshift(parent);
  return path;
}

/**
 * The latest epoch that a Redis node knows of.
 * @param {import('./types.js').Moment} moment
 * @param {number} node
 */
export const epochOf = ({ tables }, node) => numberOf(tables[node - 1], 'epoch');
