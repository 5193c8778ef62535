import { seconds } from '../../words/words.js';
import { lasted } from '../reading.js';

const [LEFT, CRASHED, NEW] = [3, 5, 8];
/** The first node to notice the crash, in this seed. */
const OBSERVER = 8;
/** The shortest suspicion timeout at this size. */
const SUSPICION_US = 4e6;

/**
 * Returns how long each change took to reach every node.
 * @param {import('../types.js').Take} take
 */
const timesOf = ({ contact, join, leave, crash }) => ({
  join: join.at - contact.from,
  leave: lasted(leave),
  crash: lasted(crash),
});

/**
 * Shows who told whom that `subject` is alive or has left.
 * @param {number} subject
 * @param {string} belief
 * @param {string} since
 * @param {string} until
 */
const spread = (subject, belief, since, until) => ({
  kind: 'spread',
  subject,
  belief,
  since,
  until,
  messageLabels: { 'push-pull': 'request', gossip: belief },
  title: 'spread',
});

const LIST = { kind: 'state', sections: ['members'], versions: false, neutral: true };
const PEERS = Array.from({ length: NEW - 1 }, (_, i) => `node ${i + 1}`);
const EXCHANGE = {
  kind: 'sequence',
  nodes: [NEW, 1],
  messageKinds: ['push-pull', 'push-pull-reply'],
  messageLabels: { 'push-pull': 'request', 'push-pull-reply': 'reply' },
  hide: ['timer', 'timeout', 'order', 'command', 'verdict', 'counter'],
  since: 'contact',
  until: 'reply',
  relative: true,
  neutral: true,
  weight: 1.4,
};

/** @type {import('../types.js').Lesson} */
export default {
  id: 'join-and-leave',
  minutes: 3,
  words: {
    name: 'Membership: join, leave, crash',
    goal: 'Compare how a cluster learns of a join, a planned departure, and a crash.',
    setup:
      'Each of seven nodes keeps a list of the cluster’s members. Node 8 starts, knows only node 1’s address, and ' +
      'must end up on every list. Consider how many messages the busiest node would send in a cluster of 10,000.',
    steps: {
      meet: 'A node keeps a member list. Node 1’s has seven nodes, but not node 8 yet.',
      contact: ['Node 8 starts.', 'Node 8 sends a join request to one member, node 1, which adds it to its list.'],
      reply: 'Node 1 replies with its member list. Now node 8 knows every peer.',
      guess: 'So far, only node 1 has heard from node 8.',
      join: ['The nodes that know pass it on.', 'The news fans out by gossip, and everyone knows in {join}.'],
      leave: ['Node 3 announces that it is leaving.', 'Node 3 announces that it is leaving. That spreads the same way, in {leave}.'],
      crash: ['Node 5 crashes without warning.', 'A crash is not announced: a probe must fail, and a suspicion must time out.'],
      end: 'An announcement is much faster than a timeout.',
    },
    question: 'Which way of announcing node 8 scales best?',
    options: {
      self: 'Node 8 tells everyone',
      seed: 'Node 1 tells everyone',
      gossip: 'Each tells a few others',
    },
    why:
      'Joins and departures are updates, and spread by gossip. A crashed node announces nothing: a probe must ' +
      'fail and a suspicion must time out first.',
    takeaway: 'Leave gracefully: a crash costs a timeout.',
    labels: {
      list: 'Node 1’s member list',
      request: 'join request',
      reply: 'member list',
      learned: 'What node 8 has learned',
      added: 'New on node 1’s member list',
      spread: 'Who told whom (gossip every 0.2 s; duplicates not shown)',
      alive: 'node 8 joined',
      left: 'node 3 left',
      times: 'Time until every node knows',
      join: 'Join: announced',
      leave: 'Leave: announced',
      crash: 'Crash: failed probe and suspicion timeout',
    },
    teacher:
      'Every node that hears of a change sends it to a few random peers; the trees show only the messages that were ' +
      'news. The join request is a push-pull: the two nodes exchange their full member lists. Any live member can ' +
      'be the contact, and real deployments configure several. The crash diagram shows the first node to notice. To ' +
      'keep it small, a probe here has two helpers, no TCP fallback and a fixed suspicion timeout. In {missed} of ' +
      'runs, gossip misses a node, and the departure takes seconds too.',
    next: 'Restart node 5. How do the others learn that it is back?',
  },
  terms: ['membership'],
  scenario:
    `gossip 4; protocol swim; nodes ${NEW}; seed 301; set absent 1; set detector suspicion; set indirect-checks 2; ` +
    'set tcp-fallback false',
  view: { traffic: { kinds: [] } },
  steps: [
    {
      name: 'meet',
      until: '2 s',
      duration: 1,
      show: ['stage', { ...LIST, nodes: [1], title: 'list' }],
    },
    {
      name: 'contact',
      does: [`join ${NEW} via 1`],
      until: { message: 'push-pull', from: NEW },
      duration: 2,
      show: [
        { ...EXCHANGE, messageKinds: ['push-pull'] },
        { ...LIST, nodes: [1], keys: [`node ${NEW}`], title: 'added' },
      ],
    },
    {
      name: 'reply',
      until: { message: 'push-pull-reply', to: NEW },
      duration: 2,
      show: [EXCHANGE, { ...LIST, nodes: [NEW], keys: PEERS, title: 'learned' }],
    },
    { name: 'guess', asks: ['self', 'seed', 'gossip'], show: ['stage', EXCHANGE] },
    {
      name: 'join',
      until: `node ${NEW} counts as alive`,
      duration: 5,
      reveals: true,
      show: [spread(NEW, 'alive', 'contact', 'join')],
    },
    {
      name: 'leave',
      does: [`leave ${LEFT}`],
      until: `node ${LEFT} counts as left`,
      duration: 5,
      show: [spread(LEFT, 'left', 'leave', 'leave')],
    },
    {
      name: 'crash',
      does: [`kill ${CRASHED}`],
      until: `node ${CRASHED} counts as dead`,
      duration: 5,
      show: [
        {
          kind: 'sequence',
          why: { node: OBSERVER, about: { node: CRASHED } },
          since: 'crash',
          until: 'crash',
          noAnswer: true,
          relative: true,
        },
      ],
    },
    { name: 'end', show: [{ figure: 'bars', of: 'times' }] },
  ],
  bars: {
    times: ({ main }) => Object.entries(timesOf(main)).map(([label, value]) => ({ label, value, text: seconds(value) })),
  },
  facts: ({ main }) => Object.fromEntries(Object.entries(timesOf(main)).map(([name, time]) => [name, seconds(time)])),
  answer: () => 'gossip',
  holds: ({ main: { join, leave, crash } }) =>
    join.came &&
    crash.came &&
    join.frame.up === NEW &&
    leave.frame.false_positives === 0 &&
    lasted(crash) > SUSPICION_US,
  picked: ({ main: { reply, join, leave } }) =>
    reply.frame.alive[NEW - 1] === 1 && lasted(join) < 1e6 && lasted(leave) < 1e6,
  odds: {
    missed: { share: 0.0225, runs: 400, happens: ({ main: { leave, crash } }) => lasted(leave) >= lasted(crash) / 2 },
  },
};
