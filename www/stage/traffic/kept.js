/** The opening shows no question, but keeps the arrows that delivered its update. */
import { outerLane } from '../layout/paths.js';
import { narratedArrows } from './narrated.js';

/** @import { MessageArrow, Sight } from './index.js' */

/** Between a kept arrow and a later message on its link, in ems. */
const LANE = 1;

/**
 * Returns those arrows. The one that the caption names stays bold.
 * @param {Sight} scene
 * @returns {MessageArrow[]}
 */
export function keptArrows(scene) {
  if (!scene.view.tellsOpening) return [];
  const arrows = narratedArrows({ ...scene, question: scene.frame.questions?.questions[0] ?? null });
  const { from, to } = scene.view.delivery ?? {};
  return arrows.map((arrow) => {
    if (arrow.variant !== 'past') return arrow;
    // A lasting label would keep dodging the duplicates.
    const unlabeled = { ...arrow, label: undefined };
    const isNamed = arrow.message.from === from && arrow.message.to === to;
    return isNamed ? { ...unlabeled, variant: 'news', opacity: 1 } : unlabeled;
  });
}

/**
 * Moves an arrow aside if it would cover a kept one.
 * @param {Sight} scene
 * @param {MessageArrow} arrow
 * @param {MessageArrow[]} kept
 */
export function besideKept({ letters }, arrow, kept) {
  const { from, to, sent_at: sentAt } = arrow.message;
  const isTaken = kept.some(({ message }) => message.from === from && message.to === to && message.sent_at < sentAt);
  return isTaken ? { ...arrow, path: outerLane(arrow.path, LANE * letters) } : arrow;
}
