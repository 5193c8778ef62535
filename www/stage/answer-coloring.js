/** The coloring of free play: each node's answer to the question on the stage. */
import { NODE } from '../engine/frame.js';
import { ANSWER } from '../engine/questions.js';
import { stateWord, words } from '../words/words.js';
import { facesOf } from './beliefs.js';
import { LOOKS, sorting } from './colors.js';
import { answerLines, answerText, countLabels } from './question.js';

/** @import { Coloring, Look } from './colors.js' */

/** @type {Record<number, Look>} */
const ANSWER_LOOKS = {
  [ANSWER.UNASKED]: { fill: 'paper', ink: 'soft', edge: 'speck', dot: 'line', size: 0, thin: true },
  [ANSWER.NO]: LOOKS.empty,
  [ANSWER.DOUBT]: LOOKS.doubt,
  [ANSWER.YES]: LOOKS.knows,
};
/** A paused node that is counted must stay blue. @type {Look} */
const PAUSED_YES = { ...LOOKS.knows, paused: true };

/** @type {WeakMap<object, Coloring>} */
const colorings = new WeakMap();

/**
 * @param {import('../engine/types.js').ActionQuestion} question
 * @returns {Coloring}
 */
export function answerColoring(question) {
  const { answers } = question;
  const coloring =
    colorings.get(question) ??
    sorting({
      name: 'knows',
      look: (_, i) => ANSWER_LOOKS[answers[i]] ?? LOOKS.empty,
      pausedLook: (i) => (answers[i] === ANSWER.YES ? PAUSED_YES : LOOKS.paused),
      lines: (frame, i) => answerLines(question, frame, i),
      word: (frame, i) => answerText(question, frame, i) ?? stateWord(frame.state[i] & ~NODE.FROZEN, frame.updates > 0),
      rows() {
        const say = words.question;
        const [no = say.notYet, doubt = say.pending] = facesOf(question).map((lines) => lines.join(' '));
        const [yes] = countLabels(question, 2);
        return [
          { label: yes, look: LOOKS.knows },
          { label: `${yes} (${words.state.frozen})`, look: PAUSED_YES },
          { label: doubt, look: LOOKS.doubt },
          { label: no, look: LOOKS.empty },
          { label: say.unasked, look: ANSWER_LOOKS[ANSWER.UNASKED] },
        ];
      },
    });
  colorings.set(question, coloring);
  return coloring;
}
