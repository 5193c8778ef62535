/** The text around the lessons: menu, player, figures and speaker's view. */
import { numbersIn } from '../numbers.js';

const { count, decimal, plural } = numbersIn('en-US');

export default {
  course: {
    title: 'Lessons',
    done: (/** @type {number} */ done, /** @type {number} */ all) =>
      `${count(done)} of ${count(all)} ${all === 1 ? 'lesson' : 'lessons'} done`,
    minutes: (/** @type {number} */ minutes) => `${count(minutes)} min`,
    finished: 'done',
    continue: (/** @type {string} */ name) => `Continue: ${name}`,
    resume: (/** @type {string} */ name, /** @type {number} */ step) => `Continue: ${name}, step ${count(step)}`,
    begin: (/** @type {string} */ name) => `Start: ${name}`,
    groups: {
      four: 'The basics',
      speed: 'Speed and cost',
      use: 'Uses of gossip',
      wrong: 'Failure modes',
      systems: 'Real systems',
      further: 'More on Redis',
    },
    forget: 'Start over',
    confirmForget: 'Clear your progress, including finished lessons and predictions?',
    unknown: (/** @type {string} */ id) => `There is no lesson “${id}”. Open Lessons for the full list.`,
  },

  review: {
    title: 'Review',
    hint: 'Open a lesson, and try its question before you unfold the answer.',
    missed: 'Predicted incorrectly',
    others: 'Other finished lessons',
    finished: 'Finished lessons',
    prediction: 'You predicted',
    answer: 'Answer',
    replay: 'Play the lesson again',
  },

  lesson: {
    step: (/** @type {number} */ step, /** @type {number} */ steps) => `Step ${count(step)} of ${count(steps)}`,
    preparing: 'One moment …',
    oneRun: '(One\u00a0run.)',
    medians: (/** @type {number} */ runs) => `(Median of ${runs} runs; one is shown.)`,
    previous: 'Previous',
    next: 'Next',
    nextLesson: 'Next lesson',
    allDone: 'All lessons',
    write: 'Write your own node',
    leave: 'Leave',
    playOn: 'Your turn',
    return: 'Return to the lesson',
    strayed: 'You’re exploring on your own. The lesson is paused.',
    held: 'Choose an answer and lock it in first.',
    clusterSize: 'Nodes',
    lock: 'Lock it in',
    incorrect: 'Incorrect:',
    answer: 'Answer:',
    originalAnswer: 'Answer for the lesson’s original run:',
    correct: 'Correct:',
    seeWhy: 'See why',
    mispredicted: (/** @type {string} */ guess, /** @type {string} */ answer) =>
      `You predicted “${guess}”, but the answer is “${answer}”.`,
    showAnswer: 'Show the answer',
    hideAnswer: 'Hide the answer',
    challenge: 'Challenge: write it yourself in Python',
    summary: 'Summary',
    steps: 'Steps',
    why: 'Why',
    takeaway: 'Takeaway',
    legend: 'Legend',
    terms: (/** @type {number} */ terms) => plural(terms, { one: 'Standard term', other: 'Standard terms' }),
    /** For a mouse, and for a touch screen. */
    gestures: { click: ['Click', 'Tap'], openCard: ['Right-click', 'Press and hold'] },
    tryNext: (/** @type {string} */ next) => `Your turn: ${next}`,
    done: (/** @type {string} */ task) => `✓ Done: ${task}`,
    reached: '✓ Goal reached.',
    round: (/** @type {number} */ round) => `Round ${count(round)}`,
    between: (/** @type {number} */ from, /** @type {number} */ to) =>
      from === to ? `${decimal(to, 1, 0)} rounds` : `${decimal(from, 1, 0)} to ${decimal(to, 1, 0)} rounds`,
  },

  speaker: {
    title: 'Speaker’s view',
    blocked: 'The browser blocked the second window. Allow pop-ups for this page, then try again.',
    now: 'On the screen',
    next: 'Next',
    notes: 'Notes',
    answer: 'Answer',
    end: 'End of the lesson',
    nextLesson: (/** @type {string} */ name) => `Next lesson: ${name}`,
    endOfPlan: 'This is the last step. Back returns to the one before it.',
    blank: 'The screen is blank. Any key or button brings the picture back.',
    inWhatIf: 'What if is open. Page Up selects, and Page Down changes or presses. Esc closes it.',
    options: 'Options',
    guess: (/** @type {string} */ guess) => `The class chose: ${guess}`,
    choose: 'Page Up picks an answer, and Page Down locks it in. To skip the question, press Page Down twice.',
    goBack: 'Go back? Page Down confirms; Page Up returns to answer A.',
    noLesson: 'Open a lesson to see its notes here.',
  },

  figures: {
    informed: 'Informed nodes',
    columns: (/** @type {readonly number[]} */ counts) =>
      `Informed nodes after each round: ${counts.map(count).join(', ')}`,
    duplicates: (/** @type {number} */ n) => plural(n, { one: '# duplicate', other: '# duplicates' }),
    unreached: (/** @type {number} */ n) => plural(n, { one: '# node never reached', other: '# nodes never reached' }),
    shard: 'Shard',
    zone: (/** @type {number} */ zone) => `Zone ${zone}`,
    roles: {
      master: 'master',
      replica: 'replica',
      promoted: 'promoted',
      crashed: 'crashed',
      down: 'shard down',
      dark: 'no power',
    },
    serves: 'Serves?',
    no: 'no',
    rejecting: (/** @type {number} */ nodes) => `All ${count(nodes)} live nodes reject requests for any key`,
    shardsUp: (/** @type {number} */ up, /** @type {number} */ all) =>
      `${count(up)} of ${count(all)} shards have a master`,
  },
};
