import { numberOf } from '../../engine/facts.js';
import { count, decimal } from '../../words/words.js';
import { mournedBy, servedBy } from '../reading.js';
import { wordsOf } from '../takes.js';

/** @import { Moment, StageView } from '../types.js' */

const [MASTER, OBSERVER, REPLICA] = [1, 2, 4];

const ACCEPTS = { row: 'accepts-clients', label: 'fresh', values: { 1: 'accepted', 0: 'rejected' } };
/** The row of a node's role is about its master, if it has one. */
const UNREPLICATED = [
  { row: 'role', about: 0, label: 'unreplicated', values: { '*': 'held' } },
  { row: 'role', about: REPLICA, label: 'unreplicated', values: { '*': 'lost' }, highlight: true },
];
const VERDICT = {
  row: 'member',
  about: MASTER,
  label: 'node',
  values: { alive: 'alive', suspect: 'PFAIL', dead: 'FAIL' },
};

/** @type {(...rows: import('../../stage/staging.js').RowText[]) => StageView['cards']} */
const cardsWith = (...rows) => [
  { node: MASTER, title: 'writes', side: 'left', rows },
  { node: OBSERVER, side: ['right', 'below'], rows: [VERDICT] },
];

/** @param {Moment} moment */
const isReplaced = (moment) => servedBy(moment, 0).includes(REPLICA);
/** @param {Moment} moment */
const acceptsWrites = ({ tables }) => numberOf(tables[MASTER - 1], 'accepts-clients') === 1;

