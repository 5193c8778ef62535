import { count, words } from '../../words/words.js';
import { allLivingKnow, allSay, informedByRound, roundsOf } from '../reading.js';

/**
 * One round, beside the code that node 1 runs.
 * @type {Partial<import('../types.js').Step>}
 */
const ROUND = { until: '1 round', duration: 1.5, show: ['stage', { kind: 'code', node: 1 }], view: { trail: true } };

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
  nextControls: { actions: ['inject'] },
  nextGoal: (outcomes) =>
    outcomes.some(({ action, yes, rounds }) => action === 'inject' && yes === 4 && rounds === 2),
  terms: ['gossip', 'convergence'],
  words: {
    name: 'Gossip and convergence',
    goal: 'Explain how nodes come to agree when none of them is in charge.',
    setup:
      'Once per round, each node that has an update sends it to one of the other three, chosen at random. Node 1 ' +
      'has just written “{pizza}”.',
    steps: {
      talk: 'Four nodes pick lunch. They send in step and never stop. Node 1 writes an update: “{pizza}”.',
      guess: 'Nobody is in charge. Once a round, every node with the update sends it to one random peer.',
      second: [
        'Now two nodes send.',
        'In round 2, both send. The update is news to node 4, but node 1 already has it.',
      ],
      spread: ['Now three nodes send.', 'In round 3, node 4 tells node 2. All four agree: the cluster has converged.'],
      write: [
        'Lunch changes: node 3 writes “{sushi}”, which the simulator numbers as version 2.',
        'Node 3 wrote “{sushi}” and tells node 2. The higher version number wins.',
      ],
      end: [
        'Every node that has {sushi} passes it on.',
        'By chance, round {idle} reached no new node, so this took {again}. Three are enough in {three} of runs.',
      ],
    },
    question: 'How many rounds will it most likely take to reach all four?',
    options: {
      few: '1 to 3',
      some: '4 to 9',
      many: '10 or more',
    },
    result: '{rounds}',
    so: 'Three are enough in {three} of runs.',
    why:
      'Any node can write, and every node that has the update helps spread it. Peers are random, so the time ' +
      'varies: three rounds were enough in {three} of {runs} runs.',
    takeaway: 'Random messages reach every node without a coordinator.',
    teacher:
      'No node tracks which peers have the update. Ask how node 1 learns that the cluster has converged: it ' +
      'never does. Right-click a node to inspect its state. Have a student play a node, using only that ' +
      'node’s state. Versions come from one counter in the simulator, as if a single client numbered its writes; ' +
      'a paused node’s write gets its number on resuming. Nodes share no such counter, so independent writers ' +
      'need a merge rule.',
    next: 'Inject updates until one reaches all four nodes in the fewest rounds possible.',
    nextAnswer:
      'Two rounds, in about one try in five. The count can at most double in a round, so both messages of round 2 ' +
      'must reach new nodes.',
  },
  scenario: 'gossip 8; protocol rumor; nodes 4; seed 42810; set mode push; set clock rounds',
  steps: [
    { name: 'talk', does: ['inject 1 {pizza}'] },
    { name: 'guess', ...ROUND, asks: ['few', 'some', 'many'] },
    { name: 'second', ...ROUND },
    { name: 'spread', ...ROUND, until: 'all know', reveals: true },
    {
      name: 'write',
      does: ['inject 3 {sushi}'],
      until: '1 round',
      duration: 3,
      view: { traffic: { senders: [3] }, trail: true, cards: [2, 3].map((node) => ({ node, versions: true })) },
    },
    { name: 'end', until: 'all know', view: { paths: true, counts: false, traffic: { kinds: [] } } },
  ],
  facts: ({ main }) => ({
    rounds: words.rounds(roundsToConverge(main)),
    again: words.rounds(roundsOf(main.write) + roundsOf(main.end)),
    idle: count(informedByRound(main.end).findIndex((informed, round, all) => informed === all[round - 1])),
    runs: count(2000),
  }),
  answer: ({ main }) => {
    const rounds = roundsToConverge(main);
    return rounds <= 3 ? 'few' : rounds <= 9 ? 'some' : 'many';
  },
  holds: ({ main }) =>
    main.guess.frame.knows === 2 && allLivingKnow(main.spread) && allSay(main.spread, words.values.pizza) &&
    allLivingKnow(main.end) && allSay(main.end, words.values.sushi),
  picked: ({ main }) =>
    sentIn(main.guess) === '1>3' && sentIn(main.second) === '1>4 3>1' && roundsToConverge(main) === 3 &&
    sentIn(main.spread) === '1>3 3>4 4>2' && main.write.deliveries.findLast(({ to }) => to === 2)?.from === 3 &&
    informedByRound(main.end).join() === '1,2,3,3,4',
  odds: {
    three: { share: 0.7115, runs: 2000, happens: ({ main }) => roundsToConverge(main) <= 3 },
  },
};
