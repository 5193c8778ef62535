import { count, decimal } from '../../words/words.js';
import { COLORS } from '../growth.js';
import { onRing } from '../places.js';
import { allLivingKnow, lasted, most } from '../reading.js';

/** @import { Cast, Take } from '../types.js' */

/** So many messages at one node in a round of gossip have a chance below 10^-12. */
const FEW = 20;
const NODES = 11;
const SIZES = [10, 100, 1000, 10000];
/** @type {Cast} */
const GOSSIP = { protocol: 'rumor', knobs: { mode: 'push-pull', clock: 'rounds' } };
/** Both designs at each size, the largest gossip cluster first. */
const SIZED = Object.fromEntries(
  SIZES.toReversed().flatMap((nodes) => [
    [`gossip${nodes}`, { ...GOSSIP, nodes }],
    [`central${nodes}`, { nodes }],
  ]),
);
const CRASH = ['kill 1', 'inject 3 {sushi}'];
const LOAD = { kind: 'plot', plot: 'load' };
const TIME = { kind: 'plot', plot: 'time' };

const CLIENTS = onRing({ center: [50, 50], radii: [38, 42] }, Array.from({ length: NODES - 1 }, (_, i) => [i + 2, (i + 0.5) / (NODES - 1)]));
const HUB = { places: { ...CLIENTS, 1: [50, 50] }, counts: false };
const SERVER = { ...HUB, tags: { 1: 'master' }, trail: true };

/** @param {Take} take */
const busiest = ({ all, end }) => Math.round(Math.max(most(all, 'busiest'), most(end, 'busiest')));
/** @param {Take} take */
const secondsToAll = ({ all }) => all.frame.heard_at.reduce((a, b) => Math.max(a, b)) / 1e6;

/**
 * Returns a plot of both designs against the cluster's size.
 * @param {(take: Take) => number} measure
 * @param {import('../../views/types.js').Plot['y'] & { label: string }} axis
 * @returns {NonNullable<import('../types.js').Lesson['plots']>[string]}
 */
const plotOf = (measure, axis) => (takes, label) => {
  const lines = Object.entries({ central: COLORS.other, gossip: COLORS.informed }).map(([design, color]) => {
    const y = SIZES.map((nodes) => measure(takes[design + nodes]));
    return { label: label(design), x: SIZES, y, color, dots: true };
  });
  return {
    title: '',
    x: { label: label('nodes'), log: true, min: 10, max: 15_000 },
    y: { ...axis, label: label(axis.label) },
    lines,
    marks: lines.map(({ y }) => ({ x: SIZES[3], y: y[3], label: decimal(y[3], 1, 0), shape: 'ring' })),
  };
};

