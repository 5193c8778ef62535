import { count, words } from '../../words/words.js';
import { allLivingKnow, allSay, lasted, parentOf, says } from '../reading.js';

const NODES = [1, 2, 3, 4, 5, 6, 7, 8];
/** With this seed, one of the first nodes that anti-entropy repairs, and its peer. */
const [STALE, FRESH] = [2, 5];
const EXCHANGE = {
  kind: 'state',
  title: '',
  nodes: [STALE, FRESH],
  sections: ['data'],
  since: 'repair',
  messages: 2,
  messageLabels: { state: 'allData' },
  beforeAndAfter: true,
};

/**
 * Counts the messages that nodes 5–8 send in each round until the partition heals. A node sends at most one per round.
 * @param {import('../types.js').Take} take
 */
function sendsByRound({ write, stop }) {
  const { interval } = stop.frame;
  const rounds = [...write.messages, ...stop.messages]
    .filter(({ from }) => from > 4)
    .map(({ at }) => Math.ceil(at / interval));
  return Array.from({ length: stop.at / interval }, (_, i) => rounds.filter((round) => round === i + 1).length);
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'split-and-heal',
  minutes: 5,
  terms: ['partition', 'antiEntropy'],
  words: {
    name: 'Network partitions',
    goal: 'Predict what happens to an update during a network partition and after it heals.',
    setup:
      'A partition separates nodes 1–4 from nodes 5–8. One side spreads {pizza}, and the other a newer value, ' +
      '{sushi}. A node sends a new value to one random peer per round and stops after four sends. The partition ' +
      'heals after 20 rounds.',
    steps: {
      write: [
        'The network splits in two. Node 1 writes “{pizza}”, and then node 5 writes “{sushi}”.',
        'A network partition keeps the newer value, {sushi}, from reaching nodes 1–4.',
      ],
      guess: 'Each node forwards a new value for four rounds. The partition will heal at round 20.',
      stop: [
        'Each node uses up its four sends.',
        'Nobody sends {sushi} after round {last}, long before the partition heals.',
      ],
      heal: [
        'Messages can cross again.',
        'The partition is gone, but nobody sends anything, so nodes 1–4 keep {pizza}.',
      ],
      repair: [
        'Anti-entropy: random pairs of nodes compare all their data.',
        'With anti-entropy on, nodes {stale} and {fresh} compare data and keep the newer version.',
      ],
      end: [
        'More pairs compare their data.',
        'Healing the network changed nothing. Anti-entropy brings {sushi} to all 8 nodes.',
      ],
    },
    question: 'Ten rounds after it heals, how many nodes have {sushi}?',
    options: {
      none: 'Still 4',
      some: '5 to 7',
      all: 'All 8',
    },
    result: '{healed} of 8',
    why:
      'A rumor is forwarded only a few times. Nodes 5–8 had stopped before the partition healed. ' +
      'Anti-entropy keeps running.',
    takeaway: 'A partition can outlast a rumor, so run anti-entropy too.',
    labels: {
      informed: 'Nodes that say {sushi}',
      sending: 'Nodes that send {sushi} in each round',
      rounds: 'Rounds',
      healed: 'partition heals',
      repair: 'anti-entropy on',
      rumor: 'rumor only',
      antiEntropy: 'anti-entropy, every 2 rounds',
      allData: 'sends all it has',
    },
    teacher:
      'This is why Cassandra, Consul, and Riak all have an anti-entropy mechanism. If nodes never stopped ' +
      'forwarding, {never} of 8 would say {sushi} after ten rounds, at the cost of endless duplicates.',
    next: 'Partition the cluster again. Can anti-entropy cross it?',
  },
  scenario:
    'gossip 4; protocol rumor; nodes 8; seed 1597; set mode push; set stop sends; set k 4; set repair-interval 2s; ' +
    'set clock rounds',
  view: { counts: false },
  steps: [
    {
      name: 'write',
      does: ['partition 1-4 | 5-8', 'inject 1 {pizza}', 'inject 5 {sushi}'],
      until: '3 rounds',
      duration: 5,
      view: { traffic: { senders: [6] } },
    },
    {
      name: 'guess',
      asks: ['none', 'some', 'all'],
      show: ['stage', { kind: 'code', node: 6, dimmed: false }],
      view: { traffic: { senders: [6] }, rounds: true },
    },
    { name: 'stop', until: '17 rounds', duration: 6, during: ['stage'], show: [{ kind: 'plot', plot: 'sending' }] },
    {
      name: 'heal',
      does: ['heal'],
      until: '10 rounds',
      duration: 3,
      reveals: true,
      view: { stopped: true, rounds: true },
    },
    {
      name: 'repair',
      does: ['anti-entropy on'],
      until: `node ${STALE} knows`,
      duration: 3,
      show: [EXCHANGE],
    },
    { name: 'end', until: 'all know', duration: 2, show: [{ kind: 'plot', plot: 'informed' }] },
  ],
  casts: {
    never: { knobs: { stop: 'never' } },
  },
  plots: {
    sending({ main }, label) {
      const sends = sendsByRound(main);
      return {
        title: label('sending'),
        x: { label: label('rounds'), min: 0, max: sends.length + 2 },
        y: { label: '', ticks: [0, 1, 2, 3, 4], max: 4.5 },
        lines: [{ label: '', x: sends.map((_, i) => i + 1), y: sends, area: true, dots: true }],
        marks: [{ x: sends.length, y: sends[sends.length - 1], label: label('healed'), shape: 'ring' }],
      };
    },
    informed({ main: { stop, heal, end } }, label) {
      const { heard_at: heard, interval } = end.frame;
      const start = stop.at - lasted(heal) / 2;
      const line = (/** @type {number} */ from, /** @type {number} */ to) => {
        const times = [from, ...heard.filter((at) => from < at && at <= to).sort(), to];
        const y = times.map((now) => heard.filter((at) => at <= now).length);
        return { x: times.map((at) => at / interval), y, stepped: true };
      };
      return {
        title: label('informed'),
        x: { label: label('rounds'), min: start / interval },
        y: { label: '', ticks: [0, 4, 8] },
        lines: [
          { ...line(start, heal.at), label: label('rumor'), area: true },
          { ...line(heal.at, end.at + interval), label: label('antiEntropy') },
        ],
        marks: Object.entries({ healed: stop, repair: heal }).map(([name, { at, frame }]) => ({
          x: at / interval,
          y: frame.knows,
          label: label(name),
          shape: 'ring',
        })),
      };
    },
  },
  facts: ({ main, never }) => ({
    healed: count(main.heal.frame.knows),
    never: count(never.heal.frame.knows),
    last: count(sendsByRound(main).findLastIndex((sends) => sends > 0) + 1),
    stale: String(STALE),
    fresh: String(FRESH),
  }),
  answer: ({ main: { heal: { frame } } }) => (frame.knows <= 4 ? 'none' : frame.knows < NODES.length ? 'some' : 'all'),
  holds: ({ main, never }) =>
    NODES.every((node) => ['', node <= 4 ? words.values.pizza : words.values.sushi].includes(says(main.stop, node))) &&
    main.stop.frame.spreading === 0 && main.heal.frame.knows === main.stop.frame.knows && never.heal.frame.knows > 4 &&
    allLivingKnow(main.end) && allSay(main.end, words.values.sushi),
  /** At the question, every node has a value, and nearly all still spread it. */
  picked: ({ main }) =>
    NODES.every((node) => says(main.write, node) !== '') && main.write.frame.spreading >= NODES.length - 1 &&
    sendsByRound(main).reduce((sum, sends) => sum + sends) === 4 * main.stop.frame.knows &&
    parentOf(main.repair, STALE) === FRESH,
};
