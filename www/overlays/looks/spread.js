/** Marks that sum up the spread of the latest update: where each node got it, and which nodes no longer send it. */
import { isUp, NODE } from '../../engine/frame.js';
import { pathBetween } from '../../stage/layout/paths.js';
import { drawArrow } from '../../stage/marks/arrow.js';
import { drawNote } from '../../stage/marks/badges.js';
import { TAG } from '../../stage/visual-language.js';
import { words } from '../../words/words.js';

/**
 * Draws the message that first told each node, labeled with its round since the write.
 * @param {CanvasRenderingContext2D} context
 * @param {import('../../stage/scene.js').Scene} scene
 */
export function drawPaths(context, scene) {
  const { view, frame, layout } = scene;
  if (!view.paths) return;
  const written = Math.min(...frame.heard_at.filter((at) => at >= 0));
  for (const [i, parent] of frame.parent.entries()) {
    if (parent === 0 || frame.heard_round[i] === 0) continue;
    const path = pathBetween(layout, parent - 1, i);
    const label =
      view.paths === 'plain' ? '' : words.stage.round(Math.ceil((frame.heard_at[i] - written) / frame.interval));
    drawArrow(context, scene, { path, share: 1, variant: 'news', key: `path ${i}`, label });
  }
}

/**
 * In a lesson, labels the nodes that have the latest update and have stopped spreading it.
 * @param {CanvasRenderingContext2D} context
 * @param {import('../../stage/scene.js').Scene} scene
 */
export function drawStoppedLabels(context, scene) {
  const { view, frame } = scene;
  if (!view.stopped) return;
  const forms = [words.marks.stopped.split('\n').map((text) => ({ text, weight: TAG.weight }))];
  for (const [index, state] of frame.state.entries()) {
    const hasStopped = state & NODE.KNOWS && !(state & NODE.SPREADING);
    if (hasStopped && isUp(frame, index)) drawNote(context, scene, { key: `stopped ${index}`, index, forms });
  }
}
