import { bytes, count } from '../../words/words.js';

/** @import { Take } from '../types.js' */

/** Bytes per second that a link carries. */
const CAPACITY = 7500;
/** Bytes in a server's reply to a rejoin. A test compares this with the engine's messages. */
export const JOIN = 3415;
const SERVER = 1;
/** A node whose suspicion of the server times out. */
const ACCUSER = 8;
/** The suspicion timeout once other nodes have confirmed it, rounded. A test compares this with the run. */
const SUSPICION_TIMEOUT = 6_000_000;
const RATE = 10;
const [FIRST, LAST] = [11, 40];
const LAST_RESTART = ((LAST - FIRST) / RATE) * 1_000_000;

/**
 * A node is down too briefly to miss a probe, so that suspicions come from the queues.
 * @param {number} rate Restarts per second.
 */
const rollout = (rate) => `rolling ${FIRST}-${LAST} 1 ${Math.round(1000 / rate)}ms 10ms`;

const QUEUE = {
  kind: 'queue',
  node: SERVER,
  messageKinds: { memberList: ['push-pull-reply'], gossip: ['gossip'], ping: ['ping'], ack: ['ack', 'tcp-ack'] },
  /** memberlist's probe interval: a probe that has no ack by then has failed. */
  deadline: 1_000_000,
  span: 10_000_000,
};
const RESTARTS = {
  ...QUEUE,
  until: 1_000_000,
  max: 5,
  span: 5_000_000,
  title: 'queue',
  upTo: 'delay',
  parts: ['messages', 'requests', 'loop'],
};
const ONSET = { ...QUEUE, title: 'queue', until: 'guess', max: 12 };
const RACE = { ...QUEUE, title: 'queue', until: 'dead', max: 14, follow: 'refutation' };
const WHOLE = { ...QUEUE, until: 'compare', max: 14 };
const RECOVERY = { ...WHOLE, parts: [], upTo: 'delay', markRecovery: true, countDead: true };
const BOTH = ['main', 'unprobed'];

/** @param {Take} take */
const outcome = ({ compare: { frame } }) => ({ victims: count(frame.falsely_accused) });

