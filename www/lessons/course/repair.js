import { bytes } from '../../words/words.js';
import { allLivingKnow, knows } from '../reading.js';

/** A digest with one version: the IP, UDP and message headers, a writer and a number. */
const ONE_VERSION_BYTES = 20 + 8 + 4 + 8;

const CARDS = { kind: 'state', nodes: [1, 2], sections: ['data'], inFlight: false, since: 'write', title: '' };
/** A card's title is its version, which would answer the question. */
const UNTITLED = [{ ...CARDS, cardTitles: false }];
const REPAIRED = { ...CARDS, cardLabels: { 2: 'repaired' } };
const RULE = { kind: 'code', node: 1, payloads: false, blocks: ['every round', 'on digest'], weight: 0.75 };

/** @param {string[]} dishes */
const write = (dishes) => dishes.map((dish) => `inject 1 {${dish}}`);

/** @param {import('../types.js').Take} take */
const repairBytes = ({ write, delta }) => delta.frame.bytes - write.frame.bytes;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'repair',
  minutes: 3,
  terms: ['digest', 'antiEntropy'],
  words: {
    name: 'Anti-entropy with digests',
    goal: 'Work out what two replicas must tell each other to find the entries that one of them lacks.',
    setup:
      'Node 1 is the only writer. It numbers its entries 1, 2, 3 and so on, and always sends them in order. Node ' +
      '1 has seven entries and node 2 has five, but node 1 does not know what node 2 has.',
    steps: {
      start: [
        'Node 1 writes five entries, each with the next version number.',
        'Two replicas hold the same five entries, numbered by version.',
      ],
      write: 'Node 1, the only writer, adds versions 6 and 7. Node 2 has all of 1 to 5.',
      digest: 'Node 1 opens with a digest: its latest version number.',
      request: 'One number is enough: “version 5” means that node 2 has all of 1 to 5.',
      delta: ['Node 1 sends the missing entries.', 'One version number told node 1 which two entries to send.'],
      rule: 'Node 1 follows the rule: it answers a digest with the entries that are newer.',
      cost: 'An entry is 1 kB, so sending two instead of all seven saves most of the bytes.',
      end: 'Three messages bring node 2 from version 5 to version 7.',
    },
      question: 'What is the shortest message that tells node 1 what to send?',
    options: {
      one: 'One number',
      bit: '“I am behind”',
      five: 'Five numbers',
    },
      why: 'A writer numbers its updates and sends them in order, so one number per writer describes all that a ' +
'replica has. The price is one more round trip.',
    takeaway: 'Compare versions first, then send only what is missing.',
    labels: {
      repaired: 'Now version 7',
      cost: 'Bytes sent for this repair',
      full: 'Send everything: 7 entries of 1 kB, plus headers',
      main: 'Digests first: 2 entries of 1 kB, plus digests and headers',
    },
    teacher:
      'Cassandra calls these three messages SYN, ACK and ACK2. A real digest lists one version per node, and the ' +
      'second message can carry data too (Scuttlebutt: van Renesse et al. 2008). This works because each entry ' +
      'has a single writer. Here an entry is 1 kB, and only node 1 starts exchanges.',
      next: 'Keep running. What is sent when nothing differs?',
  },
  scenario:
    'gossip 1; protocol anti-entropy; nodes 2; seed 1; topology lists 1:2; set compare versions; set keys 16; ' +
    'set value-bytes 1000; set latency 100ms',
  show: [CARDS],
  steps: [
    {
      name: 'start',
      does: write(['pizza', 'pasta', 'tacos', 'curry', 'ramen']),
      until: 'all know',
      duration: 2,
      show: UNTITLED,
    },
    { name: 'write', does: write(['sushi', 'paella']), asks: ['bit', 'one', 'five'], show: UNTITLED },
    { name: 'digest', on: 'main', until: { message: 'digest', from: 1 }, duration: 1 },
    { name: 'request', on: 'main', until: { message: 'digest', from: 2 }, duration: 1, reveals: true },
    { name: 'delta', until: 'all know', duration: 1, during: [CARDS], show: [REPAIRED] },
    { name: 'rule', on: 'main', show: [{ ...REPAIRED, messages: 2 }, RULE] },
    { name: 'cost', show: [{ figure: 'bars', of: 'cost' }] },
    { name: 'end', show: [REPAIRED] },
  ],
  casts: { full: { knobs: { compare: 'full' } } },
  bars: {
    cost: (takes) =>
      ['full', 'main'].map((label) => {
        const value = repairBytes(takes[label]);
        return { label, value, text: bytes(value), highlight: label === 'main' };
      }),
  },
  facts: () => ({}),
  // Node 2's request is sent as the digest arrives, so that step pays for both.
  answer: ({ main: { write, digest } }) =>
    digest.frame.bytes - write.frame.bytes === 2 * ONE_VERSION_BYTES ? 'one' : 'five',
  holds: ({ main, full }) =>
    !knows(main.request, 2) &&
    allLivingKnow(main.delta) &&
    main.delta.frame.sent - main.write.frame.sent === 3 &&
    repairBytes(main) < repairBytes(full) / 2,
};
