/** The answer: its headline, the advice, and the figures side by side. */
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { count, decimal, translated, words } from '../../words/words.js';
import { dots, hasDots } from './dots.js';

/** @import { ClusterAnswer as Answer, ClusterStep, Summary } from '../../engine/types.js' */
/** @import { Asking } from './answer.js' */
/** @typedef {{ label: string, times: number[], answer: Answer, hollow: boolean }} Row */

/** @param {number} seconds */
const short = (seconds) => decimal(seconds, seconds < 10 ? 1 : 0);

/**
 * Puts a no-break space into a duration such as `10s`.
 * @param {string} time
 */
export const spaced = (time) => time.replace(/(\d)([a-z])/g, '$1\u00a0$2');

/**
 * Keeps each number on the same line as its unit.
 * @param {string} sentence
 */
const unbroken = (sentence) => sentence.replace(/(\d) (?=(s|B\/s)\b)/g, '$1\u00a0');

/** @param {Answer} answer */
const traffic = (answer) => count(Math.round(answer.bytes_rate?.p50 ?? 0));

/**
 * Returns in how many runs a pausing member was declared dead, and the number of runs.
 * @param {Answer} answer
 */
function falsePositives({ buried, false_verdicts: verdicts }) {
  const runs = verdicts?.count ?? 0;
  return [count(Math.round((buried ?? 0) * runs)), count(runs)];
}

/**
 * Returns the answer's sentences, the headline first.
 * @param {Asking} asking
 */
function sentences({ step, asked }) {
  const say = words.mine;
  const { answer } = step.told;
  const { ring, takeover, detect_all: known, crashes } = answer;
  const runs = (/** @type {Summary} */ times) => count(times.count + times.unfinished);
  // A run in which it never happens counts as the slowest, so a percentile can be infinite.
  const spread = (/** @type {Summary} */ times) => [
    times.count > 1 && times.p95 < Infinity ? say.spread(short(times.p5), short(times.p95), runs(times)) : '',
    times.unfinished > 0 && times.p50 < Infinity ? say.unfinished(count(times.unfinished), runs(times)) : '',
  ];
  const said = [];
  if (ring) {
    const range = say.ring(ring.component, short(ring.earliest), short(ring.heartbeat_timeout));
    said.push(ring.heartbeat_timeout > 0 ? range : say.ringZero, say.ringIgnores);
  }
  if (answer.no_takeover) said.push(say.noTakeover, translated(answer.no_takeover));
  const failover = answer.assumes_replica ? say.takeoverIfReplica : say.takeover;
  if (takeover?.p50 === Infinity) said.push(say.rareTakeover(count(takeover.count), runs(takeover)));
  else if (takeover) said.push(failover(short(takeover.p50)), ...spread(takeover));
  if (known?.p50 === Infinity) said.push(say.rareAll(count(asked.nodes), count(known.count), runs(known)));
  else if (known) said.push(say.all(count(asked.nodes), short(known.p50)), ...(takeover ? [] : spread(known)));
  else said.push(crashes > 0 ? say.never(count(asked.nodes)) : say.working);
  if (answer.bytes_rate) said.push(say.sends(traffic(answer)));
  if (answer.delay_last) said.push(say.update(short(answer.delay_last.p50)));
  if (answer.false_verdicts) said.push(say.paused(spaced(asked.pause), ...falsePositives(answer)));
  return said.filter(Boolean).map(unbroken);
}

/** @param {ClusterStep} step */
function adviceView({ told: { answer, advice, fixed }, next, label }) {
  const say = words.mine;
  if (answer.ring) return html`<strong>${say.matters(answer.ring.key)}</strong> ${say.ringAdvice}`;
  if (next) return answer.crashes > 0 ? say.trying : nothing;
  if (!advice) return html`<strong>${fixed ? say.hardCoded(label) : say.none}</strong>`;
  const metric = [advice, answer].every(({ takeover }) => Number.isFinite(takeover?.p50)) ? 'takeover' : 'detect_all';
  const [then, now] = [advice, answer].map((figures) => short(figures[metric]?.p50 ?? Infinity));
  return html`<strong>${say.matters(advice.key)}</strong>
    ${unbroken(say.would(advice.written, then, now, traffic(advice)))}
    ${advice.spares ? say.spares(...falsePositives(advice)) : nothing}`;
}

