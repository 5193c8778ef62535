/** The column's part about load: a hub's requests, a rolling restart's progress, and the chart of long queues. */
import { figureIn, figuresIn, rateText } from '../stage/figures.js';
import { MARKS } from '../stage/legend.js';
import { hasQueueCurve, loadIn, missesDeadline, rollingIn } from '../stage/operations.js';
import { durationText } from '../stage/question.js';
import { swatch } from '../stage/swatch.js';
import { QUEUE_BAR } from '../stage/visual-language.js';
import { OnDemand } from '../ui/on-demand.js';
import { html, nothing } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';

/** @import { Shown } from '../stage/operations.js' */

const CHART = { x: 0, y: 0, width: 470, height: 170 };
/** The chart's time axis is at least this long. */
const MIN_SECONDS = 40;

const plots = new OnDemand(
  () => import('./plot/index.js'),
  (module) => module,
);

/**
 * Returns the hub's load, unless the count's place shows it; else ''.
 * @param {Shown} shown
 */
function hubText(shown) {
  const rate = loadIn(shown)?.hub?.requests_per_second ?? null;
  return rate === null || figureIn(shown) ? '' : words.load.hub.rate(rateText(rate));
}

/**
 * A slow restart has long queues too, so their number is what sets it apart from a storm.
 * @param {import('../engine/generated.js').LinkQueues} queues
 */
function queueText(queues) {
  const { waits, longest } = queues;
  const say = words.load.queues;
  const late = waits.filter((wait) => missesDeadline(queues, wait)).length;
  return late > 0 ? say.tooLong(late, waits.length, durationText(longest)) : say.longest(durationText(longest));
}

/**
 * Returns the load in one line, for a screen without a column, or ''.
 * @param {Shown} shown
 */
export function loadText(shown) {
  const say = words.load.queues;
  const queues = loadIn(shown)?.queues;
  if (!queues) return hubText(shown);
  const longest = queueText(queues);
  return queues.probe_deadline ? `${longest} · ${say.deadlineAt(durationText(queues.probe_deadline))}` : longest;
}

/**
 * Returns the curve on screen or, after a run at another pace, both curves with their peaks, the fast one first.
 * @param {Pick<import('../stage/scene.js').Scene, 'frame' | 'view'>} shown
 * @returns {import('./types.js').PlotLine[]}
 */
function queueLines(shown) {
  const { queueCurve, earlierFigure } = shown.view;
  if (!queueCurve) return [];
  const amber = `var(--${QUEUE_BAR.late})`;
  if (!earlierFigure?.curve) return [{ label: '', x: queueCurve.seconds, y: queueCurve.nodes, color: amber }];
  return figuresIn(shown).map(({ curve = queueCurve, headings }, i) => ({
    label: words.load.queues.peak(headings?.at(-1) ?? '', Math.max(0, ...curve.nodes)),
    x: curve.seconds,
    y: curve.nodes,
    color: i === 0 ? amber : 'var(--ink)',
  }));
}

/** @param {import('../engine/generated.js').RollingProgress} rolling */
function rollingText({ restarted, total, gap }) {
  const say = words.load.rolling;
  return say.progress(restarted, total, say.pace(gap / 1e6));
}

export class LoadPanel {
  #run;
  #view;

  /**
   * @param {import('../session/run.js').Run} run
   * @param {import('../session/view.js').View} view
   */
  constructor(run, view) {
    this.#run = run;
    this.#view = view;
  }

  get #shown() {
    return { frame: this.#run.shown, view: this.#view };
  }

  async read() {
    if (loadIn(this.#shown)?.queues) await plots.load();
  }

  #chart() {
    const lines = queueLines(this.#shown);
    const { nodes } = this.#shown.frame;
    const min = Math.floor(lines[0]?.x[0] ?? 0);
    const max = Math.max(min + MIN_SECONDS, ...lines.map(({ x }) => x.at(-1) ?? 0));
    const plot = {
      title: words.load.queues.chart,
      x: { label: '', suffix: ' s', min, max },
      y: { label: '', max: nodes, ticks: [0, nodes] },
      lines,
    };
    const { body = nothing, bottom = CHART.height } = plots.value?.drawPlot(plot, CHART) ?? {};
    return html`<svg class="queue-chart" viewBox="0 0 ${CHART.width} ${bottom}" role="img"
      aria-label=${plots.value?.describePlot(plot) ?? plot.title}>${body}</svg>`;
  }

  /** @param {import('../engine/generated.js').LinkQueues} queues */
  #queues(queues) {
    const hasChart = hasQueueCurve(queues);
    const title = hasChart ? words.load.queues.chart : queueText(queues);
    return html`<p class="color-legend queue-title">${swatch(MARKS.queue)}<b>${title}</b></p>
      ${hasChart ? this.#chart() : nothing}`;
  }

  /** Returns only the chart of long queues with its title, if the run has one. */
  renderChart() {
    const queues = loadIn(this.#shown)?.queues;
    return queues && hasQueueCurve(queues) ? this.#queues(queues) : nothing;
  }

  render() {
    const shown = this.#shown;
    const queues = loadIn(shown)?.queues;
    const rolling = rollingIn(shown);
    const status = rolling ? rollingText(rolling) : hubText(shown);
    return html`${queues ? this.#queues(queues) : nothing}${status ? html`<p class="note load">${status}</p>` : nothing}`;
  }
}
