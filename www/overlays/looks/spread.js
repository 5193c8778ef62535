/** Sums up the spread of the latest update. */
import { roundOf } from '../../engine/rounds.js';
import { pathBetween } from '../../stage/layout/paths.js';
import { drawArrow } from '../../stage/marks/arrow.js';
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
    const label = view.paths === 'plain' ? '' : words.stage.round(roundOf(frame.heard_at[i] - written, frame.interval));
    drawArrow(context, scene, { path, share: 1, variant: 'news', key: `path ${i}`, label });
  }
}
