import { count } from '../../words/words.js';
import { unaware } from '../reading.js';

/** If no whisper ever met an ear that knew: 1, 3, 7, 15. @param {number} round */
const ideal = (round) => 2 ** (round + 1) - 1;

/** Ways to choose two of so many. @param {number} from */
const pairs = (from) => (from * (from - 1)) / 2;
/** Whispers of the second round to four new ears, of the third to the last eight: each child picks two of fourteen others. */
const perfect = [12, 10, 8, 6, 4, 2].reduce((chance, fresh) => chance * (pairs(fresh) / pairs(14)), 1);

const ROUNDS = /** @type {const} */ (['first', 'second', 'third']);

/** @type {import('../types.js').Shown[]} */
const WHOLE_TREE = [{ figure: 'tree', step: 'rest', missed: true }];

/** @type {import('../types.js').Lesson} */
export default {
  id: 'whispers',
  minutes: 3,
  terms: ['rumorMongering'],
  words: {
    name: 'Rumor mongering',
    goal: 'Trace a rumor round by round, and explain what limits its reach.',
    setup:
      'One of 15 children has a secret. In the round after hearing it, a child whispers it to two others chosen at ' +
      'random, and then stays silent.',
    steps: {
      guess: 'Each child who hears the secret, “{pizza}”, tells two random others, then stops.',
      first: ['Child 1 picks two children at random.', 'After one round, three children know the secret.'],
      second: [
        'Those two children each tell two more.',
        'After two rounds, {second} know. A whisper to a child who already knows is a duplicate.',
      ],
      third: [
        'The children who just heard it take their turn.',
        'After three rounds, only {third} know: {wasted} of the {told} whispers were duplicates.',
      ],
      rest: [
        'The last children to hear it take their turn.',
        'The rumor has died out, and {left} children never heard it.',
      ],
      seeds: 'Was it bad luck? In 200 random runs, three rounds never reach all 15.',
      end: 'Every branch ends in a duplicate, so the rumor dies out before it reaches everyone.',
    },
    question: 'How many of the 15 will know after three rounds?',
    options: {
      all: 'All 15',
      some: '7 to 14',
      few: 'Fewer than 7',
    },
    result: '{third} of 15',
    why:
      'The children can’t tell who already knows. As more children know, more whispers are duplicates, and a ' +
      'duplicate starts no new branch.',
    takeaway: 'If nodes stop forwarding too soon, some are never reached.',
    axis: 'Children who know after three rounds',
    teacher:
      'Act it out first: each student who hears the secret whispers it to two others, then stays silent. Three ' +
      'rounds reach all 15 in about one run out of {perfect}. One turn per node is too few. Real protocols forward ' +
      'an update for several rounds, or indefinitely.',
    slider: {
      label: 'Whispers per child',
      result: 'When each child tells {value}, the rumor reaches {reached} of the 15 children.',
    },
    next: 'Inject another secret. Do the same children miss it?',
  },
  scenario: 'gossip 1; protocol rumor; nodes 15; seed 2; set clock rounds; set mode push; set fanout 2; set stop sends; set k 2',
  show: [{ figure: 'tree', step: 'third' }],
  steps: [
    {
      name: 'guess',
      does: ['inject 1 {pizza}'],
      asks: ['all', 'some', 'few'],
      show: ['stage', { kind: 'code', node: 1, dimmed: false }],
    },
    { name: 'first', until: '1 round' },
    { name: 'second', until: '1 round' },
    { name: 'third', until: '1 round', reveals: true },
    { name: 'rest', until: 'quiet', show: WHOLE_TREE },
    { name: 'seeds', show: [{ figure: 'histogram' }] },
    { name: 'end', show: WHOLE_TREE },
  ],
  slider: {
    setting: 'fanout',
    values: ['1', '2', '3', '4'],
    initial: '2',
    vary: (whispers) => ({ knobs: { fanout: whispers, k: whispers } }),
  },
  facts: ({ main: { second, third, rest } }) => ({
    second: count(second.frame.knows),
    third: count(third.frame.knows),
    reached: count(rest.frame.knows),
    left: count(unaware(rest)),
    wasted: count(third.frame.redundant + third.frame.useful - (third.frame.knows - 1)),
    told: count(third.frame.redundant + third.frame.useful),
    perfect: count(Number((1 / perfect).toPrecision(2))),
  }),
  answer: ({ main: { third: { frame } } }) => (frame.knows === 15 ? 'all' : frame.knows >= 7 ? 'some' : 'few'),
  holds: ({ main }) => ROUNDS.every((name, i) => main[name].frame.knows <= ideal(i + 1)) && main.first.frame.knows === ideal(1),
  picked: ({ main }) => main.second.frame.knows < 7 && unaware(main.rest) > 1,
  spread: { runs: 200, measure: ({ third }) => third.frame.knows },
};
