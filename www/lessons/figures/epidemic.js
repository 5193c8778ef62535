/** A run's susceptible, infective and removed nodes by round, optionally with the SIR model's prediction. */

import { el } from '../../ui/dom.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { ViewHost } from '../../views/host.js';
import { COLOR } from '../../views/shapes.js';
import { percent, words } from '../../words/words.js';
import { STOPPED_COLOR } from './dots.js';
import { predict } from './epidemic-data.js';

/** @import { Counts } from './epidemic-data.js' */

const COLORS = ['var(--speck)', COLOR.current, STOPPED_COLOR];

/** @type {import('../types.js').Figure<'epidemic'>} */
export function epidemic({ flow = false, model = false }, { track, app, redraw, signal }) {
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
    if (run) host.show([{ kind: 'plot', plot: plotOf(run, frame.nodes, model) }]);
    return html`<figure class="lesson-epidemic" aria-busy=${!run}>
      ${flow ? flowDiagram(model) : nothing}${element}</figure>`;
  };
}

/**
 * Shows the three states and the two transitions between them.
 * @param {boolean} model Adds what each transition's chance depends on.
 */
function flowDiagram(model) {
  const { states, transitions, chances } = words.epidemic;
  const transition = (/** @type {number} */ i) =>
    html`<span>${transitions[i]}<i></i><em>${model ? chances[i] : nothing}</em></span>`;
  return html`<p>${states.map(
    (state, i) => html`${i ? transition(i - 1) : nothing}<b style="border-color: ${COLORS[i]}">${state}</b>`,
  )}</p>`;
}

/**
 * @param {Counts[]} run
 * @param {number} nodes
 * @param {boolean} model
 * @returns {import('../../views/types.js').Plot}
 */
function plotOf(run, nodes, model) {
  const text = words.epidemic;
  const [x, end] = [[...run.keys()], run.length - 1];
  const labels = [text.susceptible, text.infective, text.removed];
  const lines = labels.map((label, i) => ({ label, x, y: run.map((row) => row[i]), color: COLORS[i], dots: true }));
  const predicted = labels.map((_, i) => {
    const y = predict(nodes, end).map((row) => row[i]);
    return { label: i ? '' : text.model, x, y, color: COLOR.ink, dash: '7 9' };
  });
  const [missed] = run[end];
  const share = percent(missed, nodes, missed > 0 && missed < nodes / 100 ? 1 : 0);
  return {
    title: '',
    x: { label: text.rounds, min: 0, max: end },
    y: { label: text.nodes, max: nodes },
    lines: [...(model ? predicted : []), ...lines],
    marks: [{ x: end, y: missed, label: text.missed(share), shape: 'ring' }],
  };
}