/** @type {import('../types.js').Lesson} */
const lesson = {
  id: 'lost-its-crown',
  minutes: 3,
  nextIn: 'slider',
  words: {
    name: 'Redis: a brief partition',
    goal: 'Predict how a failure detector’s timers interact with a partition that heals quickly.',
    setup:
      'Redis master 1 is cut off for 3 s. The timeout is 2 s, so the others mark it FAIL. The network heals and ' +
      'node 1 answers again before its replica, node 4, has asked the masters for votes.',
    steps: {
      calm: 'Master 1 copies its writes to replica 4. Is a short network glitch harmless?',
      cut: 'Master 1 is cut off. It keeps accepting writes, which its replica does not get.',
      guess: 'Node 1 stops taking writes and is marked FAIL. Replica 4 will soon ask for votes to replace it.',
      heal: 'Node 1 answers again, but FAIL stays for two timeouts, to give the replica time.',
      vote: ['The replica asks for votes.', 'The other two masters vote for the replica, although node 1 is back.'],
      claim: [
        'Two masters now claim the same keys.',
        'Node 4’s claim wins by its higher epoch. Node 1 steps down and loses its uncopied writes.',
      ],
      end: 'Node 1 never crashed, and the partition had healed before the vote.',
    },
    question: 'If the cut heals now, who gets node 1’s keys?',
    options: {
      master: 'Node 1',
      replica: 'Node 4',
      both: 'Both',
      nobody: 'Neither',
    },
    why:
      'Masters hold FAIL to give the replica time, so they vote even if node 1 answers. With a 2 s timeout, a 3 ' +
      's partition caused a failover in {lost} of {runs} runs.',
    takeaway: 'A short timeout can turn a glitch into a failover and lost writes.',
    labels: {
      writes: 'Writes',
      fresh: 'New ones',
      accepted: 'accepted',
      rejected: 'rejected',
      unreplicated: 'Unreplicated',
      held: 'kept',
      lost: 'lost',
      node: 'Node 1',
      alive: 'alive',
      request: 'vote for me',
      claim: 'my keys, epoch {value}',
      keeps: 'keeps its role',
      loses: 'loses its role',
    },
    teacher:
      'In all six real clusters tested with these settings, the master lost its role 0.5 to 1.3 seconds after ' +
      'the partition healed. Redis replicates asynchronously, and a demoted master discards whatever the new ' +
      'master lacks. TCP resends what a short partition held up, so a write may still reach node 4 before the ' +
      'vote. The model simulates whether a node accepts writes, but ' +
      'not the writes themselves. Every PING and PONG carries its sender’s claim to slots and the epoch of that ' +
      'claim (configEpoch); the higher epoch wins. Replicas 5 and 6 are not drawn.',
    slider: {
      label: 'Timeout',
      result: '{value}: node 1 typically {fate}. A real crash takes {detection} to detect.',
    },
    next: 'Drag the slider to the shortest timeout at which node 1 keeps its role.',
    nextAnswer:
      '4 s on this slider. The partition lasts only 3 s, so it heals before any node suspects node 1, but a real ' +
      'crash now takes twice as long to detect.',
  },
  terms: ['partition', 'failover'],
  scenario: 'gossip 8; protocol redis; nodes 6; seed 127; set node-timeout 2s',
  view: {
    places: { 1: [29, 48], 4: [52, 48], 2: [76, 14], 3: [76, 82] },
    upright: { 1: [82, 6], 4: [82, 56], 2: [14, 62], 3: [82, 92] },
    cards: cardsWith(ACCEPTS, ...UNREPLICATED),
    timers: [
      { node: OBSERVER, id: 'node-timeout', subject: MASTER, side: 'left' },
      { node: REPLICA, id: 'election-delay', side: ['right', 'left'] },
    ],
    messages: {
      pong: { to: [OBSERVER] },
      'ask-vote': { label: 'request', to: [OBSERVER, 3] },
    },
    traffic: { kinds: [] },
    trail: true,
    badges: false,
    about: MASTER,
  },
  // Steps last a fixed time, so that the slider can replay them. They fit this seed, which `picked` checks.
  steps: [
    { name: 'calm', on: 'main', until: '2 s', duration: 0.5, view: { cards: cardsWith(ACCEPTS), timers: [] } },
    { name: 'cut', on: 'main', does: [`isolate ${MASTER}`], until: '1500 ms', duration: 3 },
    { name: 'guess', on: 'main', until: '1500 ms', duration: 4, asks: ['master', 'replica', 'both', 'nobody'] },
    {
      name: 'heal',
      on: 'main',
      does: ['heal'],
      until: '664.3 ms',
      duration: 4,
      view: { traffic: { kinds: ['pong'], senders: [MASTER] } },
    },
    {
      name: 'vote',
      on: 'main',
      until: '1 ms',
      duration: 4,
      reveals: true,
      view: {
        traffic: { kinds: ['ask-vote', 'vote'] },
        trail: ['vote'],
        tallies: [{ node: REPLICA, id: 'votes', side: ['below', 'above'] }],
      },
    },
    {
      name: 'claim',
      on: 'main',
      until: '45 ms',
      duration: 2,
      view: {
        cards: cardsWith(...UNREPLICATED),
        messages: { pong: { row: 'config-epoch', label: 'claim' } },
      },
    },
    {
      name: 'end',
      on: ['main', 'crash'],
      until: '30 s',
      duration: 0.5,
      view: { cards: cardsWith(...UNREPLICATED), timers: [], trail: false },
    },
  ],
  casts: { crash: { commands: [`2s kill ${MASTER}`] } },
  slider: {
    setting: 'node-timeout',
    values: ['1s', '1500ms', '2s', '4s', '8s', '15s'],
    initial: '2s',
    runs: 5,
    casts: ['crash'],
    measure: ({ end }, { crash }) => ({
      replaced: Number(isReplaced(end)),
      detection: crash.end.crashes[0].all ?? Infinity,
    }),
    goal: { holds: ({ replaced }) => replaced === 0, only: 'lowest' },
    claim: { replaced: 'falls', detection: 'rises' },
    facts: (_, { replaced, detection }) => ({
      fate: wordsOf(lesson).labels?.[replaced ? 'loses' : 'keeps'] ?? '',
      detection: `${decimal(detection / 1e6, 1)} s`,
    }),
  },
  facts: () => ({ runs: count(1000) }),
  answer: ({ main }) => (isReplaced(main.end) ? 'replica' : 'master'),
  /** Node 1 accepts writes while it is cut off. Whichever node wins, the keys end up with exactly one master. */
  holds: ({ main }) => acceptsWrites(main.cut) && servedBy(main.end, 0).length === 1,
  picked: ({ main }) =>
    !acceptsWrites(main.guess) &&
    [main.guess, main.heal, main.vote].every((moment) => mournedBy(moment, OBSERVER).includes(MASTER)) &&
    !isReplaced(main.heal) &&
    servedBy(main.vote, 0).length === 2 &&
    servedBy(main.claim, 0).join() === String(REPLICA),
  odds: {
    lost: { share: 0.84, runs: 1000, happens: ({ main }) => isReplaced(main.end) },
  },
};

export default lesson;
