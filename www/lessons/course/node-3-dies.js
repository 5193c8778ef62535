import { words } from '../../words/words.js';
import { allLivingKnow, allSay, knows, parentOf, pathTo, says } from '../reading.js';

/** The new route, beside the message that was lost on the old one. */
const BOTH_ROUTES = { paths: true, traffic: { senders: [1], nodes: [3] }, trail: true, since: 'miss' };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'kill-node-3',
  minutes: 3,
  nextControls: { actions: ['inject'] },
  // `total` counts live nodes. Node 3 is already down, so a single further crash leaves two.
  nextGoal: (outcomes) =>
    outcomes.some(({ ending, yes, total }) => ending === 'stuck' && yes === 0 && total >= 2),
  terms: ['redundancy'],
  words: {
    name: 'Fault tolerance',
    goal: 'Predict what a crashed node does to the spread of an update.',
    setup:
      'Once per round, each of four nodes sends its value to a random peer. Node 3 crashes, and the others are not ' +
      'told. Node 1 then writes “{sushi}”.',
    steps: {
      meet: [
        'Node 1 writes “{pizza}” and passes it on. These nodes never stop.',
        'Node 1 wrote “{pizza}”, and it reached node 4 through node 3.',
      ],
      guess: 'Node 3 crashes. Next, node 1 will change lunch to {sushi}.',
      miss: [
        'Node 1 writes “{sushi}” and picks a peer at random.',
        'In round 1, node 1 picks node 3, unaware of the crash. The message is lost.',
      ],
      write: [
        'Every round brings a new random choice.',
        'Each round brings a new random choice, so node 4 gets the update through node {teller} instead.',
      ],
      end: 'Despite the crash, all three running nodes have {sushi}.',
    },
    question: 'Will {sushi} reach node 4?',
    options: {
      yes: 'Yes',
      no: 'No',
      later: 'Only after node 3 restarts',
    },
    why:
      'An update has no fixed route, so no relay can block it. A message to a crashed node is wasted, but its sender ' +
      'picks again in the next round.',
    takeaway: 'Gossip routes around a crash without having to detect it.',
    teacher:
      'Messages that end at a bar were sent to the crashed node. The other nodes do not know that it is ' +
      'down and keep gossiping. Ask what would happen if every update had to pass through node 3.',
    next: 'Inject an update, then stop its spread with one crash. {click} a node to kill it.',
    nextAnswer:
      'Pause, inject, and kill node 1 before it tells anyone. Once two nodes have the update, no single crash stops ' +
      'it.',
  },
  scenario: 'gossip 8; protocol rumor; nodes 4; seed 590; set mode push; set clock rounds',
  view: { counts: false, traffic: { kinds: [] } },
  steps: [
    { name: 'meet', does: ['inject 1 {pizza}'], until: 'all know', duration: 4, view: { paths: true, traffic: null } },
    { name: 'guess', does: ['kill 3'], asks: ['yes', 'no', 'later'], until: '1 round', duration: 0.5, view: { paths: true } },
    {
      name: 'miss',
      does: ['inject 1 {sushi}'],
      until: '1 round',
      duration: 1.5,
      view: { traffic: { senders: [1] }, trail: true },
    },
    { name: 'write', until: 'all know', duration: 4, reveals: true, view: BOTH_ROUTES },
    { name: 'end', view: BOTH_ROUTES },
  ],
  facts: ({ main }) => ({ teller: String(parentOf(main.write, 4)) }),
  answer: ({ main }) => (knows(main.write, 4) ? 'yes' : 'no'),
  holds: ({ main }) =>
    allLivingKnow(main.meet) && allLivingKnow(main.write) && main.write.frame.up === 3 && !knows(main.write, 3) &&
    allSay(main.write, words.values.sushi) && says(main.write, 3) === words.values.pizza,
  picked: ({ main }) =>
    pathTo(main.meet, 4).join() === '1,3,4' && main.miss.frame.knows === 1 && parentOf(main.write, 4) === 2,
};
