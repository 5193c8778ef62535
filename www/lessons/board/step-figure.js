/** Describes the current step of a lesson as a slide, for export and for print. */
import { stagePanel, viewPanel } from '../../views/slides/panels.js';
import { words } from '../../words/words.js';
import { kindsOf, resolveSpec } from './view-specs.js';

/** The stage's share of the width beside other panels, as in board.css. */
const STAGE_SHARE = 0.45;

/**
 * @param {{ track: import('../track.js').Track, app: import('../../app.js').App }} context
 * @param {import('../types.js').Shown[]} [shows] In place of all that the step shows.
 * @returns {import('../../views/slides/types.js').SlideFigure}
 */
export function stepFigure({ track, app }, shows = track.step.show ?? track.lesson.show ?? ['stage']) {
  const { step, place, moment } = track;
  const panels = shows
    .filter((spec) => spec !== 'stage')
    .map((spec) => {
      const panel = viewPanel(resolveSpec(spec, track), kindsOf(track.lesson)[spec.kind]);
      return spec.kind === 'text' ? { ...panel, svg: undefined } : panel; // A slide's text is HTML.
    });
  if (shows.includes('stage')) {
    const others = panels.reduce((sum, { weight }) => sum + weight, 0) || 1;
    const stage = stagePanel(app.run, track.view, app.repertoire);
    panels.unshift({ ...stage, weight: (others * STAGE_SHARE) / (1 - STAGE_SHARE) });
  }
  return {
    name: `step-${place + 1}`,
    label: words.share.step,
    title: ({ run }) => track.caption(run.shown.now < moment.at),
    panels,
    clip: moment.at > moment.from ? { from: moment.from, to: moment.at, seconds: step.duration } : undefined,
  };
}
