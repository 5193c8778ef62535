import { BELIEF } from '../../engine/frame.js';

/** @import { Moment } from '../types.js' */

const WHY = { kind: 'sequence', why: { node: 1, about: { node: 3 } }, nodes: [1, 3], counters: true, weight: 2.6 };
const SUSPICION = { ...WHY, until: 'pause', counters: false };
const SPREAD = { ...WHY, why: { node: 4, about: { node: 3 } }, nodes: undefined, since: 'spread', until: 'spread' };
const REFUTATION = { ...WHY, until: 'cleared', hide: ['timer', 'timeout'], messageKinds: ['gossip'] };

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
      guess: 'Node 1 says “3 is suspect.” When node 3 resumes, it will say “3 is alive.”',
      spread: 'The suspicion spreads with a counter that node 3 owns: its incarnation number, {before}.',
      refute: 'Node 3 resumes, sees the suspicion and moves to incarnation {after}.',
      rule: 'The rule: a node that hears itself accused raises its incarnation number.',
      cleared: [
        'Node 3 gossips that it is alive.',
        '“Alive” at incarnation {after} overrides “suspect” at incarnation {before}.',
      ],
      end: 'Node 3 refuted the suspicion, so it was never declared dead.',
    },
    question: 'What reliably shows which claim is newer?',
    options: {
      last: 'The order of arrival',
      clock: 'Each sender’s clock',
      counter: 'A counter that node 3 owns',
    },
    why:
      'Messages arrive out of order, and clocks disagree. But only node 3 can raise its incarnation number, so a ' +
      'higher one proves that it was alive more recently.',
    takeaway: 'Only the suspected node can clear its name.',
    teacher:
      'At the same incarnation, “suspect” overrides “alive”, so a late ack does not end a suspicion. Messages to ' +
      'a paused node wait in its inbox, which is why their arrows are steep. A pause longer than the suspicion ' +
      'timeout ends in a false positive.',
    next: 'Pause a node from its menu. How long can it pause before it is declared dead?',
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
      show: ['stage', SUSPICION],
    },
    { name: 'guess', asks: ['last', 'clock', 'counter'], show: ['stage', SUSPICION] },
    { name: 'spread', until: '1 s', duration: 3, reveals: true, show: [SPREAD] },
    { name: 'refute', does: ['thaw 3'], until: '5 ms', duration: 1, show: [REFUTATION] },
    {
      name: 'rule',
      show: [
        { ...REFUTATION, weight: 1.3 },
        { kind: 'code', node: 3, listing: 'suspicion', dimmed: false },
      ],
    },
    { name: 'cleared', until: 'node 3 counts as alive', duration: 4, show: [REFUTATION] },
    { name: 'end', show: [REFUTATION] },
  ],
  facts: ({ main }) => ({ before: String(incarnation(main.pause)), after: String(incarnation(main.cleared)) }),
  answer: () => 'counter',
  holds: ({ main: { pause, cleared } }) =>
    cleared.came && incarnation(cleared) > incarnation(pause) && cleared.frame.false_positives === 0,
  picked: ({ main: { pause, spread, refute } }) =>
    pause.beliefs[2] === BELIEF.SUSPECT && spread.frame.suspect[2] === 3 && incarnation(refute) > incarnation(pause),
};
