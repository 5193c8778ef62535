/** The built-in views, by the `kind` of their specs. */
import { bitsView } from './bits.js';
import { chartView } from './chart.js';
import { codeView } from './code.js';
import { heartbeatsView } from './heartbeats.js';
import { historyView } from './history/index.js';
import { plotView } from './plot/index.js';
import { queueView } from './queue.js';
import { rosterView } from './roster.js';
import { sequenceView } from './sequence/index.js';
import { stateView } from './state/index.js';
import { timelineView } from './timeline.js';
import { topologyView } from './topology/index.js';

/** @type {Record<string, import('./types.js').ViewKind>} */
export const VIEW_KINDS = {
  code: codeView,
  sequence: sequenceView,
  state: stateView,
  chart: chartView,
  heartbeats: heartbeatsView,
  plot: plotView,
  history: historyView,
  bits: bitsView,
  timeline: timelineView,
  queue: queueView,
  roster: rosterView,
  topology: topologyView,
};
