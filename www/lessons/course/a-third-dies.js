import { isUp } from '../../engine/frame.js';
import { count } from '../../words/words.js';
import { shardsOf } from '../reading.js';
import { shardsView } from './a-third-dies/shards.js';

/** @import { Moment } from '../types.js' */

/** Node 1 begins as the master of the first shard and node 16 as its replica, and so on. */
const SHARDS = Array.from({ length: 15 }, (_, i) => [i + 1, i + 16]);

/** Shards whose nodes are both dead. @param {Moment} moment */
const wiped = ({ frame }) => SHARDS.filter((nodes) => nodes.every((node) => !isUp(frame, node - 1))).length;
/** Shards for which nobody answers. @param {Moment} moment */
const down = ({ frame }) => SHARDS.length - frame.range_node.filter((node, k) => frame.range_answers[k] && isUp(frame, node - 1)).length;

/**
 * The nodes in each of three zones, which the masters take in turn.
 * @param {number} offset How many zones after its master's a replica is.
 */
const zonesWith = (offset) =>
  [0, 1, 2].map((zone) => SHARDS.flatMap((nodes, i) => nodes.filter((_, copy) => (i + offset * copy) % 3 === zone)));
const [TOGETHER, APART] = [zonesWith(0), zonesWith(2)];
/** @type {import('../types.js').ViewSpec} */
const PICTURE = { kind: 'shards', data: ({ main }) => shardsOf(main.guess) };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'a-third-dies',
  minutes: 4,
  nextControls: { actions: ['restart'] },
  nextActions: ['restart'],
  terms: ['failureDomain'],
  nextShow: [{ ...PICTURE, zones: APART }],
  words: {
    name: 'Redis: failure domains',
    goal: 'Compare independent and correlated failures, and decide where replicas should run.',
    setup:
      'A Redis cluster splits its keys into 15 shards, each stored on a master and one replica. A shard recovers ' +
      'if either node survives. Ten of the 30 nodes, chosen at random, crash at once.',
    steps: {
      guess: 'Redis splits its keys into 15 shards, each on a master and a replica. Are two copies enough?',
      kill: [
        'Where a master has crashed, its replica starts a failover.',
        'Replicas replace crashed masters, but {down} shards lost both copies and stay down.',
      ],
      coverage: 'By default, any lost shard makes every node reject requests, shown in gray.',
      together: 'Start over in three zones, such as data centers. Master and replica share a zone.',
      power: ['Zone 1 loses power.', 'Zone 1 loses power. Ten nodes crash again, but now {together} shards lose both copies.'],
      apart: 'Start over, with each replica in a different zone than its master.',
      end: ['Zone 1 loses power again.', 'Zone 1 loses power again, but every shard has a copy elsewhere.'],
    },
    question: 'If 10 random nodes crash, how many shards likely stay down?',
    options: {
      none: 'None',
      few: '1 to 3',
      many: '4 or more',
    },
    result: 'Usually 1 to 3; {down} in this run',
    why:
      'A zone outage now hits at most one copy of a shard, and leaves a majority of masters to vote. Ten random ' +
      'crashes lost a shard in {loses} of {runs} runs.',
    takeaway: 'Put a master and its replica in different failure domains.',
    teacher:
      'The setting that stops all shards is cluster-require-full-coverage. ' +
      'A third of the masters crash, and about a third of those also lose their replica. Zones do not help ' +
      'against independent crashes; more replicas do. Twelve real 30-node clusters that lost ten nodes but no ' +
      'whole shard recovered in 3.6 to 5.5 seconds. Valkey targets 2,000 nodes with a 15-second timeout. ' +
      'Simulated at that size, a zone outage takes two and a half minutes to repair: 333 replicas request ' +
      'votes at once, and each loser waits a minute.',
    next: 'Press Restart to give zone 1 power again. Which role do its former masters get?',
    nextAnswer:
      'They become replicas. Their own replicas have taken over their slots with higher epochs, and Redis does not ' +
      'hand a role back.',
  },
  scenario: 'gossip 8; protocol redis; nodes 30; seed 5; set node-timeout 2s',
  views: { shards: shardsView },
  show: [PICTURE],
  steps: [
    { name: 'guess', until: '2 rounds', duration: 0.2, asks: ['none', 'few', 'many'] },
    { name: 'kill', on: 'main', does: ['kill 34%'], until: '15 rounds', duration: 8, reveals: true },
    { name: 'coverage', on: 'main', show: [{ ...PICTURE, outage: true }] },
    { name: 'together', on: 'together', show: [{ ...PICTURE, zones: TOGETHER }] },
    {
      name: 'power',
      on: 'together',
      does: [`kill ${TOGETHER[0].join()}`],
      until: '5 rounds',
      duration: 2,
      show: [{ ...PICTURE, zones: TOGETHER }],
    },
    { name: 'apart', on: 'apart', show: [{ ...PICTURE, zones: APART }] },
    {
      name: 'end',
      on: 'apart',
      does: [`kill ${APART[0].join()}`],
      until: 'all keys are served',
      duration: 4,
      show: [{ ...PICTURE, zones: APART }],
    },
  ],
  casts: { together: {}, apart: {} },
  facts: ({ main, together }) => ({ down: count(down(main.kill)), together: count(down(together.power)), runs: count(1000) }),
  answer: ({ main }) => (down(main.kill) === 0 ? 'none' : down(main.kill) <= 3 ? 'few' : 'many'),
  /** All come back that have a node left, unless most masters are among the dead. */
  holds({ main, together, apart }) {
    const dead = SHARDS.filter(([master]) => !isUp(main.kill.frame, master - 1)).length;
    return main.kill.frame.up === 20 && down(main.kill) === (2 * dead > SHARDS.length ? dead : wiped(main.kill)) && down(together.power) === 5 && apart.end.came && down(apart.end) === 0;
  },
  picked: ({ main }) => down(main.kill) === 2 && wiped(main.kill) === 2 && main.kill.frame.refusing === 20,
  odds: {
    loses: { share: 0.895, runs: 1000, happens: ({ main }) => wiped(main.kill) > 0 },
  },
};
