import { count } from '../../words/words.js';
import { treeOf, treeView } from '../gossip-tree.js';
import { unaware } from '../reading.js';

/** If no whisper ever met an ear that knew: 1, 3, 7, 15. @param {number} round */
const ideal = (round) => 2 ** (round + 1) - 1;

/** Ways to choose two of so many. @param {number} from */
const pairs = (from) => (from * (from - 1)) / 2;
/** Whispers of the second round to four new ears, of the third to the last eight: each child picks two of fourteen others. */
const perfect = [12, 10, 8, 6, 4, 2].reduce((chance, fresh) => chance * (pairs(fresh) / pairs(14)), 1);

const ROUNDS = /** @type {const} */ (['first', 'second', 'third']);
const TREE = { kind: 'tree', data: (/** @type {import('../types.js').Takes} */ { main }) => treeOf(main.rest), missed: true };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'whispers',
  minutes: 3,
  terms: ['rumorMongering'],
  nextIn: 'slider',
  words: {
    name: 'Rumor mongering',
    goal: 'Trace a rumor round by round, and explain what limits its reach.',
    setup:
      'One of 15 children has a secret. In the round after hearing it, a child whispers it to two others chosen at ' +
      'random, and then stays silent.',
    steps: {
      meet: 'Can a secret reach 15 children if each one who hears it tells only two others?',
      first: [
        'Child 1 whispers “{pizza}” to two children, picked at random.',
        'Each child who hears it tells two random others, then stops. After one round, three know.',
      ],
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
    teacher:
      'Act it out first: each student who hears the secret whispers it to two others, then stays silent. Three ' +
      'rounds reach all 15 in about one run out of {perfect}. One turn per node is too few. Real protocols forward ' +
      'an update for several rounds, or indefinitely.',
    slider: {
      label: 'Whispers per child',
      result: 'When each child tells {value}, the rumor reaches {reached} of the 15 children.',
    },
    next: 'Drag the slider to the fewest whispers per child that reach all 15.',
    nextAnswer:
      'Typically 3, but that fails in two runs out of five. More whispers make a miss rarer, yet even 5 can miss a ' +
      'child.',
  },
  scenario: 'gossip 8; protocol rumor; nodes 15; seed 89; set clock rounds; set mode push; set fanout 2; set stop sends; set k 2',
  views: { tree: treeView },
  show: [TREE],
  view: { counts: false },
  steps: [
    { name: 'meet', does: ['inject 1 {pizza}'], show: ['stage'] },
    { name: 'first', until: '1 round', duration: 1.5, asks: ['all', 'some', 'few'] },
    { name: 'second', until: '1 round' },
    { name: 'third', until: '1 round', reveals: true },
    { name: 'rest', until: 'quiet' },
    { name: 'end', show: ['stage', TREE], phone: 'stage' },
  ],
  slider: {
    setting: 'fanout',
    values: ['1', '2', '3', '4', '5'],
    initial: '2',
    vary: (whispers) => ({ knobs: { fanout: whispers, k: whispers } }),
    runs: 21,
    measure: ({ rest }) => ({ reached: rest.frame.knows }),
    goal: { holds: ({ reached }) => reached === 15, only: 'lowest' },
    claim: { reached: 'rises' },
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
};
