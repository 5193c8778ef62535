import { count, words } from '../../words/words.js';
import { allLivingKnow, allSay, knows, says, unaware } from '../reading.js';

const NODES = Array.from({ length: 8 }, (_, i) => i + 1);
/** Where the shop runs, and who is asked. */
const [SHOP, ASKED] = [3, 8];
/** The peer that updates the asked node after the partition, in this seed. */
const HEALER = 2;
const READ = {
  kind: 'read',
  nodes: [ASKED],
  nodeLabels: { client: 'client' },
  messageLabels: { request: 'request' },
};

/** @type {import('../types.js').Lesson} */
export default {
  id: 'ask-any-node',
  minutes: 3,
  terms: ['eventualConsistency', 'staleRead'],
  words: {
    name: 'Eventual consistency',
    goal: 'Say what a client can and cannot assume when it reads from any node.',
    setup:
      'Eight nodes each keep a copy of a shop’s address, {oak}. Each round, every node exchanges updates with one ' +
      'random peer. Node 3 changes the address to {elm}, and one round later a client asks node 8.',
    steps: {
      meet: [
        'Node 3 publishes a shop’s address: {oak}.',
        'Every node stores a shop’s street address. A client can ask any of them.',
      ],
      guess: 'The shop moves to {elm}. So far, only node 3 has the new address.',
      move: ['Each node gossips with one peer.', 'One round later, node 8 still answers {oak}. This is called a stale read.'],
      late: ['The update keeps spreading.', 'Once gossip reaches node 8, the same question gets the new answer.'],
      apart: [
        'Node 8 is cut off, and the shop moves to {lake}.',
        'The shop moves to {lake}. Partitioned from its peers, node 8 still says {elm}.',
      ],
      heal: ['Node 8 is reconnected.', 'Once node 8 is reconnected, all eight nodes say {lake}.'],
      end: 'Back to one round after the first move: the answer depends on which node you ask.',
    },
    question: 'After one round at fanout 1, what will node 8 likely say?',
    options: {
      new: '{elm}',
      old: '{oak}',
      relay: 'It asks node 3 first',
      pass: '“I’m not sure”',
    },
    so: '{stale} of 8 nodes are stale.',
    why:
      'A node answers from its own copy without checking. The copies agree again once updates stop and gossip ' +
      'reaches every node.',
    takeaway: 'Any node can answer right away, but its answer may be old.',
    labels: { client: 'client', request: 'address?', answers: 'Each node’s answer' },
    teacher:
      'With fanout 1, node 8 was stale after one round in {stale8} of {runs} runs. ' +
      'A stale address is harmless if the old owner can redirect the client. In Redis Cluster, a node that no ' +
      'longer owns a slot replies MOVED. Consul does not gossip its service catalog: gossip tracks ' +
      'membership, and the servers agree on services by consensus.',
    slider: {
      label: 'Fanout',
      result: 'With fanout {value}, the new address reaches {informed} of 8 nodes in one round.',
    },
    next: 'Raise the fanout. How long do reads stay stale?',
  },
  scenario: 'gossip 1; protocol rumor; nodes 8; seed 172; set mode push-pull; set latency 100ms..200ms',
  show: ['stage', READ],
  steps: [
    { name: 'meet', does: [`inject ${SHOP} "{oak}"`], until: 'all know', during: ['stage'] },
    {
      name: 'guess',
      does: [`inject ${SHOP} "{elm}"`],
      asks: ['new', 'old', 'relay', 'pass'],
      show: ['stage'],
      view: { focus: [ASKED] },
    },
    { name: 'move', until: '1 round', reveals: true, view: { paths: true } },
    { name: 'late', on: 'main', until: `node ${ASKED} knows`, view: { paths: true } },
    { name: 'apart', on: 'main', does: [`isolate ${ASKED}`, `inject ${SHOP} "{lake}"`], until: '10 rounds', duration: 8 },
    { name: 'heal', on: 'main', does: ['heal'], until: 'all know', view: { traffic: { nodes: [ASKED], senders: [HEALER] } } },
    { name: 'end', on: 'stale', show: [{ ...READ, nodes: NODES, title: 'answers' }] },
  ],
  casts: { stale: {} },
  slider: {
    setting: 'fanout',
    values: ['1', '2', '3', '4'],
    initial: '1',
    facts: ({ end }) => ({ informed: count(end.frame.knows) }),
  },
  view: { traffic: { kinds: [] } },
  facts: ({ main }) => ({
    stale: count(unaware(main.move)),
    runs: count(1000),
  }),
  answer: ({ main }) => (knows(main.move, ASKED) ? 'new' : 'old'),
  holds: ({ main }) =>
    allSay(main.meet, words.values.oak) &&
    NODES.every((node) => says(main.move, node) === (knows(main.move, node) ? words.values.elm : words.values.oak)) &&
    says(main.late, ASKED) === words.values.elm && says(main.apart, ASKED) !== words.values.lake && unaware(main.apart) === 1 &&
    allLivingKnow(main.heal) && allSay(main.heal, words.values.lake),
  picked: ({ main }) => !knows(main.move, ASKED) && unaware(main.late) === unaware(main.move) - 1,
  odds: {
    stale8: { share: 0.697, runs: 1000, happens: ({ main }) => !knows(main.move, ASKED) },
  },
};
