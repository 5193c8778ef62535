/** “All values”: the changed setting as a sweep for the lab, with this run's commands and measures. */
import { words } from '../../../words/words.js';
import { typicalAmount } from '../values.js';
import { mainValues, UNLIMITED } from './controls.js';
import { lengthText, measureWords, methodText } from './wording.js';

/** @import { Field } from '../settings.js' */

/** Larger clusters would keep the class waiting, unless the run on stage is one. */
const MAX_NODES = 100;
/** The rest of a knob's description, for a setting that is none. */
const CHOICE = /** @type {const} */ ({
  kind: 'choice',
  help: '',
  source: '',
  default: '',
  range: null,
  live: false,
  group: '',
});

/**
 * @param {import('../../../engine/client.js').EngineClient} client
 * @param {import('./measurement.js').Measurement} measurement
 * @param {import('../../../engine/types.js').Question} question
 * @param {Field} field
 * @returns {Promise<import('../../lab/types.js').Preset>}
 */
export async function sweepOf(client, { setup, seeds, comparisons }, question, field) {
  const { name } = field;
  const { values, scope } = await client.ask('sweepable', setup, name, valuesOf(field), question.scope);
  const list = values.join(', ');
  const axes =
    name === 'nodes' ? { knob: '', values: '', nodes: list } : { knob: name, values: list, nodes: String(setup.nodes) };
  const help = `${methodText({ ...question, scope })} ${words.whatIf.horizon(lengthText(scope.horizon))}`.trim();
  return {
    plan: { ...axes, runs: seeds, measures: changedFirst(scope.measures, comparisons) },
    commands: setup.commands,
    metrics: question.measures.map((asked) => ({
      name: asked.id,
      label: measureWords(asked).label,
      help,
      unit: asked.unit,
    })),
    scope,
    extraKnob:
      name === 'topology' ? { ...CHOICE, name, label: field.label, choices: values, allowed: list } : undefined,
    vary: (base, settings) => client.ask('withSettings', base, settings),
  };
}

/**
 * Puts the measures that the change has moved first, because the lab opens on the first one.
 * @param {string[]} measures
 * @param {import('./measurement.js').Measurement['comparisons']} comparisons In the same order.
 */
function changedFirst(measures, comparisons) {
  const changed = measures.filter((_, i) => ['more', 'less'].includes(comparisons?.[i].verdict ?? ''));
  return [...new Set([...changed, ...measures])];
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
