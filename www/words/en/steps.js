/** Free play: the steps from an action to its answer. Keys are the engine's ids. */
import { numbersIn } from '../numbers.js';

/** @import { NarrativeStep, NarrativeStepId } from '../../engine/generated.js' */
/** @typedef {NarrativeStep & { message: string, timer: string, time: string }} Step Unknown texts are empty. */
/**
 * @typedef {object} StepWords
 * @property {string} entry In the list of steps.
 * @property {string} [caption] Once it has happened.
 * @property {string} [during] While its messages are under way.
 */
/** @typedef {(step: Step, question: import('../../engine/types.js').ActionQuestion) => StepWords} Teller */
/** @typedef {Record<Exclude<NarrativeStepId, 'action' | 'settled'>, Teller>} Tellers */

const { count, list } = numbersIn('en-US');

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
const named = (/** @type {number[]} */ ids) =>
  ids.length > 4 ? `${count(ids.length)} nodes` : `${by(ids.length, 'node', 'nodes')} ${list(ids)}`;
/** @type {(step: Step, object?: string) => string} */
const verdict = ({ belief }, object = 'it') =>
  belief === 'suspect'
    ? `suspects ${object}`
    : belief === 'left'
      ? `sees ${object} leave`
      : `marks ${object} ${belief === 'alive' ? 'alive' : 'dead'}`;
/** @type {(step: Step, question: import('../../engine/types.js').ActionQuestion) => string} */
function tally({ nodes, needed }, { store }) {
  // A write may fail while it still reads.
  const areAcks = store?.client?.is_write && store.client.verdict !== 'failed';
  return `${nodes.length} of ${needed} ${areAcks ? by(needed, 'ack', 'acks') : by(needed, 'answer', 'answers')}`;
}
/** @param {Step} step */
function confirmations({ node, nodes }) {
  const others = nodes.filter((one) => one !== node);
  if (others.length === 0) return 'confirmed the suspicion itself';
  const own = others.length < nodes.length ? ' and its own' : '';
  return `${by(others.length, 'a confirmation', 'confirmations')} from ${named(others)}${own}`;
}
const sender = (/** @type {Step} */ s) => `${s.timer ? `On its ${s.timer} timer, node` : 'Node'} ${s.from}`;
const effect = (/** @type {Step} */ s) => (s.belief ? ` Node ${s.node} ${verdict(s, `node ${s.peer}`)}.` : '');
/** @type {(name: string) => Teller} */
const remedy = (name) => (s) => ({
  entry: s.count > 1 ? `${name} reached ${s.count} replicas` : `${name} from node ${s.from} to ${s.node}`,
  caption: `${name} brought it ${s.count > 1 ? `to ${s.count} replicas` : `from node ${s.from} to node ${s.node}`}.`,
});

