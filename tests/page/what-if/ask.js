// Asks What if's questions as the page does, without a browser.
import { changeSetup } from '../../../www/session/setup.js';
import { Measurement, SampleCache } from '../../../www/tools/what-if/in-general/measurement.js';
import { experimentText } from '../../../www/tools/what-if/in-general/offers.js';
import { rowsOf } from '../../../www/tools/what-if/in-general/summary.js';
import { prepareExperiment } from '../../../www/tools/what-if/own-experiment.js';
import { whatIfRequests } from '../../../www/tools/what-if/requests.js';
import { captionOf, findingsOf } from '../../../www/tools/what-if/wording.js';
import { loadEngine } from '../lessons/engine.js';

export const glue = await loadEngine();
export const catalog = glue.catalog();
export const requests = whatIfRequests(() => glue);
export const client = { ask: async (name, ...args) => requests[name](...args) };
const pool = { sizeBesideStage: 1, ask: (_signal, ...request) => client.ask(...request) };
const cache = new SampleCache();

export const protocolOf = (name) => catalog.protocols.find((protocol) => protocol.name === name);
export const appOf = (setup) => ({ catalog, setup, protocol: protocolOf(setup.protocol) });
const plain = (text) => text.replace(/\s/g, ' ');

/** Returns the run that the title's menu opens for a system, after further choices. */
export function opened(protocol, choices = {}) {
  const { knobs, default_nodes: usual } = protocolOf(protocol);
  const empty = { protocol, nodes: '4', seed: 1, topology: 'mesh', knobs: {}, commands: [] };
  const setup = changeSetup(empty, { protocol, nodes: String(Math.max(4, usual)) }, knobs);
  return changeSetup(setup, choices, knobs);
}

/** Returns the two runs for a change, or `{ problem }`. `kind` is that of the lecturer's last action. */
export const prepare = (setup, name, value, kind = null) =>
  prepareExperiment(client, { setup, kind, own: setup }, protocolOf(setup.protocol).knobs, name, value);

export async function measured({ before, after }, name) {
  const measurement = new Measurement(after, before);
  await measurement.run(name, { pool, cache, signal: new AbortController().signal });
  return measurement;
}

/**
 * Returns what the class sees, or `{ problem }`. The caption calls the change “x”. `rows` has the first view's lines by
 * measure, as in `{ 'detection-time': '5.1 s → 2.1 s gain' }`.
 */
export async function ask(setup, name, value, kind = null) {
  const change = await prepare(setup, name, value, kind);
  if (change.problem) return change;
  const measurement = await measured(change, name);
  if (!measurement.comparisons) return { problem: 'There is nothing to compare.' };
  const findings = findingsOf(measurement);
  const rows = rowsOf(findings, true).map(({ finding, note, old, now, side }) => [
    finding.asked.id,
    plain([note, old && `${old} →`, now, side].filter(Boolean).join(' ')),
  ]);
  return {
    change,
    measurement,
    findings,
    experiment: plain(experimentText(appOf(change.after), { ...change, name, value })),
    caption: plain(captionOf('x', findings)),
    rows: Object.fromEntries(rows),
  };
}
