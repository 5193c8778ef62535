import { seconds } from '../../words/words.js';
import { lasted, servedBy } from '../reading.js';

const [MASTER, COUNTER, REPORTER, REPLICA] = [1, 2, 3, 4];
const TALLY = { kind: 'tally', voters: [MASTER, COUNTER, REPORTER], since: 'guess' };
const REPORTS = { ...TALLY, nodes: [COUNTER], subject: MASTER, messageKinds: ['ping', 'pong'], title: 'reports' };
const VOTES = { ...TALLY, nodes: [REPLICA], messageKinds: ['ask-vote'], title: 'votes', times: false };
const MESSAGES = { kind: 'sequence', origin: 'guess', subject: MASTER, hide: ['timer'], neutral: true };
const TAKEOVER = /** @type {const} */ ({ event: 'takeover', node: REPLICA });

const PFAIL = /** @type {const} */ ({ kind: 'verdict', peer: MASTER, belief: 'suspect' });
const FAIL = /** @type {const} */ ({ ...PFAIL, belief: 'dead' });
/** @type {import('../types.js').ViewSpec} */
const SILENCE = {
  kind: 'timeline',
  nodes: [COUNTER],
  since: 'guess',
  until: 'kill',
  title: 'clock',
  spans: [
    { label: 'ping', from: { kind: 'send', node: COUNTER, peer: MASTER }, instant: true },
    { label: 'silence', from: 'previous', timeouts: 1 },
    { label: 'pfail', from: { ...PFAIL, node: COUNTER }, instant: true },
  ],
};
const REQUEST = /** @type {const} */ ({ kind: 'send', node: REPLICA, name: 'ask-vote' });
/** @type {import('../types.js').ViewSpec} */
const DELAY = {
  kind: 'timeline',
  nodes: [COUNTER, REPORTER, REPLICA],
  since: 'guess',
  until: 'wait',
  title: 'clock',
  spans: [
    { label: 'held2', from: { ...FAIL, node: COUNTER } },
    { label: 'held3', from: { ...FAIL, node: REPORTER } },
    { label: 'delay', from: { ...FAIL, node: REPLICA }, to: REQUEST },
    { label: 'asks', from: REQUEST, instant: true },
  ],
};
/** @type {import('../types.js').ViewSpec} */
const PHASES = {
  kind: 'timeline',
  nodes: [COUNTER, REPORTER, REPLICA, 5, 6],
  since: 'end',
  until: 'end',
  title: 'clock',
  spans: [
    { label: 'suspect', to: PFAIL },
    { label: 'agree', from: PFAIL, to: FAIL },
    { label: 'elect', from: FAIL, to: { kind: 'takeover' } },
  ],
};

