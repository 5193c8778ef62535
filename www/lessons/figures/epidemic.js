/** A run's susceptible, infective and removed nodes by round. */

import { el } from '../../ui/dom.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { ViewHost } from '../../views/host.js';
import { COLOR } from '../../views/shapes.js';
import { percent, words } from '../../words/words.js';
import { STOPPED_COLOR } from './dots.js';

/** @typedef {[susceptible: number, infective: number, removed: number]} Counts */

const COLORS = ['var(--speck)', COLOR.current, STOPPED_COLOR];

/** @type {import('../types.js').Figure<'epidemic'>} */
export function epidemic({ flow = false }, { track, app, redraw, signal }) {
  const element = el('div');
  const host = new ViewHost(element, app);
  const { commands, frame } = track.moment;
  /** @type {Counts[] | undefined} */
  let run;
  signal.addEventListener('abort', () => host.show([]));
  app.client.ask('coverage', { ...track.setup(), commands }).then(({ at, informed, infective }) => {
    run = [...at.keys()]
      .filter((i) => Number.isInteger(at[i]) || i === at.length - 1)
      .map((i) => /** @type {Counts} */ ([1 - informed[i], infective[i], informed[i] - infective[i]].map(toNodes)));
    redraw();
  });
  const toNodes = (/** @type {number} */ share) => Math.round(share * frame.nodes);

  return () => {
    if (run) host.show([{ kind: 'plot', plot: plotOf(run, frame.nodes) }]);
    return html`<figure class="lesson-epidemic" aria-busy=${!run}>
      ${flow ? flowDiagram() : nothing}${element}</figure>`;
  };
}

/** Shows the three states and the two transitions between them. */
function flowDiagram() {
  const { states, transitions } = words.epidemic;
  const transition = (/** @type {number} */ i) => html`<span>${transitions[i]}<i></i></span>`;
  return html`<p>${states.map(
    (state, i) => html`${i ? transition(i - 1) : nothing}<b style="border-color: ${COLORS[i]}">${state}</b>`,
  )}</p>`;
}

/**
 * @param {Counts[]} run
 * @param {number} nodes
 * @returns {import('../../views/types.js').Plot}
 */
function plotOf(run, nodes) {
  const text = words.epidemic;
  const [x, end] = [[...run.keys()], run.length - 1];
  const labels = [text.susceptible, text.infective, text.removed];
  const lines = labels.map((label, i) => ({ label, x, y: run.map((row) => row[i]), color: COLORS[i], dots: true }));
  const [missed] = run[end];
  const share = percent(missed, nodes, missed > 0 && missed < nodes / 100 ? 1 : 0);
  return {
    title: '',
    x: { label: text.rounds, min: 0, max: end },
    y: { label: text.nodes, max: nodes },
    lines,
    marks: [{ x: end, y: missed, label: text.missed(share), shape: 'ring' }],
  };
}
