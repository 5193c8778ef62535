import { bytes, count } from '../../words/words.js';
import { allLivingKnow, informedByRound } from '../reading.js';

/** @param {import('../types.js').Take} take */
const toAll = ({ all }) => informedByRound(all).length - 1;
/** @param {import('../types.js').Take} take */
const toHalf = ({ all }) => informedByRound(all).findIndex((informed) => 2 * informed >= all.frame.nodes);

/** Push takes longest, so its run keeps the time. */
const CASTS = ['push', 'pull', 'main'];
/** One of the last three nodes in the small run of pull. */
const ASKER = 3;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'push-pull',
  minutes: 4,
  terms: ['push', 'pull', 'pushPull'],
  words: {
    name: 'Push, pull, and push-pull',
    goal: 'Compare push and pull at the start and at the end of an update’s spread.',
    setup:
      'One of 500 nodes has an update. With push, each informed node sends it to one random peer per round. With ' +
      'pull, each node asks one random peer per round. Consider a round in which only five nodes still lack it.',
    steps: {
      guess: '500 nodes, one update. A node starts at most one exchange per round.',
      half: 'At first, push and pull both roughly double the count each round.',
      all: [
        'Watch how long the last few nodes take.',
        'Pull is done in round {pullAll}, when push is at {lateNodes} nodes. Push needs {lateRounds} more rounds.',
      ],
      pushTail: [
        'Push: the last 3 nodes wait to be picked.',
        'Push: the last 3 nodes must wait to be picked. Only {useful} of {pushes} messages find them.',
      ],
      pushStart: [
        'Now a cluster of only 12 nodes.',
        'Up close, with 12 nodes: as more nodes have the update, pushes become duplicates.',
      ],
      pullTail: [
        'Pull: the last 3 nodes ask for the update.',
        'A new run, with pull: the last 3 nodes all find an informed peer (other pulls not drawn).',
      ],
      both: [
        'A new run, with push-pull.',
        'Push-pull: informed nodes push and answer pulls. Here the count triples: {counts}.',
      ],
      end: 'Push takes {pushAll} rounds, pull {pullAll}, and push-pull only {bothAll}.',
    },
    question: 'Push or pull: which reaches the last few nodes faster?',
    options: {
      push: 'Push',
      pull: 'Pull',
      same: 'No difference',
    },
    why:
      'Near the end, a push rarely hits an uninformed node, but a pull almost always finds an informed one. ' +
      'Push-pull does both, so it also starts faster.',
    takeaway: 'At equal fanout, pull usually needs fewer rounds than push.',
    labels: {
      push: 'Push',
      pull: 'Pull',
      main: 'Push-pull',
    },
    teacher:
      'If a share p of nodes is uninformed, a round of pull leaves p² and a round of push leaves at least p/e ' +
      '(Demers et al. 1987, section 1.3). Early on, neither is clearly ahead: push reached half the nodes ' +
      'first in {start} of {runs} runs. Pull sends requests even when there are no updates. Total traffic was ' +
      '{pushBytes} for push, {pullBytes} for pull, and {bothBytes} for push-pull.',
    slider: {
      label: 'Push fanout',
      result:
        'Push with fanout {value} takes {pushAll} rounds. With fanout 1, pull takes {pullAll} and push-pull ' +
        '{bothAll}.',
    },
    next: 'Compare push and pull with 30% message loss.',
  },
  scenario: 'gossip 1; protocol rumor; nodes 500; seed 1; set mode push-pull; set clock rounds',
  show: [{ figure: 'columns', step: 'all', casts: CASTS }],
  steps: [
    { name: 'guess', on: CASTS, does: ['inject 1 {pizza}'], asks: ['push', 'pull', 'same'] },
    { name: 'half', on: CASTS, until: '7 rounds' },
    { name: 'all', on: CASTS, until: 'all know', reveals: true, duration: 7 },
    { name: 'pushStart', on: 'smallPush', does: ['inject 1 {pizza}'], until: '9 know', duration: 4, show: [{ figure: 'rounds', step: 'pushStart', result: false }] },
    { name: 'pushTail', on: 'smallPush', until: 'all know', duration: 4, show: [{ figure: 'rounds', step: 'pushTail' }] },
    {
      name: 'pullTail',
      on: 'smallPull',
      does: ['inject 1 {pizza}'],
      until: 'all know',
      duration: 3,
      show: [{ figure: 'rounds', step: 'pullTail', last: 1, askers: true, weight: 1.2 }, { kind: 'code', node: ASKER }],
    },
    {
      name: 'both',
      on: 'smallBoth',
      does: ['inject 1 {pizza}'],
      until: '2 rounds',
      duration: 3,
      show: [{ figure: 'rounds', step: 'both', answered: true }],
    },
    { name: 'end', on: CASTS },
  ],
  slider: { setting: 'fanout', values: ['1', '2', '3', '4', '5'], initial: '1' },
  casts: {
    push: { knobs: { mode: 'push' } },
    pull: { knobs: { mode: 'pull' } },
    smallPush: { nodes: 12, dice: 67, knobs: { mode: 'push' } },
    smallPull: { nodes: 12, dice: 27, knobs: { mode: 'pull' } },
    smallBoth: { nodes: 12, dice: 3280 },
  },
  facts: ({ main, push, pull, smallPush: { pushStart, pushTail }, smallBoth }) => {
    const named = Object.entries({ both: main, push, pull }).flatMap(([name, take]) => [
      [`${name}All`, count(toAll(take))],
      [`${name}Bytes`, bytes(take.all.frame.bytes)],
    ]);
    return {
      runs: count(400),
      counts: informedByRound(smallBoth.both).join(', '),
      lateNodes: count(informedByRound(push.all)[toAll(pull)] ?? push.all.frame.nodes),
      lateRounds: count(Math.max(0, toAll(push) - toAll(pull))),
      useful: count(pushTail.frame.knows - pushStart.frame.knows),
      pushes: count(pushTail.messages.length),
      ...Object.fromEntries(named),
    };
  },
  answer: ({ push, pull }) => (toAll(push) === toAll(pull) ? 'same' : toAll(push) < toAll(pull) ? 'push' : 'pull'),
  holds: ({ main, push, pull }) =>
    [main, push, pull].every(({ all }) => allLivingKnow(all)) &&
    [push, pull].every(({ all }) => main.all.at < all.at) && toAll(pull) - toHalf(pull) < toAll(push) - toHalf(push),
  picked: ({ smallPush, smallPull, smallBoth }) =>
    informedByRound(smallBoth.both).join() === '1,3,9' &&
    smallPush.pushStart.frame.knows === 9 && informedByRound(smallPull.pullTail).at(-2) === 9 &&
    smallPull.pullTail.frame.heard_at[ASKER - 1] === smallPull.pullTail.at,
  odds: {
    start: { share: 0.3975, runs: 400, happens: ({ push, pull }) => toHalf(push) < toHalf(pull) },
  },
};
