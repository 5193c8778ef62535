import { BELIEF } from '../../engine/frame.js';
import { count } from '../../words/words.js';
import { mournedBy } from '../reading.js';

const [ACCUSED, WITNESS, CUT_OFF] = [1, 2, 4];
const OTHERS = [1, 2, 3, 5];
const SWIM = ['main', 'lifeguard'];
const FIREWALL = `cut ${OTHERS} > ${CUT_OFF}`;

/** @param {number} about */
const member = (about) => ({ row: 'member', about });
/**
 * @param {number[]} subjects
 * @returns {import('../../stage/staging.js').CardSpec[]}
 */
const lists = (subjects, versions = false) =>
  [WITNESS, CUT_OFF].map((node) => ({
    node,
    title: 'list',
    rows: subjects.filter((subject) => subject !== node).map(member),
    versions,
    side: node === CUT_OFF ? ['left', 'below'] : ['right', 'above'],
  }));
/** The lists show versions only once a caption has explained them. */
const UNVERSIONED = { cards: lists([ACCUSED, CUT_OFF]) };
const PROBE = { traffic: { nodes: [CUT_OFF], kinds: ['ping', 'ack'] }, messages: { ping: { to: [ACCUSED] } }, dim: [2, 3, 5] };
/**
 * @param {number} subject
 * @param {string} label
 */
const gossipAbout = (subject, label) => ({ gossip: { ...member(subject), label, only: true } });

/** Whether every other node has declared the cut-off node dead, and no one else. */
const agree = (/** @type {import('../types.js').Moment} */ moment) =>
  OTHERS.every((node) => mournedBy(moment, node).join() === String(CUT_OFF));

