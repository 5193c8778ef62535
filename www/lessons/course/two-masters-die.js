import { numberOf } from '../../engine/facts.js';
import { count, decimal } from '../../words/words.js';
import { epochOf } from '../reading.js';

/** @import { Moment, StageView, Take } from '../types.js' */

const REPLICAS = [6, 7];
const VOTERS = [3, 4, 5];
const CRASH_US = 2e6;
/** A second election begins four timeouts after the first. */
const RETRY_US = 8e6;

/** @type {(nodes: number[]) => StageView['tallies']} */
const votesOf = (nodes) => nodes.map((node) => ({ node, id: 'votes', side: 'below' }));
/** @type {(id: string) => NonNullable<StageView['timers']>} */
const timersOf = (id) => REPLICAS.map((node) => ({ node, id, side: node === 6 ? 'right' : 'left' }));
/** @type {StageView} */
const ELECTION = { traffic: { kinds: ['ask-vote', 'vote'] }, trail: ['vote'] };

/** @type {(moment: Moment, node: number) => number} */
const votedIn = ({ tables }, node) => numberOf(tables[node - 1], 'voted-epoch');

/** @param {Moment} moment */
const winnersOf = ({ frame }) =>
  REPLICAS.filter((replica) => frame.range_node.some((node, i) => node === replica && frame.range_answers[i] === 1));

/** From the crash until all keys were served again, in microseconds. */
const outage = (/** @type {Take} */ { end }) => end.at - CRASH_US;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'two-masters-die',
  minutes: 4,
  nextControls: { actions: ['kill'] },
  nextActions: ['kill', 'kill', 'kill'],
  nextResult: { ending: 'stuck', reason: 'no-majority' },
  nextView: { places: { 8: [32, 26], 9: [68, 84], 10: [32, 84] }, upright: { 8: [72, 32], 9: [87, 92], 10: [13, 92] } },
  words: {
    name: 'Redis: a split vote',
    goal: 'Apply the majority rule to two elections at once, and explain why candidates wait a random time.',
    setup:
      'Two of five Redis masters crash. Their replicas ask for votes in the same epoch (election number), and ' +
      'each master votes once per epoch.',
    steps: {
      kill: [
        'Two of five masters crash at the same moment.',
        'Two masters crash, so some keys have none. Redis rejects all requests until both are replaced.',
      ],
      delay: [
        'Each replica waits a random time before it asks for votes.',
        'Each replica needs votes to replace its own master. By chance, their random waits end together.',
      ],
      guess: 'Both ask at almost the same time, in the same epoch (election number).',
      split: [
        'Each master votes for the request that reaches it first.',
        'A master has one vote per epoch, even for separate failovers. Neither replica gets three.',
      ],
      wait: [
        'Nobody won. Each replica must wait four timeouts before it tries again.',
        'After four timeouts, each waits a new random time. Node 6 is first.',
      ],
      retry: [
        'This time, node 6 asks alone.',
        'This time, node 6 asks alone. It gets three votes and becomes a master.',
      ],
      end: [
        'Now node 7 asks, in the next epoch.',
        'Node 7 needs three votes in the next epoch, and gets four: node 6 is now a master too.',
      ],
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
      request: 'vote for me, epoch {value}',
      outage: '{outage}',
      unavailable: 'of outage',
    },
    teacher:
      'This seed was chosen for its split vote. Of 24 real clusters that lost two of six masters at once, one ' +
      'needed 13.2 seconds and the others 3.7 to 4.7 seconds. Raft uses a random delay for the same reason. ' +
      'Higher latency makes collisions more likely; here it is 5 to 15 ms, and the timeout is 2 seconds. The ' +
      'replicas of masters 3 to 5 do not vote and are not drawn. Rejecting all requests is the default ' +
      '(cluster-require-full-coverage).',
    next: 'Pause the run, press Kill three times, then resume. Can two of five masters elect anyone?',
    nextAnswer: 'No. A replica needs votes from a majority of all five masters, which is three, and only two are left.',
  },
  terms: ['epoch'],
  scenario:
    'gossip 8; protocol redis; nodes 10; seed 509; set masters 5; set node-timeout 2s; set latency 5ms..15ms; ' +
    'at 2s kill 1,2',
  view: {
    places: { 1: [15, 12], 2: [85, 12], 3: [50, 8], 4: [52, 52], 5: [50, 86], 6: [15, 52], 7: [85, 52] },
    upright: { 1: [13, 6], 2: [87, 6], 3: [50, 8], 4: [50, 35], 5: [50, 78], 6: [13, 56], 7: [87, 56] },
    timers: timersOf('election-delay'),
    messages: { 'ask-vote': { row: 'epoch', label: 'request', to: VOTERS } },
    traffic: { kinds: [] },
    badges: false,
    about: 2,
  },
  // The lengths of the steps fit this seed, so that each shows either a timer or messages in flight.
  // `picked` checks them.
  steps: [
    { name: 'kill', until: 'node 2 counts as dead', duration: 3, view: { timers: [] } },
    { name: 'delay', on: 'main', until: '815 ms', duration: 4 },
    {
      name: 'guess',
      on: 'main',
      until: '9 ms',
      duration: 3,
      asks: ['two', 'three', 'five'],
      view: { ...ELECTION, inFlight: true },
    },
    {
      name: 'split',
      on: 'main',
      until: '11 ms',
      duration: 5,
      reveals: true,
      view: { ...ELECTION, tallies: votesOf(REPLICAS) },
    },
    {
      name: 'wait',
      on: 'main',
      until: '8635 ms',
      duration: 6,
      view: { timers: [...timersOf('election-retry'), ...timersOf('election-delay')], tallies: votesOf(REPLICAS) },
    },
    { name: 'retry', on: 'main', until: '23 ms', duration: 5, view: { ...ELECTION, tallies: votesOf([6]) } },
    {
      name: 'end',
      on: ['main', 'unscripted'],
      until: 'all keys are served',
      duration: 4,
      view: {
        ...ELECTION,
        tallies: votesOf([7]),
        headline: { value: 'outage', note: 'unavailable', at: [28, 84], upright: [20, 86] },
      },
    },
  ],
  casts: { unscripted: {} },
  facts: ({ unscripted }) => ({ runs: count(1000), outage: `${decimal(outage(unscripted) / 1e6, 1)} s` }),
  /** In this seed, two votes lose and three win. */
  answer: () => 'three',
  /** The keys are back after one election, or not before the retry. */
  holds: ({ unscripted }) => unscripted.kill.came && (outage(unscripted) < 6e6 || outage(unscripted) > RETRY_US),
  picked({ main, unscripted }) {
    const first = epochOf(main.delay, 6) + 1;
    return (
      REPLICAS.every((node) => epochOf(main.delay, node) === first - 1 && epochOf(main.guess, node) === first) &&
      VOTERS.every((node) => votedIn(main.guess, node) < first && votedIn(main.split, node) === first) &&
      winnersOf(main.wait).length === 0 &&
      epochOf(main.wait, 6) === first &&
      winnersOf(main.retry).join() === '6' &&
      main.end.at === unscripted.end.at
    );
  },
  odds: {
    collide: { share: 0.018, runs: 1000, happens: ({ unscripted }) => outage(unscripted) > RETRY_US },
  },
};
