import { count } from '../../words/words.js';
import { epochOf } from '../reading.js';

/** A second election begins four timeouts after the first. */
const RETRY_US = 8e6;
const VOTES = {
  kind: 'tally',
  nodes: [6, 7],
  voters: [1, 2, 3, 4, 5],
  messageKinds: ['ask-vote'],
  origin: 'kill',
  detail: 'Epoch',
  title: 'votes',
};
const REQUESTS = {
  kind: 'sequence',
  nodes: [6, 3, 7],
  nodeLabels: { 3: 'master' },
  origin: 'kill',
  messageKinds: ['ask-vote'],
  messageLabels: { 'ask-vote': 'request' },
  detail: 'Epoch',
  title: 'requests',
  hide: /** @type {const} */ (['verdict', 'timer', 'takeover']),
};
const CODE = { kind: 'code', listing: 'failover' };
const [WAITING, HEARING] = ['if my master', 'on vote request'];
const CLOCK = { kind: 'timeline', nodes: [6, 7], since: 'kill', title: 'clock' };

/**
 * A replica's wait from its master's FAIL to its request for votes.
 * @param {number} node
 * @returns {import('../../views/timeline.js').SpanSpec}
 */
const delayOf = (node) => ({
  label: `delay${node}`,
  from: { kind: 'verdict', node, peer: node - 5, belief: 'dead' },
  to: { kind: 'send', node, name: 'ask-vote' },
});
/** The same wait before a retry, on a clock that starts when the four timeouts are over. */
const newDelayOf = (/** @type {number} */ node) => ({ ...delayOf(node), from: undefined });
/** Two copies of one run: `ahead` plays on to the end of both new waits, while `main` stops between them. */
const BOTH = ['main', 'ahead'];
/** @type {import('../../views/timeline.js').SpanSpec[]} */
const [DETECT, BACKOFF, RETRY] = [
  { label: 'detect', to: { kind: 'verdict', node: 7, peer: 2, belief: 'dead' } },
  { label: 'backoff', from: 'previous', timeouts: 4 },
  { label: 'retry', from: 'previous', to: { kind: 'takeover', node: 7 } },
];

/**
 * The latest epoch in which a node has voted.
 * @param {import('../types.js').Moment} moment
 * @param {number} node
 */
const votedIn = ({ tables }, node) => Number(tables[node - 1].facts.find(([label]) => label === 'Voted in epoch')?.[1]);

const hasWinner = (/** @type {import('../types.js').Moment} */ { frame }) =>
  frame.range_node.some((node, i) => (node === 6 || node === 7) && frame.range_answers[i] === 1);

