/** Free play: the steps from an action to its answer. Keys are the engine's ids. */
import { numbersIn } from '../numbers.js';

/** @import { NarrativeStep, NarrativeStepId } from '../../engine/generated.js' */
/** @typedef {NarrativeStep & { isPing: boolean, isPoll: boolean }} Step Its `nodes` are sorted. */
/**
 * @typedef {object} StepWords
 * @property {string} entry In the list of steps, once it has happened.
 * @property {string} [caption] About ten words, in the present tense: it appears when the first message leaves.
 */
/** @typedef {(step: Step, question: import('../../engine/types.js').ActionQuestion) => StepWords} Teller */
/** @typedef {Record<Exclude<NarrativeStepId, 'action' | 'settled' | 'took-ranges'>, Teller>} Tellers */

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
  // One node may answer for several virtual nodes.
  const senders = [...new Set(nodes)];
  if (nodes.length > needed) return `${nodes.length} ${areAcks ? 'acks' : 'answers'} from ${named(senders)}`;
  return `${nodes.length} of ${needed} ${areAcks ? by(needed, 'ack', 'acks') : by(needed, 'answer', 'answers')}`;
}
/** @type {(name: string) => Teller} */
const remedy = (name) => (s) => ({
  entry: `${name} reached ${s.count > 1 ? `${s.count} replicas` : `node ${s.node}`}`,
  caption: `${name} brings it ${s.count > 1 ? `to ${s.count} replicas` : `from node ${s.from} to node ${s.node}`}.`,
});
/** @type {Teller} */
const contact = (s) =>
  s.isPoll
    ? { entry: `Node ${s.from} polled node ${s.node}`, caption: `Node ${s.from} polls node ${s.node}.` }
    : {
        entry: `Node ${s.node} heard from node ${s.from}`,
        caption: `Node ${s.from}’s message reaches node ${s.node}${s.belief && s.belief !== 'dead' && s.peer === s.from ? `, which ${verdict(s)}` : ''}.`,
      };

