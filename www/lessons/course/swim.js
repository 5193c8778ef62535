import { BELIEF } from '../../engine/frame.js';
import { decimal } from '../../words/words.js';
import { lasted } from '../reading.js';

/** @import { Moment, Take } from '../types.js' */

const SECOND_US = 1_000_000;
const SMALL = ['main', 'link'];
const CHAIN = {
  kind: 'sequence',
  why: { node: 1, about: { node: 3 } },
  since: 'ping',
  until: 'dead',
  relative: true,
  noAnswer: true,
};
/** Leaves out the helpers, whose lifelines would answer the question. */
const UNANSWERED = {
  kind: 'sequence',
  nodes: [1, 3],
  startedBy: [1],
  hide: ['command'],
  since: 'ping',
  until: 'ping',
  relative: true,
  noAnswer: true,
};
const DETOUR = { ...UNANSWERED, nodes: [1, 2, 4, 3], messageKinds: ['ping', 'indirect-ping', 'ack'], until: 'detour' };
const PROBES = { kind: 'sequence', nodes: [1], startedBy: [1], since: 'calm', until: 'calm' };
/** Node 1's probe of node 3, from its first ping on. */
const PROBE = { traffic: { nodes: [1, 3] }, trail: true, since: 'ping', dim: [5], badges: false };
const ABOUT_THREE = { row: 'member', about: 3 };
const NEWS = { traffic: { kinds: [] } };

/** Node 1's verdict on node 3. */
const verdict = (/** @type {Moment} */ { beliefs }) => beliefs[2];
/** The messages of a step that the stage draws during the probe. */
const drawnIn = (/** @type {Moment} */ { messages }) =>
  messages
    .filter(({ from, to }) => [from, to].some((node) => PROBE.traffic.nodes.includes(node)))
    .map(({ from, to }) => `${from}>${to}`)
    .sort()
    .join(' ');