/** From the crash until all keys were served again, in microseconds. */
const outage = (/** @type {import('../types.js').Take} */ { kill, end }) => end.at - kill.from;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'two-masters-die',
  minutes: 4,
  words: {
    name: 'Redis: a split vote',
    goal: 'Apply the majority rule to two elections at once, and explain why candidates wait a random time.',
    setup:
      'Two of five Redis masters crash. Their replicas ask for votes in the same epoch (election number), and each ' +
      'master votes once per epoch.',
    steps: {
      calm: 'The slots (groups of keys) are divided among five masters, each with a replica.',
      kill: ['Masters 1 and 2 crash together.', 'Masters 1 and 2 crash and are marked dead: FAIL.'],
      rule: 'When its master is marked FAIL, a replica first waits a random time.',
      ask: ['Both replicas wait.', 'By chance, the two random waits end at almost the same moment.'],
      guess: 'Neither has heard the other yet, so both go from epoch (election number) {oldEpoch} to {splitEpoch}.',
      split: 'Each master votes once per epoch, for the first request to arrive. No one gets 3.',
      wait: 'After a failed election, a replica must wait four times the timeout to retry.',
      redraw: ['Each replica draws a new random wait.', 'Each replica draws a new random wait. This time the two waits end apart.'],
      hear: ['Node 6 asks first.', 'Node 7 hears node 6 before asking, and adopts its higher epoch.'],
      vote: ['Node 7 is still waiting.', 'So node 7 asks in the next epoch, where masters can vote again. Both win.'],
      end: ['The same run again, on one clock.', 'Waiting to retry took up most of the outage.'],
    },
    question: 'How many votes does a replica need to win?',
    options: {
      two: 'Two (majority of survivors)',
      three: 'Three (majority of all five)',
      five: 'Five (every master)',
    },
    why:
      'A majority counts all five masters, even crashed ones. The random wait makes a split rare: {collide} of ' +
      '{runs} runs needed a retry.',
    takeaway: 'Masters vote once per epoch, so a split vote costs a retry.',
    labels: {
      votes: 'Votes for each replica',
      clock: 'Time since the crash (timeout: 2 s)',
      detect: 'Until node 7 marks its master FAIL',
      delay6: 'Node 6 waits 0.5 s + random, then asks',
      delay7: 'Node 7 waits 0.5 s + random, then asks',
      backoff: 'No majority: it waits 4 timeouts',
      request: 'request',
      firstRequests: 'Vote requests go to all nodes (one master shown). Setup used epochs 1 to {oldEpoch}',
      increment: 'epoch {oldEpoch} + 1 = {splitEpoch}',
      requests: 'Vote requests (one master shown)',
      retryClock: 'Time since the 4 timeouts ended',
      master: 'master',
      retry: 'It waits 0.5 s + random, asks and wins',
    },
    teacher:
      'This seed was chosen for its split vote. Of 24 real clusters that lost two of six masters at once, one ' +
      'needed 13.2 seconds and the others 3.7 to 4.7 seconds. Raft uses a random delay for the same reason. ' +
      'Higher latency makes collisions more likely; here it is 5 to 15 ms.',
    next: 'How many crashed masters block a failover?',
  },
  terms: ['epoch'],
  scenario: 'gossip 2; protocol redis; nodes 10; seed 256; set masters 5; set node-timeout 2s; set latency 5ms..15ms',
  view: { traffic: { kinds: [] } },
  steps: [
    { name: 'calm', until: '2 rounds', duration: 4 },
    { name: 'kill', does: ['kill 1,2'], until: 'node 2 counts as dead', duration: 6 },
    { name: 'rule', on: 'main', show: [{ ...CODE, node: 6, blocks: [WAITING] }] },
    {
      name: 'ask',
      on: BOTH,
      until: { message: 'ask-vote' },
      duration: 3,
      show: [{ ...CLOCK, until: 5.5e6, digits: 3, spans: [delayOf(6), delayOf(7)] }],
    },
    {
      name: 'guess',
      on: BOTH,
      until: '15 ms',
      duration: 2,
      asks: ['two', 'three', 'five'],
      show: [{ ...REQUESTS, since: 'ask', until: 'guess', messageLabels: { 'ask-vote': 'increment' }, detail: undefined, title: 'firstRequests' }],
    },
    { name: 'split', on: BOTH, until: '50 ms', duration: 1, reveals: true, show: [{ ...VOTES, since: 'ask' }] },
    {
      name: 'wait',
      on: BOTH,
      // The rest of the four timeouts, which began with the requests.
      until: '7930 ms',
      duration: 3,
      show: [{ ...CLOCK, spans: [DETECT, delayOf(7), BACKOFF] }],
    },
    {
      name: 'redraw',
      on: 'ahead',
      until: { message: 'ask-vote', from: 7 },
      duration: 3,
      show: [{ ...CLOCK, since: 'redraw', title: 'retryClock', spans: [newDelayOf(6), newDelayOf(7)] }],
    },
    {
      name: 'hear',
      on: 'main',
      until: { message: 'ask-vote', from: 6, to: 3 },
      duration: 2,
      show: [{ ...REQUESTS, since: 'hear', until: 'hear' }, { ...CODE, node: 7, blocks: [HEARING], firstLines: 2, weight: 1.5 }],
    },
    {
      name: 'vote',
      on: 'main',
      until: 'all keys are served',
      duration: 3,
      show: [{ ...REQUESTS, since: 'hear', until: 'vote' }, { ...VOTES, since: 'hear', times: false, weight: 1.5 }],
    },
    {
      name: 'end',
      on: 'replay',
      until: 'all keys are served',
      duration: 3,
      show: [{ ...CLOCK, until: 'end', spans: [DETECT, delayOf(7), BACKOFF, RETRY] }],
    },
  ],
  casts: { ahead: {}, replay: {} },
  facts: ({ main }) => ({
    runs: count(1000),
    oldEpoch: count(epochOf(main.kill, 6)),
    splitEpoch: count(votedIn(main.split, 3)),
  }),
  /** In this seed, two votes lose and three win. */
  answer: () => 'three',
  /** The keys are back after one election, or not before the retry. */
  holds: ({ replay }) => replay.kill.came && (outage(replay) < 6e6 || outage(replay) > RETRY_US),
  picked: ({ main, replay }) =>
    !hasWinner(main.split) &&
    [6, 7].every((node) => epochOf(main.kill, node) + 1 === votedIn(main.split, 3)) &&
    outage(replay) > 10e6 &&
    // Node 6 won the next epoch, so it could vote in the one after that.
    votedIn(main.vote, 6) === votedIn(main.split, 3) + 2,
  odds: {
    collide: { share: 0.018, runs: 1000, happens: ({ replay }) => outage(replay) > RETRY_US },
  },
};
