import { valuesOf } from '../reading.js';

const SYNCHRONIZED = 'clock 1 +0s';
const HISTORY = { kind: 'history', nodes: [1, 2], clocks: true, until: 7_000_000 };

/** @param {string} since */
const exchange = (since) => [{ ...HISTORY, exchangeOf: 1, since }];
/** @param {string} skew */
const ahead = (skew) => ({ instead: { [SYNCHRONIZED]: `clock 1 +${skew}` } });

/** @type {import('../types.js').Lesson} */
export default {
  id: 'last-writer-wins',
  minutes: 3,
  terms: ['lastWriterWins'],
  nextIn: 'slider',
  words: {
    name: 'Last writer wins',
    goal: 'Predict which of two conflicting writes survives when replicas compare timestamps.',
    setup:
      'While their link is down, node 1 writes A, and two seconds later node 2 writes B to the same key. Each ' +
      'node stamps its write with its own clock, and node 1’s clock is ten seconds fast. When the link recovers, ' +
      'the nodes compare timestamps.',
    steps: {
      first: 'The link is down. Node 1 writes A, with a timestamp from its own clock.',
      second: 'Two seconds later, node 2 writes a conflicting value, B, to the same key.',
      heal: [
        'The link recovers, and the nodes compare timestamps.',
        'The higher timestamp wins: both nodes keep B, and A is lost.',
      ],
      guess: 'We repeat both writes, but node 1’s clock is ten seconds fast.',
      skew: [
        'The link recovers, and the nodes compare timestamps.',
        'The fast clock makes A win, although B was written later.',
      ],
      end: 'The replicas agree, but one write is silently discarded.',
    },
    question: 'Which value survives the exchange?',
    options: {
      older: 'The earlier write, A',
      newer: 'The later write, B',
      both: 'Both',
    },
    why:
      'Each write is stamped by its own node’s clock, and the highest timestamp wins. The replicas can’t tell a ' +
      'later write from a fast clock.',
    takeaway: 'Timestamps resolve conflicts by throwing writes away.',
    teacher:
      'Cassandra resolves conflicts this way, so its clocks must be synchronized. Even perfect clocks lose one ' +
      'of two concurrent writes. Ask where that is acceptable (a profile picture) and where it is not (a ' +
      'shopping cart).',
    slider: {
      label: 'Clock 1 is ahead by',
      result: 'B was written 2 s after A. With clock 1 ahead by {value}, both nodes keep {kept}.',
    },
    next: 'Drag the slider to the furthest that clock 1 can be ahead while B survives.',
    nextAnswer:
      '1 s on this slider. B was written 2 s after A, so it keeps the higher timestamp as long as clock 1 is less ' +
      'than 2 s ahead.',
  },
  scenario: 'gossip 8; protocol anti-entropy; nodes 2; seed 1; set merge last-writer; set mode push; set latency 600ms',
  show: [HISTORY],
  steps: [
    { name: 'first', does: [SYNCHRONIZED, 'partition 1 | 2', 'inject 1'], until: '2 s', duration: 2 },
    { name: 'second', does: ['inject 2'], until: '2 s', duration: 2 },
    { name: 'heal', on: 'main', does: ['heal'], until: '3 s', duration: 4, show: exchange('heal') },
    { name: 'guess', on: 'skewed', asks: ['older', 'newer', 'both'] },
    { name: 'skew', on: 'skewed', does: ['heal'], until: '3 s', duration: 4, reveals: true, show: exchange('skew') },
    { name: 'end', on: 'skewed', show: exchange('skew') },
  ],
  casts: { skewed: ahead('10s') },
  slider: {
    setting: 'clock',
    values: ['0s', '1s', '3s', '5s', '10s'],
    initial: '10s',
    vary: ahead,
    measure: ({ skew }) => ({ earlierWins: Number(valuesOf(skew)[0] === 'A') }),
    goal: { holds: ({ earlierWins }) => !earlierWins, only: 'highest' },
    claim: { earlierWins: 'rises' },
    facts: ({ skew }) => ({ kept: valuesOf(skew)[0] }),
  },
  facts: () => ({}),
  answer: ({ skewed }) => (valuesOf(skewed.skew)[0] === 'A' ? 'older' : 'newer'),
  holds: ({ main, skewed }) =>
    valuesOf(main.second).join() === 'A,B' &&
    valuesOf(main.heal).join() === 'B,B' &&
    valuesOf(skewed.skew).join() === 'A,A',
};
