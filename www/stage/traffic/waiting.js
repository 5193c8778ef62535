/** Which of the TCP messages that wait at a partition are drawn. A connection has one arrow, however often TCP tries. */
import { FATE, fateOf } from '../../engine/frame.js';
import { ANSWER } from '../../engine/questions.js';
import { words } from '../../words/words.js';
import { passesFilter } from '../flights.js';
import { pathBetween } from '../layout/paths.js';
import { reachOf } from './flight.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { Sight } from './index.js' */
/** @typedef {Frame['waiting'][number]} Queue */

/** In a long partition, every connection across it has a queue. A few stand for all. */
const MAX_ARROWS = { urgent: 6, routine: 2 };

/**
 * Returns whether a flight stands for a message that still waits. TCP's attempt at a partition takes no time.
 * @param {Frame} frame
 * @param {Frame} flights
 * @param {number} i
 */
export const isHeld = ({ waiting }, { from, to, fate, sent_at: sent, arrives_at: arrives }, i) =>
  fateOf(fate[i]) === FATE.CUT &&
  sent[i] === arrives[i] &&
  waiting.some((queue) => queue.from === from[i] && queue.to === to[i] && queue.since <= sent[i]);

/**
 * Returns whether a client waits for a queue.
 * @param {Sight['question']} question
 * @param {Pick<Queue, 'from' | 'to'>} queue
 */
export function isForClient(question, { from, to }) {
  const { client, replicas = [] } = question?.store ?? {};
  return client?.verdict === 'waiting' && from === client.node && replicas.includes(to);
}

/**
 * Returns whether the question waits for this very update to reach a node.
 * @param {Sight['question']} question
 * @param {number} node
 * @param {Queue['update'] | undefined} update
 */
export function isAwaited(question, node, update) {
  if (!update || question?.kind !== 'update' || question.answers[node - 1] !== ANSWER.NO) return false;
  return question.value === null || question.value === update.name;
}

/**
 * Returns the queues to draw: those that hold the watched update or belong to a waiting client, or else a few others.
 * @param {Sight} scene
 * @returns {Queue[]}
 */
export function drawnQueues(scene) {
  const { frame, layout, clock, question } = scene;
  if (layout.style === 'dots' || frame.waiting.length === 0) return [];
  const columns = {
    from: frame.waiting.map(({ from }) => from),
    to: frame.waiting.map(({ to }) => to),
    kind: frame.waiting.map(({ kind }) => kind),
  };
  const sight = { ...scene, flights: columns };
  const shown = frame.waiting
    .filter(({ since }, i) => since <= clock && passesFilter(sight, i))
    // A queue may be older than the update that the question is about.
    .map((queue) => (!question || isAwaited(question, queue.to, queue.update) ? queue : { ...queue, carries: false }));
  const urgent = shown.filter((queue) => queue.carries || isForClient(question, queue));
  return urgent.length > 0 ? urgent.slice(0, MAX_ARROWS.urgent) : shown.slice(0, MAX_ARROWS.routine);
}

/**
 * Returns an arrow that stands before the partition. After a heal, it stands halfway until TCP's next attempt.
 * @param {Sight} scene
 * @param {Queue} queue
 * @returns {import('../marks/arrow.js').Arrow}
 */
export function waitingArrow(scene, { from, to, kind, count, carries, update }) {
  const reach = reachOf(scene, pathBetween(scene.layout, from - 1, to - 1), FATE.CUT, 1);
  const name = carries && update ? update.name : (scene.kinds[kind]?.label ?? '');
  const label = words.marks.waitingLabel(name, count - 1);
  return { ...reach, variant: carries ? 'news' : 'routine', key: `${from} ${to} waiting`, label, isWaiting: true };
}
