import { count } from '../../words/words.js';
import { epochOf, mournedBy, servedBy } from '../reading.js';

/** @import { SpanSpec } from '../../views/timeline.js' */

const [MASTER, OBSERVER, REPLICA] = [1, 2, 4];
const FAIL = /** @type {const} */ ({ kind: 'verdict', node: OBSERVER, peer: MASTER, belief: 'dead' });
const CLEARED = /** @type {const} */ ({ ...FAIL, belief: 'alive' });
const HEAL = /** @type {const} */ ({ kind: 'command', name: 'heal' });
const TAKEOVER = /** @type {const} */ ({ kind: 'takeover' });
const PONG = { message: 'pong', from: MASTER, to: OBSERVER };

/** @type {Record<string, SpanSpec>} */
const ROWS = {
  cut: { label: 'cut', to: HEAL },
  mark: { label: 'mark', from: FAIL, to: CLEARED, timeouts: 2 },
  silence: { label: 'silence', from: { kind: 'send', node: OBSERVER, peer: MASTER, name: 'ping' }, timeouts: 1 },
  agree: { label: 'agree', from: 'previous', to: FAIL },
  fail2: { label: 'fail2', from: FAIL, instant: true },
  fail3: { label: 'fail3', from: { ...FAIL, node: 3 }, instant: true },
  delay: { label: 'delay', from: { ...FAIL, node: REPLICA }, to: { kind: 'send', node: REPLICA, name: 'ask-vote' } },
  held: { label: 'held', from: FAIL, to: CLEARED },
  other: { label: 'other', from: { ...FAIL, node: 3 }, to: { ...CLEARED, node: 3 }, timeouts: 2 },
  kept: { label: 'kept', from: { kind: 'receive', node: OBSERVER, peer: MASTER, name: 'pong' }, after: HEAL, instant: true },
  election: { label: 'election', from: TAKEOVER, instant: true },
  cleared: { label: 'cleared', from: CLEARED, after: TAKEOVER, instant: true },
};
/** @param {string[]} rows */
const clock = (...rows) => ({
  kind: 'timeline',
  nodes: [OBSERVER, 3, REPLICA],
  since: 'cut',
  title: 'timeout',
  spans: rows.map((name) => ROWS[name]),
});
const RULE = { kind: 'code', node: OBSERVER, listing: 'recovery' };
const VOTES = { kind: 'tally', nodes: [REPLICA], voters: [1, 2, 3], messageKinds: ['ask-vote'], since: 'cut', times: false, detail: 'Epoch', title: 'votes' };
/** @type {import('../types.js').ViewSpec} */
const REQUESTS = {
  kind: 'sequence',
  nodes: [OBSERVER, REPLICA, 3],
  since: 'ask',
  until: 'ask',
  messageKinds: ['ask-vote'],
  messageLabels: { 'ask-vote': 'request' },
  hide: ['timer', 'verdict', 'takeover'],
  neutral: true,
  title: 'epochs',
};
const CLAIMS = {
  kind: 'state',
  nodes: [MASTER, REPLICA],
  since: 'claim',
  messageKinds: ['pong'],
  messageLabels: { pong: 'newClaim' },
  cardLabels: { pong: 'claim' },
  keys: ['role', 'config epoch'],
  rowLabels: { role: 'role', 'config epoch': 'epoch' },
  beforeAndAfter: true,
  neutral: true,
  title: 'oldClaim',
};

