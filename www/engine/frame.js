/** How to read the columns of a frame: bits and small questions. */

/** @import { Frame, MessageName } from './types.js' */

/** Bits of `Frame.state`. */
export const NODE = Object.freeze({
  UP: 1,
  KNOWS: 2,
  SPREADING: 4,
  REPAIRED: 8,
  FROZEN: 16,
  ABSENT: 32,
  LEFT: 64,
});

/** Values of the low bits of `Frame.fate`; higher ones say what an arrived message did. */
export const FATE = Object.freeze({ ARRIVES: 0, LOST: 1, DOWN: 2, CUT: 3, REFUSED: 4 });
const FATE_MASK = 7;
const WAS_REDUNDANT = 64;
const WAS_USEFUL = 128;

/** What one node believes of another: values of `Frame.sight`, `Frame.held` and of the belief matrix. */
export const BELIEF = Object.freeze({ UNKNOWN: 0, ALIVE: 1, SUSPECT: 2, DEAD: 3, LEFT: 4 });

/** @param {number} fate */
export const fateOf = (fate) => fate & FATE_MASK;
/** @param {number} fate */
export const wasUseful = (fate) => (fate & WAS_USEFUL) !== 0;

/** @param {number} fate */
export const wasRedundant = (fate) => (fate & WAS_REDUNDANT) !== 0;

/**
 * Returns whether the engine can count the copies of updates that nodes receive. It cannot if a program encodes them.
 * @param {Pick<import('./types.js').Frame, 'redundant'>} frame
 */
export const countsCopies = ({ redundant }) => !Number.isNaN(redundant);

/** The name of a message in a frame. @param {Frame} frame @param {number} i @returns {MessageName} */
export const nameOf = ({ from, to, kind, sent_at: sent }, i) => ({ from: from[i], to: to[i], kind: kind[i], sent_at: sent[i] });

/**
 * Returns a text that identifies a message from frame to frame.
 * @param {MessageName} message
 */
export const keyOf = ({ from, to, kind, sent_at: sent }) => `${from} ${to} ${kind} ${sent}`;

/** Whether two names mean one message, or both none. @param {MessageName | null} one @param {MessageName | null} other */
export const sameMessage = (one, other) =>
  one?.sent_at === other?.sent_at && one?.from === other?.from && one?.to === other?.to && one?.kind === other?.kind;

/**
 * The one word for a node, in the order in which they hide one another; absent is who has not been there yet.
 * @typedef {'absent' | 'down' | 'spreading' | 'repaired' | 'knows' | 'waiting'} NodeClass
 * @param {number} state
 * @returns {NodeClass}
 */
export function classOf(state) {
  if (!(state & NODE.UP)) return state & NODE.ABSENT ? 'absent' : 'down';
  if (!(state & NODE.KNOWS)) return 'waiting';
  if (state & NODE.SPREADING) return 'spreading';
  return state & NODE.REPAIRED ? 'repaired' : 'knows';
}

/** @param {Frame} frame @param {number} index */
export const isUp = ({ state }, index) => (state[index] & NODE.UP) !== 0;

/** How many have not been there yet. @param {Frame} frame */
export function absentIn({ state }) {
  // Each paint counts several times, and `reduce` is slow on a typed array.
  let absent = 0;
  for (let i = 0; i < state.length; i += 1) if (state[i] & NODE.ABSENT) absent += 1;
  return absent;
}

/** How many were there and are not running now. @param {Frame} frame */
export const downIn = (frame) => frame.nodes - frame.up - absentIn(frame);

/** How many others could believe something of a node. @param {Frame} frame @param {number} index */
export const others = (frame, index) => frame.up - (isUp(frame, index) ? 1 : 0);

/**
 * Whether a belief goes against the truth. Who suspects or has forgotten a dead node is not wrong.
 * @param {number} belief @param {boolean} up
 */
export const isMistaken = (belief, up) => (up ? belief !== BELIEF.ALIVE : belief === BELIEF.ALIVE);

/** The living node with the lowest number, or 0. @param {Frame} frame */
export const firstLiving = ({ state }) => state.findIndex((bits) => (bits & NODE.UP) !== 0) + 1;

/** The latest round in which somebody heard the watched update, counted from 1; 0 = nobody has. @param {Frame} frame */
const latestRound = ({ heard_round: heard }) => heard.reduce((most, round) => Math.max(most, round), 0);

/** The node that heard the watched update in that round, or 0. @param {Frame} frame */
export function heardLast(frame) {
  const last = latestRound(frame);
  return last === 0 ? 0 : frame.heard_round.lastIndexOf(last) + 1;
}

/**
 * Returns who first told a node the watched update, or 0 if it wrote that itself or lacks it.
 * @param {import('./types.js').Frame} frame
 * @param {number} node
 */
export function tellerOf({ parent, state }, node) {
  return state[node - 1] & NODE.KNOWS && parent[node - 1] !== node ? (parent[node - 1] ?? 0) : 0;
}
