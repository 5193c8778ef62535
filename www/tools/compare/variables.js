/** What can differ between two compared runs: the protocol, size, topology, seed, or any knob. */
import { declaredPresetOf, reshapedToCompare } from '../../session/setup.js';
import { words } from '../../words/words.js';

/** @import { Catalog, Knob, Setup } from '../../engine/types.js' */
/**
 * @typedef {object} Variable
 * @property {string} name
 * @property {string} label
 * @property {string} help
 * @property {Knob['kind']} [kind]
 * @property {string} value In the run on screen.
 * @property {string} suggestion For the other run.
 * @property {{ name: string, label: string }[]} choices Empty if the value is typed.
 */

const isCustom = (topology = '') => topology.startsWith('lists ');

/**
 * @param {{ setup: Setup, knobs: Knob[], catalog: Catalog }} run
 * @returns {Variable[]}
 */
export function variablesOf({ setup, knobs, catalog }) {
  const { nodes_on_page: sizes, seed: seeds } = catalog.limits;
  // The catalog's custom topology is only an example of the syntax, so the run's own takes its place.
  const shapes = [
    ...catalog.topologies.filter(({ name }) => !isCustom(name)),
    ...(isCustom(setup.topology) ? [{ name: setup.topology, label: words.settings.custom }] : []),
  ];
  const general = [
    { name: 'protocol', value: setup.protocol, choices: catalog.protocols },
    { name: 'nodes', value: String(setup.nodes), next: Math.min(sizes[1], 2 * Number(setup.nodes)) },
    { name: 'topology', value: setup.topology || catalog.topologies[0].name, choices: shapes },
    { name: 'seed', value: String(setup.seed), next: (Number(setup.seed) + 1) % seeds[1] },
  ].map((variable) => ({ ...variable, label: words.settings.labels[variable.name], help: '' }));
  const own = knobs.map(({ name, label, help, kind, range, ...knob }) => {
    const value = setup.knobs[name] ?? knob.default;
    const choices = (kind === 'switch' ? ['true', 'false'] : knob.choices).map((one) => ({ name: one, label: one }));
    const next = ['int', 'number'].includes(kind) && range ? Math.min(range[1], Number(value) + 2) : undefined;
    return { name, label, help, kind, value, choices, next };
  });
  return [...general, ...own].map(({ next, choices = [], ...variable }) => {
    const suggestion = next ?? choices.find(({ name }) => name !== variable.value)?.name ?? variable.value;
    return { ...variable, choices, suggestion: String(suggestion) };
  });
}

/**
 * Returns the setup with one variable changed. Another protocol gets its declared preset, and keeps shared knobs.
 * @param {Setup} setup
 * @param {string} name
 * @param {string} value
 * @param {Catalog} catalog
 * @returns {Setup}
 */
export function varied(setup, name, value, catalog) {
  const knobsOf = (/** @type {string} */ protocol) =>
    catalog.protocols.find((one) => one.name === protocol)?.knobs ?? [];
  if (name === 'topology') return reshapedToCompare(setup, value, knobsOf(setup.protocol));
  if (['nodes', 'seed'].includes(name)) return { ...setup, [name]: value };
  if (name !== 'protocol') return { ...setup, knobs: { ...setup.knobs, [name]: value } };
  if (value === setup.protocol) return setup;
  const known = knobsOf(value);
  const shared = Object.entries(setup.knobs).filter(([key, setting]) =>
    known.some((knob) => knob.name === key && (knob.kind !== 'choice' || knob.choices.includes(setting))),
  );
  const { program: _, ...rest } = setup;
  return { ...rest, protocol: value, knobs: { ...declaredPresetOf(known), ...Object.fromEntries(shared) } };
}