/** @type {Tellers} */
const tellers = {
  'first-told': (s) => ({
    entry: `Node ${s.from} told node ${s.node}`,
    caption: `${sender(s)} sent it to node ${s.node} (${s.message})${s.peer ? ', so its own copy counts too' : ''}.`,
  }),
  noticed: (s) => {
    const source = s.from ? `heard from node ${s.from} (${s.message}), and ` : '';
    const result = verdict(s, `node ${s.peer}`);
    return { entry: `Node ${s.node} ${result}`, caption: `Node ${s.node} ${source}${result}.` };
  },
  'probe-failed': (s) => {
    const helpers = s.nodes.length > 0 ? `, even through ${by(s.nodes.length, 'a helper', 'helpers')}` : '';
    return {
      during: `Node ${s.node} probes node ${s.peer}${helpers && ', and asks helpers if it gets no ack'}.`,
      entry: `Node ${s.node}’s probe failed`,
      caption: `Node ${s.node} got no ack from node ${s.peer}${helpers}, so it ${verdict(s)}.`,
    };
  },
  unanswered: (s) => ({
    during: `Node ${s.node} waits for node ${s.peer} to answer its ${s.message}.`,
    entry: `Node ${s.node} got no answer from ${s.peer}`,
    caption: `Node ${s.node}’s ${s.message} to node ${s.peer} timed out, so it ${verdict(s, `node ${s.peer}`)}.`,
  }),
  silence: (s) => ({
    entry: `Node ${s.node}’s ${s.timer || 'timer'} ran out`,
    caption: `Node ${s.node} heard nothing new from node ${s.peer}, so its own ${s.timer || 'timer'} ran out.`,
  }),
  phi: (s) => ({
    entry: `Node ${s.node}’s φ reached its threshold`,
    caption: `With no new heartbeat from node ${s.peer}, node ${s.node}’s own φ reached the threshold.`,
  }),
  'connection-closed': (s) => ({
    entry: `Node ${s.node}’s connection closed`,
    caption: `Node ${s.node}’s connection to node ${s.peer} closed, so it ${verdict(s)}.`,
  }),
  'connection-refused': (s) => ({
    during: `Node ${s.node} tries to reach node ${s.peer}.`,
    entry: `Node ${s.node} could not reach node ${s.peer}`,
    caption: `Node ${s.node}’s own attempt to reach node ${s.peer} failed, so it ${verdict(s)}.`,
  }),
  'suspicion-spread': (s, { kind, subjects, total }) => {
    const suspect = kind !== 'split' && subjects.length === 1 ? `node ${s.peer}` : 'someone';
    const entry = `${s.count === total ? 'All ' : ''}${count(s.count)} suspect ${suspect}`;
    return {
      during: 'The suspicion spreads by gossip.',
      entry,
      caption: `${entry}. Each runs a timer, which confirmations can shorten.`,
    };
  },
  confirmed: (s) => ({
    during: 'Any other node’s failed probe confirms the suspicion. Gossip passes that on.',
    entry: `Confirmed by ${named(s.nodes)}`,
    caption: `Node ${s.node} has ${confirmations(s)}, which cuts its timeout to ${s.time}.`,
  }),
  'suspicion-expired': (s) =>
    s.nodes.length > 0
      ? {
          during: 'Any other node’s failed probe confirms a suspicion, and shortens its timer.',
          entry: `Node ${s.node}’s timer was cut to zero`,
          caption: `Node ${s.node} has ${confirmations(s)}, which ends its timer: it declares node ${s.peer} dead.`,
        }
      : {
          entry: `Node ${s.node}’s timer ran out`,
          caption: `Node ${s.node}’s timer ran out first, so it declares node ${s.peer} dead.`,
        },
  reported: (s) => ({
    during: `Node ${s.node} counts the masters that report node ${s.peer} as failing.`,
    entry: `${s.nodes.length} masters agree: ${s.peer} has failed`,
    caption: `Reports from ${named(s.nodes)} are a majority, so node ${s.node} marks node ${s.peer} dead.`,
  }),
  'verdict-spread': (s) => ({
    entry: `Node ${s.from} told ${count(s.count)} ${by(s.count, 'other', 'others')}`,
    caption: `Node ${s.from} broadcast ${s.message}. Nodes refuse clients while a shard is down.`,
  }),
  'stepped-down': (s, { kind }) => ({
    entry: `Node ${s.node} ${kind === 'leader' ? 'stepped down' : 'stopped serving'}`,
    caption: `Node ${s.node} hears from no majority, so it ${kind === 'leader' ? 'steps down' : 'stops serving'}.`,
  }),
  demoted: (s) => ({
    entry: `Node ${s.node} became a replica`,
    caption: `Node ${s.from}’s ${s.message} told node ${s.node} that it was replaced, so it becomes a replica.`,
  }),
  rejoined: (s) => ({
    entry: `Node ${s.node} reached a majority`,
    caption: `Node ${s.node} ${s.nodes.length > 0 ? `heard from ${named(s.nodes)}, so it ` : ''}reaches a majority of the masters.`,
  }),
  'election-timeout': (s) => ({
    entry: `Node ${s.node}’s election timer ran out`,
    caption: `Node ${s.node} heard from no leader until its election timeout, so it asks for votes.`,
  }),
  'vote-refused': (s) => ({
    during: 'A server refuses its vote if it still follows the old leader, or has voted in this term.',
    entry: s.count > 1 ? `${s.count} votes were refused` : `Node ${s.from} refused its vote`,
    caption: `Node ${s.from} refused to vote for node ${s.node}${s.peer ? `: it still follows node ${s.peer}` : ''}.`,
  }),
  elected: (s, { kind }) => {
    const result = kind === 'leader' ? 'leads' : `replaces node ${s.peer}`;
    return s.nodes.length === 0
      ? { entry: `Node ${s.node} took over`, caption: `Node ${s.node} ${result}.` }
      : {
          during: `Node ${s.node} asks for votes, and needs ${s.needed}.`,
          entry: `Node ${s.node} won the vote`,
          caption: `With the ${by(s.nodes.length, 'vote', 'votes')} of ${named(s.nodes)}, node ${s.node} ${result}.`,
        };
  },
  'first-message': (s) => ({
    entry: `Node ${s.from} reached node ${s.node}`,
    caption: `Node ${s.from} got through to node ${s.node} (${s.message}).`,
  }),
  crossed: (s) => ({
    entry: `Node ${s.from} reached node ${s.node}`,
    caption: `${sender(s)} reached node ${s.node} (${s.message}).${effect(s)}`,
  }),
  resent: (s) => ({
    entry: `TCP got through from ${s.from} to ${s.node}`,
    caption: `TCP’s next retry delivered node ${s.from}’s waiting ${s.message} to node ${s.node}.${effect(s)}`,
  }),
  answered: (s) => ({
    during: `Node ${s.node} contacts node ${s.peer}, and waits for a reply.`,
    entry: `Node ${s.peer} answered node ${s.node}`,
    caption: `Node ${s.peer} answered node ${s.node}’s ${s.message}, so node ${s.node} marks it alive.`,
  }),
  followed: (s) => ({
    entry: `Node ${s.node} learned that ${s.peer} leads`,
    caption: `Node ${s.node} learned that node ${s.peer} leads, so it can retry its write there.`,
  }),
  refuted: (s) => ({
    entry: `Node ${s.node} refuted old news of itself`,
    caption: `Node ${s.from} had old news of node ${s.node}. Only a higher incarnation refutes that, so ${s.node} raises it.`,
  }),
  verified: (s) => ({
    entry: `Node ${s.node} checked on node ${s.peer}`,
    caption: `Gossip told node ${s.node} about node ${s.peer}, so it checked. The ${s.message} proves that ${s.peer} is alive.`,
  }),
  forwarded: (s) => ({
    entry: `Node ${s.from} passed it to node ${s.node}`,
    caption: `Node ${s.from} passed the request to its coordinator, node ${s.node}.`,
  }),
  'read-first': (s) => {
    const caption = `Node ${s.node} first reads the current versions from the replicas.`;
    return { during: caption, entry: `Node ${s.node} read the old versions`, caption };
  },
  asked: (s) => {
    const caption = `Node ${s.node} ${s.needed ? 'coordinates, and ' : ''}sends the ${s.message} to ${named(s.nodes)}.`;
    return { during: caption, entry: `Node ${s.node} is asking ${named(s.nodes)}`, caption };
  },
  hinted: (s) => {
    const entry =
      s.count > 1 ? `Hints are kept for ${named(s.nodes)}` : `Node ${s.node} keeps a hint for node ${s.peer}`;
    return { entry, caption: `${entry}, which could not be reached.` };
  },
  quorum: (s, q) => ({
    entry: `Quorum: ${tally(s, q)}`,
    caption: `Node ${s.node} has its quorum: ${tally(s, q)}.`,
  }),
  replied: (s, q) => {
    const { verdict: result, is_write: isWrite } = q.store?.client ?? {};
    const request = isWrite ? 'Write' : result === 'failed' ? 'Read' : 'Read was';
    return { entry: `${request} ${result}${s.needed > 0 ? `: ${tally(s, q)}` : ''}` };
  },
  'handed-off': remedy('Hinted handoff'),
  'read-repaired': remedy('Read repair'),
  repaired: (s, question) =>
    question.kind === 'update'
      ? {
          during: 'Gossip does not bring it to the rest. Each waits for a periodic full sync.',
          entry: `Anti-entropy reached ${count(s.count)} more`,
          caption: 'Only anti-entropy brought it to the rest.',
        }
      : remedy('Anti-entropy')(s, question),
  blocked: (s) => ({
    entry: `Node ${s.node}’s ${s.message || 'message'} was blocked`,
    caption: `The cut stops node ${s.node}’s ${s.message} to node ${s.peer}.`,
  }),
  'helpers-asked': (s) => {
    const helpers = by(s.nodes.length, 'a helper', `${s.nodes.length} helpers`);
    const caption = `With no ack, node ${s.node} asks ${helpers} to ping node ${s.peer}.`;
    return { during: caption, entry: `Node ${s.node} asked ${helpers}`, caption };
  },
  'ack-relayed': (s) => ({
    during: `Node ${s.from} pings node ${s.peer} on behalf of node ${s.node}.`,
    entry: `Node ${s.from} relayed the ack`,
    caption: `Node ${s.from} relays the ack, so node ${s.peer} is not suspected.`,
  }),
  tolerated: (s) => ({
    entry: 'No false alarm so far',
    caption: `No false alarm: others pass node ${s.peer}’s heartbeats on to node ${s.node}.`,
  }),
  admitted: (s) => ({
    entry: `Node ${s.node} added node ${s.peer}`,
    caption: `Node ${s.node} is the first to list node ${s.peer} as alive.`,
  }),
  introduced: (s) =>
    s.from === s.peer
      ? {
          entry: `Node ${s.node} met node ${s.peer}`,
          caption: `The member list spreads, so nodes ${s.node} and ${s.peer} meet.`,
        }
      : {
          entry: `Node ${s.from} told node ${s.node}`,
          caption: `The news spreads: node ${s.from} tells node ${s.node} about node ${s.peer}.`,
        },
  committed: (s) => ({
    entry: 'The plan was committed',
    caption: `The join’s plan is committed. It assigns partitions to node ${s.node}.`,
  }),
  'took-ranges': (s) => ({
    entry: `Node ${s.node} took part of the ring`,
    caption: `Node ${s.node} takes over part of the ring.`,
  }),
};

export const steps = {
  steps: tellers,
  arrows: {
    /** @type {Partial<Record<NarrativeStepId, string>>} */
    steps: {
      reported: 'failure report',
      'vote-refused': 'vote refused',
      'handed-off': 'hinted handoff',
      'read-repaired': 'read repair',
      repaired: 'anti-entropy',
    },
    confirmedBy: (/** @type {number[]} */ ids) => `confirmed by ${list(ids)}`,
    tookOver: (/** @type {number} */ node) => `${node} took over`,
    /** @type {Record<string, (node: number) => string>} */
    beliefs: {
      alive: (node) => `${node} is alive`,
      suspect: (node) => `${node} is suspect`,
      dead: (node) => `${node} is dead`,
      left: (node) => `${node} left`,
    },
  },
  first: 'first',
  noticedFirst: 'noticed first',
  due: 'at the next check',
  kept: 'Stored data survives a restart.',
  nodes: (/** @type {number} */ n) => `${n} ${by(n, 'node', 'nodes')}`,
  by: {
    timer: 'Own timer',
    disconnect: 'Own connection',
    subject: 'Heard from it directly',
    message: 'Told by others',
  },
};