/** @type {import('../types.js').Lesson} */
export default {
  id: 'storm',
  minutes: 6,
  terms: ['gossipStorm'],
  words: {
    name: 'Gossip storm',
    goal: 'Trace how a routine rollout can overload a cluster, and choose a safe restart rate.',
    setup:
      'A rollout restarts 30 of 40 nodes, ten per second, and each fetches the member list from server 1. The ' +
      'server sends everything through one queue, whose delay reaches about 8 s within 2 s. A node is suspected ' +
      'if its ack takes over 1 s, and then has about 6 s to refute the suspicion by gossip.',
    steps: {
      cluster: 'This cluster has 40 healthy nodes. Node 1 is the server, the contact for joining.',
      roll: 'Ten nodes restart per second. Each asks for the member list, and the replies pile up.',
      late: 'Server 1’s ack to a ping waits in the same queue, far past the 1 s deadline.',
      suspect: 'With no ack in time, other nodes suspect a healthy server.',
      ping: 'Server 1’s own ping is stuck too, so it suspects a healthy node.',
      guess: 'Server 1 queues its refutation. The suspicion timeout is about 6 s.',
      dead: [
        'The refutation moves through the queue while the suspicion timers run.',
        'The suspicion times out while the refutation is still in the queue.',
      ],
      relay: 'Gossip about such suspicions now fills the back of server 1’s queue.',
      loop: 'The member lists are gone, but acks are still late: now they wait behind gossip.',
      compare: 'With probes off, the queue drains sooner and no live node is declared dead.',
      end: 'Ten restarts per second cause a storm. Find a rate at which no node is declared dead.',
    },
    question: 'Which happens first?',
    options: {
      slow: 'The refutation gets out',
      dead: 'Server 1 is declared dead',
    },
    why: 'Restarts fill the server’s queue. Late acks cause suspicions, and gossip about them delays more acks.',
    takeaway: 'Overload looks like failure, so limit the restart rate.',
    labels: {
      queue: 'Server 1’s outgoing queue',
      main: 'With probes',
      unprobed: 'Experiment: no probes, so no suspicions',
    },
    teacher:
      'Each rejoin takes {join}, so the server needs {need}/s but has {carries}/s. Every link is this narrow, to ' +
      'stand in for a much larger cluster, so a rejoining node may be briefly suspected at any rate. Most ' +
      'suspicions involve restarted nodes, which gossip every member that they learn of, even on pings, which ' +
      'makes those large. Ping-reqs wait in the same queues. Periodic full syncs are off. The suspicion timeout ' +
      'starts longer and shrinks to about 6 s as other nodes confirm it. A refutation that arrives late revives ' +
      'the server, until the next suspicion. Slack’s outage of February 22, 2022 is often called a gossip storm, ' +
      'but the public report describes none: Consul restarts emptied caches, and cache misses overloaded the ' +
      'database. Present this run as a similar loop, not a reconstruction.',
    slider: {
      label: 'Restarts per second',
      result: 'Restart rate: {value} per second. Live nodes declared dead: {victims}.',
    },
    next: 'Find the highest restart rate that causes no false positive.',
  },
  scenario:
    'gossip 4; protocol swim; nodes 40; seed 4; set latency 0.5ms..2ms; set contacts 1; set metadata-bytes 0; ' +
    `set compression off; set handling 1ms; set push-pull-interval 60min; set capacity ${CAPACITY}`,
  steps: [
    { name: 'cluster', on: BOTH, show: [{ kind: 'roster', server: SERVER }] },
    {
      name: 'roll',
      on: BOTH,
      does: [rollout(RATE)],
      until: '550 ms',
      duration: 4,
      show: [RESTARTS],
    },
    { name: 'late', on: BOTH, until: '700 ms', duration: 3, show: [{ ...ONSET, upTo: 'lateAcks' }] },
    {
      name: 'suspect',
      on: BOTH,
      until: '700 ms',
      duration: 2,
      show: [{ ...ONSET, follow: 'none', upTo: 'suspicions' }],
    },
    { name: 'ping', on: BOTH, until: '300 ms', duration: 1, show: [{ ...ONSET, follow: 'ping', upTo: 'suspicions' }] },
    {
      name: 'guess',
      on: BOTH,
      asks: ['slow', 'dead'],
      show: [{ ...ONSET, follow: 'refutation', timeout: SUSPICION_TIMEOUT, upTo: 'suspicions' }],
    },
    {
      name: 'dead',
      on: BOTH,
      until: '6750 ms',
      duration: 7,
      reveals: true,
      show: [{ ...RACE, accuser: ACCUSER, upTo: 'dead' }],
    },
    {
      name: 'relay',
      on: BOTH,
      show: [{ ...RACE, follow: 'suspicion', lastRestart: LAST_RESTART }],
    },
    {
      name: 'loop',
      on: BOTH,
      until: '6 s',
      duration: 6,
      show: [
        {
          ...WHOLE,
          title: 'queue',
          until: 'loop',
          parts: ['messages', 'loop'],
          lastRestart: LAST_RESTART,
        },
      ],
    },
    {
      name: 'compare',
      on: BOTH,
      until: '15 s',
      duration: 4,
      show: [
        { ...RECOVERY, title: 'main' },
        { ...RECOVERY, title: 'unprobed', source: 'unprobed' },
      ],
    },
    { name: 'end', on: 'main', show: [{ ...WHOLE, parts: ['loop'], countDead: true }] },
  ],
  casts: { unprobed: { knobs: { 'probe-interval': '60min' } } },
  slider: {
    setting: 'restart rate',
    values: ['1', '2', '3', '5', '10', '20'],
    initial: String(RATE),
    vary: (rate) => ({ instead: { [rollout(RATE)]: rollout(Number(rate)) } }),
    facts: outcome,
  },
  facts: () => ({ carries: bytes(CAPACITY), join: bytes(JOIN), need: bytes(RATE * JOIN) }),
  answer: ({ main: { compare } }) => (compare.frame.falsely_accused > 0 ? 'dead' : 'slow'),
  holds: ({ main: { loop, dead, compare }, unprobed }) =>
    loop.frame.false_suspicions > 0 &&
    compare.frame.falsely_accused > 0 &&
    dead.frame.up === dead.frame.nodes &&
    compare.frame.false_suspicions > dead.frame.false_suspicions &&
    unprobed.compare.frame.false_suspicions === 0,
  picked: ({ main: { suspect, dead } }) =>
    suspect.frame.suspect[SERVER - 1] > 1 && suspect.frame.falsely_accused === 0 && dead.frame.dead[SERVER - 1] > 20,
  others: { seeds: 20 },
};
