import { parseDuration } from '../../engine/duration.js';
import { BELIEF } from '../../engine/frame.js';
import { count, decimal } from '../../words/words.js';
import { lasted } from '../reading.js';

/** @import { Moment, Take, Takes } from '../types.js' */

const SECOND_US = 1_000_000;
const SMALL = ['main', 'link'];
/** The two detectors in a cluster of 20 nodes, set to be equally fast. */
const DETECTORS = ['heartbeat', 'swim'];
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
const DETOUR = { ...UNANSWERED, nodes: [1, 2, 3], messageKinds: ['ping', 'indirect-ping', 'ack'], until: 'detour' };
const PROBES = { kind: 'sequence', nodes: [1], startedBy: [1], since: 'calm', until: 'calm', weight: 2.3 };

/** Node 1's verdict on node 3. */
const verdict = (/** @type {Moment} */ { beliefs }) => beliefs[2];

const inSeconds = (/** @type {number} */ us) => `${decimal(us / SECOND_US, 1, 1)} s`;
const delay = (/** @type {Take} */ { compare }) => compare.crashes[0].median ?? Infinity;
const detection = (/** @type {Take} */ { ping, dead }) => ({ detected: inSeconds(dead.at - ping.from) });
/** Messages per running node and second. */
const rate = (/** @type {Moment} */ { frame }) => (frame.sent * SECOND_US) / (frame.up * frame.now);
const load = (/** @type {Take} */ { calm }) => rate(calm);
/** At 20 nodes, a multiplier of 3 keeps the suspicion timeout near 4 s. */
const swimAt = (/** @type {string} */ loss) => ({ nodes: 20, knobs: { loss, 'suspicion-mult': '3' }, dice: 3 });

/**
 * Returns one bar for each detector.
 * @param {(take: Take) => number} measure
 * @param {(value: number) => string} format
 * @param {string} [suffix] Follows the cast's name in the key of the bar's label.
 */
