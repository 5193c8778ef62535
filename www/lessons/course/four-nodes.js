import { count, words } from '../../words/words.js';
import { allLivingKnow, allSay, informedByRound, parentOf, roundsOf } from '../reading.js';

/** @param {import('../types.js').Take} take */
const roundsToConverge = ({ spread }) => spread.at / spread.frame.interval;

/**
 * Lists the messages of a step, as in “1>2 2>3”.
 * @param {import('../types.js').Moment} moment
 */
const sentIn = ({ deliveries, from: start }) =>
  deliveries.flatMap(({ from, to, at }) => (at > start ? `${from}>${to}` : [])).sort().join(' ');

/** @type {import('../types.js').Lesson} */
export default {
  id: 'four-nodes',
  minutes: 3,
  terms: ['gossip', 'convergence'],
  words: {
    name: 'Gossip and convergence',
    goal: 'Explain how nodes come to agree when none of them is in charge.',
    setup:
      'Once per round, each node that has an update sends it to one of the other three, chosen at random. Node 1 ' +
      'has just written “{pizza}”.',
    steps: {
      talk: 'Four nodes must agree on lunch. Node 1 writes an update: “{pizza}”.',
      guess: 'Every round, each node that has the update sends it to one random peer.',
      first: ['Node 1 picks a peer at random.', 'In round 1, node 1 happens to pick node 2.'],
      second: [
        'Now two nodes send.',
        'In round 2, both send. The update is news to node 3, but node 2 already has it.',
      ],
      spread: ['Now three nodes send.', 'In round 3, node 3 tells node 4. All four agree: the cluster has converged.'],
      write: 'Lunch changes: node 3 writes “{sushi}”. A higher version number marks it as newer.',
      rule: ['Node 3 picks a peer at random.', 'Node 3 tells node 2, and the newer value wins. We draw only the {sushi} message.'],
      end: [
        'Every node that has {sushi} passes it on.',
        'This time it takes {again} to reach everyone: round {idle} reached no new node.',
      ],
    },
    question: 'How many rounds will it most likely take to reach all four?',
    options: {
      few: '1 to 3',
      some: '4 to 9',
      many: '10 or more',
    },
    result: '{rounds}',
    why:
      'Any node can write, and every node that has the update helps spread it. Peers are random, so the time ' +
      'varies: three rounds were enough in {three} of {runs} runs.',
    takeaway: 'Random messages reach every node without a coordinator.',
    labels: { version: 'version' },
    teacher:
      'No node tracks which peers have the update. Ask how node 1 learns that the cluster has converged: it ' +
      'never does. Right-click a node to inspect its state. Have a student play a node, using only that ' +
      'node’s state.',
    next: 'Kill a node, then inject another update.',
  },
  scenario: 'gossip 4; protocol rumor; nodes 4; seed 5617; set mode push; set clock rounds',
  steps: [
    { name: 'talk', does: ['inject 1 {pizza}'] },
    { name: 'guess', asks: ['few', 'some', 'many'], show: ['stage', { kind: 'code', node: 1 }] },
    { name: 'first', until: '1 round', duration: 1.5 },
    { name: 'second', until: '1 round', duration: 1.5 },
    { name: 'spread', until: 'all know', duration: 1.5, reveals: true },
    {
      name: 'write',
      does: ['inject 3 {sushi}'],
      show: [
        { kind: 'state', title: '', nodes: [1, 2, 3, 4], sections: ['data'], since: 'write', versionLabel: 'version' },
      ],
    },
    {
      name: 'rule',
      until: '1 round',
      duration: 1.5,
      show: ['stage', { kind: 'code', node: 2 }],
      view: { traffic: { senders: [3] } },
    },
    { name: 'end', until: 'all know', view: { paths: true, counts: false, traffic: { kinds: [] } } },
  ],
  facts: ({ main }) => ({
    rounds: words.rounds(roundsToConverge(main)),
    again: words.rounds(roundsOf(main.rule) + roundsOf(main.end)),
    idle: count(informedByRound(main.end).findIndex((informed, round, all) => informed === all[round - 1])),
    runs: count(2000),
  }),
  answer: ({ main }) => {
    const rounds = roundsToConverge(main);
    return rounds <= 3 ? 'few' : rounds <= 9 ? 'some' : 'many';
  },
  holds: ({ main }) =>
    main.first.frame.knows === 2 && allLivingKnow(main.spread) && allSay(main.spread, words.values.pizza) &&
    allLivingKnow(main.end) && allSay(main.end, words.values.sushi),
  picked: ({ main }) =>
    sentIn(main.first) === '1>2' && sentIn(main.second) === '1>2 2>3' && roundsToConverge(main) === 3 &&
    parentOf(main.spread, 4) === 3 && main.rule.deliveries.findLast(({ to }) => to === 2)?.from === 3 &&
    informedByRound(main.end).join() === '1,2,3,3,4',
  odds: {
    three: { share: 0.7115, runs: 2000, happens: ({ main }) => roundsToConverge(main) <= 3 },
  },
};