/**
 * Returns the kept configuration or else the advised one, then the current one.
 * @param {Asking} asking
 * @param {Asking | null} kept
 * @returns {Row[]}
 */
function rowsOf(asking, kept) {
  const { answer, advice } = asking.step.told;
  const now = { label: words.mine.now, times: asking.times(0), answer, hollow: false };
  if (kept)
    return [{ label: words.mine.before, times: kept.times(0), answer: kept.step.told.answer, hollow: true }, now];
  if (!advice) return [now];
  const label = `${advice.key} ${advice.written}`;
  return [{ label, times: asking.times(advice.variant), answer: advice, hollow: true }, now];
}

/**
 * Shows each figure that at least one row has.
 * @param {Row[]} rows
 * @param {string} pause
 */
function tableView(rows, pause) {
  const say = words.mine;
  const bound = (/** @type {number} */ seconds) => (seconds < Infinity ? short(seconds) : say.neverCell);
  const time = (/** @type {Summary | null} */ times) => {
    if (times?.p50 === Infinity) return say.neverCell;
    return times && html`${short(times.p50)} s <small>${short(times.p5)}–${bound(times.p95)}</small>`;
  };
  /** @type {[unknown, (answer: Answer) => unknown][]} */
  const all = [
    [say.ringColumn, ({ ring }) => ring && `${short(ring.earliest)}–${short(ring.heartbeat_timeout)} s`],
    [html`${say.takeoverColumn} <small>${say.spreadColumn}</small>`, (answer) => time(answer.takeover)],
    [html`${say.knownColumn} <small>${say.spreadColumn}</small>`, (answer) => time(answer.detect_all)],
    [say.trafficColumn, (answer) => answer.bytes_rate && `${traffic(answer)} B/s`],
    [say.pauseColumn(spaced(pause)), (answer) => answer.false_verdicts && say.of(...falsePositives(answer))],
    [say.runsColumn, (answer) => count(answer.crashes)],
  ];
  const columns = all.filter(([, cell]) => rows.some(({ answer }) => cell(answer)));
  const row = (/** @type {Row} */ { label, answer }) =>
    html`<tr><th scope="row">${label}</th>${columns.map(([, cell]) => html`<td>${cell(answer) ?? '–'}</td>`)}</tr>`;
  return html`<table style="--columns: ${columns.length}">
    <thead><tr><td></td>${columns.map(([head]) => html`<th scope="col">${head}</th>`)}</tr></thead>
    <tbody>${[...rows].reverse().map(row)}</tbody></table>`;
}

/**
 * @param {Asking} asking
 * @param {Asking | null} kept The configuration to compare with.
 */
export function resultView(asking, kept) {
  const { basis, told } = asking.step;
  const [headline, ...details] = sentences(asking);
  const limited = asking.limitedRuns + (kept?.limitedRuns ?? 0);
  if (limited > 0) details.push(words.notice.limitedRuns(limited));
  const rows = rowsOf(asking, kept);
  // A plot of memberlist's times would distract from the ring's.
  const plotted = told.answer.ring ? [] : rows.filter(hasDots);
  return html`<p class="first">${headline}</p><p class="then">${details.join(' ')}</p>
    <p class="advice">${adviceView(asking.step)}</p>
    <p class="basis hint">${[basis.validation, ...basis.notes].map((note) => translated(note)).join(' ')}</p>
    ${plotted.length > 0 ? dots(plotted) : nothing}
    ${told.answer.crashes > 0 ? tableView(rows, asking.asked.pause) : nothing}`;
}
