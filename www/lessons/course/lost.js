import { count, words } from '../../words/words.js';
import { COLORS } from '../growth.js';
import { allLivingKnow, knows, unaware } from '../reading.js';

const NODES = 16;
/** Long enough for the slider's highest loss. */
const AXIS_ROUNDS = 30;
/** @type {import('../types.js').Shown[]} */
const WITH_PLOT = ['stage', { kind: 'plot', plot: 'coverage' }];
const FIRST_SENDER = { traffic: { senders: [1] }, trail: true, since: 'meet' };
/** With this seed, the rumor misses node 12, which then loses a comparison before it is repaired. */
const ONE_GAP = { traffic: { nodes: [12] }, trail: true };

/** @param {import('../types.js').Take} take */
const roundsToAll = ({ repair: { frame } }) =>
  Math.ceil(Math.max(...frame.heard_at.filter((at) => at >= 0)) / frame.interval);

/**
 * Plots the informed nodes up to now: first by the rumor alone, then with anti-entropy.
 * @param {import('../types.js').Takes} takes
 * @param {(name: string) => string} label
 * @param {{ now: number }} shown
 * @returns {import('../../views/types.js').Plot}
 */
function coveragePlot({ main: { spread, repair } }, label, { now }) {
  const heard = [...repair.frame.heard_at].filter((at) => at >= 0).sort((a, b) => a - b);
  const { interval, knows } = spread.frame;
  const line = (/** @type {number} */ from, /** @type {number} */ to) => {
    const times = to > from ? [from, ...heard.filter((at) => from < at && at <= to), to] : [];
    const y = times.map((time) => heard.filter((at) => at <= time).length);
    return { x: times.map((at) => at / interval), y, stepped: true };
  };
  return {
    title: '',
    x: { label: label('rounds'), max: AXIS_ROUNDS },
    y: { label: label('informed'), max: NODES + 2, ticks: [0, NODES / 2, NODES] },
    lines: [
      { ...line(0, Math.min(now, spread.at)), label: label('rumor'), color: COLORS.informed },
      { ...line(spread.at, now), label: label('antiEntropy'), color: COLORS.repaired },
    ],
    marks: now < spread.at ? [] : [{ x: spread.at / interval, y: knows, label: label('stopped'), shape: 'ring' }],
  };
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'lost',
  minutes: 4,
  nextControls: { actions: ['inject', 'antiEntropy'] },
  nextGoal: (outcomes) =>
    outcomes.some((_, at) => outcomes.slice(at, at + 3).filter(({ yes }) => yes === NODES).length === 3),
  terms: ['antiEntropy'],
  challenge: 'anti-entropy',
  nextFrom: 'spread',
  words: {
    name: 'Loss and anti-entropy',
    goal: 'Predict what packet loss does to an update that nodes forward only a few times.',
    setup:
      'A network of 16 nodes loses half of all messages. A node that gets an update pushes it to four random peers, ' +
      'one per round, and then stops. Node 1 writes an update.',
    steps: {
      meet: 'Half of all messages get lost. Node 1 sends “{pizza}” once a round, and stops after four sends.',
      guess: [
        'To save traffic, each node sends an update four times, then stops.',
        'Each node sends an update four times, then stops. Node 1 has stopped, despite two losses.',
      ],
      spread: [
        'The update spreads as a rumor, until every informed node has stopped.',
        'Every informed node has used up its four sends, and {left} of {nodes} nodes were missed.',
      ],
      repair: [
        'Anti-entropy: random pairs of nodes compare all their data, and never stop.',
        'In anti-entropy, random pairs keep comparing all their data. That fills the gaps.',
      ],
      end: 'At 50% loss, the rumor missed {left} of {nodes} nodes. All had the update after {total}.',
    },
    question: 'How many nodes will probably miss the update?',
    options: {
      none: 'None',
      some: 'Some, but fewer than half',
      most: 'Most of them',
    },
    result: 'Some: {left} in this run',
    why:
      'On average, two of a node’s four sends arrive: enough to reach most nodes, but rarely all. The rumor misses ' +
      'most in {early} of runs, and none in {complete}.',
    takeaway: 'A rumor can miss nodes. Anti-entropy finishes the job.',
    labels: {
      informed: 'Nodes that have the update',
      rounds: 'Rounds',
      rumor: 'rumor',
      antiEntropy: 'anti-entropy',
      stopped: 'rumor stops: {left} missed',
    },
    teacher:
      'The share of nodes left out is called the residue (Demers et al. 1987, section 1.4). Forwarding more often ' +
      'shrinks it but never guarantees zero. If the first sends are all lost, the rumor dies at once. Anti-entropy ' +
      'runs every 2 rounds here, and converges on any network that delivers some messages.',
    slider: {
      label: 'Packet loss',
      result: 'At {value} loss, the rumor typically misses {left} of {nodes} nodes. Anti-entropy reaches them all.',
    },
    next: 'Get three updates in a row to all 16 nodes.',
    nextAnswer: 'Turn on Anti-entropy, which never stops. A rumor alone reaches all 16 in only about one run in ten.',
  },
  scenario:
    `gossip 8; protocol rumor; nodes ${NODES}; seed 3026; set mode push; set stop sends; set k 4; set loss 50%; ` +
    'set repair-interval 2s; set clock rounds',
  view: { counts: false },
  steps: [
    { name: 'meet', does: ['inject 1 {pizza}'], until: '2 rounds', duration: 3, view: FIRST_SENDER },
    { name: 'guess', until: '2 rounds', duration: 3, asks: ['none', 'some', 'most'], view: FIRST_SENDER },
    { name: 'spread', until: 'quiet', duration: 7, reveals: true, show: WITH_PLOT },
    { name: 'repair', does: ['anti-entropy on'], until: 'all know', duration: 4, show: WITH_PLOT, view: ONE_GAP },
    { name: 'end', show: WITH_PLOT, view: { ...ONE_GAP, since: 'repair' } },
  ],
  plots: { coverage: coveragePlot },
  slider: {
    setting: 'loss',
    values: ['0%', '20%', '30%', '40%', '50%', '60%'],
    initial: '50%',
    runs: 31,
    measure: ({ spread }) => ({ missed: unaware(spread) }),
    claim: { missed: 'rises' },
    facts: (_, { missed }) => ({ left: count(missed), nodes: count(NODES) }),
  },
  facts: ({ main }) => ({
    total: words.rounds(roundsToAll(main)),
    left: count(unaware(main.spread)),
    nodes: count(NODES),
  }),
  answer: ({ main: { spread } }) => {
    const left = unaware(spread);
    return left === 0 ? 'none' : 2 * left < spread.frame.nodes ? 'some' : 'most';
  },
  holds: ({ main }) => main.spread.came && main.spread.frame.spreading === 0 && allLivingKnow(main.repair),
  picked: ({ main }) =>
    [main.meet, main.guess].every(({ deliveries }, i) => deliveries.filter(({ from }) => from === 1).length === i + 1) &&
    unaware(main.spread) === 3 && !knows(main.spread, 12) && roundsToAll(main) < 20,
  odds: {
    early: { share: 0.164, runs: 2000, happens: ({ main }) => 2 * unaware(main.spread) >= NODES },
    complete: { share: 0.089, runs: 2000, happens: ({ main }) => unaware(main.spread) === 0 },
  },
};