/** @type {import('../types.js').Lesson} */
export default {
  id: 'replica-takes-over',
  minutes: 4,
  words: {
    name: 'Redis: failover',
    goal: 'Trace how one node’s suspicion becomes a cluster’s decision, and estimate how long that takes.',
    setup:
      'Three Redis masters share the keys, and each has a replica. A node is suspected after 2 s without a reply. ' +
      'Master 1 crashes.',
    steps: {
      shares: 'The slots (groups of keys) are divided among three masters, each with a replica.',
      guess: 'Node 1 crashes, but the other five still think it’s alive.',
      kill: ['Master 2 sends node 1 a PING.', 'After 2 s without a reply, master 2 marks node 1 PFAIL: possibly failed.'],
      report: [
        'Every PING and PONG reports which nodes its sender suspects.',
        'Master 3’s PING reports PFAIL too. With a majority, PFAIL becomes FAIL: dead.',
      ],
      rule: 'The rule: a node that counts a majority marks FAIL and broadcasts it.',
      broadcast: [
        'Master 2 tells the others.',
        'Master 2 broadcasts FAIL. Now all five live nodes consider node 1 dead.',
      ],
      wait: 'Replica 4 waits before it asks for votes. By then, both live masters hold FAIL.',
      vote: [
        'Node 4, the replica, asks the masters for their votes.',
        'Two of three masters vote for replica 4. It wins {outage} after the crash.',
      ],
      serve: 'Node 4 is now a master and serves the slots that node 1 had.',
      end: ['The same failover again, on one clock.', 'Suspect, agree, elect: the failover took {outage}.'],
    },
    question: 'With a 2 s timeout, how long are its keys unavailable?',
    options: {
      one: 'Under 2.5 s',
      four: '2.5 to 5 s',
      minute: 'Over 5 s',
      never: 'Until node 1 is back',
    },
    why:
      'Suspicion takes a full timeout. Reports then travel with the next PINGs, and the replica waits 0.5 ' +
      's plus a random time.',
    takeaway: 'Timeouts raise suspicion, gossip spreads it, a majority decides.',
    labels: {
      reports: 'Master 2’s PFAIL tally for node 1',
      votes: 'Votes for replica 4',
      clock: 'Time since node 1 crashed',
      ping: 'Master 2 sends node 1 a PING',
      silence: 'Timeout: no reply (PONG)',
      pfail: 'Its next check marks PFAIL',
      held2: 'Master 2 holds FAIL (required to vote)',
      held3: 'Master 3 holds FAIL (required to vote)',
      delay: 'Replica 4 gets FAIL, waits 0.5 to 1 s, then until its next check',
      asks: 'It asks the masters for votes',
      report: 'PING: node 1 is PFAIL',
      suspect: 'Suspect: until the first PFAIL',
      agree: 'Agree: until FAIL',
      elect: 'Elect: node 4 waits, asks and wins',
    },
    teacher:
      'Every node keeps its own tally, so a replica can be the first to count a majority; in this seed, a master ' +
      'is. With Redis’s default timeout of 15 seconds, a failover takes 16 to 25 seconds. In 47 real clusters with ' +
      'a 2-second timeout, the keys were available again after 3.2 to 4.8 seconds. A winner needs a majority of ' +
      'all masters, including failed ones, so two replicas cannot both win and a minority partition elects no one. ' +
      'The fixed wait gives FAIL time to reach the masters, and the random part keeps replicas from asking at once.',
    slider: { label: 'Timeout', result: 'With a timeout of {value}, the failover takes {outage}.' },
    next: 'Kill two of the three masters at once. Who takes over now?',
  },
  terms: ['failover', 'pfail'],
  scenario: 'gossip 2; protocol redis; nodes 6; seed 19; set node-timeout 2s',
  view: { traffic: { kinds: [] } },
  steps: [
    { name: 'shares', until: '2 rounds' },
    { name: 'guess', on: 'main', does: [`kill ${MASTER}`], asks: ['one', 'four', 'minute', 'never'] },
    {
      name: 'kill',
      on: 'main',
      until: { event: ['accused', 'belief'], node: COUNTER, peer: MASTER },
      show: [SILENCE, REPORTS],
    },
    {
      name: 'report',
      on: 'main',
      until: { event: ['accused', 'belief'], node: COUNTER, peer: MASTER },
      duration: 3,
      show: [
        { ...MESSAGES, nodes: [COUNTER, REPORTER], since: 'report', until: 'report', messageKinds: ['ping'], messageLabels: { ping: 'report' }, weight: 1.4 },
        REPORTS,
      ],
    },
    { name: 'rule', on: 'main', show: [{ kind: 'code', node: COUNTER, listing: 'failure' }] },
    {
      name: 'broadcast',
      on: 'main',
      until: `node ${MASTER} counts as dead`,
      duration: 2,
      view: { traffic: { kinds: ['fail'] } },
    },
    { name: 'wait', on: 'main', until: { message: 'ask-vote' }, duration: 2, show: [DELAY] },
    {
      name: 'vote',
      on: 'main',
      until: TAKEOVER,
      duration: 3,
      reveals: true,
      show: [
        { ...MESSAGES, nodes: [COUNTER, REPLICA, REPORTER], since: 'wait', until: 'vote', messageKinds: ['ask-vote', 'vote'], hide: ['timer', 'verdict'], weight: 2 },
        VOTES,
      ],
    },
    { name: 'serve', on: 'main', until: '2 rounds', duration: 2, view: { focus: [REPLICA] } },
    { name: 'end', on: 'replay', does: [`kill ${MASTER}`], until: TAKEOVER, duration: 3, show: [PHASES] },
  ],
  casts: { replay: {} },
  slider: {
    setting: 'node-timeout',
    values: ['500ms', '1s', '2s', '5s', '10s', '15s'],
    initial: '2s',
    facts: ({ end }) => ({ outage: seconds(lasted(end)) }),
  },
  facts: ({ replay }) => ({ outage: seconds(lasted(replay.end)) }),
  answer: ({ replay: { end } }) =>
    !end.came ? 'never' : lasted(end) < 2.5e6 ? 'one' : lasted(end) <= 5e6 ? 'four' : 'minute',
  holds: ({ main, replay: { end } }) =>
    end.came &&
    lasted(end) > 2.7e6 &&
    lasted(end) < 5.3e6 &&
    [end, main.serve].every((moment) => servedBy(moment, 0).join() === String(REPLICA)) &&
    main.serve.frame.up === 5,
  /** Master 2 is the first to suspect node 1, and the first to count a majority. */
  picked: ({ main, replay }) =>
    main.kill.frame.suspect[MASTER - 1] === 1 &&
    main.report.frame.dead[MASTER - 1] === 1 &&
    main.broadcast.frame.dead[MASTER - 1] === 5 &&
    main.vote.at === replay.end.at,
};
