import { count, words } from '../../words/words.js';
import { allLivingKnow, knows, parentOf, roundsOf, says } from '../reading.js';

const BOTH = ['main', 'pull'];
/** @type {import('../types.js').Shown[]} */
const WITH_CODE = ['stage', { kind: 'code', node: 3 }];
const PULL = { traffic: { nodes: [3] }, trail: true, since: 'pull' };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'restart-node-3',
  minutes: 4,
  nextControls: { actions: ['kill', 'inject', 'restart'] },
  nextGoal: (outcomes) =>
    outcomes.some(({ action, ending, rounds }) => action === 'restart' && ending === 'answered' && Number(rounds) > 1),
  terms: ['pull', 'push'],
  words: {
    name: 'Crash recovery',
    goal: 'Compare two ways for a restarted node to catch up.',
    setup:
      'Node 3 restarts with an old value; the other three nodes have the new one. With push, each node sends its ' +
      'value to a random peer once per round. With pull, each node asks a random peer once per round.',
    steps: {
      miss: [
        'Node 3 has crashed, with {pizza} on its disk. Node 1 writes {sushi}. These nodes never stop.',
        'Node 3 is down, so it misses the change from {pizza} to {sushi}.',
      ],
      guess: 'Node 3 restarts with {pizza}. Its peers have no send limit here, and no message is lost.',
      push: [
        'Push: each peer sends {sushi} to a random node.',
        'With push, node 3 must wait to be picked. In this round, all three peers miss it.',
      ],
      pull: [
        'Now the same restart with pull: node 3 asks a random peer.',
        'With pull, node 3 asks node {peer} and gets {sushi}. Any peer would have done.',
      ],
      end: 'A round of push misses node 3 in {missed} of runs. With all peers up, pull never does.',
    },
    question: 'Which is guaranteed to update node 3 in one round?',
    options: {
      push: 'Push: peers tell random nodes',
      pull: 'Pull: node 3 asks a random peer',
      both: 'Either one',
    },
    why:
      'All three pushes miss node 3 in (2/3)³ ≈ 30% of rounds. Any pull succeeds, because these peers never stop. ' +
      'With a send limit, node 3 could stay stale.',
    takeaway: 'While its peers are still spreading an update, a restarted node can pull it.',
    result: 'Only asking a peer (pull)',
    teacher:
      'The seed was chosen so that the first round of push misses, as it did in {missed} of {runs} runs. Pull ' +
      'needs no recovery code, and it works with an empty disk too. If nodes stop forwarding old updates, node 3 ' +
      'may never be told. That is the reason for anti-entropy, the subject of the next lesson.',
    next: 'Make a restarted node need more than one round to catch up.',
    nextAnswer:
      'Kill three nodes, inject, and restart one. Two pulls in three then go to a dead peer, so it usually has to ' +
      'ask again.',
  },
  scenario: 'gossip 8; protocol rumor; nodes 4; seed 184; set mode push; set clock rounds',
  view: { counts: false },
  steps: [
    {
      name: 'miss',
      on: BOTH,
      does: ['inject 3 {pizza}', 'kill 3', 'inject 1 {sushi}'],
      until: 'all know',
      duration: 3,
      view: { paths: true, traffic: { kinds: [] } },
    },
    { name: 'guess', on: BOTH, does: ['restart 3'], asks: ['push', 'pull', 'both'] },
    { name: 'push', on: 'main', until: '1 round', duration: 1.5, view: { traffic: { senders: [1, 2, 4] }, trail: true } },
    {
      name: 'pull',
      on: 'pull',
      until: 'node 3 knows',
      duration: 2,
      reveals: true,
      show: WITH_CODE,
      view: PULL,
    },
    { name: 'end', on: 'pull', show: WITH_CODE, view: PULL },
  ],
  casts: { pull: { knobs: { mode: 'pull' } } },
  facts: ({ pull }) => ({ peer: String(parentOf(pull.pull, 3)), runs: count(2000) }),
  answer: () => 'pull',
  holds: ({ main, pull }) =>
    [main, pull].every(({ miss }) => allLivingKnow(miss) && says(miss, 3) === words.values.pizza) &&
    knows(pull.pull, 3) && roundsOf(pull.pull) === 1,
  picked: ({ main, pull }) =>
    [main, pull].every(({ miss }) => roundsOf(miss) === 2) && !knows(main.push, 3) && parentOf(pull.pull, 3) === 4 &&
    pull.pull.messages.filter(({ from, to }) => from === 3 || to === 3).length === 2,
  odds: {
    missed: { share: 0.2965, runs: 2000, happens: ({ main }) => !knows(main.push, 3) },
  },
};
