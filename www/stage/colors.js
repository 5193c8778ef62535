/**
 * What the fill of a node tells. Each coloring sorts nodes into a few kinds; a kind has a color, a word inside the disc, and a
 * row in the legend with its count. Who does not run looks the same in every coloring of the truth.
 */
import { isAccurate } from '../engine/estimates.js';
import { BELIEF, NODE, isUp } from '../engine/frame.js';
import { beliefWord, estimateText, stateWord, words } from '../words/words.js';
import { FILLS } from './visual-language.js';

/** @import { Frame } from '../engine/types.js' */
/** @import { Color } from './palette.js' */

/**
 * @typedef {object} Look
 * @property {Color} fill
 * @property {Color} ink
 * @property {Color} [edge]  Of a hollow disc.
 * @property {Color} [dot]  Where it is but a dot; else as the fill.
 * @property {0 | 1 | 2} size  Of its dot: what matters most is largest.
 * @property {boolean} [cross]  Dead.
 * @property {boolean} [paused]
 * @property {boolean} [ghost]  The edge is dashed.
 * @property {boolean} [thin]  The edge is thin.
 */
/** A row of the legend. @typedef {{ label: string, look: Look }} Row */

/**
 * @typedef {object} Coloring
 * @property {string} name  Its label is in the words of the stage.
 * @property {(frame: Frame, index: number, clock: number) => Look} look
 * @property {(frame: Frame, index: number) => string} word  Inside the disc.
 * @property {(frame: Frame, index: number) => string[] | null} [lines]  Replace the word. With null, a disc shows what its node holds.
 * @property {Look} [counted]  The look of the nodes that the question on the stage counts.
 * @property {boolean} [hasAnswers]  Whether those lines are set like the answers to a question.
 * @property {(frame: Frame, clock: number) => (Row & { nodes: number })[]} legend  The kinds that some node has.
 * @property {(view: { eyes: number, about?: number, isPlain?: boolean, color: string }) => boolean} [reigns]  Whether it shows whatever was chosen. Nobody can choose it.
 * @property {(frame: Frame, selected: number) => number} [about]  The node of which all shall tell what they believe.
 */

/** @type {Record<'empty' | 'doubt' | 'verdict' | 'knows' | 'down' | 'absent' | 'left' | 'paused', Look>} */
export const LOOKS = Object.freeze({
  empty: { ...FILLS.hollow, dot: 'speck', size: 0 },
  doubt: { ...FILLS.doubt, size: 1 },
  // A false verdict must not have the color of knowing.
  verdict: { ...FILLS.verdict, dot: FILLS.verdict.edge, size: 1 },
  knows: { ...FILLS.latest, size: 1 },
  down: { ...FILLS.crashed, cross: true, size: 1 },
  paused: { fill: 'line', ink: 'ink', edge: 'ink', dot: 'edge', paused: true, size: 1 },
  absent: { fill: 'paper', ink: 'soft', edge: 'speck', dot: 'line', size: 0, ghost: true },
  left: { fill: 'paper', ink: 'ink', edge: 'ink', dot: 'line', size: 0, ghost: true },
});

/**
 * Whether a node has stopped and is no longer a member: it left, or other nodes list it as having left.
 * @param {Frame} frame
 * @param {number} i
 */
export const hasLeft = (frame, i) =>
  (frame.state[i] & NODE.LEFT) !== 0 || (!isUp(frame, i) && frame.believes && frame.left[i] > 0);

/** @returns {Row[]} */
const notRunning = () => [{ label: words.state.down, look: LOOKS.down }, { label: words.state.absent, look: LOOKS.absent },
  { label: words.state.frozen, look: LOOKS.paused }, { label: beliefWord(BELIEF.LEFT), look: LOOKS.left }];

/**
 * A coloring by kinds of running nodes.
 * @param {Pick<Coloring, 'name' | 'look' | 'word' | 'lines' | 'counted' | 'hasAnswers' | 'reigns' | 'about'> & { rows: (frame: Frame) => Row[], pausedLook?: (index: number) => Look }} kinds
 * @returns {Coloring}
 */
export function sorting({ look, word, rows, pausedLook = () => LOOKS.paused, ...rest }) {
  /** @type {Coloring['look']} */
  const lookOf = (frame, i, clock) => {
    if (!isUp(frame, i)) return LOOKS[frame.state[i] & NODE.ABSENT ? 'absent' : hasLeft(frame, i) ? 'left' : 'down'];
    return frame.state[i] & NODE.FROZEN ? pausedLook(i) : look(frame, i, clock);
  };
  return {
    ...rest,
    look: lookOf,
    word: (frame, i) => (isUp(frame, i) ? word(frame, i) : hasLeft(frame, i) ? beliefWord(BELIEF.LEFT) : stateWord(frame.state[i], true)),
    legend(frame, clock) {
      /** @type {Map<Look, number>} */
      const nodes = new Map();
      for (let i = 0; i < frame.nodes; i += 1) {
        const kind = lookOf(frame, i, clock);
        nodes.set(kind, (nodes.get(kind) ?? 0) + 1);
      }
      return [...rows(frame), ...notRunning()].map((row) => ({ ...row, nodes: nodes.get(row.look) ?? 0 })).filter((row) => row.nodes > 0);
    },
  };
}

/** In lessons: what each node estimates an average to be. It takes the place of `KNOWS`. */
export const ESTIMATES = sorting({
  name: 'knows',
  look: (frame, i) => (isAccurate(frame, frame.estimates[i]) ? LOOKS.knows : LOOKS.empty),
  word: ({ estimates, true_value: average }, i) => (Number.isFinite(estimates[i]) ? estimateText(estimates[i], average) : ''),
  rows: () => [{ label: words.marks.accurate, look: LOOKS.knows }, { label: words.marks.inaccurate, look: LOOKS.empty }],
});

/** In lessons and the opening: who has the newest value. Until there is one, all running nodes are hollow. */
export const KNOWS = sorting({
  name: 'knows',
  lines: ({ believes, updates }) => (believes && updates === 0 ? [] : null),
  // Of a finished run an earlier moment may be shown.
  look: ({ state, heard_at: heard }, i, clock) => (state[i] & NODE.KNOWS && !(heard[i] > clock) ? LOOKS.knows : LOOKS.empty),
  word: ({ state, updates }, i) => stateWord(state[i], updates > 0),
  rows: ({ updates }) => [
    { label: words.stage.knows, look: LOOKS.knows },
    { label: updates > 1 ? words.marks.outdated : updates > 0 ? words.stage.empty : words.state.up, look: LOOKS.empty },
  ],
});
