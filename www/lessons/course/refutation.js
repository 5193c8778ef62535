import { numberOf } from '../../engine/facts.js';
import { BELIEF } from '../../engine/frame.js';

/** @import { Moment } from '../types.js' */

const ABOUT_THREE = { row: 'member', about: 3 };
const CLAIM = { ...ABOUT_THREE, label: 'claim' };
const CARDS = [1, 2, 3, 4].map((node) => ({
  node,
  title: 'about',
  rows: [{ ...ABOUT_THREE, label: '' }],
  versions: true,
}));

const incarnation = (/** @type {Moment} */ { tables }) => numberOf(tables[2], 'incarnation');

/** @type {import('../types.js').Lesson} */
export default {
  id: 'refutation',
  minutes: 3,
  nextControls: { actions: [], hasCount: false },
  nextActions: ['pause 3', 'resume 3'],
  // A pause that nobody suspected has the outcome `unnoticed`.
  nextResult: { ending: 'answered', outcome: null },
  nextView: { cards: CARDS },
  words: {
    name: 'SWIM: refuting a suspicion',
    goal: 'Explain how a wrongly suspected node convinces the cluster that it is alive.',
    setup:
      'Node 3 pauses briefly, and the others suspect it. Every claim about node 3 carries a number, now 1. A higher ' +
      'number wins, and in a tie “suspect” overrides “alive”. Node 3 resumes and learns of the suspicion.',
    steps: {
      pause: [
        'Node 3 pauses, as in a long garbage collection.',
        'Paused by garbage collection, node 3 answers no ping. Node 1 suspects it and starts a timer.',
      ],
      spread: [
        'The suspicion spreads on pings and acks.',
        'The suspicion spreads: at the same incarnation number, v{before}, “suspect” overrides “alive”.',
      ],
      guess: 'Node 3 is about to resume. It must clear its name before the timer runs out.',
      refute: [
        'Node 3 resumes, and an ack tells it of the suspicion.',
        'An ack tells node 3 of the suspicion, so it raises its incarnation number from v{before} to v{after}.',
      ],
      cleared: [
        'Node 3’s messages now carry the new claim.',
        '“Alive, v{after}” overrides “suspect, v{before}”. The suspicion is refuted, and the timer stops.',
      ],
      late: [
        'Suppose that node 3 had stayed paused.',
        'Had node 3 stayed paused, the timer would have run out: a false positive.',
      ],
      end: 'Back in the first run, every node lists node 3 as alive, with incarnation v{after}.',
    },
    question: 'How can node 3 end the suspicion?',
    options: {
      ack: 'Answer the waiting pings',
      repeat: 'Say “alive” again',
      counter: 'Say “alive” with a higher number',
    },
    labels: { about: 'About node 3', claim: '3 {value}, v{version}' },
    why:
      'Acks and a repeated “alive” carry the old number, and in a tie “suspect” wins. Only node 3 raises its number, ' +
      'so a higher one is newer.',
    takeaway: 'Only the suspected node can clear its name.',
    teacher:
      'At the same incarnation, “suspect” overrides “alive”, so node 3’s late acks end no suspicion. Messages to a ' +
      'paused node wait in its inbox. As in the SWIM paper, claims here only piggyback on pings and acks. ' +
      'memberlist also sends separate gossip messages, which spread them faster.',
    next: '{openCard} node 3 and choose Pause. Once it is suspected, resume it. What is its number then?',
    nextAnswer:
      'Its incarnation number goes from 2 to 3. Only a higher number overrides the new suspicion, which is about ' +
      'incarnation 2.',
  },
  terms: ['incarnation'],
  scenario:
    'gossip 8; protocol swim; nodes 4; seed 36; set detector suspicion; set tcp-fallback false; set gossip false',
  view: {
    places: { 1: [34, 18], 2: [66, 18], 3: [66, 82], 4: [34, 82] },
    upright: { 1: [22, 32], 2: [78, 32], 3: [78, 70], 4: [22, 70] },
    cards: CARDS,
    about: 3,
    timers: [{ node: 1, id: 'suspicion', subject: 3 }],
    messages: { ping: CLAIM, ack: CLAIM },
    traffic: { kinds: [] },
    badges: false,
    countdowns: false,
  },
  steps: [
    {
      name: 'pause',
      does: ['freeze 3'],
      until: { event: 'accused', peer: 3 },
      duration: 4,
      view: { traffic: { nodes: [3] }, trail: true },
    },
    { name: 'spread', until: { event: 'belief', belief: 'suspect', count: 2 }, duration: 5 },
    { name: 'guess', until: '900 ms', duration: 1, asks: ['ack', 'repeat', 'counter'] },
    {
      name: 'refute',
      on: 'main',
      does: ['thaw 3'],
      until: { message: 'ack', to: 3 },
      duration: 3,
      reveals: true,
    },
    { name: 'cleared', on: 'main', until: 'node 3 counts as alive', duration: 6 },
    { name: 'late', on: 'paused', until: 'node 1 declares node 3 dead', duration: 3 },
    { name: 'end', on: 'main', view: { since: 'cleared' } },
  ],
  casts: { paused: {} },
  facts: ({ main }) => ({ before: String(incarnation(main.pause)), after: String(incarnation(main.cleared)) }),
  answer: () => 'counter',
  holds: ({ main: { pause, cleared } }) => cleared.came && incarnation(cleared) > incarnation(pause),
  picked: ({ main: { pause, spread, refute, cleared }, paused }) =>
    paused.late.came &&
    pause.beliefs[2] === BELIEF.SUSPECT &&
    spread.frame.suspect[2] === 3 &&
    refute.frame.suspect[2] === 3 &&
    incarnation(refute) > incarnation(pause) &&
    cleared.frame.false_positives === 0,
};
