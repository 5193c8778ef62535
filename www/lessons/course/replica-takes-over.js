import { BELIEF } from '../../engine/frame.js';
import { decimal } from '../../words/words.js';
import { lasted, servedBy } from '../reading.js';
import { wordsOf } from '../takes.js';

/** @import { StageView } from '../types.js' */

const [MASTER, COUNTER, REPORTER, REPLICA] = [1, 2, 3, 4];

/** @type {NonNullable<StageView['cards']>[number]} */
const CLIENTS = {
  node: REPLICA,
  side: 'below',
  rows: [{ row: 'accepts-clients', label: 'clients', values: { 1: 'served', 0: 'rejected' } }],
};
/** @type {NonNullable<StageView['cards']>[number]} */
const VERDICT = {
  node: COUNTER,
  side: ['right', 'above'],
  rows: [{ row: 'member', about: MASTER, label: 'node', values: { alive: 'alive', suspect: 'PFAIL', dead: 'FAIL' } }],
};
const REPORTS = /** @type {const} */ ({ node: COUNTER, id: 'failure-reports', subject: MASTER, side: 'left' });
const VOTES = /** @type {const} */ ({ node: REPLICA, id: 'votes', side: 'above' });

/** @param {number} us */
const inSeconds = (us) => `${decimal(us / 1e6, 1)} s`;

/**
 * Returns what a node believes of the crashed master.
 * @param {import('../types.js').Moment} moment
 * @param {number} node
 */
const beliefOf = ({ beliefs, frame }, node) => beliefs[(node - 1) * frame.nodes + MASTER - 1];

