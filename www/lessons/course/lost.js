import { count, words } from '../../words/words.js';
import { allLivingKnow, parentOf, unaware } from '../reading.js';

/** One of the last nodes to be repaired with this seed, and the peer that repairs it. */
const [LAST, PEER] = [21, 16];
/** @type {import('../types.js').Shown} */
const LAST_REPAIR = {
  kind: 'state',
  title: '',
  nodes: [LAST, PEER],
  sections: ['data'],
  since: 'repair',
  messages: 2,
  messageLabels: { state: 'allData' },
  beforeAndAfter: true,
  versions: false,
  cardTitles: false,
};

/** @param {import('../types.js').Moment} moment */
const lastHeard = ({ frame }) => Math.max(...frame.heard_at.filter((at) => at >= 0));

/** @param {import('../types.js').Moment} moment */
const sentBy = ({ frame }) => frame.lost + frame.redundant + frame.useful;

/**
 * Plots the informed nodes over time: first by the rumor alone, then with anti-entropy.
 * @param {import('../types.js').Takes} takes
 * @param {(name: string) => string} label
 * @returns {import('../../views/types.js').Plot}
 */
function coveragePlot({ main: { spread, repair } }, label) {
  const heard = [...repair.frame.heard_at].filter((at) => at >= 0).sort((a, b) => a - b);
  const { interval } = spread.frame;
  const line = (/** @type {number} */ from, /** @type {number} */ to) => {
    const times = [from, ...heard.filter((at) => from < at && at <= to), to];
    return { x: times.map((at) => at / interval), y: times.map((now) => heard.filter((at) => at <= now).length), stepped: true };
  };
  return {
    title: label('informed'),
    x: { label: label('rounds') },
    y: { label: '', max: 1.1 * spread.frame.nodes },
    lines: [
      { ...line(0, spread.at), label: label('rumor'), area: true },
      { ...line(spread.at, repair.at), label: label('antiEntropy') },
    ],
    marks: [
      { x: spread.at / interval, y: spread.frame.knows, label: label('stopped'), shape: 'ring' },
      { x: lastHeard(repair) / interval, y: repair.frame.knows, label: label('all'), shape: 'ring' },
    ],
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
      meet: 'Node 1 spreads “{pizza}”, but each message has a 50% chance of being lost.',
      guess: 'The update spreads as a rumor: each node forwards it four times, then stops.',
      spread: [
        'The update spreads, although half of the messages are lost.',
        'In the end, {left} of {nodes} nodes have missed the update.',
      ],
      sends: 'Why? All {sent} sends are used up, and most were lost or were duplicates.',
      seeds: 'All 200 runs miss some nodes. The runs on the right miss almost every node.',
      repair: [
        'Anti-entropy: random pairs of nodes compare all their data.',
        'In anti-entropy, random pairs compare their data. Here node {last} catches up.',
      ],
      end: 'The rumor stops and leaves gaps. Anti-entropy fills them.',
    },
    question: 'How many nodes will probably miss the update?',
    options: {
      none: 'None',
      some: 'Some, but fewer than half',
      most: 'Most of them',
    },
    result: 'Some: {left} in this run',
    why:
      'A node stops after four sends, even if they were lost, so more loss leaves more gaps. Anti-entropy keeps ' +
      'running, so loss only delays the repair.',
    takeaway: 'A rumor can miss nodes. Anti-entropy finishes the job.',
    axis: 'Nodes that miss the update',
    labels: {
      informed: 'Nodes that have the update',
      rounds: 'Rounds',
      rumor: 'rumor',
      antiEntropy: 'anti-entropy, every 2 rounds',
      sends: '{reached} informed nodes × 4 sends = {sent} messages',
      lost: 'Lost',
      duplicate: 'Duplicate: the receiver already had the update',
      useful: 'Reached a new node (node 1 had it from the start)',
      early: 'The first sends were lost, so the rumor died out',
      allData: 'sends all it has',
      all: 'all {nodes}',
      stopped: '{left} missed; anti-entropy on',
    },
    teacher:
      'The share of nodes left out is called the residue (Demers et al. 1987, section 1.4). Without loss, ' +
      'this seed misses {calm}. Forwarding more often shrinks the residue but never guarantees zero. ' +
      'Anti-entropy converges on any network that delivers some messages.',
    slider: {
      label: 'Message loss',
      result: 'At {value} loss, the rumor misses {left} of {nodes} nodes. With anti-entropy, all have it after {total}.',
    },
    next: 'Turn off anti-entropy and inject another update.',
  },
  scenario:
    'gossip 1; protocol rumor; nodes 50; seed 5; set mode push; set stop sends; set k 4; set loss 50%; ' +
    'set repair-interval 2s; set clock rounds',
  steps: [
    { name: 'meet', does: ['inject 1 {pizza}'], until: '2 rounds', view: { paths: true, counts: false } },
    {
      name: 'guess',
      asks: ['none', 'some', 'most'],
      show: ['stage', { kind: 'code', node: 27, dimmed: false }],
      view: { traffic: { kinds: [] } },
    },
    { name: 'spread', until: 'quiet', reveals: true, view: { traffic: { kinds: [] } } },
    { name: 'sends', show: [{ figure: 'bars', of: 'sends' }] },
    { name: 'seeds', show: [{ figure: 'histogram', tail: { from: 42, label: 'early' } }] },
    { name: 'repair', does: ['anti-entropy on'], until: 'all know', duration: 8, during: ['stage'], show: [LAST_REPAIR] },
    { name: 'end', show: [{ kind: 'plot', plot: 'coverage' }] },
  ],
  casts: { calm: { knobs: { loss: '0%' } } },
  bars: {
    sends({ main: { spread } }) {
      const { lost, knows } = spread.frame;
      // When two messages reach a new node at once, one of them is a duplicate.
      const counts = { lost, duplicate: sentBy(spread) - lost - (knows - 1), useful: knows - 1 };
      return Object.entries(counts).map(([label, value]) => ({
        label,
        value,
        text: count(value),
        highlight: label !== 'useful',
      }));
    },
  },
  plots: { coverage: coveragePlot },
  slider: { setting: 'loss', values: ['0%', '10%', '20%', '30%', '40%', '50%', '60%', '70%'], initial: '50%' },
  facts: ({ main: { spread, repair }, calm }) => ({
    total: words.rounds(Math.ceil(lastHeard(repair) / repair.frame.interval)),
    sent: count(sentBy(spread)),
    reached: count(spread.frame.knows),
    last: String(LAST),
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
    main.meet.frame.lost === 1 && main.meet.frame.knows === 3 && parentOf(main.meet, 43) === 27 &&
    sentBy(main.spread) === 4 * main.spread.frame.knows &&
    main.repair.frame.heard_at[LAST - 1] === lastHeard(main.repair) && parentOf(main.repair, LAST) === PEER &&
    unaware(calm.spread) <= 1 && unaware(main.spread) >= 9 && unaware(main.spread) <= 12,
  spread: { runs: 200, measure: ({ spread }) => unaware(spread) },
};
