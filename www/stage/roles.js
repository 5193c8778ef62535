/** The tag that names a node's role. */
import { isUp, NODE } from '../engine/frame.js';
import { words } from '../words/words.js';

/** @import { Frame } from '../engine/types.js' */
/** @typedef {import('../engine/types.js').Protocol['groups']} Groups */

/** Up to this many nodes, a layout makes room for a tag below each. */
export const MAX_TAGGED_NODES = 12;

/**
 * Returns the tag of a group; empty for ordinary members.
 * @param {Groups[number]} group
 */
export const groupTag = ({ name, label }) => words.marks.roles[name] ?? label;

/**
 * Returns a node's tag, which may be empty. A node that keeps a copy of another's keys says whose.
 * @param {Frame} frame
 * @param {Groups} groups
 * @param {number} index
 */
export function tagOf(frame, groups, index) {
  if (groups.length < 2 || frame.state[index] & NODE.ABSENT) return '';
  const { range_node: nodes, range_first: firsts, range_answers: answers } = frame;
  const copy = nodes.findIndex((node, k) => node === index + 1 && !answers[k]);
  const owners = copy < 0 ? [] : [...nodes].filter((_, k) => answers[k] && firsts[k] === firsts[copy]);
  const owner = owners.find((node) => isUp(frame, node - 1)) ?? owners[0];
  return owner ? words.marks.replicaOf(owner) : groupTag(groups[frame.group[index]]);
}

/**
 * Returns the tags that a layout must have room for.
 * @param {Frame} frame
 * @param {Groups} groups
 */
export function possibleTags(frame, groups) {
  if (groups.length < 2 || frame.nodes > MAX_TAGGED_NODES || frame.estimates.length > 0) return [];
  if (!frame.group.some((group) => groupTag(groups[group]))) return [];
  return [...groups.map(groupTag), ...(frame.range_answers.includes(0) ? [words.marks.replicaOf(frame.nodes)] : [])];
}
