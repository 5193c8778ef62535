import { isUp } from '../../../engine/frame.js';
import { count, seconds } from '../../../words.js';
import { lasted } from '../reading.js';

/** @import { Moment } from '../types.js' */

/** Node 1 begins as the master of the first shard and node 16 as its replica, and so on. */
const SHARDS = Array.from({ length: 15 }, (_, i) => [i + 1, i + 16]);

/** Shards whose nodes are both dead. @param {Moment} moment */
const wiped = ({ frame }) => SHARDS.filter((nodes) => nodes.every((node) => !isUp(frame, node - 1))).length;
/** Shards for which nobody answers. @param {Moment} moment */
const down = ({ frame }) => SHARDS.length - frame.range_node.filter((node, k) => frame.range_answers[k] && isUp(frame, node - 1)).length;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'a-third-dies',
  minutes: 4,
  words: {
    name: 'A third dies at once',
    steps: {
      calm: 'The keys are split into 15 shards. Each has a master and a replica.',
      guess: 'Ten of the 30 nodes are about to die, picked at random.',
      kill: ['Ten nodes are dead. Where a master is missing, its replica asks for votes.', '{down} shards stay down: master and replica both died.'],
      apart: 'Once more, with the nodes in three buildings, and no replica in the same one as its master.',
      power: ['One building loses power: ten nodes again.', 'Every shard is back after {outage}.'],
    },
    question: 'How many of the 15 shards stay down?',
    options: { none: 'None: there are replicas', few: '1 to 3', many: '4 or more' },
    result: '{down} of 15',
    why: 'A third of the masters die, and about a third of those lose their replica, too. No election brings such a shard back. At least one is lost in {loses} of {runs} such crashes.',
    teacher: 'Twelve real clusters of 30 that lost ten such nodes were whole again after 3.6 to 5.5 seconds. Valkey aims at 2,000 nodes and a timeout of 15 seconds. ' +
      'Simulated at that size, a random third takes about one shard in nine with it. After the loss of a building all come back, but 333 replicas ask for votes at once, ' +
      'and each loser waits a minute: two and a half minutes in all.',
    next: 'Make it 45 nodes, with two replicas for each master. How many shards does a third take now?',
  },
  scenario: 'gossip 2; protocol redis; nodes 30; seed 5; set node-timeout 2s',
  steps: [
    { name: 'calm', on: 'main', until: '2 rounds' },
    { name: 'guess', on: 'main', asks: ['none', 'few', 'many'] },
    { name: 'kill', on: 'main', does: ['kill 34%'], until: '15 rounds', reveals: true },
    { name: 'apart', on: 'apart', until: '2 rounds' },
    { name: 'power', on: 'apart', does: ['kill 1,4,7,10,13,17,20,23,26,29'], until: 'all keys are served' },
  ],
  casts: { apart: {} },
  facts: ({ main, apart }) => ({ down: count(down(main.kill)), outage: seconds(lasted(apart.power)), runs: count(1000) }),
  answer: ({ main }) => (down(main.kill) === 0 ? 'none' : down(main.kill) <= 3 ? 'few' : 'many'),
  /** All come back that have a node left, unless most masters are among the dead. */
  holds({ main, apart }) {
    const dead = SHARDS.filter(([master]) => !isUp(main.kill.frame, master - 1)).length;
    return main.kill.frame.up === 20 && down(main.kill) === (2 * dead > SHARDS.length ? dead : wiped(main.kill)) && apart.power.came && down(apart.power) === 0;
  },
  picked: ({ main }) => down(main.kill) === 2 && wiped(main.kill) === 2,
  odds: {
    loses: { share: 0.895, runs: 1000, happens: ({ main }) => wiped(main.kill) > 0 },
  },
};
