import { BELIEF } from '../../engine/frame.js';
import { seconds } from '../../words/words.js';
import { lasted } from '../reading.js';

const [LEFT, CRASHED, NEW] = [3, 5, 8];
/** The first to suspect the crashed node, with this seed. */
const ACCUSER = 6;
/** @type {import('../types.js').StageView} */
const TIMER = {
  timers: [{ node: ACCUSER, id: 'suspicion', subject: CRASHED, side: ['left', 'below'] }],
  countdowns: false,
};
/** The shortest suspicion timeout at this size. */
const SUSPICION_US = 4e6;

/**
 * Returns how long each change took to reach every node.
 * @param {import('../types.js').Take} take
 */
const timesOf = ({ contact, join, leave, guess, crash }) => ({
  join: join.at - contact.from,
  leave: lasted(leave),
  crash: crash.at - guess.from,
});

/**
 * Draws the messages that bring news of one member.
 * @param {number} about
 * @returns {import('../types.js').StageView}
 */
function newsOf(about) {
  const claim = { row: 'member', about, label: `about${about}` };
  return { messages: { gossip: claim, ping: claim, ack: claim }, focus: [about] };
}

/** Puts the new node far enough from node 1 for two labeled arrows. */
function joining() {
  const members = Array.from({ length: NEW - 1 }, (_, i) => {
    const angle = (2 * Math.PI * (i - 0.5)) / NEW;
    return [i + 1, [50 + 42 * Math.sin(angle), 50 - 42 * Math.cos(angle)]];
  });
  return { ...Object.fromEntries(members), [NEW]: [6, 30] };
}

/** Leaves room below node 6 for its timer, and keeps node 5's bubble clear of the arrows. */
const UPRIGHT = { 1: [44, 6], 2: [75, 6], 3: [91, 40], 4: [91, 68], 5: [64, 92], 6: [22, 80], 7: [8, 58], 8: [8, 32] };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'join-and-leave',
  minutes: 3,
  nextControls: { actions: ['restart'] },
  nextActions: ['restart 5'],
  words: {
    name: 'Membership: join, leave, crash',
    goal: 'Compare how a cluster learns of a join, a planned departure, and a crash.',
    setup:
      'Eight nodes each keep a list of the cluster’s members. Node 3 announces that it is leaving, and gossip tells ' +
      'everyone in about half a second. Then node 5 crashes without warning.',
    steps: {
      contact: [
        'Node 8 wants to join, but knows only node 1’s address.',
        'Node 8 knows only node 1, its seed node, and gets the member list there. No one else knows yet.',
      ],
      join: [
        'To be faster than piggybacking, the nodes that know also send gossip messages.',
        'News rides on routine pings, and faster on extra gossip messages: all know of node 8 in {join}.',
      ],
      leave: [
        'Node 3 announces that it is leaving.',
        'Node 3 announces that it is leaving. That spreads the same way, in {leave}.',
      ],
      guess: 'Node 5 crashes without warning. Every other node still lists it as alive.',
      suspect: [
        'A crash is not announced. Some node must probe node 5 first.',
        'Nobody announces a crash. Node 6’s probe fails, but that only starts a suspicion timer (“5: ?”).',
      ],
      crash: [
        'The suspicion spreads. Each node starts its own timer, but only node 6’s is drawn.',
        'Each node runs its own timer. Node 6’s ends first; the rest hear its verdict or reach their own.',
      ],
      end: 'Everyone knew of the join in {join}, of the departure in {leave}, and of the crash in {crash}.',
    },
    question: 'Compared with leaving, how long until all know of the crash?',
    options: {
      same: 'About as long',
      twice: 'About twice as long',
      longer: 'Over 5× as long',
    },
    result: '{crash} instead of {leave}',
    why:
      'Joins and departures are updates, and spread by gossip. A crashed node announces nothing: a probe must ' +
      'fail and a suspicion must time out first.',
    takeaway: 'Announce that you leave: a crash costs a timeout.',
    labels: {
      request: 'join request',
      reply: 'member list',
      about3: '3 {value}',
      about5: '5 {value}',
      about8: '8 {value}',
    },
    teacher:
      'The gossip messages, sent every 0.2 s, are memberlist’s addition: the SWIM paper only piggybacks updates on ' +
      'pings and acks. The join request is a push-pull: the two ' +
      'nodes exchange their full member lists. Any live member can be the contact, and real deployments configure ' +
      'several. A probe here has two helpers, no TCP fallback and a fixed suspicion timeout. In {missed} of runs, ' +
      'gossip misses a node, and the departure takes seconds too.',
    next: 'Press Restart to bring node 5 back. How long until everyone knows?',
    nextAnswer:
      'Typically less than a second. A restarted node announces itself and gossip spreads that, so no timeout has ' +
      'to run out.',
  },
  terms: ['membership'],
  scenario:
    `gossip 8; protocol swim; nodes ${NEW}; seed 1; set absent 1; set detector suspicion; set indirect-checks 2; ` +
    'set tcp-fallback false',
  view: { places: joining(), upright: UPRIGHT, color: 'aware', traffic: { kinds: [] } },
  steps: [
    {
      name: 'contact',
      does: [`join ${NEW} via 1`],
      until: { message: 'push-pull-reply', to: NEW },
      duration: 4,
      view: {
        messages: { 'push-pull': { label: 'request' }, 'push-pull-reply': { label: 'reply' } },
        focus: [NEW],
      },
    },
    { name: 'join', until: `node ${NEW} counts as alive`, duration: 5, view: newsOf(NEW) },
    { name: 'leave', does: [`leave ${LEFT}`], until: `node ${LEFT} counts as left`, duration: 5, view: newsOf(LEFT) },
    {
      name: 'guess',
      does: [`kill ${CRASHED}`],
      asks: ['same', 'twice', 'longer'],
      view: { focus: [CRASHED] },
    },
    {
      name: 'suspect',
      until: { event: 'accused', peer: CRASHED },
      duration: 4,
      view: { ...TIMER, traffic: { nodes: [CRASHED], kinds: ['ping'] }, trail: true, focus: [CRASHED], badges: false },
    },
    {
      name: 'crash',
      until: `node ${CRASHED} counts as dead`,
      duration: 6,
      reveals: true,
      view: { ...newsOf(CRASHED), ...TIMER, badges: false },
    },
    { name: 'end', view: { focus: [CRASHED] } },
  ],
  facts: ({ main }) => Object.fromEntries(Object.entries(timesOf(main)).map(([name, time]) => [name, seconds(time)])),
  answer({ main }) {
    const { leave, crash } = timesOf(main);
    return crash > 5 * leave ? 'longer' : crash > 1.5 * leave ? 'twice' : 'same';
  },
  holds: ({ main }) =>
    main.join.came &&
    main.crash.came &&
    main.join.frame.up === NEW &&
    main.leave.frame.false_positives === 0 &&
    timesOf(main).crash > SUSPICION_US,
  picked: ({ main: { contact, join, leave, suspect } }) =>
    suspect.beliefs[(ACCUSER - 1) * NEW + CRASHED - 1] === BELIEF.SUSPECT &&
    contact.frame.alive[NEW - 1] === 1 && lasted(join) < 1e6 && Math.abs(lasted(leave) - 0.5e6) < 0.15e6,
  odds: {
    missed: { share: 0.03, runs: 400, happens: ({ main }) => timesOf(main).leave >= timesOf(main).crash / 2 },
  },
};
