// Every step that a class can take in What if, from the run that `?protocol=NAME` opens.
import { amountOf } from '../../../www/engine/amount.js';
import { described } from '../../../www/tools/share/shape.js';
import { controlsOf } from '../../../www/tools/what-if/controls.js';

/** @import { Glue, Setup } from '../../../www/engine/types.js' */
/**
 * @typedef {object} Step
 * @property {string} control The same for all steps of one setting in one scenario.
 * @property {string} setting
 * @property {string} from
 * @property {string} to
 * @property {Setup} before
 * @property {Setup} after
 */

/** Beyond this size, the page promises only single runs. */
const MAX_NODES = 100;
/** Settings that cost false alarms are also stepped after this loss was kept. */
const HEAVY_LOSS = '30%';

/**
 * Returns the protocols that have a default run. `program` first needs a program.
 * @param {Glue} glue
 */
export const protocolsOf = (glue) => glue.catalog().protocols.flatMap(({ name }) => (name === 'program' ? [] : [name]));

/**
 * @param {Glue} glue
 * @param {string} protocol
 * @returns {Step[]}
 */
export function stepsOf(glue, protocol) {
  const catalog = glue.catalog();
  const setup = glue.parse_scenario(described(new URLSearchParams({ protocol }), catalog));
  return listedFields(glue, catalog, setup).flatMap((field) => {
    const steps = stepsOfField(glue, setup, field, `${protocol} ${field.name}`);
    const [{ before, after }] = steps;
    const { measures } = glue.question(before, after, field.name);
    const costsAlarms = measures.some(({ id, is_extra: isExtra }) => id === 'false-alarms' && !isExtra);
    if (!costsAlarms || field.name === 'loss') return steps;
    const lossy = glue.with_setting(setup, 'loss', HEAVY_LOSS);
    return [...steps, ...stepsOfField(glue, lossy, field, `${protocol} at ${HEAVY_LOSS} loss, ${field.name}`)];
  });
}

/**
 * Returns the fields of a run's main settings, and of those for which it has a trade-off.
 * @param {Glue} glue
 * @param {ReturnType<Glue['catalog']>} catalog
 * @param {Setup} setup
 */
function listedFields(glue, catalog, setup) {
  const run = new glue.Workshop(setup);
  const protocol = run.protocol();
  run.free();
  const declared = protocol.knobs.map(({ name }) => name).filter((name) => protocol.trade_offs.includes(name));
  return controlsOf(catalog, setup, { ...protocol, main_settings: [...protocol.main_settings, ...declared] });
}

/**
 * Leaves out the values that the protocol refuses.
 * @param {Glue} glue
 * @param {Setup} setup
 * @param {ReturnType<typeof controlsOf>[number]} field
 * @param {string} control
 * @returns {Step[]}
 */
function stepsOfField(glue, setup, { name, value, values, steps }, control) {
  const fits = (/** @type {string} */ other) =>
    !(name === 'nodes' && Number(other) > MAX_NODES) && glue.check(glue.with_setting(setup, name, other)).length === 0;
  const others = values.filter((other) => other !== value && fits(other));
  const pairs = steps ? outward(value, others) : others.map((other) => [value, other]);
  return pairs.map(([from, to]) => {
    const sides = [from, to].map((one) => glue.with_setting(setup, name, one));
    const { before, after } = glue.own_experiment(...sides, name);
    return { control, setting: name, from, to, before, after };
  });
}

/**
 * Returns the steps from a value up to the highest, and down to the lowest.
 * @param {string} start
 * @param {string[]} values In ascending order.
 */
function outward(start, values) {
  const middle = (/** @type {string} */ value) =>
    value.split('..').reduce((sum, bound, _, { length }) => sum + amountOf(bound) / length, 0);
  const up = values.filter((value) => middle(value) > middle(start));
  const down = values.filter((value) => middle(value) < middle(start)).reverse();
  return [up, down].flatMap((path) => path.map((value, index) => [path[index - 1] ?? start, value]));
}
