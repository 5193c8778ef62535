/** “All values”: the changed setting as a sweep for the lab, with this run's commands and measures. */
import { typicalAmount } from '../../workbench/values.js';
import { mainValues, UNLIMITED } from '../controls.js';
import { findingsOf } from '../wording.js';
import { hasChanged } from './findings.js';

/** @import { Field } from '../../workbench/settings.js' */

/** Larger clusters would keep the class waiting, unless the run on stage is one. */
const MAX_NODES = 100;

/**
 * @param {import('../../../engine/client.js').EngineClient} client
 * @param {import('./measurement.js').Measurement} measurement
 * @param {import('../../../engine/types.js').Question} question
 * @param {Field} field
 * @returns {Promise<import('../../lab/types.js').Handover>}
 */
export async function sweepOf(client, measurement, question, field) {
  const { setup, seeds } = measurement;
  const { name } = field;
  const { values, scope } = await client.ask('sweepable', setup, name, valuesOf(field), question.scope);
  const list = values.join(', ');
  const axes =
    name === 'nodes' ? { knob: '', values: '', nodes: list } : { knob: name, values: list, nodes: String(setup.nodes) };
  // The lab opens on a measure that the change has moved.
  const measure = findingsOf(measurement).find(hasChanged)?.asked.id;
  return { run: setup, plan: { ...axes, runs: seeds, scope, measure } };
}

/**
 * Returns a field's steps, and its own value if that was typed.
 * @param {Field} field
 */
function valuesOf(field) {
  const { name, value, steps } = field;
  // The lab's axis would show no limit as the narrowest link.
  if (name === 'capacity') return mainValues(field).filter((step) => step !== UNLIMITED);
  if (!steps) return [...mainValues(field)];
  const all = new Map([value, ...mainValues(field)].map((step) => [typicalAmount(step), step]));
  const limit = name === 'nodes' ? Math.max(MAX_NODES, Number(value)) : Infinity;
  return [...all]
    .filter(([amount]) => amount <= limit)
    .sort(([a], [b]) => a - b)
    .map(([, step]) => step);
}
