/** The built-in views, by the `kind` of their specs. */
import { chartView } from './chart.js';
import { codeView } from './code.js';
import { historyView } from './history/index.js';
import { plotView } from './plot/index.js';
import { sequenceView } from './sequence/index.js';
import { stateView } from './state/index.js';
import { topologyView } from './topology/index.js';

/** @type {Record<string, import('./types.js').ViewKind>} */
export const VIEW_KINDS = {
  code: codeView,
  sequence: sequenceView,
  state: stateView,
  chart: chartView,
  plot: plotView,
  history: historyView,
  topology: topologyView,
};
