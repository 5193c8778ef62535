import { BELIEF } from '../../engine/frame.js';

/** @import { Moment } from '../types.js' */

const WHY = { kind: 'sequence', why: { node: 1, about: { node: 3 } }, nodes: [1, 3], counters: true };
const SUSPICION = { ...WHY, nodes: undefined, until: 'pause', counters: false, messageLabels: { ping: 'unread' } };
const CLAIMS = {
  kind: 'state',
  nodes: [1, 3],
  rowLabels: { 'node 3': 'subject' },
  messages: 0,
  neutral: true,
  versionLabel: 'incarnation',
  cardTitles: false,
  title: 'lists',
};
const SPREAD = { ...WHY, why: { node: 4, about: { node: 3 } }, nodes: [1, 4], until: 'spread', counters: false };
const REFUTATION = {
  ...WHY,
  until: 'cleared',
  hide: ['timer', 'timeout'],
  messageKinds: ['gossip'],
  stoppedTimers: true,
};
const TIMEOUT = { ...WHY, until: 'late', counters: false, messageKinds: [], hide: ['timer'] };

const incarnation = (/** @type {Moment} */ { tables }) =>
  Number(tables[2].facts.find(([label]) => label === 'Incarnation')?.[1]);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'refutation',
  minutes: 3,
  words: {
    name: 'SWIM: refuting a suspicion',
    goal: 'Explain how a wrongly suspected node convinces the cluster that it is alive.',
    setup:
      'Node 3 pauses briefly, and node 1 suspects it. Soon “3 is suspect” and “3 is alive” are both spreading by ' +
      'gossip, and each node must decide which to believe. Messages can be delayed, and every machine has its own ' +
      'clock.',
    steps: {
      pause: ['Node 3 pauses, as in a long garbage collection.', 'Node 3 is only paused, but node 1 suspects it.'],
      spread: 'The suspicion spreads by gossip, here to node 4.',
      guess: 'Two claims about node 3 now compete: “suspect” and “alive”.',
      compare: 'Each claim carries node 3’s counter, its incarnation number: {after} is newer than {before}.',
      refute: 'Node 3 moved to incarnation {after} when it resumed and read the suspicion.',
      cleared: [
        'Node 3 gossips that it is alive.',
        '“Alive” at incarnation {after} overrides “suspect” at incarnation {before}.',
      ],
      rule: 'The rule: a suspected node increments its incarnation number and gossips “alive”.',
      late: ['Suppose that node 3 had stayed paused.', 'Had node 3 stayed paused, the timer would have run out.'],
      end: 'Node 3 refuted the suspicion, which stopped node 1’s timer.',
    },
    question: 'What reliably shows which claim is newer?',
    options: {
      clock: 'The time on the sender’s clock',
      accuser: 'A counter kept by node 1',
      counter: 'A counter kept by node 3',
    },
    labels: {
      unread: 'ping (waits unread)',
      lists: 'Two member lists, just after node 3 resumes',
      subject: 'node 3',
      incarnation: 'incarnation',
    },
    why:
      'Messages arrive out of order, and clocks disagree. But only node 3 increments its number, so a higher one is' +
      ' newer. In a tie, “suspect” overrides “alive”.',
    takeaway: 'Only the suspected node can clear its name.',
    teacher:
      'At the same incarnation, “suspect” overrides “alive”, so a late ack does not end a suspicion. Messages to ' +
      'a paused node wait in its inbox. A pause longer than the suspicion ' +
      'timeout ends in a false positive.',
    next: 'In Free play, pause a node. How long can it pause before it is declared dead?',
  },
  terms: ['incarnation'],
  scenario: 'gossip 4; protocol swim; nodes 4; seed 36; set detector suspicion; set tcp-fallback false',
  view: { traffic: { kinds: [] } },
  steps: [
    {
      name: 'pause',
      does: ['freeze 3'],
      until: { event: 'accused', peer: 3 },
      duration: 4,
      show: [SUSPICION],
    },
    { name: 'spread', until: '1 s', duration: 3, show: [{ ...SPREAD, since: 'spread' }] },
    {
      name: 'guess',
      on: 'main',
      does: ['thaw 3'],
      until: '5 ms',
      duration: 0.5,
      asks: ['clock', 'accuser', 'counter'],
      show: [{ ...CLAIMS, versions: false }],
    },
    { name: 'compare', on: 'main', reveals: true, show: [CLAIMS] },
    { name: 'refute', on: 'main', show: [REFUTATION] },
    { name: 'cleared', on: 'main', until: 'node 3 counts as alive', duration: 4, show: [REFUTATION] },
    {
      name: 'rule',
      on: 'main',
      show: [
        { ...REFUTATION, weight: 1.3 },
        { kind: 'code', node: 3, listing: 'suspicion', blocks: ['on news'], dimmed: false },
      ],
    },
    { name: 'late', on: 'paused', until: 'node 1 declares node 3 dead', duration: 3, show: [TIMEOUT] },
    { name: 'end', on: 'main', show: [REFUTATION] },
  ],
  casts: { paused: {} },
  facts: ({ main }) => ({ before: String(incarnation(main.pause)), after: String(incarnation(main.cleared)) }),
  answer: () => 'counter',
  holds: ({ main: { pause, cleared } }) =>
    cleared.came && incarnation(cleared) > incarnation(pause) && cleared.frame.false_positives === 0,
  picked: ({ main: { pause, spread, refute }, paused }) =>
    paused.late.came &&
    refute.beliefs[2] === BELIEF.SUSPECT &&
    pause.beliefs[2] === BELIEF.SUSPECT &&
    spread.frame.suspect[2] === 3 &&
    incarnation(refute) > incarnation(pause),
};
