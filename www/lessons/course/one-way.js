import { BELIEF } from '../../engine/frame.js';
import { count } from '../../words/words.js';
import { mournedBy } from '../reading.js';

const CUT_OFF = 4;
const OTHERS = [1, 2, 3, 5];
const SWIM = ['main', 'lifeguard'];
const CHAIN = { kind: 'sequence', since: 'worse', weight: 2.2 };
const ACCUSATION = { ...CHAIN, why: { node: CUT_OFF, about: { node: 1 } }, until: 'accuse' };
const REFUTATION = { ...CHAIN, why: { node: 2, about: { node: 1 } }, since: 'refute', until: 'refute' };
const LISTS = { kind: 'state', neutral: true, cardTitles: false, title: '' };
/** The node to which node 4 first gossips its verdict, in this seed. */
const LISTENER = 2;
const IGNORED = {
  ...LISTS,
  nodes: [CUT_OFF, LISTENER],
  rowLabels: { 'node 1': 'subject' },
  versionLabel: 'incarnation',
  messages: 0,
  since: 'ignore',
  title: 'rule',
};
const SUSPICION = { ...CHAIN, why: { node: 1, about: { node: CUT_OFF } }, until: 'refute' };
const UNHEARD = {
  ...CHAIN,
  nodes: [1, CUT_OFF],
  startedBy: [1],
  messageKinds: ['gossip'],
  subject: CUT_OFF,
  suspicionTimers: true,
  hide: ['timer', 'counter', 'command'],
  since: 'refute',
  until: 'verdict',
};
const UNREFUTED = { ...UNHEARD, nodes: [CUT_OFF, 1], subject: 1, hide: ['timer', 'command'], until: 'condemn' };
const RUMOR = {
  ...UNREFUTED,
  nodes: [CUT_OFF, LISTENER],
  startedBy: [CUT_OFF],
  messageLabels: { gossip: 'verdict' },
  counters: true,
  since: 'ignore',
  until: 'ignore',
  weight: 1,
};
const ONE_WAY = { ...CHAIN, nodes: [CUT_OFF, 1], startedBy: [CUT_OFF], hide: ['command'], until: 'worse', weight: 1.4 };
const DETOUR = { ...CHAIN, nodes: [CUT_OFF, 2, 1], startedBy: [CUT_OFF], relative: true, since: 'detour', until: 'detour' };

/** Whether every other node has declared the cut-off node dead, and no one else. */
const agree = (/** @type {import('../types.js').Moment} */ moment) =>
  OTHERS.every((node) => mournedBy(moment, node).join() === String(CUT_OFF));

