/** A sweep as a table: every point in numbers. */
import { el } from '../../ui/dom.js';
import { count, words } from '../../words/words.js';
import { localized } from '../workbench/values.js';
import { chosen, plotted, shownValue } from './results.js';
import { isShare } from './wording.js';

/**
 * @param {import('./types.js').Reading} reading
 * @param {{ knob: import('../../engine/types.js').Knob | undefined, title: string }} about
 */
export function tableOf(reading, { knob, title }) {
  const { result, points } = reading;
  const figure = (/** @type {number | null | undefined} */ value) => plotted(value, isShare(reading));
  const zero = knob && result.zeroIn(knob.name);
  const leading = points.some(({ expected }) => expected !== null && expected.leading !== null);
  const say = words.lab;
  const heads = [words.settings.labels.nodes, ...(knob ? [knob.label] : []), ...say.heads, ...(leading ? [say.leading] : [])];
  const rows = points.map(({ cell, results, median, summary, expected }) => {
    const came = summary?.count ?? 0;
    const numbers = [median?.value, summary?.p5, summary?.p95, summary?.mean].map(figure);
    const runs = came === results.length ? count(came) : words.number.of(came, results.length);
    const theory = [figure(expected?.value), ...(leading ? [figure(expected?.leading)] : [])];
    return [count(Number(chosen(cell, 'nodes'))), ...(knob ? [localized(shownValue(chosen(cell, knob.name), zero), knob.kind)] : []), ...numbers, runs, ...theory];
  });
  return el('table', {},
    el('caption', {}, title),
    el('thead', {}, el('tr', {}, ...heads.map((head) => el('th', { scope: 'col' }, head)))),
    el('tbody', {}, ...rows.map(([first, ...rest]) => el('tr', {}, el('th', { scope: 'row' }, first), ...rest.map((text) => el('td', {}, text))))));
}