function barsOf(measure, format, suffix = '') {
  return (/** @type {Takes} */ takes) =>
    DETECTORS.map((cast) => {
      const value = measure(takes[cast]);
      return { label: cast + suffix, value, text: format(value) };
    });
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'swim',
  minutes: 4,
  words: {
    name: 'SWIM failure detection',
    goal: 'Trace the steps by which SWIM turns a missing reply into a verdict.',
    setup:
      'Five nodes are all linked to each other. Every second, each pings one peer and expects a reply, called an ' +
      'ack. Node 1 pings node 3 and gets no ack: either node 3 has crashed, or the link between the two is broken.',
    steps: {
      calm: 'In SWIM, a node probes one peer per second: it sends a ping and gets an ack.',
      ping: ['Node 3 crashes.', 'Node 3 has crashed, so node 1’s ping gets no ack.'],
      guess: 'A crash or a broken link? Either way, all that node 1 sees is a missing ack.',
      request: 'No ack, so node 1 asks two others to ping node 3. This is a ping-req.',
      detour: 'If only the link is broken, a helper reaches node 3 and relays its ack.',
      indirect: 'But node 3 has crashed, so neither helper gets an ack.',
      suspect: 'With no ack on any path, node 1 suspects node 3.',
      dead: [
        'Node 3 has until the suspicion timeout to respond.',
        'The suspicion times out, and node 1 declares node 3 dead.',
      ],
      compare: 'With 20 nodes, a heartbeat goes to every peer, but a SWIM probe to only one.',
      end: 'Back to the first run: node 3 is declared dead {detected} after it crashes.',
    },
    question: 'How can node 1 rule out a broken link?',
    options: {
      again: 'Ping node 3 again',
      others: 'Have others ping node 3',
      wait: 'Wait longer',
    },
    why:
      'One missing ack proves little, so SWIM tries other paths, then gives the node time to respond. In a large ' +
      'cluster with little loss, it sends far fewer messages than heartbeats.',
    takeaway: 'Get a second opinion before declaring a node dead.',
    labels: {
      crashed: 'If node 3 has crashed',
      broken: 'If only the link is broken',
      delay: 'Time to detect a crash',
      load: 'Messages/s per node (no crash, no loss)',
      heartbeat: 'Heartbeats every second, timeout set to match SWIM',
      swim: 'SWIM',
      heartbeatLoad: 'Heartbeats: one to each of 19 peers',
      swimLoad: 'SWIM: one ping and one ack',
    },
    teacher:
      'This is SWIM with suspicion (Das, Gupta, Motivala 2002). The diagram shows only the events behind node 1’s ' +
      'verdict; the other nodes probe too. The seed was chosen so that node 1 is first. By default, memberlist asks ' +
      'three nodes, also tries TCP, and adds Lifeguard, whose timeout shrinks as other nodes confirm the suspicion. ' +
      'The comparison shows the median time to a verdict, with seeds in which the two tie. The suspicion timeout ' +
      'stays near 4 s. The heartbeat timeout is {timeout} s, from the last heartbeat, and is checked once a second. ' +
      'SWIM’s two messages hold at any cluster size. At 20% loss, retries and gossip about false suspicions raise ' +
      'them to {lossy}, and most of its advantage is gone.',
    slider: {
      label: 'Suspicion timeout (s)',
      result: 'Node 3 gets {value} s to respond, and is declared dead {detected} after the crash.',
    },
    next: 'Open the menu of node 5 and ask why it believes node 3 is dead.',
  },
  terms: ['indirectProbe'],
  scenario:
    'gossip 4; protocol swim; nodes 5; seed 103; set detector suspicion; set indirect-checks 2; set tcp-fallback false',
  show: [CHAIN],
  view: { traffic: { kinds: [] }, countdowns: false },
  steps: [
    {
      name: 'calm',
      until: '2 s',
      duration: 5,
      show: ['stage', PROBES],
      view: { focus: [1], traffic: { nodes: [1], kinds: ['ping', 'ack'] } },
    },
    {
      name: 'ping',
      on: SMALL,
      does: ['kill 3'],
      until: { message: 'ping', from: 1, to: 3 },
      duration: 3,
      show: [UNANSWERED],
    },
    {
      name: 'guess',
      on: SMALL,
      asks: ['again', 'others', 'wait'],
      show: [
        { ...UNANSWERED, title: 'crashed' },
        { ...UNANSWERED, title: 'broken', source: 'link' },
      ],
    },
    {
      name: 'request',
      on: 'main',
      until: { message: 'indirect-ping', from: 1, count: 2 },
      duration: 4,
      reveals: true,
      show: ['stage', { kind: 'code', node: 1, listing: 'probe', dimmed: false, weight: 1.3 }],
      view: { traffic: { nodes: [1], kinds: ['indirect-ping'] } },
    },
    { name: 'detour', on: 'link', until: '900 ms', duration: 5, show: [DETOUR] },
    {
      name: 'indirect',
      on: 'main',
      until: '150 ms',
      duration: 3,
    },
    {
      name: 'suspect',
      on: 'main',
      until: { event: 'accused', peer: 3 },
      duration: 3,
    },
    {
      name: 'dead',
      on: 'main',
      until: { event: 'belief', node: 1, peer: 3 },
      duration: 4,
    },
    {
      name: 'compare',
      on: [...DETECTORS, 'lossy'],
      does: ['kill 3'],
      until: '28 s',
      duration: 0.5,
      show: ['delay', 'load'].map((of) => ({ figure: 'bars', of })),
    },
    { name: 'end', on: 'main', show: [CHAIN] },
  ],
  casts: {
    link: { instead: { 'kill 3': 'cut 1 > 3' } },
    heartbeat: { nodes: 20, protocol: 'heartbeat', knobs: { timeout: '5s' }, dice: 5 },
    swim: swimAt('0%'),
    lossy: swimAt('20%'),
  },
  bars: {
    delay: barsOf(delay, inSeconds),
    load: barsOf(load, (value) => decimal(value, 0), 'Load'),
  },
  // With up to ten nodes, the timeout is this many probe intervals of 1 s.
  slider: { setting: 'suspicion-mult', values: ['1', '2', '4', '8', '16'], initial: '4', facts: detection },
  facts: ({ main, heartbeat, lossy }) => ({
    ...detection(main),
    timeout: count(parseDuration(heartbeat.compare.knobs.timeout) / SECOND_US),
    lossy: decimal(rate(lossy.compare), 0),
  }),
  answer: () => 'others',
  holds: ({ main: { calm, dead }, heartbeat, swim }) =>
    verdict(calm) === BELIEF.ALIVE &&
    verdict(dead) !== BELIEF.ALIVE &&
    dead.frame.false_positives === 0 &&
    [heartbeat, swim].every((take) => delay(take) < Infinity) &&
    load(swim) < load(heartbeat) / 2,
  picked: ({ main: { ping, indirect, suspect, dead }, link, heartbeat, swim }) =>
    [heartbeat, swim].every((take) => inSeconds(delay(take)) === inSeconds(dead.at - ping.from)) &&
    [heartbeat, swim].every(({ compare }) => compare.frame.false_positives === 0) &&
    Math.round(load(heartbeat)) === 19 &&
    Math.round(load(swim)) === 2 &&
    link.detour.frame.false_suspicions === 0 &&
    lasted(ping) < 1e6 &&
    indirect.frame.suspect[2] === 0 &&
    verdict(suspect) === BELIEF.SUSPECT &&
    suspect.frame.suspect[2] === 1 &&
    verdict(dead) === BELIEF.DEAD &&
    dead.frame.dead[2] === 1,
};
