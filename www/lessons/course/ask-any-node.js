import { count, words } from '../../words/words.js';
import { allLivingKnow, allSay, knows, roundsOf, says, unaware } from '../reading.js';

const NODES = Array.from({ length: 8 }, (_, i) => i + 1);
/** Where the shop runs, and who is asked. */
const [SHOP, ASKED] = [3, 8];
/** @type {import('../types.js').StageView} */
const ASKING = { cards: [{ node: ASKED, title: 'answer' }], counts: false, traffic: { kinds: [] } };
/** On a phone, the card would cover the partition and the arrows. */
const AT_ASKED = { cards: [], traffic: { nodes: [ASKED] }, trail: true };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'ask-any-node',
  minutes: 3,
  terms: ['eventualConsistency', 'staleRead'],
  nextIn: 'slider',
  words: {
    name: 'Eventual consistency',
    goal: 'Say what a client can and cannot assume when it reads from any node.',
    setup:
      'Eight nodes each keep a copy of a shop’s address, {oak}. Each round, every node exchanges updates with one ' +
      'random peer. Node 3 changes the address to {elm}, and one round later a client asks node 8.',
    steps: {
      meet: [
        'Node 3 publishes a shop’s address: {oak}. These nodes never stop gossiping.',
        'Every node stores a shop’s address, so a client can ask any of them. Ours asks node 8.',
      ],
      guess: 'The shop moves to {elm}; only node 3 knows. Every node calls one random peer per round.',
      move: [
        'Each pair swaps what it knows. Only the calls that bring news are drawn.',
        'One round later, node 8 still answers {oak}. This is called a stale read.',
      ],
      late: ['The update keeps spreading.', 'Once gossip reaches node 8, the same question gets the new answer.'],
      apart: [
        'Node 8 is cut off, and the shop moves to {lake}.',
        'The shop moves to {lake}. Partitioned from its peers, node 8 still says {elm}.',
      ],
      heal: ['Node 8 is reconnected.', 'These nodes never stop gossiping, so node 8 now says {lake} too.'],
      end: 'Back to one second after the first move: {stale} of 8 nodes give a stale answer.',
    },
    question: 'After one round of gossip, what will node 8 likely say?',
    options: {
      new: '{elm}',
      old: '{oak}',
      relay: 'It asks node 3 first',
      pass: '“I’m not sure”',
    },
    so: '{stale} of 8 nodes are stale.',
    why:
      'A node answers from its own copy without checking. After one round, node 8 is still stale in {stale8} of runs.',
    takeaway: 'Any node can answer right away, but its answer may be old.',
    labels: { answer: 'Its answer' },
    teacher:
      'Node 8 was stale after one round in {stale8} of {runs} runs. ' +
      'A stale address is harmless if the old owner can redirect the client. In Redis Cluster, a node that no ' +
      'longer owns a slot replies MOVED. Consul does not gossip its service catalog: gossip tracks ' +
      'membership, and the servers agree on services by consensus.',
    slider: {
      label: 'Time between rounds',
      result: 'One second after the move, {stale} of 8 nodes are typically stale. Rounds per second: {rate}.',
    },
    next: 'Drag the slider to rounds so short that no node is stale after one second.',
    nextAnswer:
      'Typically at 250 ms between rounds. Four rounds then fit in one second, which is usually enough for eight ' +
      'nodes, but there are four times as many exchanges.',
  },
  scenario: 'gossip 8; protocol rumor; nodes 8; seed 7; set mode push-pull; set clock rounds',
  view: ASKING,
  steps: [
    { name: 'meet', does: [`inject ${SHOP} "{oak}"`], until: 'all know', duration: 3, view: { paths: 'plain' } },
    { name: 'guess', does: [`inject ${SHOP} "{elm}"`], asks: ['new', 'old', 'relay', 'pass'] },
    { name: 'move', until: '1 s', duration: 1.5, reveals: true, view: { paths: true } },
    { name: 'late', on: 'main', until: `node ${ASKED} knows`, duration: 1.5, view: { paths: true } },
    {
      name: 'apart',
      on: 'main',
      does: [`isolate ${ASKED}`, `inject ${SHOP} "{lake}"`],
      until: '8 rounds',
      duration: 6,
      // The arrows that end at the wall are so short that their labels would land on other arrows.
      view: { ...AT_ASKED, traffic: { senders: [ASKED] }, messages: { exchange: { label: '', rejected: '' } } },
    },
    { name: 'heal', on: 'main', does: ['heal'], until: 'all know', duration: 2, view: AT_ASKED },
    { name: 'end', on: 'stale', view: { paths: true } },
  ],
  casts: { stale: {} },
  slider: {
    setting: 'interval',
    values: ['250ms', '500ms', '1s'],
    initial: '1s',
    runs: 21,
    measure: ({ end }) => ({ stale: unaware(end), rate: 1e6 / end.frame.interval }),
    goal: { holds: ({ stale }) => stale === 0 },
    claim: { stale: 'rises', rate: 'falls' },
    facts: (_, { stale, rate }) => ({ stale: count(stale), rate: count(rate) }),
  },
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
  picked: ({ main }) => !knows(main.move, ASKED) && unaware(main.move) === 5 && roundsOf(main.late) === 1,
  odds: {
    stale8: { share: 0.72, runs: 1000, happens: ({ main }) => !knows(main.move, ASKED) },
  },
};