/** @param {import('../types.js').Moment} moment */
const isReplaced = (moment) => servedBy(moment, 0).includes(REPLICA);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'lost-its-crown',
  minutes: 3,
  words: {
    name: 'Redis: a brief partition',
    goal: 'Predict how a failure detector’s timers interact with a partition that heals quickly.',
    setup:
      'Redis master 1 is cut off for 3 s. The timeout is 2 s, so the others mark it FAIL. The network heals and ' +
      'node 1 answers again before its replica, node 4, has asked the masters for votes.',
    steps: {
      calm: 'Master 1 owns a third of the slots (groups of keys). Node 4 is its replica.',
      cut: 'A partition cuts node 1 off from all the other nodes.',
      heal: 'While replica 4 waits, node 1 answers (PONG), but node 2 keeps it marked FAIL.',
      guess: 'The timeout expires, and masters 2 and 3 mark node 1 FAIL (dead).',
      ask: ['Replica 4 is still waiting.', 'Replica 4 asks for votes in a new, higher epoch (election number).'],
      vote: 'Masters 2 and 3 still have node 1 marked FAIL, so node 4 wins epoch {newEpoch}.',
      claim: [
        'Node 4 announces that it owns the slots.',
        'Two masters claim the same slots. The higher epoch wins: node 1 steps down.',
      ],
      clear: ['Node 2 pings node 1 again.', 'Node 1 has no slots left, so its next PONG clears FAIL.'],
      after: 'Node 1 never crashed, but it is now a replica of node 4.',
      end: 'The partition healed before the vote, but node 1 was still marked FAIL.',
    },
    question: 'If the cut heals now, who gets node 1’s keys?',
    options: {
      master: 'Node 1',
      replica: 'Node 4',
      both: 'Both',
      nobody: 'Neither',
    },
    why:
      'Masters hold FAIL to give the replica time, so they vote even if node 1 answers. A 3 s partition caused a ' +
      'failover in {lost} of {runs} runs.',
    takeaway: 'A short timeout can turn a glitch into a failover.',
    labels: {
      clock: 'Time since node 1 was cut off',
      cut: 'Node 1 is cut off',
      timeout: 'Time since the cut (timeout: 2 s)',
      silence: 'Timeout: master 2’s PING gets no reply',
      agree: 'It waits for a majority to agree',
      fail2: 'Master 2 marks node 1 FAIL',
      fail3: 'Master 3 marks node 1 FAIL',
      delay: 'Replica 4 waits to ask for votes',
      mark: 'Node 2 holds FAIL for 2 timeouts',
      held: 'Node 2 holds FAIL',
      other: 'So does node 3',
      kept: 'PONG from node 1: FAIL kept',
      election: 'The vote: node 4 takes the slots',
      cleared: 'PONG, no slots left: FAIL cleared',
      votes: 'Votes for replica 4',
      epochs: 'Cluster setup used epochs 1 to {oldEpoch}. Node 4 adds 1 to the highest it has seen',
      request: 'vote for me in epoch {oldEpoch} + 1 = {newEpoch}',
      oldClaim: 'Before: node 1 claims slots {slots}, with epoch {firstEpoch} from cluster setup',
      newClaim: 'Node 4’s claim, from the election',
      role: 'Role',
      claim: 'I own slots {slots}',
      epoch: 'Epoch',
    },
    teacher:
      'In all six real clusters tested with these settings, the master lost its role 0.5 to 1.3 seconds after the ' +
      'partition healed. Writes that node 1 accepted while cut off are lost, because Redis replicates ' +
      'asynchronously. A longer timeout makes this rarer, but every real crash then causes a longer outage. ' +
      'Every PING and PONG carries its sender’s claim to slots, and the epoch of that claim (configEpoch).',
    slider: { label: 'Timeout', result: 'With a timeout of {value}, node {owner} has the keys after a 3 s partition.' },
    next: 'Cut a master off for one second, then for ten. What changes?',
  },
  terms: ['partition', 'failover'],
  scenario: 'gossip 2; protocol redis; nodes 6; seed 127; set node-timeout 2s',
  view: { traffic: { kinds: [] } },
  steps: [
    { name: 'calm', until: '2 rounds' },
    { name: 'cut', does: [`isolate ${MASTER}`], until: '1 round' },
    {
      name: 'guess',
      until: '2 rounds',
      duration: 3,
      asks: ['master', 'replica', 'both', 'nobody'],
      show: [clock('cut', 'silence', 'agree', 'fail2', 'fail3')],
    },
    { name: 'heal', on: 'main', does: ['heal'], until: PONG, duration: 2, show: [clock('cut', 'mark', 'delay', 'kept'), RULE] },
    { name: 'ask', on: 'main', until: { event: 'takeover', node: REPLICA }, duration: 2, show: [REQUESTS] },
    {
      name: 'vote',
      on: 'main',
      reveals: true,
      show: [clock('cut', 'mark', 'other', 'delay', 'election'), VOTES],
    },
    {
      name: 'claim',
      on: 'main',
      until: { message: 'pong', from: REPLICA, to: MASTER },
      duration: 2,
      during: ['stage'],
      view: { traffic: { kinds: ['pong'] } },
      show: [CLAIMS],
    },
    { name: 'clear', on: 'main', until: PONG, duration: 2, show: [clock('cut', 'mark', 'election', 'cleared'), RULE] },
    { name: 'after', on: 'main', until: '7 rounds', duration: 2, view: { focus: [MASTER] } },
    {
      name: 'end',
      on: 'replay',
      does: ['heal'],
      until: '3 rounds',
      duration: 1,
      show: [{ ...clock('cut', 'held', 'election'), title: 'clock', until: 'end' }],
    },
  ],
  casts: { replay: {} },
  slider: {
    setting: 'node-timeout',
    values: ['1s', '1500ms', '2s', '4s', '8s', '15s'],
    initial: '2s',
    facts: ({ end }) => ({ owner: servedBy(end, 0).join() }),
  },
  facts: ({ main }) => ({
    runs: count(1000),
    slots: String(main.calm.tables[MASTER - 1].facts.find(([label]) => label === 'Slots')?.[1]),
    // Cluster setup gives each node its own number as its epoch.
    firstEpoch: count(MASTER),
    oldEpoch: count(epochOf(main.heal, REPLICA)),
    newEpoch: count(epochOf(main.vote, REPLICA)),
  }),
  answer: ({ replay }) => (isReplaced(replay.end) ? 'replica' : 'master'),
  /** Whichever node wins, the keys end up with exactly one master. */
  holds: ({ replay }) => servedBy(replay.end, 0).length === 1,
  /** Node 2 gets one PONG before the election, and the next one after it. */
  picked: ({ main }) =>
    main.heal.came &&
    !isReplaced(main.heal) &&
    main.ask.came &&
    main.claim.came &&
    epochOf(main.vote, REPLICA) === epochOf(main.heal, REPLICA) + 1 &&
    [main.guess, main.heal, main.vote].every((moment) => mournedBy(moment, OBSERVER).includes(MASTER)) &&
    mournedBy(main.clear, OBSERVER).length === 0 &&
    servedBy(main.after, 0).join() === String(REPLICA),
  odds: {
    lost: { share: 0.84, runs: 1000, happens: ({ replay }) => isReplaced(replay.end) },
  },
};
