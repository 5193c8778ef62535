/** A run's susceptible, infective and removed nodes over time, optionally with the SIR model's curves. */

import { reached } from '../../tools/lab/coverage.js';
import { el } from '../../ui/dom.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { ViewHost } from '../../views/host.js';
import { COLOR } from '../../views/shapes.js';
import { percent, words } from '../../words/words.js';
import { STOPPED_COLOR } from './dots.js';

/** @import { Coverage } from '../../tools/lab/types.js' */

/** Chance decides when a run takes off, so the curves are aligned at this share of their final height. */
const ALIGN_AT = 0.3;
const COLORS = ['var(--speck)', COLOR.current, STOPPED_COLOR];

/** @type {import('../types.js').Figure<'epidemic'>} */
export function epidemic({ model = false, title }, { track, app, redraw, signal }) {
  const element = el('div');
  const host = new ViewHost(element, app);
  const setup = { ...track.setup(), commands: track.moment.commands };
  /** @type {Parameters<typeof plotOf> | undefined} */
  let data;
  signal.addEventListener('abort', () => host.show([]));
  Promise.all([app.client.ask('coverage', setup), model ? app.client.ask('epidemic', setup) : null]).then((loaded) => {
    data = loaded;
    redraw();
  });

  return () => {
    if (data) host.show([{ kind: 'plot', plot: { ...plotOf(...data), ...(title && { title: track.label(title) }) } }]);
    return html`<figure class="lesson-epidemic" aria-busy=${!data}>${element}</figure>`;
  };
}

/**
 * Returns the susceptible, infective and removed nodes, in percent.
 * @param {Coverage} shares
 */
const statesOf = ({ informed, infective }) => [
  informed.map((share) => 100 * (1 - share)),
  infective.map((share) => 100 * share),
  informed.map((share, i) => 100 * (share - infective[i])),
];

/**
 * @param {Coverage} run
 * @param {import('../../engine/types.js').Epidemic} model
 */
function modelLines(run, model) {
  const level = ALIGN_AT * (1 - (model.residue ?? 0));
  const shift = reached(run.at, run.informed, level) - reached(model.at, model.informed, level) || 0;
  const x = model.at.map((round) => round + shift);
  return statesOf(model).map((y, i) => ({ label: i ? '' : words.epidemic.model, x, y, color: COLOR.ink, dash: '7 9' }));
}

/**
 * @param {Coverage} run
 * @param {import('../../engine/types.js').Epidemic | null} model
 * @returns {import('../../views/types.js').Plot}
 */
function plotOf(run, model) {
  const text = words.epidemic;
  const [end, missed] = [run.at.at(-1) ?? 0, 1 - (run.informed.at(-1) ?? 0)];
  const labels = [text.susceptible, text.infective, text.removed];
  const lines = statesOf(run).map((y, i) => ({ label: labels[i], x: run.at, y, color: COLORS[i] }));
  const share = percent(missed, 1, missed > 0 && missed < 0.01 ? 1 : 0);
  return {
    title: model ? text.equations : '',
    x: { label: text.rounds, min: 0, max: end },
    y: { label: text.share, suffix: '%', max: 100 },
    lines: [...(model ? modelLines(run, model) : []), ...lines],
    marks: [{ x: end, y: 100 * missed, label: text.missed(share), shape: 'ring' }],
  };
}