/** @type {import('../types.js').Lesson} */
const lesson = {
  id: 'replica-takes-over',
  minutes: 4,
  nextControls: { actions: ['restart'], hasCount: false },
  nextActions: ['restart 1'],
  nextView: { places: { 5: [94, 14], 6: [94, 82] }, upright: { 5: [56, 6], 6: [50, 92] }, isPlain: true },
  words: {
    name: 'Redis: failover',
    goal: 'Trace how one node’s suspicion becomes a cluster’s decision, and estimate how long that takes.',
    setup:
      'Three Redis masters share the keys, and each has a replica. Master 1 crashes. After 2 s without a reply, ' +
      'master 2 suspects it.',
    steps: {
      calm: 'Redis master 1 holds a shard: a third of the key slots. If it crashes, who promotes its replica?',
      guess: [
        'Master 1 crashes, and master 2’s PING gets no reply.',
        'Their PINGs time out after 2 s, so each master marks node 1 PFAIL on its own: possibly failed.',
      ],
      report: [
        'Every PING reports which nodes its sender suspects.',
        'PINGs carry suspicions, and master 3 reports PFAIL too. A majority turns PFAIL into FAIL: dead.',
      ],
      broadcast: [
        'Master 2 broadcasts FAIL.',
        'Master 2 broadcasts FAIL. Some keys have no master, so by default all nodes reject all requests.',
      ],
      wait: 'The replica waits briefly, so that FAIL can reach every master.',
      vote: [
        'Then it asks the masters for their votes.',
        'Two of three masters vote for node 4. It takes over node 1’s keys.',
      ],
      end: [
        'The same failover again, without a pause.',
        'PFAIL took {suspicion}: the wait for the next PING, plus its 2 s timeout. The election took the rest.',
      ],
    },
    question: 'Any node can be cut off. Who must agree that node 1 is dead?',
    options: {
      one: 'Any one master',
      replica: 'Node 1’s replica',
      majority: 'A majority of masters',
      all: 'Every live node',
    },
    why:
      'A majority must agree, so that a node that is merely cut off cannot create a second master. Suspicion takes a ' +
      'full timeout. Reports travel with the next PINGs, and the replica waits 0.5 s plus a random time.',
    takeaway: 'Timeouts raise suspicion, gossip spreads it, a majority decides.',
    labels: {
      clients: 'Cluster',
      served: 'up',
      rejected: 'down',
      node: 'Node 1',
      alive: 'alive',
      report: 'PING: 1 is PFAIL',
      fail: '1 is FAIL',
      request: 'vote for me',
      outage: '{outage}',
      unavailable: 'from crash to failover',
      keeps: 'keeps its role',
      loses: 'is replaced too',
    },
    teacher:
      'Every node keeps its own tally, so a replica can be the first to count a majority; in this seed, a ' +
      'master is. Replicas 5 and 6 are not drawn. With Redis’s default timeout of 15 seconds, a failover takes ' +
      '16 to 25 seconds. In 47 real clusters with a 2-second timeout, the keys were available again after 3.2 ' +
      'to 4.8 seconds. A winner needs a majority of all masters, including failed ones, so two replicas cannot ' +
      'both win and a minority partition elects no one. The random part of the wait keeps replicas from asking ' +
      'at once. With cluster-require-full-coverage off, FAIL stops only node 1’s keys.',
    slider: {
      label: 'Timeout',
      result: '{value}: failover typically takes {outage}. A master that pauses for 5 s {fate}.',
    },
    next: 'Press Restart to bring node 1 back. Does it become a master again?',
    nextAnswer:
      'No, it becomes a replica of node 4. Node 4 claims the same slots with a higher epoch, a version number that ' +
      'each election raises, and the higher epoch wins.',
  },
  terms: ['failover', 'pfail'],
  scenario: 'gossip 8; protocol redis; nodes 6; seed 16; set node-timeout 2s',
  view: {
    places: { 1: [27, 48], 4: [52, 48], 2: [76, 14], 3: [76, 82] },
    upright: { 1: [16, 8], 4: [18, 60], 2: [84, 36], 3: [84, 76] },
    cards: [VERDICT, CLIENTS],
    timers: [
      { node: COUNTER, id: 'node-timeout', subject: MASTER, side: 'left' },
      { node: REPLICA, id: 'election-delay', side: 'above' },
    ],
    messages: {
      ping: { to: [MASTER] },
      fail: { label: 'fail' },
      'ask-vote': { label: 'request', to: [COUNTER, REPORTER] },
    },
    traffic: { kinds: [] },
    trail: true,
    badges: false,
    about: MASTER,
  },
  // The lengths of the steps fit this seed, so that each shows either a timer or messages in flight.
  // `picked` checks them.
  steps: [
    { name: 'calm', until: '2 s', duration: 0.5, view: { timers: [] } },
    {
      name: 'guess',
      on: 'main',
      does: [`kill ${MASTER}`],
      until: '2630.6 ms',
      duration: 5,
      asks: ['one', 'replica', 'majority', 'all'],
      view: { traffic: { kinds: ['ping'], senders: [COUNTER] } },
    },
    {
      name: 'report',
      on: 'main',
      until: { event: ['accused', 'belief'], belief: 'dead', node: COUNTER, peer: MASTER },
      duration: 3,
      reveals: true,
      view: {
        messages: { ping: { row: 'member', about: MASTER, label: 'report' } },
        tallies: [REPORTS],
      },
    },
    {
      name: 'broadcast',
      on: 'main',
      until: `node ${MASTER} counts as dead`,
      duration: 3,
      view: { traffic: { kinds: ['fail'] } },
    },
    { name: 'wait', on: 'main', until: '948 ms', duration: 3 },
    {
      name: 'vote',
      on: 'main',
      until: `node ${REPLICA} serves keys`,
      duration: 4,
      view: { traffic: { kinds: ['ask-vote', 'vote'] }, trail: ['vote'], tallies: [VOTES] },
    },
    {
      name: 'end',
      on: ['replay', 'paused'],
      duration: 4,
      until: `node ${REPLICA} serves keys`,
      view: {
        headline: { value: 'outage', note: 'unavailable', at: [27, 14], upright: [52, 12] },
        traffic: { kinds: ['vote'] },
        trail: ['vote'],
        tallies: [{ ...VOTES, side: 'below' }],
        cards: [],
      },
    },
  ],
  casts: {
    replay: { commands: [`2s kill ${MASTER}`] },
    paused: { commands: [`2s freeze ${MASTER}`, `7s thaw ${MASTER}`] },
  },
  slider: {
    setting: 'node-timeout',
    values: ['500ms', '1s', '2s', '5s', '10s', '15s'],
    initial: '2s',
    casts: ['paused'],
    measure: ({ end }, { paused }) => ({ outage: lasted(end), needless: Number(paused.end.came) }),
    claim: { outage: 'rises', needless: 'falls' },
    facts: (_, { outage, needless }) => ({
      outage: inSeconds(outage),
      fate: wordsOf(lesson).labels?.[needless ? 'loses' : 'keeps'] ?? '',
    }),
  },
  facts: ({ main, replay }) => ({
    outage: inSeconds(lasted(replay.end)),
    suspicion: inSeconds(lasted(main.guess)),
  }),
  /** `picked` checks that one master’s suspicion is not enough, and that a second one’s is. */
  answer: () => 'majority',
  holds: ({ replay: { end } }) =>
    end.came && lasted(end) > 2.7e6 && lasted(end) < 5.3e6 && servedBy(end, 0).join() === String(REPLICA),
  /** Both masters suspect node 1 before either counts a majority, and master 2 is then the first to. */
  picked: ({ main, replay }) =>
    [COUNTER, REPORTER].every((node) => beliefOf(main.guess, node) === BELIEF.SUSPECT) &&
    main.guess.frame.dead[MASTER - 1] === 0 &&
    main.report.frame.dead[MASTER - 1] === 1 &&
    lasted(main.report) < 1000 &&
    main.broadcast.frame.refusing === 5 &&
    lasted(main.vote) < 2000 &&
    main.vote.at === replay.end.at,
};

export default lesson;
