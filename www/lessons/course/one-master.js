import { count, decimal } from '../../words/words.js';
import { allLivingKnow, most, roundsOf } from '../reading.js';

/** Nobody in 14 s of gossip among 10,000 gets more: so many contacts at one node in a round have a chance below 10^-12. */
const FEW = 20;

const SERVER = /** @type {const} */ ({ figure: 'load', cast: 'main', hub: 1, step: 'poll' });
const POLLING = { kind: 'code', node: 1, blocks: ['every ', 'on poll'], values: false };
const DELIVERY = /** @type {const} */ ({ figure: 'reach', cast: 'main', hub: 1, step: 'write', title: 'mainTime' });
/** @type {import('../types.js').FigureSpec[]} */
const AFTER_CRASH = [
  { figure: 'reach', cast: 'main', step: 'dead', title: 'main', hub: 1 },
  { figure: 'reach', cast: 'gossip', step: 'kill', title: 'peers' },
];

/** @param {import('../types.js').Moment} poll */
const serverLoad = (poll) => Number(most(poll, 'busiest').toPrecision(2));

/**
 * Returns the messages per node in a step's last round.
 * @param {import('../types.js').Moment} moment
 */
function averageLoad({ series: { at, sent }, frame }) {
  const last = at.length - 1;
  const before = at.findLastIndex((time) => time <= at[last] - frame.interval / 1e6);
  return (sent[last] - sent[before]) / (at[last] - at[before]) / frame.up;
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'one-master',
  minutes: 4,
  terms: ['singlePointOfFailure'],
  words: {
    name: 'Central server vs. gossip',
    goal: 'Compare gossip with a central server in speed, load and fault tolerance.',
    setup:
      'A cluster of 10,000 nodes has no central server. Once per second, each node swaps updates with one random ' +
      'peer, in both directions (push-pull). One node writes an update.',
    steps: {
      poll: [
        'Each of 10,000 nodes polls the same server once per second.',
        'Node 1 is the server. Every round (1 s), all other nodes poll it (gray lines).',
      ],
      write: [
        'Node 2 sends an update to the server.',
        'Node 2 writes to the server, whose replies (blue lines) reach every node in {fast} s.',
      ],
      dead: [
        'The server crashes, and node 3 has a new update.',
        'The server is down. Node 3 writes a new update, but no other node gets it.',
      ],
      guess: 'Push-pull gossip: every round (1 s), each node starts one swap with a random peer.',
      all: [
        'Now all 10,000 nodes gossip.',
        'With gossip, the busiest of 10,000 nodes got only {busiest} messages in a second.',
      ],
      speed: 'Gossip is slower: it takes {all} s to inform every node. The server takes {fast} s.',
      kill: [
        'Node 1 crashes here too, and node 3 has a new update.',
        'Node 1 crashes in both designs. With gossip, the others still tell each other (blue lines).',
      ],
      end: 'One crash stops the central design, but not gossip.',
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
      'With a server, every node depends on the same peer. With gossip, each picks a new peer at random every ' +
      'second, so the load is spread out and no node is essential.',
    takeaway: 'Gossip is slower, but has no bottleneck and no single point of failure.',
    labels: {
      main: 'Central server',
      peers: 'Gossip',
      mainTime: 'Central server: {fast} s',
      peersTime: 'Gossip: {all} s',
      received: 'Messages received in one second',
      average: 'Gossip, average node once all have the update: one request, and one reply to its own request',
      peak: 'Gossip, highest at any node: by chance, many peers picked it in the same second',
    },
    teacher:
      'The busiest node sets the limit. A central server can be scaled up, replicated, or polled less often, ' +
      'and many systems do this successfully. Its load still grows in proportion to the cluster. With gossip, ' +
      'the load per node stays nearly constant. The figure draws a sample of the nodes and at most 150 ' +
      'messages.',
    next: 'Kill a tenth of the nodes, then inject an update.',
  },
  scenario: 'gossip 1; protocol central; nodes 10000; seed 1',
  steps: [
    { name: 'poll', on: 'main', until: '3 rounds', during: [SERVER], show: [SERVER, POLLING] },
    { name: 'write', on: 'main', does: ['inject 2'], until: 'all know', show: [DELIVERY] },
    { name: 'dead', on: 'main', does: ['kill 1', 'inject 3'], until: '5 rounds', show: [AFTER_CRASH[0]] },
    {
      name: 'guess',
      on: 'small',
      does: ['inject 1 {pizza}'],
      until: '4 rounds',
      duration: 1,
      asks: ['one', 'tens', 'hundreds', 'thousands'],
      show: [
        { figure: 'rounds', step: 'guess', last: 1, load: true, result: false, title: 'received' },
        { kind: 'code', node: 6 },
      ],
    },
    {
      name: 'all',
      on: 'gossip',
      does: ['inject 2'],
      until: 'all know',
      duration: 2,
      reveals: true,
      show: [{ figure: 'bars', of: 'received' }],
    },
    { name: 'speed', on: 'gossip', show: [DELIVERY, { figure: 'reach', cast: 'gossip', step: 'all', title: 'peersTime' }] },
    { name: 'kill', on: 'gossip', does: ['kill 1', 'inject 3'], until: 'all know', show: AFTER_CRASH },
    { name: 'end', on: 'gossip', show: AFTER_CRASH },
  ],
  casts: {
    gossip: { protocol: 'rumor', knobs: { mode: 'push-pull', clock: 'rounds' } },
    small: { protocol: 'rumor', nodes: 6, dice: 12, knobs: { mode: 'push-pull', clock: 'rounds' } },
  },
  bars: {
    received: ({ main, gossip }) =>
      Object.entries({
        main: serverLoad(main.poll),
        average: Math.round(averageLoad(gossip.all)),
        peak: most(gossip.all, 'busiest'),
      }).map(([label, value]) => ({ label, value, text: `${label === 'main' ? '≈ ' : ''}${count(value)}` })),
  },
  facts: ({ main, gossip }) => ({
    fast: decimal((main.write.frame.heard_at.reduce((a, b) => Math.max(a, b)) - main.write.from) / 1e6, 1),
    busiest: count(most(gossip.all, 'busiest')),
    all: count(roundsOf(gossip.all)),
  }),
  answer: ({ gossip: { all } }) => {
    const busiest = most(all, 'busiest');
    return busiest < 3 ? 'one' : busiest < 32 ? 'tens' : busiest < 1000 ? 'hundreds' : 'thousands';
  },
  holds: ({ main, gossip }) =>
    allLivingKnow(main.write) && main.dead.frame.knows === 1 &&
    Math.abs(most(main.poll, 'busiest') / main.poll.frame.nodes - 1) < 0.1 &&
    Math.round(averageLoad(gossip.all)) === 2 &&
    allLivingKnow(gossip.all) && allLivingKnow(gossip.kill) && gossip.kill.frame.up === gossip.kill.frame.nodes - 1 &&
    [gossip.all, gossip.kill].every((moment) => most(moment, 'busiest') <= FEW),
  picked: ({ small }) => small.guess.messages.slice(-12).every(({ carries }) => carries),
  expects: { on: 'gossip', share: 1, rounds: ({ gossip }) => roundsOf(gossip.all) },
  others: { nodes: 500 },
};
