/** Two updates that spread at once. The one that will be replaced has a color of its own for as long as a node has it. */
import { words } from '../words/words.js';
import { LOOKS } from './colors.js';
import { FILLS } from './visual-language.js';

/** @import { Coloring, Look } from './colors.js' */
/** @import { Scene } from './scene.js' */

/** @type {Look} */
const RIVAL = { ...FILLS.rival, size: 1 };

/**
 * Returns the update that was still on its way to some nodes when the latest one was written, or ''.
 * @param {Scene['frame']} frame
 */
export function rivalOf({ story }) {
  const injects = story?.lines.filter(({ event }) => event.type === 'action' && event.action === 'inject') ?? [];
  const [earlier, later] = injects.slice(-2);
  // An update has no result if it was overwritten while it was still spreading.
  if (!later || earlier.result || earlier.event.type !== 'action') return '';
  return earlier.event.value ?? '';
}

/**
 * Returns the update that has the rival's color on a stage, or ''.
 * @param {Pick<Scene, 'frame' | 'view' | 'question'>} scene
 */
export function rivalIn({ frame, view, question }) {
  const latest = frame.watched_says;
  // A lesson stages its own colors. Under a merge rule, no update says what a node shows.
  if (!latest || view.since !== null || (question && question.kind !== 'update')) return '';
  const rival = view.sharedRival || rivalOf(frame);
  return rival === latest ? '' : rival;
}

/**
 * Returns a coloring in which the nodes that hold the rival stand out from those that have neither update.
 * @param {Coloring} coloring
 * @param {string} rival
 * @param {Scene['run']['tables']} tables
 * @returns {Coloring}
 */
export function withRival(coloring, rival, tables) {
  if (!rival || coloring.name !== 'knows') return coloring;
  const holding = tables.filter(({ known }) => known.findLast(({ says }) => says)?.says === rival);
  const holders = new Set(holding.map(({ node }) => node - 1));
  /** @type {Coloring['look']} */
  const look = (frame, i, clock) => {
    const usual = coloring.look(frame, i, clock);
    return usual === LOOKS.empty && holders.has(i) ? RIVAL : usual;
  };
  return {
    ...coloring,
    look,
    legend(frame, clock) {
      const nodes = [...holders].filter((i) => look(frame, i, clock) === RIVAL).length;
      const own = { label: words.marks.holdRival(rival), look: RIVAL, nodes };
      const rows = coloring.legend(frame, clock);
      return rows
        .flatMap((row) => (row.look === LOOKS.empty ? [own, { ...row, nodes: row.nodes - nodes }] : [row]))
        .filter((row) => row.nodes > 0);
    },
  };
}
