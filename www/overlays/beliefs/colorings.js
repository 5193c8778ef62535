/** Colorings for failure detection. Only a node that is really down gets the black disc; badges.js shows beliefs. */
import { BELIEF, isUp } from '../../engine/frame.js';
import { LOOKS, sorting } from '../../stage/colors.js';
import { STEPS } from '../../stage/steps.js';
import { BADGE } from '../../stage/visual-language.js';
import { beliefWord, words } from '../../words/words.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { Look } from '../../stage/colors.js' */

/** By the belief that a node holds: unknown, alive, suspect, dead, left. @type {readonly Look[]} */
const HOLDS = Object.freeze([
  { fill: 'line', ink: 'ink', edge: 'ink', dot: 'edge', size: 0, ghost: true },
  LOOKS.empty,
  STEPS[6],
  STEPS[1],
  STEPS[3],
]);
/** In the order in which they are listed. */
const LISTED = Object.freeze([BELIEF.ALIVE, BELIEF.SUSPECT, BELIEF.DEAD, BELIEF.LEFT, BELIEF.UNKNOWN]);

/** Whom most others doubt. @param {Frame} frame */
const mostDoubted = ({ suspect, dead }) => dead.reduce((most, _, i) => (suspect[i] + dead[i] > suspect[most] + dead[most] ? i : most), 0) + 1;

/** Colors each running node by what its own member list says about one node. */
export const ABOUT = sorting({
  name: 'about',
  look: ({ held }, i) => HOLDS[held[i] ?? 0],
  word: ({ held, subject }, i) => `${subject}: ${beliefWord(held[i] ?? 0)}`,
  rows: ({ subject }) => LISTED.map((one) => ({ label: words.stage.aboutNode(subject, beliefWord(one)), look: HOLDS[one] })),
  about: (frame, selected) => Math.min(frame.nodes, selected || mostDoubted(frame)),
});

/**
 * Returns what the member lists should say about the frame's subject.
 * @param {Frame} frame
 */
function truthOf(frame) {
  const i = frame.subject - 1;
  if (frame.left[i] > 0 || frame.held[i] === BELIEF.LEFT) return BELIEF.LEFT;
  return isUp(frame, i) ? BELIEF.ALIVE : BELIEF.DEAD;
}

/**
 * Returns a lesson's coloring by what each node believes about one member, with the fills and faces of free play.
 * @param {string} name
 * @param {import('../../stage/colors.js').Coloring['reigns']} reigns
 * @param {number[]} news The beliefs that count as knowing, if they are true.
 */
function beliefColoring(name, reigns, news) {
  /** @type {(frame: Frame, belief: number) => Look} */
  const lookOf = (frame, belief) => {
    if (belief === BELIEF.SUSPECT) return LOOKS.doubt;
    if (belief === BELIEF.DEAD && isUp(frame, frame.subject - 1)) return LOOKS.verdict;
    return belief === truthOf(frame) && news.includes(belief) ? LOOKS.knows : LOOKS.empty;
  };
  /** @type {(frame: Frame, index: number) => string[]} */
  const lines = ({ held, subject }, i) => {
    if (held[i] === BELIEF.DEAD) return words.question.verdictOn(String(subject), 1);
    // “suspects” does not fit at a lesson's text size.
    return held[i] === BELIEF.SUSPECT ? [`${subject}: ${BADGE.symbols.suspect}`] : [];
  };
  /** @param {Frame} frame */
  const rows = (frame) => [
    { label: words.state.up, look: LOOKS.empty },
    { label: words.stage.aboutNode(frame.subject, beliefWord(BELIEF.SUSPECT)), look: LOOKS.doubt },
    { label: words.stage.aboutNode(frame.subject, beliefWord(truthOf(frame))), look: LOOKS.knows },
    { label: words.question.mistaken, look: LOOKS.verdict },
  ];
  return sorting({ name, reigns, lines, hasAnswers: true, rows, look: (frame, i) => lookOf(frame, frame.held[i]), word: () => '', about: ABOUT.about });
}

/** That a member is alive is news only where it joins. */
export const AWARE = beliefColoring('aware', ({ color }) => color === 'aware', [BELIEF.ALIVE, BELIEF.DEAD, BELIEF.LEFT]);
export const VERDICTS = beliefColoring('verdicts', ({ about, eyes }) => Boolean(about) && !eyes, [BELIEF.DEAD]);
