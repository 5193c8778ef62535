/** The coloring of free play: each node's answer to the question on the stage. */
import { NODE } from '../engine/frame.js';
import { ANSWER } from '../engine/questions.js';
import { stateWord, words } from '../words/words.js';
import { accusesLiveNodes, facesOf, mistakeOf } from './beliefs.js';
import { LOOKS, sorting } from './colors.js';
import { answerLines, answerText, countLabels } from './question.js';

/** @import { Coloring, Look } from './colors.js' */

/** @type {Record<number, Look>} */
const ANSWER_LOOKS = {
  [ANSWER.UNASKED]: { fill: 'paper', ink: 'soft', edge: 'speck', dot: 'line', size: 0, thin: true },
  [ANSWER.NO]: LOOKS.empty,
  [ANSWER.DOUBT]: LOOKS.doubt,
};
/** A node that has the news, but is not counted yet. @type {Look} */
const CHECKING = { ...LOOKS.empty, ink: 'knows', edge: 'knows' };
/** A paused node that is counted must stay blue. @type {Look} */
const PAUSED_YES = { ...LOOKS.knows, paused: true };

/** @type {Look} */
const PAUSED_VERDICT = { ...LOOKS.verdict, paused: true };
/** Copies, because the legend counts nodes by the identity of their look. */
const MISTAKE_LOOKS = { dead: { ...LOOKS.verdict }, suspect: { ...LOOKS.doubt } };

/** During a lookup or a rolling restart, an earlier update must not color the nodes. */
export const RUNNING = sorting({
  name: 'knows',
  look: () => LOOKS.empty,
  lines: () => [],
  word: () => words.state.up,
  rows: () => [{ label: words.state.up, look: LOOKS.empty }],
});

/** @type {WeakMap<object, Coloring>} */
const colorings = new WeakMap();

/**
 * @param {import('../engine/types.js').ActionQuestion} question
 * @param {boolean} hasCards Whether cards stand beside the nodes. They show a replica's whole value, of which its face
 *   could repeat only a part.
 * @returns {Coloring}
 */
export function answerColoring(question, hasCards) {
  const coloring = cachedColoring(question);
  return hasCards && question.kind === 'replicas' ? { ...coloring, lines: () => [] } : coloring;
}

/**
 * @param {import('../engine/types.js').ActionQuestion} question
 * @returns {Coloring}
 */
function cachedColoring(question) {
  const { answers } = question;
  const [yesLook, pausedYesLook] = accusesLiveNodes(question)
    ? [LOOKS.verdict, PAUSED_VERDICT]
    : [LOOKS.knows, PAUSED_YES];
  const coloring =
    colorings.get(question) ??
    sorting({
      name: 'knows',
      counted: yesLook,
      look(_, i) {
        if (question.awareness[i] === 'verifying') return CHECKING;
        const mistake = mistakeOf(question, i);
        if (mistake) return MISTAKE_LOOKS[mistake];
        return answers[i] === ANSWER.YES ? yesLook : (ANSWER_LOOKS[answers[i]] ?? LOOKS.empty);
      },
      pausedLook: (i) => (answers[i] === ANSWER.YES ? pausedYesLook : LOOKS.paused),
      lines: (frame, i) => answerLines(question, frame, i),
      word: (frame, i) => answerText(question, frame, i) ?? stateWord(frame.state[i] & ~NODE.FROZEN, frame.updates > 0),
      rows() {
        const say = words.question;
        const [no = say.notYet, doubt = say.pending] = facesOf(question).map((lines) => lines?.join(' '));
        const [yes] = countLabels(question, 2);
        return [
          { label: yes, look: yesLook },
          { label: `${yes} (${words.state.frozen})`, look: pausedYesLook },
          { label: doubt, look: LOOKS.doubt },
          { label: say.mistaken, look: MISTAKE_LOOKS.dead },
          { label: say.kinds.dead.faces[1], look: MISTAKE_LOOKS.suspect },
          { label: say.checking, look: CHECKING },
          { label: no, look: LOOKS.empty },
          { label: say.unasked, look: ANSWER_LOOKS[ANSWER.UNASKED] },
        ];
      },
    });
  colorings.set(question, coloring);
  return coloring;
}