/** @type {import('../types.js').Lesson} */
export default {
  id: 'one-way',
  minutes: 3,
  nextControls: { actions: ['partition'] },
  nextActions: ['heal'],
  nextResult: { ending: 'stuck' },
  terms: ['falsePositive', 'incarnation'],
  nextFrom: 'end',
  nextView: { badges: false },
  words: {
    name: 'One-way network failures',
    goal: 'Predict how SWIM behaves when a link fails in only one direction.',
    setup:
      'Five nodes run memberlist’s SWIM, in which even “dead” can be refuted, and none crashes. A bad firewall rule ' +
      'blocks every message to node 4, but everything that node 4 sends still arrives, including its suspicions of ' +
      'other nodes.',
    steps: {
      block: 'The SWIM protocol detects crashes with pings. A firewall lets node 4 send, but not receive.',
      accuse: [
        'Node 4 pings node 1, and waits for the reply.',
        'The ack is blocked. Node 4’s own timer runs out, so it suspects that healthy node 1 has crashed.',
      ],
      guess: 'No ping reaches node 4, so the others will suspect it. But it can still gossip its suspicions.',
      refute: [
        'Node 1 hears the suspicion, and refutes it: it announces that it is alive.',
        'Node 1 raises its version, called its incarnation number: “alive v2” refutes “suspect v1”.',
      ],
      verdict: [
        'The others suspect node 4, and their suspicion timers run.',
        'Node 4 never hears that it is suspected, so it can’t refute. It is declared dead.',
      ],
      end: 'To node 4, all the others are dead. To them, only node 4 is.',
      relay: [
        'Start over, with only the link from node 1 to node 4 blocked.',
        'The remedy if only some links fail: in an indirect probe, another node relays ping and ack.',
      ],
    },
    question: 'Whom will the other nodes end up declaring dead?',
    options: {
      none: 'Nobody',
      one: 'Only node 4',
      all: 'Node 4 and those it accuses',
    },
    why:
      'Node 4 hears nothing, so it can’t refute. The others can, and a newer incarnation beats even “dead”. That is ' +
      'memberlist’s rule; in the SWIM paper, “dead” is final.',
    takeaway: 'SWIM works around a blocked link, but a node that nobody can reach is dead.',
    labels: {
      list: 'Member list',
      aboutOne: '1: {value}',
      aboutFour: '4: {value}',
    },
    teacher:
      'Heartbeats give the opposite result: the others still hear node 4 and keep it, while it declares all ' +
      '{heartbeat} of them dead. Under SWIM, node 4 goes on accusing healthy nodes; in Consul’s issue 5928, one ' +
      'half-connected agent made healthy ones fail. To keep the picture small, a probe here has one helper and no ' +
      'TCP fallback. The timeout is a fixed 4 s: in a few runs, one node misses a refutation and declares a healthy ' +
      'peer dead. Lifeguard, which Consul uses, guards against that by waiting longer on an unconfirmed suspicion.',
    next: 'Node 4 is blocked and declared dead. Press Heal: is that enough to bring it back?',
    nextAnswer:
      'No. Node 4 and the others have declared each other dead, and nobody probes a dead node, so it has to join ' +
      'again. Serf and Consul retry by themselves.',
  },
  scenario:
    'gossip 8; protocol swim; nodes 5; seed 137; set latency 5ms..20ms; set indirect-checks 1; ' +
    'set detector suspicion; set tcp-fallback false',
  view: {
    places: { 1: [50, 10], 2: [72, 26], 3: [72, 76], 4: [26, 52], 5: [50, 92] },
    upright: { 1: [10, 44], 2: [50, 33], 3: [90, 40], 4: [42, 66], 5: [90, 64] },
    cards: lists([ACCUSED, CUT_OFF], true),
    about: ACCUSED,
    countdowns: false,
    badges: false,
    trail: true,
  },
  steps: [
    { name: 'block', does: [FIREWALL], view: { cards: [] } },
    {
      name: 'accuse',
      on: SWIM,
      until: { event: 'accused', node: CUT_OFF },
      duration: 4,
      view: { ...PROBE, ...UNVERSIONED },
    },
    { name: 'guess', on: 'main', asks: ['none', 'one', 'all'], view: UNVERSIONED },
    {
      name: 'refute',
      on: SWIM,
      until: '800 ms',
      duration: 5,
      view: {
        traffic: { senders: [CUT_OFF, ACCUSED], nodes: [ACCUSED], kinds: ['gossip'] },
        messages: gossipAbout(ACCUSED, 'aboutOne'),
      },
    },
    {
      name: 'verdict',
      on: SWIM,
      until: `node ${WITNESS} declares node ${CUT_OFF} dead`,
      duration: 6,
      reveals: true,
      view: {
        traffic: { senders: OTHERS, nodes: [CUT_OFF], kinds: ['gossip'] },
        messages: gossipAbout(CUT_OFF, 'aboutFour'),
        about: CUT_OFF,
        timers: [{ node: WITNESS, id: 'suspicion', subject: CUT_OFF }],
      },
    },
    {
      name: 'end',
      on: [...SWIM, 'heartbeat'],
      until: '8 s',
      duration: 2,
      view: { traffic: { kinds: [] }, cards: lists([1, 2, 3, 4, 5]), about: CUT_OFF },
    },
    {
      name: 'relay',
      on: 'link',
      // The first ack is the one that is blocked.
      until: { message: 'ack', to: CUT_OFF, count: 2 },
      duration: 6,
      view: {
        traffic: { senders: [ACCUSED, WITNESS, CUT_OFF] },
        messages: { ping: { to: [ACCUSED] }, ack: { to: [WITNESS, CUT_OFF] } },
        places: { 1: [32, 12], 2: [58, 50], 3: [76, 88], 4: [32, 88], 5: [76, 12] },
        upright: { 1: [20, 10], 2: [86, 50], 3: [86, 90], 4: [20, 90], 5: [86, 10] },
        dim: [3, 5],
        cards: [],
      },
    },
  ],
  casts: {
    lifeguard: { knobs: { detector: 'lifeguard' } },
    heartbeat: { protocol: 'heartbeat' },
    link: { instead: { [FIREWALL]: `cut ${ACCUSED} > ${CUT_OFF}` } },
  },
  facts: ({ heartbeat }) => ({ heartbeat: count(mournedBy(heartbeat.end, CUT_OFF).length) }),
  answer: ({ main: { verdict, end } }) => (agree(end) ? 'one' : verdict.came ? 'all' : 'none'),
  holds: ({ main, lifeguard, heartbeat, link }) =>
    link.relay.frame.false_suspicions === 0 &&
    OTHERS.every((node) => mournedBy(main.end, node).includes(CUT_OFF)) &&
    agree(lifeguard.end) &&
    OTHERS.every((node) => mournedBy(heartbeat.end, node).length === 0),
  picked: ({ main: { accuse, refute, end } }) =>
    accuse.beliefs[(CUT_OFF - 1) * accuse.frame.nodes + ACCUSED - 1] === BELIEF.SUSPECT &&
    refute.frame.suspect[ACCUSED - 1] === 1 &&
    agree(end) &&
    mournedBy(end, CUT_OFF).length === OTHERS.length,
};
