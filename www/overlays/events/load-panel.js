/** The column's part about load: a hub's requests, a rolling restart's progress, and the chart of the longest queue. */
import { figureIn, rateText } from '../../stage/figures.js';
import { MARKS } from '../../stage/legend.js';
import { loadIn, missesDeadline, rollingIn } from '../../stage/operations.js';
import { durationText } from '../../stage/question.js';
import { swatch } from '../../stage/swatch.js';
import { QUEUE_BAR } from '../../stage/visual-language.js';
import { OnDemand } from '../../ui/on-demand.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { Shown } from '../../stage/operations.js' */

const CHART = { x: 0, y: 0, width: 470, height: 170 };
/** The chart's time axis is this long at first, and then grows up to a limit. */
const SPAN_US = { min: 40e6, max: 180e6 };

const plots = new OnDemand(
  () => import('../../views/plot/index.js'),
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
 * @param {import('../../engine/generated.js').LinkQueues} queues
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

export class LoadPanel {
  #app;
  /** The chart, and the moment in the run's history for which it was drawn. */
  #chart = { jumps: -1, body: /** @type {unknown} */ (nothing) };

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
  }

  get #shown() {
    return { frame: this.#app.run.shown, view: this.#app.view };
  }

  /** Draws the chart again. That replays the run, so a cluster of dots gets only the number. */
  async read() {
    const { run, view, client } = this.#app;
    if (!view.countsAside || !loadIn(this.#shown)?.queues?.waits.length) return;
    const { jumps } = run;
    const origin = rollingIn(this.#shown)?.start ?? 0;
    const since = Math.max(origin, run.shown.now - SPAN_US.max);
    const [gauge, { drawPlot }] = await Promise.all([client.ask('gauge', { name: 'queue', since }), plots.load()]);
    const seconds = (/** @type {number} */ at) => (at - origin) / 1e6;
    const plot = {
      title: '',
      x: { label: '', suffix: ' s', min: seconds(since), max: seconds(Math.max(gauge.until, since + SPAN_US.min)) },
      y: { label: '', suffix: ' s' },
      lines: [{ label: '', x: gauge.at.map(seconds), y: gauge.values, color: `var(--${QUEUE_BAR.late})` }],
      threshold: gauge.threshold ? { value: gauge.threshold.value, label: words.load.queues.deadline } : undefined,
    };
    this.#chart = { jumps, body: drawPlot(plot, CHART).body };
  }

  render() {
    const shown = this.#shown;
    const say = words.load;
    const queues = loadIn(shown)?.queues;
    const rolling = rollingIn(shown);
    const status = rolling
      ? say.rolling.progress(rolling.restarted, rolling.total, say.rolling.pace(rolling.gap / 1e6))
      : hubText(shown);
    const body = this.#chart.jumps === this.#app.run.jumps ? this.#chart.body : nothing;
    const chart = html`<svg class="queue-chart" viewBox="0 0 ${CHART.width} ${CHART.height}" aria-hidden="true">
      ${body}</svg>`;
    return html`${queues ? html`<p class="color-legend queue-title">${swatch(MARKS.queue)}<b>${queueText(queues)}</b></p>` : nothing}
      ${queues?.waits.length ? chart : nothing}${status ? html`<p class="note load">${status}</p>` : nothing}`;
  }
}
