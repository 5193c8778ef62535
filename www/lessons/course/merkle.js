import { count } from '../../words/words.js';
import { allLivingKnow, knows } from '../reading.js';

const LARGE_DEPTH = 5;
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

/**
 * Counts the hashes compared in the large tree: the root, then two per message, up to the digest that ends the step.
 * @param {import('../types.js').Take} take
 */
const comparisons = ({ write, cost }) => 1 + 2 * (cost.frame.delivered - write.frame.delivered - 2);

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
      parents: 'Each parent is the hash of its two children, up to the root.',
      write: 'Node 1 adds {sushi}. Its leaf changes, and so does every hash above it.',
      guess: 'One leaf differs, but the nodes do not know which.',
      roots: 'The roots differ, so at least one entry differs.',
      halves: 'The nodes compare both children. The right-hand hashes match, so that half is skipped.',
      quarters: 'Follow the hashes that differ. Skip the subtrees that match.',
      leaves: 'Seven comparisons find the leaf: the root, then two per level.',
      rule: 'The rule: descend wherever a hash differs, until you reach a leaf.',
      digest: 'Each entry is stored under a key. Node 1 lists the keys in the bucket that differs.',
      repair: [
        'Node 2 asks for what it lacks.',
        'Node 2 asks for the key that it lacks, and node 1 sends only {sushi}.',
      ],
      cost: 'A larger tree saves more: {leaves} leaves take only {compared} comparisons.',
      end: 'Both nodes have {sushi}, and the roots match again.',
    },
    question: 'From the root down, how many hashes are compared?',
    options: {
      one: '1',
      seven: '7',
      eleven: '11',
      all: 'All 15',
    },
    why: 'A matching hash rules out everything below it. Doubling the leaves adds only one level: two more comparisons.',
    takeaway: 'A Merkle tree finds a rare difference in few comparisons.',
    labels: {
      bucket: 'The leaf’s bucket',
      oldKey: 'key 12',
      newKey: 'key 13',
      have: 'I have:',
      want: 'Send me:',
      cost: 'Hashes compared to find one differing leaf',
      list: 'compare every leaf',
      tree: 'descend the tree',
    },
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
    { name: 'parents', show: [{ ...TREES, formula: true }] },
    { name: 'write', does: ['inject 1 {sushi}'] },
    { name: 'guess', asks: ['one', 'seven', 'eleven', 'all'] },
    { name: 'roots', on: 'main', until: HASHES, duration: 0.5 },
    { name: 'halves', on: 'main', until: HASHES, duration: 0.5 },
    { name: 'quarters', on: 'main', until: HASHES, duration: 0.5 },
    { name: 'leaves', on: 'main', until: HASHES, duration: 0.5, reveals: true },
    { name: 'rule', on: 'main', show: [TREES, RULE] },
    { name: 'digest', on: 'main', until: { message: 'digest', from: 1 }, duration: 1, show: [LEAF] },
    { name: 'repair', on: 'main', until: 'all know', duration: 2, show: [TRANSFER] },
    { name: 'cost', on: 'large', until: { message: 'digest' }, duration: 0.5, show: [{ figure: 'bars', of: 'cost' }] },
    { name: 'end', on: 'main' },
  ],
  casts: { large: { knobs: { 'merkle-depth': String(LARGE_DEPTH) } } },
  bars: {
    cost: ({ large }) =>
      Object.entries({ list: 2 ** LARGE_DEPTH, tree: comparisons(large) }).map(([label, value]) => ({
        label,
        value,
        text: count(value),
        highlight: label === 'tree',
      })),
  },
  facts: ({ large }) => ({ leaves: count(2 ** LARGE_DEPTH), compared: count(comparisons(large)) }),
  answer: ({ main }) => (1 + 2 * (levels(main) - 1) === 7 ? 'seven' : 'all'),
  // Four levels of hashes, two digests and the entry.
  holds: ({ main: { write, leaves, repair }, large }) =>
    comparisons(large) === 1 + 2 * LARGE_DEPTH &&
    !knows(leaves, 2) &&
    allLivingKnow(repair) &&
    repair.frame.delivered - write.frame.delivered === 7,
};