/** @type {import('../types.js').Lesson} */
export default {
  id: 'one-way',
  minutes: 4,
  words: {
    name: 'One-way network failures',
    goal: 'Predict how SWIM behaves when a link fails in only one direction.',
    setup:
      'Five nodes run SWIM with a fixed suspicion timeout, and none crashes. A bad firewall rule blocks every ' +
      'message to node 4, but everything that node 4 sends still arrives, including its suspicions of other nodes.',
    steps: {
      pair: 'A bad firewall rule blocks messages from node 4 to node 1.',
      detour: 'No harm done: the ping-req goes around the blocked link.',
      worse: 'A worse rule blocks every message to node 4.',
      guess: 'All five nodes run SWIM. Node 4 can send, but it receives nothing.',
      accuse: ['Node 4 probes node 1.', 'No ack reaches node 4, so it suspects healthy node 1.'],
      refute: 'Node 1 hears the suspicion and refutes it.',
      condemn: [
        'Node 4’s suspicion timer is still running.',
        'Node 1 has refuted, but nothing reaches node 4, which declares node 1 dead.',
      ],
      ignore: 'Node 2 ignores the verdict: it knows a newer incarnation of node 1.',
      suspect: 'Meanwhile, no ping reaches node 4, so node 1 suspects it.',
      verdict: ['Node 1 gossips its suspicion.', 'No gossip reaches node 4, so it never refutes. Node 1 declares it dead.'],
      end: 'To node 4, all the others are dead. To node 1, only node 4 is.',
    },
    question: 'Assume “dead” can be refuted. Who will node 1 declare dead?',
    options: {
      none: 'Nobody',
      one: 'Only node 4',
      all: 'Node 4 and those it accuses',
    },
    why:
      'Node 4 hears nothing, so it can’t refute. The others can, and a newer incarnation beats even “dead”. That is ' +
      'memberlist’s rule; in the SWIM paper, “dead” is final.',
    takeaway: 'To SWIM, a node that nobody can reach is dead.',
    labels: {
      subject: 'node 1',
      incarnation: 'incarnation',
      lists: 'Member lists',
      verdict: 'verdict (ignored)',
      rule: 'The rule in memberlist, a SWIM library: a newer incarnation beats even “dead”',
    },
    teacher:
      'Heartbeats give the opposite result: the others still hear node 4 and keep it, while it declares all ' +
      '{heartbeat} of them dead. Under SWIM, node 4 goes on accusing healthy nodes; in Consul’s issue 5928, one ' +
      'half-connected agent made healthy ones fail. To keep the picture small, a probe here has one helper and no' +
      ' TCP fallback. The timeout is a fixed 4 s: in a few runs, one node misses a refutation and declares a ' +
      'healthy peer dead. Lifeguard, which Consul uses, guards against that by waiting longer on an unconfirmed suspicion.',
    next: 'Heal the network. How does node 4 get back in?',
  },
  terms: ['falsePositive'],
  scenario:
    'gossip 4; protocol swim; nodes 5; seed 137; set latency 5ms..20ms; set indirect-checks 1; ' +
    'set detector suspicion; set tcp-fallback false',
  view: { traffic: { nodes: [CUT_OFF], kinds: ['ping', 'ack', 'indirect-ping'] } },
  steps: [
    {
      name: 'pair',
      on: 'link',
      does: [`cut ${CUT_OFF} > 1`],
      until: { message: 'ping', from: CUT_OFF, to: 1 },
      duration: 2,
      view: { traffic: { kinds: [] } },
    },
    { name: 'detour', on: 'link', until: '900 ms', duration: 5, show: [DETOUR] },
    { name: 'worse', on: [...SWIM, 'accuser', 'heartbeat'], does: [`cut ${OTHERS} > ${CUT_OFF}`], until: '300 ms', duration: 1, view: { traffic: { kinds: [] } } },
    { name: 'guess', on: 'main', asks: ['none', 'one', 'all'], show: ['stage', ONE_WAY], view: { traffic: { kinds: [] } } },
    {
      name: 'accuse',
      on: [...SWIM, 'accuser'],
      until: { event: 'accused', node: CUT_OFF },
      duration: 4,
      show: [ACCUSATION],
    },
    { name: 'refute', on: [...SWIM, 'accuser'], until: '800 ms', duration: 4, show: [REFUTATION] },
    { name: 'condemn', on: 'accuser', until: `node ${CUT_OFF} declares node 1 dead`, duration: 3, show: [UNREFUTED] },
    { name: 'ignore', on: 'accuser', until: { message: 'gossip', from: CUT_OFF }, duration: 2, show: [RUMOR, IGNORED] },
    { name: 'suspect', on: 'main', show: [SUSPICION] },
    {
      name: 'verdict',
      on: SWIM,
      until: `node 1 declares node ${CUT_OFF} dead`,
      duration: 5,
      reveals: true,
      show: [UNHEARD],
    },
    {
      name: 'end',
      on: [...SWIM, 'heartbeat'],
      until: '8 s',
      duration: 1,
      show: [{ ...LISTS, nodes: [1, CUT_OFF], sections: ['members'], versions: false, messages: 0, since: 'end', title: 'lists' }],
    },
  ],
  casts: { link: {}, accuser: {}, lifeguard: { knobs: { detector: 'lifeguard' } }, heartbeat: { protocol: 'heartbeat' } },
  facts: ({ heartbeat }) => ({ heartbeat: count(mournedBy(heartbeat.end, CUT_OFF).length) }),
  answer: ({ main: { verdict, end } }) => (agree(end) ? 'one' : verdict.came ? 'all' : 'none'),
  holds: ({ main, lifeguard, link, heartbeat }) =>
    OTHERS.every((node) => mournedBy(main.end, node).includes(CUT_OFF)) &&
    agree(lifeguard.end) &&
    link.detour.frame.false_suspicions === 0 &&
    OTHERS.every((node) => mournedBy(heartbeat.end, node).length === 0),
  picked: ({ main: { accuse, refute, end }, accuser: { ignore } }) =>
    ignore.messages.some(({ from, to }) => from === CUT_OFF && to === LISTENER) &&
    agree(end) &&
    !mournedBy(ignore, LISTENER).includes(1) &&
    mournedBy(end, CUT_OFF).length === OTHERS.length &&
    accuse.beliefs[(CUT_OFF - 1) * accuse.frame.nodes] === BELIEF.SUSPECT &&
    refute.frame.suspect[0] === 1 &&
    refute.beliefs[CUT_OFF - 1] === BELIEF.SUSPECT,
};