/** @type {import('../types.js').Lesson} */
export default {
  id: 'one-master',
  minutes: 4,
  nextControls: { actions: ['restart'] },
  nextActions: ['restart 1'],
  terms: ['singlePointOfFailure'],
  nextFrom: 'dead',
  words: {
    name: 'Central server vs. gossip',
    goal: 'Compare gossip with a central server in speed, load and fault tolerance.',
    setup:
      'A cluster of 10,000 nodes has no central server. Once per second, each node swaps updates with one random ' +
      'peer, in both directions (push-pull). One node writes an update.',
    steps: {
      poll: 'Why not use a central server? Here every node polls node 1, the master, once per second.',
      write: [
        'Node 2 sends an update to the master.',
        'Node 2 writes to the master, and each node gets the update with its next poll.',
      ],
      dead: [
        'The master crashes, and node 3 has a new update.',
        'The master is down. Node 3 writes a new update, but no other node gets it.',
      ],
      kill: [
        'The same crash with gossip: each node swaps updates with one random peer per second.',
        'With gossip, nodes swap updates with random peers, so the same crash stops nothing.',
      ],
      guess: 'Each node starts one swap per second, with a random peer. Now imagine 10,000 nodes.',
      all: [
        'Now 10,000 nodes gossip.',
        'A master’s load grows with the cluster. With gossip, even the busiest node has little to do.',
      ],
      end: 'Gossip takes {all} s to inform 10,000 nodes. The master takes {fast} s.',
    },
    question: 'How many messages/s does the busiest of 10,000 nodes get?',
    options: {
      one: '1',
      tens: 'about 10',
      hundreds: 'about 100',
      thousands: '10,000',
    },
    result: '{busiest}',
    why:
      'A master gets every request. With gossip, a node gets two messages a second on average. Peers are random, so ' +
      'the unluckiest node gets several times as many.',
    takeaway: 'Gossip is slower, but has no bottleneck and no single point of failure.',
    labels: {
      seconds: 'Seconds until all know',
      master: 'master',
      swap: 'swap',
      central: 'Central server',
      gossip: 'Gossip',
      nodes: 'Nodes',
      received: 'Messages/s at the busiest node',
    },
    teacher:
      'The busiest node sets the limit. A central server can be scaled up, replicated, or polled less often, ' +
      'and many systems do this successfully. Its load still grows in proportion to the cluster. With gossip, ' +
      'the load per node stays nearly constant. On average, a node gets one request per second, and one ' +
      'reply to its own.',
    next: 'The master is down. Press Restart: does node 3’s update get through now?',
    nextAnswer:
      'Yes, within about 2 s. Node 3 still has the update and hands it to the master, and the others get it with ' +
      'their next poll.',
  },
  scenario: `gossip 8; protocol central; nodes ${NODES}; seed 1; set latency 100ms..200ms`,
  steps: [
    {
      name: 'poll',
      on: 'main',
      until: '1200 ms',
      duration: 4,
      // One node's second poll is still under way.
      view: { ...SERVER, traffic: { kinds: ['poll'] }, inFlight: true },
    },
    {
      name: 'write',
      on: 'main',
      does: ['inject 2 {pizza}'],
      until: 'all know',
      duration: 5,
      view: { ...SERVER, traffic: { kinds: [] } },
    },
    {
      name: 'dead',
      on: 'main',
      does: CRASH,
      until: '2 rounds',
      duration: 3,
      view: { ...SERVER, traffic: { kinds: ['write'] } },
    },
    {
      name: 'kill',
      on: 'gossip',
      does: CRASH,
      until: 'all know',
      duration: 5,
      view: { ...HUB, traffic: { kinds: [] }, messages: { exchange: { label: 'swap' } } },
    },
    {
      name: 'guess',
      on: 'gossip',
      until: '1 round',
      duration: 1,
      asks: ['one', 'tens', 'hundreds', 'thousands'],
      view: { ...HUB, trail: true, traffic: { kinds: ['exchange'] } },
    },
    {
      name: 'all',
      on: Object.keys(SIZED),
      does: ['inject 2'],
      until: 'all know',
      duration: 4,
      reveals: true,
      show: ['stage', LOAD],
    },
    // The master's first second is not yet a full one.
    { name: 'end', on: Object.keys(SIZED), until: '1 round', duration: 0.1, show: [TIME, LOAD] },
  ],
  casts: { gossip: GOSSIP, ...SIZED },
  plots: {
    load: plotOf(busiest, { label: 'received', log: true, min: 1, max: 30_000, ticks: [1, 100, 10_000] }),
    time: plotOf(secondsToAll, { label: 'seconds', max: 15 }),
  },
  facts: ({ central10000: central, gossip10000: gossip }) => ({
    fast: decimal(secondsToAll(central), 1),
    busiest: count(busiest(gossip)),
    all: decimal(secondsToAll(gossip), 1, 0),
  }),
  answer({ gossip10000 }) {
    const messages = busiest(gossip10000);
    return messages < 3 ? 'one' : messages < 32 ? 'tens' : messages < 1000 ? 'hundreds' : 'thousands';
  },
  holds: (takes) =>
    allLivingKnow(takes.main.write) && takes.main.dead.frame.knows === 1 && allLivingKnow(takes.gossip.kill) &&
    SIZES.every((nodes) => busiest(takes[`central${nodes}`]) > nodes / 2 && busiest(takes[`gossip${nodes}`]) <= FEW) &&
    lasted(takes.central10000.all) < lasted(takes.gossip10000.all),
};
