import { count, seconds, words } from '../../words/words.js';
import { allLivingKnow, parentOf, unaware } from '../reading.js';

/** The last node to be repaired with this seed, and the peer that repairs it. */
const [LAST, PEER] = [47, 38];
const EXCHANGE = { kind: 'state', sections: ['data'], since: 'repair' };
/** @type {import('../types.js').Shown[]} */
const LAST_REPAIR = [
  { ...EXCHANGE, title: 'before', nodes: [LAST], earlier: true, neutral: true },
  { ...EXCHANGE, title: 'after', nodes: [LAST, PEER], messages: 2, weight: 2.2 },
];

/** @param {import('../types.js').Moment} moment */
const lastHeard = ({ frame }) => Math.max(...frame.heard_at.filter((at) => at >= 0));

/**
 * Plots the informed nodes over time: first by gossip alone, then with anti-entropy.
 * @param {import('../types.js').Takes} takes
 * @param {(name: string) => string} label
 * @returns {import('../../views/types.js').Plot}
 */
function coveragePlot({ main: { spread, repair } }, label) {
  const heard = [...repair.frame.heard_at].filter((at) => at >= 0).sort((a, b) => a - b);
  const line = (/** @type {number} */ from, /** @type {number} */ to) => {
    const times = [from, ...heard.filter((at) => from < at && at <= to), to];
    return { x: times.map((at) => at / 1e6), y: times.map((now) => heard.filter((at) => at <= now).length), stepped: true };
  };
  return {
    title: label('informed'),
    x: { label: label('seconds') },
    y: { label: '', max: 1.1 * spread.frame.nodes },
    lines: [
      { ...line(0, spread.at), label: label('gossip'), area: true },
      { ...line(spread.at, repair.at), label: label('antiEntropy') },
    ],
    marks: [{ x: lastHeard(spread) / 1e6, y: spread.frame.knows, label: label('stopped'), shape: 'ring' }],
  };
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'lost',
  minutes: 4,
  terms: ['antiEntropy'],
  words: {
    name: 'Loss and anti-entropy',
    goal: 'Predict what message loss does to an update that nodes forward only a few times.',
    setup:
      'A network of 50 nodes loses half of all messages. A node that gets an update pushes it to four random peers, ' +
      'one per round, and then stops. Node 1 writes an update.',
    steps: {
      meet: 'An update, “{pizza}”, starts to spread among 50 nodes, but half of all messages are lost.',
      guess: 'Each node forwards an update four times, then stops.',
      spread: [
        'The update spreads, although half of the messages are lost.',
        'The gossip has stopped, and {left} of {nodes} nodes missed the update.',
      ],
      seeds: 'All 200 runs miss some nodes. In a few, the update dies out early.',
      repair: [
        'Anti-entropy: random pairs of nodes compare all their data.',
        'In anti-entropy, random pairs compare their data. Here it repairs node 47, the last one.',
      ],
      end: 'Message loss leaves gaps, and anti-entropy fills them.',
    },
    question: 'How many nodes will probably miss the update?',
    options: {
      none: 'None',
      some: 'Some, but fewer than half',
      most: 'Most of them',
    },
    result: 'Some: {left} in this run',
    why:
      'At 50% loss, about two of each node’s four messages arrive. The update spreads but misses some nodes. ' +
      'Anti-entropy never stops, so loss only delays it.',
    takeaway: 'Use rumors for speed and anti-entropy for completeness.',
    axis: 'Nodes that miss the update',
    labels: {
      informed: 'Nodes that have the update',
      seconds: 'Seconds',
      gossip: 'gossip',
      antiEntropy: 'anti-entropy',
      before: 'Before',
      after: 'After one exchange',
      stopped: '{left} missed',
    },
    teacher:
      'The share of nodes left out is called the residue (Demers et al. 1987, section 1.4). Without loss, ' +
      'this seed misses {calm}. Forwarding more often shrinks the residue but never guarantees zero. ' +
      'Anti-entropy converges on any network that delivers some messages.',
    slider: {
      label: 'Message loss',
      result: 'At {value} loss, gossip misses {left} of {nodes} nodes. With anti-entropy, all have it after {total}.',
    },
    next: 'Turn off anti-entropy and inject another update.',
  },
  scenario: 'gossip 1; protocol rumor; nodes 50; seed 11; set mode push; set stop sends; set k 4; set loss 50%; set repair-interval 2s',
  steps: [
    { name: 'meet', does: ['inject 1 {pizza}'], until: '1440 ms' },
    {
      name: 'guess',
      asks: ['none', 'some', 'most'],
      show: ['stage', { kind: 'code', node: 1, dimmed: false }],
      view: { traffic: { kinds: [] } },
    },
    { name: 'spread', until: 'quiet', reveals: true },
    { name: 'seeds', show: [{ figure: 'histogram' }] },
    { name: 'repair', does: ['anti-entropy on'], until: 'all know', duration: 8, during: ['stage'], show: LAST_REPAIR },
    { name: 'end', show: [{ kind: 'plot', plot: 'coverage' }] },
  ],
  casts: { calm: { knobs: { loss: '0%' } } },
  plots: { coverage: coveragePlot },
  slider: { setting: 'loss', values: ['0%', '10%', '20%', '30%', '40%', '50%', '60%', '70%'], initial: '50%' },
  facts: ({ main: { spread, repair }, calm }) => ({
    total: seconds(lastHeard(repair)),
    calm: count(unaware(calm.spread)),
    left: count(unaware(spread)),
    nodes: count(spread.frame.nodes),
  }),
  answer: ({ main: { spread } }) => {
    const left = unaware(spread);
    return left === 0 ? 'none' : 2 * left < spread.frame.nodes ? 'some' : 'most';
  },
  holds: ({ main }) => main.spread.came && main.spread.frame.spreading === 0 && allLivingKnow(main.repair),
  picked: ({ main, calm }) =>
    main.meet.frame.lost > 0 &&
    main.repair.frame.heard_at[LAST - 1] === lastHeard(main.repair) && parentOf(main.repair, LAST) === PEER &&
    unaware(calm.spread) <= 1 && unaware(main.spread) >= 9 && unaware(main.spread) <= 12,
  spread: { runs: 200, measure: ({ spread }) => unaware(spread) },
};