/** Messages per node and second. */
const load = (/** @type {Take} */ { calm: { frame } }) => (frame.sent * SECOND_US) / (frame.up * frame.now);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'swim',
  minutes: 4,
  nextControls: { actions: [] },
  nextActions: ['kill 5'],
  words: {
    name: 'SWIM failure detection',
    goal: 'Trace the steps by which SWIM turns a missing reply into a verdict.',
    setup:
      'Five nodes are all linked to each other. Every second, each pings one peer and expects a reply, called an ' +
      'ack. Node 1 pings node 3 and gets no ack: either node 3 has crashed, or the link between the two is broken.',
    steps: {
      calm: 'Heartbeats to all cost N² messages. A SWIM node pings one peer per second and expects an ack.',
      ping: ['Node 3 crashes.', 'Node 1’s ping gets no ack. It cannot tell a crash from a broken link.'],
      request: 'No ack, so node 1 asks two others to ping node 3. This is a ping-req.',
      detour: 'If only the link is broken, the helpers reach node 3 and relay its ack.',
      suspect: [
        'But node 3 has crashed, so neither helper gets an ack.',
        'Node 3 has crashed, so no path brings an ack. Node 1 suspects it and starts a timer.',
      ],
      spread: 'The suspicion needs no message of its own: it piggybacks on pings and acks.',
      dead: [
        'Pings to node 3 carry the suspicion too, so that it could object.',
        'Pings invite node 3 to object, but it never does. The timer ends, and node 1 declares it dead.',
      ],
      end: [
        'Every node that suspects node 3 runs its own timer. The verdict piggybacks too.',
        'The timers on nodes 2 and 5 expire, and node 4 hears the verdict. All know after {detected}.',
      ],
    },
    question: 'How can node 1 rule out a broken link?',
    options: {
      again: 'Ping node 3 again',
      others: 'Have others ping node 3',
      wait: 'Wait longer',
    },
    why:
      'Pinging again or waiting tests the same link, so SWIM tries other paths. Among 20 healthy nodes, each sends ' +
      '{swimLoad} messages per second; with heartbeats, {heartbeatLoad}.',
    takeaway: 'Get a second opinion before declaring a node dead.',
    labels: { ping: 'ping + “3 {value}”', ack: 'ack + “3 {value}”' },
    teacher:
      'This is SWIM with suspicion (Das, Gupta, Motivala 2002), which only piggybacks its updates. Separate gossip ' +
      'messages are memberlist’s addition. By default, memberlist also asks three helpers, tries TCP, and adds ' +
      'Lifeguard, whose timeout shrinks as other nodes confirm the suspicion. The diagram shows only the events ' +
      'behind node 1’s verdict; the other nodes probe too. The seed was chosen so that node 1 is first.',
    next: '{click} node 5 to kill it. How long until all the others have declared it dead?',
    nextAnswer:
      'Typically 5 to 7 s. A ping must fail first, and then a 4 s timer must run out. To see how one node decided, ' +
      'choose “Why?” on its card.',
  },
  terms: ['indirectProbe'],
  scenario:
    'gossip 8; protocol swim; nodes 5; seed 3395; set detector suspicion; set indirect-checks 2; ' +
    'set tcp-fallback false; set gossip false; set anti-entropy false',
  show: ['stage', CHAIN],
  phone: 'stage',
  view: {
    places: { 1: [12, 50], 2: [50, 10], 3: [84, 50], 4: [50, 90], 5: [90, 8] },
    timers: [{ node: 1, id: 'suspicion', subject: 3 }],
    messages: { ping: { ...ABOUT_THREE, label: 'ping' }, ack: { ...ABOUT_THREE, label: 'ack' } },
    countdowns: false,
    about: 3,
  },
  steps: [
    {
      name: 'calm',
      until: '2 s',
      duration: 5,
      show: ['stage', PROBES],
      view: { traffic: { nodes: [1] }, messages: { ping: { to: [2, 3, 4, 5] }, ack: { to: [1] } }, trail: true },
    },
    {
      name: 'ping',
      on: SMALL,
      does: ['kill 3'],
      until: { message: 'ping', from: 1, to: 3 },
      duration: 2,
      asks: ['again', 'others', 'wait'],
      show: ['stage', UNANSWERED],
      view: { ...PROBE, dim: [] },
    },
    {
      name: 'request',
      on: SMALL,
      until: { message: 'indirect-ping', from: 1, count: 2 },
      duration: 3,
      reveals: true,
      view: { ...PROBE, inFlight: true },
    },
    {
      name: 'detour',
      on: 'link',
      until: { message: 'ack', to: 1, count: 2 },
      duration: 5,
      show: ['stage', DETOUR],
      view: PROBE,
    },
    {
      name: 'suspect',
      on: 'main',
      until: { event: 'accused', peer: 3 },
      duration: 4,
      // Node 1's next ping leaves at this very moment, and belongs to the next step.
      view: { ...PROBE, messages: { ping: { to: [3] } } },
    },
    { name: 'spread', on: 'main', until: { event: 'belief', belief: 'suspect', count: 2 }, duration: 5, view: NEWS },
    {
      name: 'dead',
      on: 'main',
      until: { event: 'belief', belief: 'dead', node: 1 },
      duration: 5,
      view: { traffic: { nodes: [3] }, messages: { ping: { ...ABOUT_THREE, label: 'ping', only: true } }, trail: true },
    },
    {
      name: 'end',
      on: 'main',
      until: 'node 3 counts as dead',
      duration: 4,
      view: { ...NEWS, timers: [2, 4, 5].map((node) => ({ node, id: 'suspicion', subject: 3 })) },
    },
  ],
  casts: {
    link: { instead: { 'kill 3': 'cut 1 > 3' } },
    heartbeat: { nodes: 20, protocol: 'heartbeat' },
    swim: { nodes: 20 },
  },
  facts: ({ main: { ping, end }, heartbeat, swim }) => ({
    detected: `${decimal((end.at - ping.from) / SECOND_US, 1, 1)} s`,
    swimLoad: decimal(load(swim), 0),
    heartbeatLoad: decimal(load(heartbeat), 0),
  }),
  answer: () => 'others',
  holds: ({ main: { calm, end }, heartbeat, swim }) =>
    verdict(calm) === BELIEF.ALIVE &&
    end.frame.alive[2] === 0 &&
    end.frame.false_positives === 0 &&
    load(swim) < load(heartbeat) / 2,
  picked: ({ main: { ping, request, suspect, dead, end }, link }) =>
    lasted(ping) < SECOND_US &&
    drawnIn(ping) === '1>3' &&
    drawnIn(request) === '1>2 1>4' &&
    drawnIn(link.detour) === '2>1 2>3 3>2 3>4 4>1 4>3' &&
    drawnIn(suspect) === '2>3 4>3' &&
    link.detour.frame.false_suspicions === 0 &&
    verdict(suspect) === BELIEF.SUSPECT &&
    verdict(dead) === BELIEF.DEAD &&
    dead.frame.dead[2] === 1 &&
    end.messages.every(({ to }) => to !== 2 && to !== 5) &&
    end.messages.some(({ from, to }) => from === 1 && to === 4),
};
