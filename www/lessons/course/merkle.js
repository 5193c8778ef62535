import { allLivingKnow, knows } from '../reading.js';

const HASHES = { message: 'hashes' };
const TREES = { kind: 'topology', graph: 'merkle', nodes: [1, 2], since: 'write', bars: false, title: '' };
const LEAF = {
  kind: 'sequence',
  nodes: [1, 2],
  messageKinds: ['digest', 'state'],
  messageLabels: { digest: 'digest', state: 'entry' },
  hide: ['timer', 'command'],
  since: 'rule',
  until: 'repair',
  title: '',
};
const RULE = { kind: 'code', node: 1, blocks: ['every round', 'on hashes'], weight: 0.85 };

/**
 * Counts the messages from the roots to the leaves. Each compares one level.
 * @param {import('../types.js').Take} take
 */
const levels = ({ write, leaves }) => leaves.frame.delivered - write.frame.delivered;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'merkle',
  minutes: 4,
  terms: ['merkleTree'],
  words: {
    name: 'Merkle trees',
    goal: 'Use a Merkle tree to locate a differing entry, and count the comparisons that it takes.',
    setup:
      'Two replicas each have a binary tree of 15 hashes: 8 leaves hash the entries, and each parent hashes its ' +
      'two children. Exactly one entry differs. The nodes start at the root, and compare both children of every ' +
      'hash that differs.',
    steps: {
      start: 'Two replicas hash their data into a tree. Equal data gives equal hashes.',
      write: 'Node 1 adds {sushi}. A parent hashes its children, so the whole path changes.',
      guess: 'The nodes compare from the top, and check both children of a mismatch.',
      roots: 'The roots differ, so at least one entry differs.',
      halves: 'One half has the same hash on both nodes, so it is skipped.',
      quarters: 'Follow the hashes that differ. Skip the subtrees that match.',
      leaves: 'The root and two hashes per level lead to the leaf that differs.',
      rule: 'The rule: descend wherever a hash differs, until you reach a leaf.',
      repair: [
        'The nodes compare the entries in that leaf.',
        'The nodes compare only that leaf, and node 1 sends the one missing entry.',
      ],
      end: 'Both nodes have {sushi}, and the roots match again.',
    },
    question: 'How many of the 15 hashes do they compare?',
    options: {
      one: '1',
      seven: '7',
      eleven: '11',
      all: 'All 15',
    },
    why:
      'A matching hash rules out everything below it. Even among a million leaves, 41 hashes find one ' +
      'difference: the root, and two on each of 20 levels.',
    takeaway: 'The fewer the differences, the more a Merkle tree saves.',
    labels: { digest: 'digest of the leaf', entry: 'one entry' },
    teacher:
      'Each level costs a message, and when most entries differ, a list of versions is cheaper. At this size a ' +
      'digest would be cheaper too. Dynamo, Riak and Cassandra’s repair use Merkle trees because they compare ' +
      'millions of keys that any node may write. The picture shows three digits of each 64-bit hash.',
    next: 'Inject several updates. How many subtrees still match?',
  },
  scenario:
    'gossip 1; protocol anti-entropy; nodes 2; seed 1; topology lists 1:2; set compare merkle; set merkle-fanout 2; ' +
    'set merkle-depth 3; set keys 20; set preload true; set value-bytes 1000; set latency 50ms',
  show: [TREES],
  steps: [
    { name: 'start', until: HASHES, duration: 0.5 },
    { name: 'write', does: ['inject 1 {sushi}'] },
    { name: 'guess', asks: ['one', 'seven', 'eleven', 'all'] },
    { name: 'roots', until: HASHES, duration: 0.5 },
    { name: 'halves', until: HASHES, duration: 0.5 },
    { name: 'quarters', until: HASHES, duration: 0.5 },
    { name: 'leaves', until: HASHES, duration: 0.5, reveals: true },
    { name: 'rule', show: [TREES, RULE] },
    { name: 'repair', until: 'all know', duration: 2, show: [LEAF] },
    { name: 'end' },
  ],
  facts: () => ({}),
  answer: ({ main }) => (1 + 2 * (levels(main) - 1) === 7 ? 'seven' : 'all'),
  holds: ({ main: { write, leaves, repair } }) =>
    !knows(leaves, 2) && allLivingKnow(repair) && repair.frame.bytes - write.frame.bytes < 2000,
};
