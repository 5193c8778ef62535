import { count, words } from '../../words/words.js';
import { allSay, says } from '../reading.js';

/** Which bit the engine flips in a version. */
const FLIPPED = 2 ** 30;

const CARDS = { kind: 'state', title: '', nodes: [1, 2, 3], sections: ['data'], byVersion: true };
/** @param {string} since */
const cards = (since) => [{ ...CARDS, since }];
const FLIP = { kind: 'bits', nodes: [1, 2] };
const CHECKSUMS = { ...FLIP, since: 'reject', checksums: true };
const EXCHANGE = { ...CARDS, nodes: [3, 2], inFlight: false, beforeAndAfter: true };
const REJECTION = { ...EXCHANGE, since: 'reject', messages: 2 };
const REINFECTION = { ...EXCHANGE, since: 'restart', messages: 1 };
const RULE = [{ kind: 'code', node: 3, blocks: ['on receive'], byVersion: true }];
const OUTCOMES = [{ ...CARDS, title: 'unsafe', source: 'unsafe', weight: 1.6 }, { ...CARDS, title: 'safe' }];

/**
 * @param {import('../types.js').Moment} moment
 * @param {number} node
 */
const versionAt = ({ tables }, node) => count(tables[node - 1].known[0].version);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'poisoned',
  minutes: 4,
  terms: ['checksum'],
  words: {
    name: 'Corrupt gossip: Amazon S3',
    goal: 'Follow one corrupted message through a cluster, and judge the ways to recover from it.',
    setup:
      'Three nodes gossip one value and keep the highest version that they see. All hold “{pizza}” as version 1, ' +
      'until a flipped bit in one message raises node 2’s version to over a billion. Then a client writes ' +
      '“{sushi}” to node 3 as version 2.',
    steps: {
      first: 'Writes are numbered. Every node stores the first, “{pizza}”, as version 1.',
      flip: [
        'A single bit flips in one message from node 1.',
        'One flipped bit turns version 1 into {high} in a message to node 2.',
      ],
      guess: 'Node 3 now holds a second write: “{sushi}”, as version 2.',
      reject: [
        'Node 3 gossips with node 2.',
        'Version 2 looks older, so node 2 ignores {sushi} and replies with the corrupt version.',
      ],
      rule: 'In the rule, “newer” means only a higher version number, valid or not.',
      change: 'The corrupt version reaches every node, and {sushi} is lost.',
      wipe: 'An operator tries to clean up one node at a time, and wipes node 3.',
      restart: ['Node 3 starts to gossip again.', 'That fails: the next message from a peer reinfects node 3.'],
      empty: 'The cure is to clear the gossiped state on all nodes at once: no corrupt copy is left.',
      checksum: 'With a checksum, node 2 would have rejected the corrupt message.',
      end: 'The same bit flip, two outcomes: with a checksum on each message, {sushi} survives.',
    },
    question: 'Which value will the nodes end up with?',
    options: {
      new: 'All have {sushi}',
      old: 'All have {pizza}',
      both: 'Some of each',
    },
    why:
      'Nodes pass on whatever looks newest. In 2008, a flipped bit in gossiped server state took Amazon S3 down ' +
      'for hours. Our scenario is a simplified illustration.',
    takeaway: 'Gossip spreads bad data as reliably as good data.',
    labels: {
      unsafe: 'No checksum',
      safe: 'With a checksum',
    },
    teacher:
      'On July 20, 2008, a few messages between S3 servers had a single corrupted bit but still parsed. Customer ' +
      'data had checksums; this internal state did not. Amazon had to stop the servers, clear their state, and ' +
      'restart them. The corrupted version number is our illustration, not a detail from that incident. The ' +
'checksum drawn is a CRC-32. In the run with checksums, the damaged message is simply sent again.',
    next: 'Kill and restart every node. Does {sushi} survive?',
  },
  scenario: 'gossip 1; protocol rumor; nodes 3; seed 1; set mode push-pull; set stop never; set checksum off',
  show: cards('flip'),
  steps: [
    { name: 'first', does: ['inject 1 {pizza}'], until: '8 rounds', duration: 4, show: cards('first') },
    {
      name: 'flip',
      does: ['corrupt 1'],
      until: { message: 'any', from: 1 },
      duration: 3,
      during: cards('flip'),
      show: [FLIP],
    },
    {
      name: 'guess',
      does: ['inject 3 {sushi}'],
      until: '1 ms',
      asks: ['new', 'old', 'both'],
      show: [{ ...CARDS, since: 'guess', neutral: true }],
    },
    { name: 'reject', until: { message: 'any', from: 2, to: 3 }, duration: 4, show: [REJECTION] },
    { name: 'rule', show: RULE },
    { name: 'change', until: '7500 ms', duration: 3, reveals: true, show: cards('reject') },
    { name: 'wipe', on: 'main', does: ['kill 3', 'restart 3 empty'], until: '1 ms', show: cards('wipe') },
    { name: 'restart', on: 'main', until: { message: 'any', to: 3 }, duration: 4, show: [REINFECTION] },
    { name: 'empty', on: 'main', does: ['kill all', 'restart all empty'], until: '1 ms' },
    { name: 'checksum', on: 'main', show: [CHECKSUMS] },
    { name: 'end', on: 'safe', show: OUTCOMES },
  ],
  casts: { unsafe: {}, safe: { knobs: { checksum: 'on' } } },
  facts: ({ main }) => ({ high: versionAt(main.change, 1) }),
  picked: ({ main }) =>
    main.guess.tables.map(({ known }) => known[0].version).join() === [1, FLIPPED + 1, 2].join() &&
    says(main.reject, 3) === words.values.pizza &&
    // The first message to reach the wiped node is from node 2.
    main.restart.frame.from.join() === '2' &&
    allSay(main.restart, words.values.pizza),
  answer: ({ main: { change } }) => (allSay(change, words.values.sushi) ? 'new' : allSay(change, words.values.pizza) ? 'old' : 'both'),
  holds: ({ main, safe }) =>
    [main.first, main.flip, main.change, safe.flip].every((moment) => allSay(moment, words.values.pizza)) &&
    main.change.tables.every(({ known }) => known.some(({ version }) => version === FLIPPED + 1)) &&
    main.empty.tables.every(({ known }) => known.length === 0) &&
 allSay(safe.change, words.values.sushi),
};