/** @type {Tellers} */
const tellers = {
  'first-told': (s) => {
    if (s.request === null) {
      return {
        entry: `Node ${s.from} told node ${s.node}`,
        caption: `Node ${s.from} sends ${s.peer ? 'its pending write' : 'it'} to node ${s.node}.`,
      };
    }
    return {
      entry: `Node ${s.node} ${s.isPoll ? 'polled' : 'pulled it from'} node ${s.from}`,
      caption: `Node ${s.node} ${s.isPoll ? 'polls' : 'asks'} node ${s.from} and gets it.`,
    };
  },
  noticed: (s) => {
    const entry = `Node ${s.node} ${verdict(s, `node ${s.peer}`)}`;
    const result = s.from === s.peer ? verdict(s) : verdict(s, `node ${s.peer}`);
    return { entry, caption: s.from ? `Node ${s.node} hears from node ${s.from} and ${result}.` : `${entry}.` };
  },
  'probe-failed': (s) => {
    const helpers = s.nodes.length > 0 ? `, also through ${by(s.nodes.length, 'a helper', 'helpers')}` : '';
    return {
      entry: `Node ${s.node}’s probe failed`,
      caption: `Node ${s.node} probes node ${s.peer}${helpers}. No ack ${s.belief === 'dead' ? 'counts as a crash' : 'means suspicion'}.`,
    };
  },
  unanswered: (s) => ({
    entry: `Node ${s.node} got no answer`,
    caption: `Node ${s.node} waits for node ${s.peer} to reply, then ${verdict(s)}.`,
  }),
  silence: (s) => ({
    entry: `Node ${s.node}’s timer expired`,
    caption: `Without news of node ${s.peer}, node ${s.node}’s timer runs out.`,
  }),
  phi: (s) => ({
    entry: `Node ${s.node} found φ too high`,
    caption: `Without node ${s.peer}’s heartbeats, node ${s.node}’s φ climbs to the threshold.`,
  }),
  'own-verdict': () => ({
    entry: 'Each node decides on its own',
    caption: 'Nobody passes the verdict on. Each node waits for its own timer.',
  }),
  'connection-closed': (s) => ({
    entry: `Node ${s.node} lost touch with node ${s.peer}`,
    caption: `A connection closes, so node ${s.node} ${verdict(s, `node ${s.peer}`)}.`,
  }),
  'connection-refused': (s) => ({
    entry: `Node ${s.node} lost touch with node ${s.peer}`,
    caption: `Node ${s.node} cannot reach node ${s.peer}, so it ${verdict(s)}.`,
  }),
  'suspicion-spread': (s, { kind, subjects, total }) => {
    const suspect = kind === 'split' ? 'a live node' : subjects.length === 1 ? `node ${s.peer}` : 'someone';
    return {
      entry: `${s.count === s.needed && s.count >= total ? 'All' : `${count(s.count)} nodes`} suspect ${suspect}`,
      caption: 'Suspicions spread by gossip. Each one starts a timer.',
    };
  },
  confirmed: (s) => ({
    entry: `Node ${s.node} counts ${by(s.nodes.length, 'a confirmation', `${s.nodes.length} confirmations`)}`,
    caption: `${by(s.nodes.length, 'Another node confirms', 'Other nodes confirm')} a suspicion, which shortens node ${s.node}’s timer.`,
  }),
  'suspicion-expired': (s) =>
    s.nodes.length > 0
      ? {
          entry: `Node ${s.node}’s timer was cut to zero`,
          caption: `${by(s.nodes.length, 'A confirmation ends', 'Confirmations end')} node ${s.node}’s timer; then it declares node ${s.peer} dead.`,
        }
      : {
          entry: `Node ${s.node}’s timer ran out`,
          caption: `Node ${s.node}’s timer expires, so it declares node ${s.peer} dead.`,
        },
  reported: (s) => ({
    entry: `Majority: node ${s.peer} has failed`,
    caption: `Once enough masters agree, node ${s.node} marks node ${s.peer} dead.`,
  }),
  'verdict-spread': (s) => ({
    entry: `Node ${s.from}’s broadcast arrived`,
    caption: `Node ${s.from} broadcasts the failure, and nodes start refusing clients.`,
  }),
  'stepped-down': (s, { kind }) => ({
    entry: `Node ${s.node} ${kind === 'leader' ? 'stepped down' : 'stopped serving'}`,
    caption: `Node ${s.node} cannot reach a majority, so it ${kind === 'leader' ? 'steps down' : 'stops serving'}.`,
  }),
  demoted: (s) => ({
    entry: `Node ${s.node} became a replica`,
    caption: `Node ${s.node} learns it was replaced and becomes a replica.`,
  }),
  rejoined: (s) => ({
    entry: `Node ${s.node} reached a majority`,
    caption: `Node ${s.node} reconnects to a majority of the masters.`,
  }),
  'election-timeout': (s) => ({
    entry: `Node ${s.node}’s election timer ran out`,
    caption: `Node ${s.node} hears from no leader, so it starts an election.`,
  }),
  'vote-refused': (s) => ({
    entry: s.count > 1 ? `${s.count} refusals arrived` : `Node ${s.from}’s refusal arrived`,
    caption:
      s.peer && s.count === 1
        ? `Node ${s.from} refuses its vote: it was still ${s.peer === s.from ? 'leading' : `following node ${s.peer}`}.`
        : 'Servers that already voted, know a leader, or have newer data refuse.',
  }),
  elected: (s, { kind }) => {
    const [result, goal] =
      kind === 'leader' ? ['leads', 'lead'] : [`replaces node ${s.peer}`, `replace node ${s.peer}`];
    return s.nodes.length === 0
      ? { entry: `Node ${s.node} took over`, caption: `Node ${s.node} ${result}.` }
      : { entry: `Node ${s.node} won the vote`, caption: `Node ${s.node} collects enough votes to ${goal}.` };
  },
  'first-message': contact,
  crossed: contact,
  resent: (s) => ({
    entry: `A retry reached node ${s.node}`,
    caption: `A retry delivers node ${s.from}’s waiting message to node ${s.node}.`,
  }),
  answered: (s) => ({
    entry: `Node ${s.peer} answered node ${s.node}`,
    caption: `Once node ${s.peer} answers, node ${s.node} marks it alive.`,
  }),
  followed: (s) => ({
    entry: `Node ${s.node} follows node ${s.peer}`,
    caption: `Node ${s.node} learns that node ${s.peer} now leads.`,
  }),
  refuted: (s) => ({
    entry: `Node ${s.node} refuted with a newer “alive”`,
    caption: `Node ${s.node} raises its incarnation to refute a report about itself.`,
  }),
  verified: (s) => ({
    entry: `Node ${s.node} checked on node ${s.peer}`,
    caption: `Gossip says node ${s.peer} is alive, so node ${s.node} checks.`,
  }),
  forwarded: (s) => ({
    entry: `The request reached node ${s.node}`,
    caption: `Node ${s.from} passes the request to its coordinator, node ${s.node}.`,
  }),
  'read-first': (s) => ({
    entry: `Node ${s.node} read the old versions`,
    caption: `Node ${s.node} first reads the replicas’ current versions.`,
  }),
  asked: (s) => ({
    entry: `Node ${s.node} asked ${named(s.nodes)}`,
    caption: `Node ${s.node} sends the request to ${named(s.nodes)}.`,
  }),
  hinted: (s) => {
    const [keeper, owners] = s.count > 1 ? ['Hints are kept', s.nodes] : [`Node ${s.node} keeps a hint`, [s.peer]];
    const entry = `${keeper} for ${named(owners)}`;
    return { entry, caption: `${entry}, which seemed unreachable.` };
  },
  quorum: (s, q) => ({
    entry: `Quorum: ${tally(s, q)}`,
    caption: `Node ${s.node} collects its quorum of ${s.needed} ${by(s.needed, 'reply', 'replies')}.`,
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
          entry: `Anti-entropy reached ${count(s.count)} ${by(s.count, 'node', 'nodes')}`,
          caption: 'Only anti-entropy, not gossip, brings it to the rest.',
        }
      : remedy('Anti-entropy')(s, question),
  blocked: (s) => ({
    entry: `Node ${s.node}’s ${s.isPing ? 'ping' : 'message'} was blocked`,
    caption: `The cut stops node ${s.node}’s ${s.isPing ? 'ping' : 'message'} to node ${s.peer}.`,
  }),
  'helpers-asked': (s) => {
    const helpers = by(s.nodes.length, 'a helper', `${s.nodes.length} helpers`);
    return {
      entry: `Node ${s.node} asked ${helpers}`,
      caption: `With no ack, node ${s.node} asks ${helpers} to ping node ${s.peer}.`,
    };
  },
  'ack-relayed': (s) => ({
    entry: `The ack came through node ${s.from}`,
    caption: `Node ${s.from} relays the ack, so node ${s.node}’s probe succeeds.`,
  }),
  tolerated: (s) => ({
    entry: 'No false alarm so far',
    caption: `No false alarm: others pass node ${s.peer}’s heartbeats to node ${s.node}.`,
  }),
  admitted: (s) => ({
    entry: `Node ${s.node} lists node ${s.peer}`,
    caption: `Node ${s.node} is the first to list node ${s.peer}.`,
  }),
  announced: (s) => ({
    entry: `Node ${s.peer} told node ${s.node}`,
    caption: `Node ${s.peer} tells node ${s.node} that it is here.`,
  }),
  introduced: (s) =>
    s.from === s.peer
      ? {
          entry: `Node ${s.node} met node ${s.peer}`,
          caption: `Node ${s.node} hears directly from node ${s.peer}.`,
        }
      : {
          entry: `Node ${s.from} told node ${s.node}`,
          caption: `Node ${s.from} tells node ${s.node} about node ${s.peer}.`,
        },
  committed: (s) => ({
    entry: s.from ? `Node ${s.from} assigned ${s.node} a share` : `Node ${s.node} will get a share`,
    caption: `The plan is committed. It assigns partitions to node ${s.node}.`,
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
    /** @type {(claim: string, others: number) => string} */
    andMore: (claim, others) => `${claim} + ${others} more`,
    ringWith: (/** @type {number} */ node) => `new ring, with ${node}`,
    isHere: (/** @type {number} */ node) => `${node} is here`,
    /** @type {(node: number, counter: number) => string} */
    heartbeatOf: (node, counter) => `${node}’s heartbeat #${counter}`,
    earlierWrite: 'for the earlier write',
    oldNews: (/** @type {number} */ node) => `old news of ${node}`,
    tookOver: (/** @type {number} */ node) => `${node} took over`,
    /** @type {Record<string, (node: number) => string>} */
    beliefs: {
      alive: (node) => `${node} is alive`,
      suspect: (node) => `${node} is suspect`,
      dead: (node) => `${node} is dead`,
      left: (node) => `${node} left`,
    },
  },
  due: 'expires at next check',
  isSilent: (/** @type {number} */ node) => `${node} is silent`,
  lastHeartbeat: (/** @type {number} */ counter) => (counter > 0 ? `last heartbeat: #${counter}` : 'no heartbeat yet'),
  silentFor: (/** @type {string} */ time) => `no heartbeat for ${time}`,
  blame: (/** @type {NarrativeStep} */ s) =>
    s.belief === 'dead' ? `Node ${s.node} declared node ${s.peer} dead` : `Node ${s.node} suspected node ${s.peer}`,
  kept: 'Stored data survives a restart.',
};
