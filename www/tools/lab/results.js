/** What came of a sweep, as lines to draw, rows to read and a table to keep. */
import { specialZero, zeroText } from '../../captions/zeros.js';
import { usesRounds } from '../../session/setup.js';
import { decimal, percent, words as say } from '../../words/words.js';
import { localized, readable } from '../workbench/values.js';
import { placeOf } from './question.js';

/** @import { Cell, Knob, Metric } from '../../engine/types.js' */
/** @import { ZeroEntry } from '../../engine/generated.js' */
/** @import { Line, Picture, Point } from './types.js' */

/** A setting's values that span less than this factor read better on a linear axis. */
const MIN_LOG_RATIO = 10;

/** The value of a setting in a cell. @param {Cell} cell @param {string} name */
export const chosen = ({ chosen }, name) => chosen.find(([axis]) => axis === name)?.[1] ?? '';

/**
 * Returns a setting's value as it is written, or what it stands for if it is the special zero.
 * @param {string} value
 * @param {ZeroEntry | undefined} zero That of the setting.
 */
export function shownValue(value, zero) {
  return zero && specialZero([zero], zero.setting, value) ? zeroText(zero, readableRange) : value;
}

/** @param {string} value */
export const readableRange = (value) => readable(value).replace('..', '–');

/**
 * Returns the positions of values along an axis. Values that are not all amounts become words at 0, 1, 2 and so on.
 * @param {string[]} values
 * @param {string} kind
 * @param {ZeroEntry | undefined} zero That of the setting.
 */
function axisOf(values, kind, zero) {
  const special = values.find((value) => shownValue(value, zero) !== value);
  const places = values.map((value) => placeOf(kind, value === special ? (zero?.value ?? 'no limit') : value));
  if (places.every((place) => place !== null)) {
    const named = special === undefined ? undefined : { at: places[values.indexOf(special)], text: shownValue(special, zero) };
    return { xs: places, words: null, named };
  }
  // No limit lies beyond every other value.
  const ordered = values.toSorted((a, b) => Number(a === special) - Number(b === special));
  return { xs: values.map((value) => ordered.indexOf(value)), words: ordered.map((value) => shownValue(value, zero)) };
}

/**
 * Clusters of several sizes lie along the axis, with a line for each value of the knob; else the knob's values do.
 * @param {(import('./types.js').PointReading & { losses: string })[]} points
 * @param {{ knob: Knob | undefined, zero?: ZeroEntry, log?: boolean, y: string }} view Without `log`, the values decide the scale.
 * @returns {Picture}
 */
export function pictureOf(points, { knob, zero, log, y }) {
  const cells = points.map(({ cell }) => cell);
  const bySize = new Set(cells.map((cell) => chosen(cell, 'nodes'))).size > 1 || !knob;
  const along = bySize ? { name: 'nodes', kind: 'int', title: say.settings.labels.nodes } : { name: knob.name, kind: knob.kind, title: knob.label };
  const values = [...new Set(cells.map((cell) => chosen(cell, along.name)))];
  const { xs, words, named } = axisOf(values, along.kind, bySize ? undefined : zero);
  /** @type {Map<string, Line>} */
  const lines = new Map();
  points.forEach(({ cell, median, summary, expected, losses }) => {
    const value = bySize && knob ? localized(shownValue(chosen(cell, knob.name), zero), knob.kind) : '';
    const label = value && knob && knob.name !== 'topology' ? `${knob.label} ${value}` : value;
    const line = lines.get(label) ?? { label, dots: [] };
    line.dots.push({ x: xs[values.indexOf(chosen(cell, along.name))], median: median?.value ?? null, summary, expected, losses });
    line.dots.sort((a, b) => a.x - b.x);
    lines.set(label, line);
  });
  const canBeLog = !words && xs.every((x) => x > 0);
  const suitsLog = bySize || Math.max(...xs) >= MIN_LOG_RATIO * Math.min(...xs);
  return { lines: [...lines.values()], x: { title: along.title, kind: along.kind, log: canBeLog && (log ?? suitsLog), canBeLog, words, named }, y, ...(knob?.name === 'topology' && { isWide: true }) };
}

/** What a metric is counted in here. @param {Metric} metric @param {Cell[]} cells @param {(knob: string) => string} usual  A knob's default. */
export function unitOf({ unit }, cells, usual) {
  if (unit !== 'rounds or seconds') return unit;
  const inRounds = cells.map(({ setup }) => usesRounds({ clock: setup.knobs.clock ?? usual('clock') }));
  if (inRounds.every(Boolean)) return 'rounds';
  return inRounds.some(Boolean) ? unit : 'seconds';
}

/** The name of an axis or a table: its unit where the name leaves it open. @param {Metric} metric @param {Cell[]} cells @param {(knob: string) => string} usual */
export function titleOf(metric, cells, usual) {
  const unit = unitOf(metric, cells, usual);
  return /rounds|seconds/.test(unit) ? `${metric.label} (${say.engine[unit] ?? unit})` : metric.label;
}

/** A number on four digits, but never rounded above the point. @param {number | null | undefined} value */
export function figure(value) {
  if (value === null || value === undefined || value === Infinity) return '–';
  if (Number.isInteger(value)) return decimal(value, 0);
  const digits = Math.min(9, Math.max(1, 3 - Math.floor(Math.log10(Math.abs(value)))));
  return decimal(value, digits);
}

/**
 * Returns a number in the unit of the chart, which shows a share as a percentage.
 * @param {number | null | undefined} value
 * @param {boolean} isShare
 */
export const plotted = (value, isShare) => (isShare && Number.isFinite(value) ? percent(Number(value), 1, 3) : figure(value));

const STATISTICS = Object.freeze(/** @type {const} */ (['mean', 'sd', 'p5', 'p50', 'p95', 'min', 'max']));

/**
 * A row for each point and metric, as `gossip-lab sweep --csv` prints it.
 * @param {Cell[]} cells @param {import('./types.js').TableRow[][]} table  By point, then by metric.
 */
export function sweepCsv(cells, table) {
  const knobs = cells[0].chosen.map(([name]) => name).filter((name) => name !== 'nodes');
  const head = ['protocol', 'nodes', ...knobs, 'metric', 'count', ...STATISTICS, 'runs', 'unfinished', 'unit', 'p50_rounds'];
  const rows = cells.flatMap((cell, i) => table[i].map(({ name, summary, runs, unit, rounds }) => {
    const numbers = STATISTICS.map((which) => finite(summary?.[which]));
    return [cell.setup.protocol, chosen(cell, 'nodes'), ...knobs.map((knob) => chosen(cell, knob)), name, summary?.count ?? 0, ...numbers, runs, summary?.unfinished ?? 0, unit, finite(rounds)];
  }));
  return [head, ...rows].map((row) => `${row.map(field).join(',')}\n`).join('');
}

/** @param {number | null | undefined} value */
const finite = (value) => (Number.isFinite(value) ? Number(value) : '');

/** @param {string | number} value */
const field = (value) => (/[",\n]/.test(String(value)) ? `"${String(value).replaceAll('"', '""')}"` : String(value));

/** One metric of all runs of a point. @param {Point} point @param {number} metric @param {number} width  Numbers per run. @returns {Float64Array} */
export function column({ rows, runs }, metric, width) {
  const values = new Float64Array(runs);
  let place = 0;
  for (const part of rows) {
    for (let i = metric; i < part.length; i += width) values[place++] = part[i];
  }
  return values;
}
