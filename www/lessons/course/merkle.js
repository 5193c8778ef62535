import { count } from '../../words/words.js';
import { allLivingKnow, knows } from '../reading.js';

const [DEPTH, LARGE_DEPTH] = [3, 5];
const TWO_LEVELS = { message: 'hashes', count: 2 };
const TREES = { kind: 'topology', graph: 'merkle', nodes: [1, 2], since: 'write', bars: false, title: '' };
/** The entries in the leaf that differs. An entry's leaf depends only on its key. */
const BUCKET = ['update:0:11', 'update:0:12'];
const LEAF = {
  kind: 'state',
  nodes: [1, 2],
  keys: BUCKET,
  rowLabels: { [BUCKET[0]]: 'oldKey', [BUCKET[1]]: 'newKey' },
  cardLabels: { 1: 'bucket', 2: 'bucket', 'digest from 1': 'have', 'digest from 2': 'lack' },
  versions: false,
  messages: 1,
  inFlight: false,
  since: 'rule',
  title: '',
};
const TRANSFER = { ...LEAF, since: 'repair', messages: 2, messageLabels: { digest: 'request' } };
const BUCKETS = { ...TREES, kind: 'buckets', cardLabels: { key: 'key', bucket: 'numberedBucket' } };
/** Short enough for a bucket on a phone. */
const ENTRIES = 'taco feta kiwi flan udon soba tofu miso naan dal pita pho'.split(' ');
const RULE = { kind: 'code', node: 1, blocks: ['every round', 'on hashes'], weight: 0.85 };

/**
 * Counts the hashes compared in the small tree: the root, then two per message.
 * @param {import('../types.js').Take} take
 */
const fewComparisons = ({ write, leaves }) => 1 + 2 * (leaves.frame.delivered - write.frame.delivered - 1);

/**
 * Counts the hashes compared in the large tree: the root, then two per message, up to the digest that ends the step.
 * @param {import('../types.js').Take} take
 */
const comparisons = ({ write, cost }) => 1 + 2 * (cost.frame.delivered - write.frame.delivered - 2);

/**
 * @param {string} size
 * @param {number} depth
 * @param {number} compared
 */
const costBars = (size, depth, compared) => [
  { label: `${size}List`, value: 2 ** depth, text: count(2 ** depth) },
  { label: `${size}Tree`, value: compared, text: `1 + 2 × ${depth} = ${compared}`, highlight: true },
];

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
      start: 'The hash of an entry’s key picks its bucket, so both nodes use the same one.',
      parents: 'Each leaf hashes one bucket (000 if empty). Each parent hashes its two children.',
      write: 'Node 1 adds {sushi}. Its leaf changes, and so does every hash above it.',
      guess: 'We can see which leaf differs. The nodes must compare hashes to find it.',
      halves: 'The roots differ, so the nodes compare both children. The right half matches: skip it.',
      leaves: 'Seven comparisons find the leaf: the root, then two per level.',
      rule: 'The rule: descend wherever a hash differs, until you reach a leaf.',
      digest: 'Node 1 sends a digest of the bucket that differs: it has keys 12 and 13.',
      repair: ['Node 2 asks for what it lacks.', 'Node 2 answers that it lacks key 13, and node 1 sends only {sushi}.'],
      cost: 'A larger tree saves more: {few} comparisons for {small} leaves, and only {compared} for {large}.',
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
      'Unlike one version number, hashes work even if writes arrive out of order. A matching hash rules out ' +
      'everything below it, so doubling the leaves adds only two comparisons.',
    takeaway: 'A Merkle tree finds a rare difference in few comparisons.',
    labels: {
      request: 'request',
      bucket: 'The leaf’s bucket',
      oldKey: 'key 12',
      newKey: 'key 13',
      have: 'I have:',
      lack: 'I lack:',
      cost: 'Hashes compared to find one differing leaf',
      smallList: '{small} leaves: compare every leaf',
      smallTree: '{small} leaves: the root, then 2 on each of {depth} levels',
      largeList: '{large} leaves: compare every leaf',
      largeTree: '{large} leaves: the root, then 2 on each of {largeDepth} levels',
      key: 'key',
      numberedBucket: 'Bucket',
    },
    teacher:
      'Each level costs a message, and when most entries differ, a list of versions is cheaper. At this size a ' +
      'digest would be cheaper too. Dynamo, Riak and Cassandra’s repair use Merkle trees because they compare ' +
      'millions of keys that any node may write. The digest also gives each key’s version.',
    next: 'Inject several updates. How many subtrees still match?',
  },
  scenario:
    'gossip 1; protocol anti-entropy; nodes 2; seed 1; topology lists 1:2; set compare merkle; set merkle-fanout 2; ' +
    `set merkle-depth ${DEPTH}; set keys 20; set latency 50ms`,
  show: [TREES],
  steps: [
    { name: 'start', does: ENTRIES.map((entry) => `inject 1 ${entry}`), until: '3 s', duration: 0.5, show: [BUCKETS] },
    { name: 'parents', show: [{ ...TREES, formula: true }] },
    { name: 'write', does: ['inject 1 {sushi}'] },
    { name: 'guess', asks: ['one', 'seven', 'eleven', 'all'] },
    { name: 'halves', on: 'main', until: TWO_LEVELS, duration: 2 },
    { name: 'leaves', on: 'main', until: TWO_LEVELS, duration: 2, reveals: true },
    { name: 'rule', on: 'main', show: [TREES, RULE] },
    { name: 'digest', on: 'main', until: { message: 'digest', from: 1 }, duration: 1, show: [LEAF] },
    { name: 'repair', on: 'main', until: 'all know', duration: 2, show: [TRANSFER] },
    { name: 'cost', on: 'large', until: { message: 'digest' }, duration: 0.5, show: [{ figure: 'bars', of: 'cost' }] },
    { name: 'end', on: 'main' },
  ],
  casts: { large: { knobs: { 'merkle-depth': String(LARGE_DEPTH) } } },
  bars: {
    cost: ({ main, large }) => [
      ...costBars('small', DEPTH, fewComparisons(main)),
      ...costBars('large', LARGE_DEPTH, comparisons(large)),
    ],
  },
  facts: ({ main, large }) => ({
    small: count(2 ** DEPTH),
    large: count(2 ** LARGE_DEPTH),
    depth: count(DEPTH),
    largeDepth: count(LARGE_DEPTH),
    few: count(fewComparisons(main)),
    compared: count(comparisons(large)),
  }),
  answer: ({ main }) => (fewComparisons(main) === 7 ? 'seven' : 'all'),
  // Four levels of hashes, two digests and the entry.
  holds: ({ main: { write, leaves, repair }, large }) =>
    comparisons(large) === 1 + 2 * LARGE_DEPTH &&
    !knows(leaves, 2) &&
    allLivingKnow(repair) &&
    repair.frame.delivered - write.frame.delivered === 7,
};
