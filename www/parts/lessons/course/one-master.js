import { bytes, count, decimal } from '../../../words.js';
import { allLivingKnow, most, informedByRound, roundsOf } from '../reading.js';

/** Nobody in 14 s of gossip among 10,000 gets more: so many contacts at one node in a round have a chance below 10^-12. */
const FEW = 20;

/** @param {import('../types.js').Moment} moment  Messages that a node receives in a second. */
const mean = ({ frame: { delivered, nodes, now } }) => (delivered * 1_000_000) / (nodes * now);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'one-master',
  minutes: 4,
  words: {
    name: 'Without a master',
    steps: {
      poll: ['10,000 nodes. Once a second, each asks node 1 whether there is news.', 'Node 1 gets {polls} questions a second, and there was no news at all.'],
      write: ['Node 2 tells node 1 something new.', 'Everybody asked, so everybody knows.'],
      dead: ['Node 1 crashes, and node 3 has news.', 'All still ask. Nobody answers, and nobody learns.'],
      guess: 'Now without a master: once a second, each node compares notes with a random other.',
      all: ['One node has news. Then two, then four …', 'All 10,000 know, and no node was ever swamped.'],
      kill: ['Node 1 crashes here, too, and node 3 has news.', 'All living nodes know. Nothing depends on node 1.'],
    },
    question: 'How many seconds until all 10,000 know?',
    options: { tens: 'about 10', hundreds: 'about 100', thousands: 'about 1,000', never: 'Never all' },
    result: '{all} s',
    so: 'Half knew after {half} s.',
    why: 'There are no more messages than with a master. They are only spread evenly.',
    table: [
      ['A second', 'master', 'gossip'],
      ['messages to the busiest node', '{polls}', '{busiest}'],
      ['messages to a node, on average', '{mean}', '{gossipMean}'],
      ['most bytes into one node', '{writeIn}', '{gossipIn}'],
      ['most bytes out of one node', '{writeOut}', '{gossipOut}'],
    ],
    teacher: 'What counts is the load of the busiest node. A master can be made larger, or three, or be asked less often: many systems do that, and do well. ' +
      'But its load grows with the number of nodes. With gossip no node’s load grows; only the time does, a little.',
    next: 'Kill a tenth of the nodes, and tell one something new.',
  },
  scenario: 'gossip 1; protocol central; nodes 10000; seed 1',
  steps: [
    { name: 'poll', on: 'main', until: '3 rounds' },
    { name: 'write', on: 'main', does: ['inject 2'], until: 'all know' },
    { name: 'dead', on: 'main', does: ['kill 1', 'inject 3'], until: '5 rounds' },
    { name: 'guess', on: 'gossip', does: ['inject 2'], asks: ['tens', 'hundreds', 'thousands', 'never'] },
    { name: 'all', on: 'gossip', until: 'all know', reveals: true, show: [{ figure: 'columns', step: 'all', casts: ['gossip'] }] },
    { name: 'kill', on: 'gossip', does: ['kill 1', 'inject 3'], until: 'all know' },
  ],
  casts: { gossip: { protocol: 'rumor', knobs: { mode: 'push-pull', clock: 'rounds' } } },
  facts: ({ main, gossip }) => ({
    polls: count(Number(most(main.poll, 'busiest').toPrecision(2))),
    writeIn: bytes(Math.max(most(main.write, 'bytes_in_max'), most(main.poll, 'bytes_in_max'))),
    writeOut: bytes(Math.max(most(main.write, 'bytes_out_max'), most(main.poll, 'bytes_out_max'))),
    mean: decimal(mean(main.write), 1),
    gossipMean: decimal(mean(gossip.all), 1),
    busiest: count(most(gossip.all, 'busiest')),
    gossipIn: bytes(most(gossip.all, 'bytes_in_max')),
    gossipOut: bytes(most(gossip.all, 'bytes_out_max')),
    half: count(informedByRound(gossip.all).findIndex((know) => 2 * know >= gossip.all.frame.up)),
    all: count(roundsOf(gossip.all)),
  }),
  answer: ({ gossip: { all } }) => (!all.came ? 'never' : roundsOf(all) < 32 ? 'tens' : roundsOf(all) < 320 ? 'hundreds' : 'thousands'),
  holds: ({ main, gossip }) =>
    allLivingKnow(main.write) && main.dead.frame.knows === 1 &&
    Math.abs(most(main.poll, 'busiest') / main.poll.frame.nodes - 1) < 0.1 &&
    allLivingKnow(gossip.all) && allLivingKnow(gossip.kill) && gossip.kill.frame.up === gossip.kill.frame.nodes - 1 &&
    [gossip.all, gossip.kill].every((moment) => most(moment, 'busiest') <= FEW),
  expects: { on: 'gossip', share: 1, rounds: ({ gossip }) => roundsOf(gossip.all) },
  others: { nodes: 500 },
};
