/** Describes the current step of a lesson as a slide, for export and for print. */
import { render } from '../vendor/lit-html-3.3.3.js';
import { elementImage } from '../views/slides/element-image.js';
import { stagePanel, viewPanel } from '../views/slides/panels.js';
import { replay } from '../views/slides/replay.js';
import { delay, TEXT_PX } from '../views/slides/slide.js';
import { words } from '../words/words.js';
import { FIGURES } from './figures/index.js';
import { kindsOf, resolveSpec } from './view-specs.js';

/** @import { Panel, SlideFigure } from '../views/slides/types.js' */
/** @import { Figure, FigureSpec, PanelContext, ViewSpec } from './types.js' */

const POLL_MS = 50;
/** The stage's share of the width beside other panels, as in board.css. */
const STAGE_SHARE = 0.45;

/**
 * @param {FigureSpec & { weight?: number }} spec
 * @param {PanelContext} context
 * @returns {Panel}
 */
const figurePanel = (spec, context) => ({
  weight: spec.weight ?? 1,
  mount({ element, box, source, signal }) {
    const figure = /** @type {Figure<typeof spec.figure>} */ (FIGURES[spec.figure]);
    // A figure uses more of the app than its run and its client only when it is clicked.
    const app = /** @type {PanelContext['app']} */ (source);
    const draw = figure(spec, { ...context, app, signal, redraw() {} });
    element.className = 'lesson-figure';
    const isReady = () => {
      render(draw({ ...box, em: TEXT_PX }), element);
      return element.childElementCount > 0 && !element.querySelector('[aria-busy=true], .view:empty');
    };
    return async (canvas) => {
      while (!isReady() && !signal.aborted) await delay(POLL_MS);
      canvas.drawImage(await elementImage(element), box.x, box.y);
    };
  },
});

/**
 * A view of another cast gets an engine of its own, on the slide's clock.
 * @param {ViewSpec} spec
 * @param {PanelContext} context
 * @returns {Panel}
 */
function castPanel(spec, { track, app }) {
  const panel = viewPanel(resolveSpec(spec, track), kindsOf(track.lesson)[spec.kind]);
  const cast = spec.source;
  if (spec.kind === 'text') return { ...panel, svg: undefined }; // It is HTML.
  if (!cast) return panel;
  return {
    weight: panel.weight,
    async mount(slot) {
      const { client } = await app.another();
      slot.signal.addEventListener('abort', () => client.end());
      const commands = Object.values(track.takes[cast]).at(-1)?.commands ?? [];
      const source = await replay(client, { ...track.setup(cast), commands }, slot.source.run.clock);
      const paint = await panel.mount({ ...slot, source });
      return (canvas) => source.run.seek(slot.source.run.clock).then(() => paint(canvas));
    },
  };
}

/**
 * @param {PanelContext} context
 * @returns {SlideFigure}
 */
export function stepFigure(context) {
  const { track, app } = context;
  const { step, place, moment } = track;
  const shows = step.show ?? track.lesson.show ?? ['stage'];
  const panels = shows
    .filter((spec) => spec !== 'stage')
    .map((spec) => ('kind' in spec ? castPanel(spec, context) : figurePanel(spec, context)));
  if (shows.includes('stage')) {
    const others = panels.reduce((sum, { weight }) => sum + weight, 0) || 1;
    panels.unshift({ ...stagePanel(app, track.view), weight: (others * STAGE_SHARE) / (1 - STAGE_SHARE) });
  }
  return {
    name: `step-${place + 1}`,
    label: words.share.step,
    title: ({ run }) => track.caption(run.shown.now < moment.at),
    panels,
    clip: moment.at > moment.from ? { from: moment.from, to: moment.at, seconds: step.duration } : undefined,
  };
}
