import { count, words } from '../../words/words.js';
import { allLivingKnow, knows, parentOf, roundsOf, says } from '../reading.js';

const BOTH = ['main', 'pull'];
const PATHS = { paths: true, traffic: { kinds: [] } };
/** One round of the peers' pushes. */
const PUSHES = { on: 'main', duration: 1.5, view: { traffic: { senders: [1, 2, 4] } } };

/** @param {import('../types.js').Take} take */
const roundsOfPush = ({ first, third }) => (third.frame.heard_at[2] - first.from) / first.frame.interval;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'restart-node-3',
  minutes: 4,
  terms: ['pull', 'push'],
  words: {
    name: 'Crash recovery',
    goal: 'Compare two ways for a restarted node to catch up.',
    setup:
      'Node 3 restarts with an old value; the other three nodes have the new one. With push, each node sends its ' +
      'value to a random peer once per round. With pull, each node asks a random peer once per round.',
    steps: {
      know: ['Node 1 writes “{pizza}”, and the update spreads.', 'Node 1 wrote “{pizza}”, and it reached every node.'],
      miss: ['Node 3 crashes, and lunch changes to {sushi}.', 'Node 3 is down, so it misses the change to {sushi}.'],
      guess: 'Node 3 restarts with {pizza}. Its peers all have {sushi}. Assume no message loss.',
      first: [
        'Push: each peer sends {sushi} to a random node.',
        'Push, round 1: no peer picks node 3. We draw only the {sushi} messages.',
      ],
      second: ['Each peer picks again.', 'Push, round 2: all three peers miss node 3 again.'],
      third: ['Each peer picks again.', 'Push, round 3: at last, node {teller} happens to pick node 3.'],
      pull: [
        'Now the same restart with pull: node 3 asks a random peer.',
        'The same restart with pull, round 1: node 3 asks node {peer} and gets {sushi}.',
      ],
      end: 'In these two runs, push took {pushRounds} to update node 3. Pull took only one.',
    },
    question: 'Which is guaranteed to update node 3 in one round?',
    options: {
      push: 'Push: peers tell random nodes',
      pull: 'Pull: node 3 asks a random peer',
      both: 'Either one',
    },
    why:
      'Every peer has the update, so any pull succeeds. A push misses node 3 two times out of three, so all three ' +
      'pushes miss in (2/3)³ ≈ 30% of rounds.',
    takeaway: 'A restarted node should pull the updates it missed.',
    labels: {
      stale: 'Rounds until node 3 had {sushi}, in these two runs',
      push: 'Push: a peer must pick node 3',
      pull: 'Pull: node 3 picks any peer',
    },
    result: 'Only asking a peer (pull)',
    teacher:
      'The seed was chosen to show a slow push; the first round missed node 3 in {missed} of {runs} runs. Pull ' +
      'needs no recovery code, and it works with an empty disk too. If nodes stop forwarding old updates, node 3 ' +
      'may never be told. That is the reason for anti-entropy, the subject of the next lesson.',
    next: 'Kill two nodes, inject an update, and restart them.',
  },
  scenario: 'gossip 4; protocol rumor; nodes 4; seed 1099; set mode push; set clock rounds',
  view: { counts: false },
  steps: [
    { name: 'know', on: BOTH, does: ['inject 1 {pizza}'], until: 'all know', view: PATHS },
    { name: 'miss', on: BOTH, does: ['kill 3', 'inject 1 {sushi}'], until: 'all know', view: PATHS },
    { name: 'guess', on: BOTH, does: ['restart 3'], asks: ['push', 'pull', 'both'], view: { traffic: { kinds: [] } } },
    { name: 'first', ...PUSHES, until: '1 round' },
    { name: 'second', ...PUSHES, until: '1 round' },
    { name: 'third', ...PUSHES, until: 'node 3 knows' },
    {
      name: 'pull',
      on: 'pull',
      until: 'node 3 knows',
      duration: 1.5,
      reveals: true,
      show: ['stage', { kind: 'code', node: 3 }],
      view: { traffic: { nodes: [3] } },
    },
    { name: 'end', on: 'pull', show: [{ figure: 'bars', of: 'stale' }] },
  ],
  casts: { pull: { dice: 23, knobs: { mode: 'pull' } } },
  bars: {
    stale: ({ main, pull }) =>
      Object.entries({ push: roundsOfPush(main), pull: roundsOf(pull.pull) }).map(([label, value]) => ({
        label,
        value,
        text: words.rounds(value),
      })),
  },
  facts: ({ main, pull }) => ({
    teller: String(parentOf(main.third, 3)),
    peer: String(parentOf(pull.pull, 3)),
    pushRounds: words.rounds(roundsOfPush(main)),
    runs: count(2000),
  }),
  answer: () => 'pull',
  holds: ({ main, pull }) =>
    [main, pull].every(({ miss }) => allLivingKnow(miss) && says(miss, 3) === words.values.pizza) &&
    knows(main.third, 3) && knows(pull.pull, 3) && roundsOf(pull.pull) === 1,
  picked: ({ main, pull }) =>
    roundsOfPush(main) === 3 && parentOf(pull.pull, 3) === 4 &&
    pull.pull.messages.every(({ from, to }) => to !== 3 || from === 4),
  odds: {
    missed: { share: 0.301, runs: 2000, happens: ({ main }) => !knows(main.first, 3) },
  },
};
