import { allLivingKnow, knows } from '../reading.js';

const HASHES = { message: 'hashes' };
const TREES = { kind: 'topology', graph: 'merkle', nodes: [1, 2], since: 'write', bars: false, title: '' };
/** The entries in the leaf that differs. An entry's leaf depends only on its key. */
const BUCKET = ['update:0:11', 'update:0:12'];
const LEAF = {
  kind: 'state',
  nodes: [1, 2],
  keys: BUCKET,
  rowLabels: { [BUCKET[0]]: 'oldKey', [BUCKET[1]]: 'newKey' },
  cardLabels: { 1: 'bucket', 2: 'bucket', digest: 'have' },
  versions: false,
  messages: 1,
  inFlight: false,
  since: 'rule',
  title: '',
};
const TRANSFER = { ...LEAF, messages: 2, cardLabels: { ...LEAF.cardLabels, digest: 'want' } };
const ENTRIES = '{pizza} {pasta} {tacos} {curry} {ramen} pesto tofu miso naan kebab chili pho'.split(' ');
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
      start: 'Entries fall into eight buckets. Each leaf is the hash of one bucket.',
      write: 'Node 1 adds {sushi}. Its leaf changes, and so does every hash above it.',
      guess: 'Each parent is the hash of its two children, up to the root.',
      roots: 'The roots differ, so at least one entry differs.',
      halves: 'They compare both children. One half has the same hash, so it is skipped.',
      quarters: 'Follow the hashes that differ. Skip the subtrees that match.',
      leaves: 'Seven comparisons find the leaf: the root, then two per level.',
      rule: 'The rule: descend wherever a hash differs, until you reach a leaf.',
      digest: 'A hash cannot tell which entry differs, so node 1 lists that bucket’s keys.',
      repair: [
        'Node 2 asks for what it lacks.',
        'Node 2 asks for the key that it lacks, and node 1 sends only {sushi}.',
      ],
      end: 'Both nodes have {sushi}, and the roots match again.',
    },
    question: 'From the root down, how many hashes are compared?',
    options: {
      one: '1',
      seven: '7',
      eleven: '11',
      all: 'All 15',
    },
    why:
      'One version number cannot describe a replica with gaps, but a hash can. A matching hash rules out ' +
      'everything below it, so a million leaves take only 20 levels.',
    takeaway: 'The fewer the differences, the more a Merkle tree saves.',
    labels: { bucket: 'The leaf’s bucket', oldKey: 'key 12', newKey: 'key 13', have: 'I have:', want: 'Send me:' },
    teacher:
      'Each level costs a message, and when most entries differ, a list of versions is cheaper. At this size a ' +
      'digest would be cheaper too. Dynamo, Riak and Cassandra’s repair use Merkle trees because they compare ' +
      'millions of keys that any node may write. The picture shows three digits of each 64-bit hash, ' +
      'and leaves out the version that a digest lists with each key.',
    next: 'Inject several updates. How many subtrees still match?',
  },
  scenario:
    'gossip 1; protocol anti-entropy; nodes 2; seed 1; topology lists 1:2; set compare merkle; set merkle-fanout 2; ' +
    'set merkle-depth 3; set keys 20; set latency 50ms',
  show: [TREES],
  steps: [
    { name: 'start', does: ENTRIES.map((entry) => `inject 1 ${entry}`), until: '3 s', duration: 0.5 },
    { name: 'write', does: ['inject 1 {sushi}'] },
    { name: 'guess', asks: ['one', 'seven', 'eleven', 'all'], show: [{ ...TREES, formula: true }] },
    { name: 'roots', until: HASHES, duration: 0.5 },
    { name: 'halves', until: HASHES, duration: 0.5 },
    { name: 'quarters', until: HASHES, duration: 0.5 },
    { name: 'leaves', until: HASHES, duration: 0.5, reveals: true },
    { name: 'rule', show: [TREES, RULE] },
    { name: 'digest', until: { message: 'digest', from: 1 }, duration: 1, show: [LEAF] },
    { name: 'repair', until: 'all know', duration: 2, show: [TRANSFER] },
    { name: 'end' },
  ],
  facts: () => ({}),
  answer: ({ main }) => (1 + 2 * (levels(main) - 1) === 7 ? 'seven' : 'all'),
  // Four levels of hashes, two digests and the entry.
  holds: ({ main: { write, leaves, repair } }) =>
    !knows(leaves, 2) && allLivingKnow(repair) && repair.frame.delivered - write.frame.delivered === 7,
};
