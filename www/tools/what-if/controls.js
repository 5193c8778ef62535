/** A protocol's settings as workbench fields, with steps large enough for a class to see a difference. */
import { specialZero } from '../../captions/zeros.js';
import { amountOf } from '../../engine/amount.js';
import { withoutNames } from '../../engine/node-names.js';
import { isLocked } from '../../session/allowed.js';
import { labelOf } from '../../session/changed-settings.js';
import { usesRounds } from '../../session/setup.js';
import { capacityText, shortLabel, words } from '../../words/words.js';
import { stepped } from '../workbench/values.js';

/** @import { Catalog, Protocol, Setup } from '../../engine/types.js' */
/** @import { Field } from '../workbench/settings.js' */
/**
 * A setting in What if. One that `isListed` has an experiment, and so both answers. The others have only “This run”.
 * @typedef {Field & { isListed: boolean }} Setting
 */

const COUNTS = ['0', '1', '2', '3', '4', '5', '6', '8', '12', '16'];
const NODES = ['2', '3', '4', '10', '20', '50', '100', '200', '500', '1000'];
/** “+” and “−” step by one up to 12 nodes. A sweep needs only `NODES`. */
const NODE_STEPS = [
  ...Array.from({ length: 11 }, (_, i) => String(i + 2)),
  ...NODES.filter((nodes) => Number(nodes) > 12),
];
/** @type {Partial<Record<NonNullable<Field['kind']>, string[]>>} */
const STEPS = {
  int: COUNTS,
  number: COUNTS,
  share: ['0%', '10%', '30%', '50%', '70%', '90%'],
  duration: ['200ms', '500ms', '1s', '2s', '5s', '10s', '15s', '25s', '60s'],
  latency: ['1ms', '10ms', '100ms', '300ms', '1s', '3s'],
};
/** The link capacity that means no limit. */
export const UNLIMITED = '0';
/** In bytes per second. Real links are far faster, but these let 50 nodes show a storm. */
const CAPACITIES = ['4000', '8000', '16000', '32000', UNLIMITED];
const BLANK = { help: '', choices: [], problem: '', group: '', scope: 'what-if' };
const MAX_SEGMENTS = 3;
/** These come first in every protocol, so that they keep their places. */
const COMMON = ['nodes', 'loss', 'latency'];

/**
 * Returns the fields of a setup, with the values that it begins with and those that each can step through.
 * @param {Catalog} catalog
 * @param {Setup} setup
 * @param {Protocol} [protocol] The run's own description, if it differs from the catalog's.
 * @returns {(Field & { values: readonly string[] })[]}
 */
export function controlsOf(catalog, setup, protocol = catalog.protocols.find(({ name }) => name === setup.protocol)) {
  const fields = [...new Set([...COMMON, ...(protocol?.main_settings ?? [])])].flatMap(
    /** @returns {Field | []} */ (name) => {
      const own = { ...BLANK, name, label: words.settings.labels[name] };
      if (name === 'nodes') {
        return {
          ...own,
          value: String(setup.nodes),
          kind: 'int',
          range: catalog.limits.nodes_on_page,
          steps: NODE_STEPS,
        };
      }
      if (name === 'topology') {
        // A custom topology lists its nodes, so it fits only one cluster size.
        const choices = catalog.topologies.filter((topology) => !topology.name.startsWith('lists '));
        return { ...own, value: withoutNames(setup.topology) || choices[0].name, choices };
      }
      const knob = protocol?.knobs.find((one) => one.name === name);
      if (!knob) return [];
      return { ...BLANK, ...knobField(knob, setup.knobs[name] ?? knob.default), label: labelOf(knob, setup.knobs) };
    },
  );
  return fields.map((field) => ({ ...field, values: mainValues(field) }));
}

/**
 * Returns the values of a field that are far enough apart to compare.
 * @param {Field} field
 */
export const mainValues = ({ name, steps, choices }) =>
  name === 'nodes' ? NODES : (steps ?? choices.map((one) => one.name));

/**
 * Returns the fields of a new cluster, and marks those that it ignores.
 * @param {Pick<import('../../app.js').App, 'protocol' | 'setup' | 'catalog'>} app
 */
export function mainFields({ protocol, setup, catalog }) {
  return controlsOf(catalog, setup, protocol).map((field) => {
    const isIgnored = field.name === 'latency' && usesRounds(setup.knobs);
    return isIgnored ? { ...field, ...words.whatIf.noLatency, value: '', isIgnored } : field;
  });
}

/**
 * @param {Pick<import('../../app.js').App, 'protocol' | 'setup' | 'catalog'>} app
 * @param {string[]} offered The other protocols for which the run's commands mean something.
 * @returns {Field}
 */
function protocolField({ protocol, setup, catalog }, offered) {
  const listed = catalog.protocols.filter(({ name }) => name === setup.protocol || offered.includes(name));
  const all = listed.some(({ name }) => name === setup.protocol) ? listed : [protocol, ...listed];
  const choices = all.map((one) => ({ name: one.name, label: shortLabel(one) }));
  return { ...BLANK, name: 'protocol', label: words.settings.labels.protocol, value: setup.protocol, choices };
}

/**
 * Returns all settings of a run. The main ones and those that declare a trade-off lead, and the seed comes last.
 * @param {Pick<import('../../app.js').App, 'protocol' | 'setup' | 'catalog'>} app
 * @param {string[]} offered As for `protocolField`.
 * @returns {Setting[]}
 */
export function settingsOf(app, offered) {
  const { catalog, protocol, setup } = app;
  const shapes = protocol.topology === 'used' ? ['topology'] : [];
  const others = [...shapes, ...protocol.knobs.map(({ name }) => name)];
  const declared = others.filter((name) => protocol.trade_offs.includes(name));
  const measured = ['protocol', ...COMMON, ...protocol.main_settings, ...declared];
  const names = [...protocol.main_settings, ...declared, ...others];
  const label = words.settings.labels.seed;
  /** @type {Field} */
  const seed = { ...BLANK, name: 'seed', label, value: String(setup.seed), kind: 'int', range: catalog.limits.seed };
  const knobs = mainFields({ ...app, protocol: { ...protocol, main_settings: names } });
  return [protocolField(app, offered), ...knobs, seed].map((field) => {
    // “+” and “−” step from the value that a special zero stands for.
    const value = specialZero(protocol.zeros, field.name, field.value)?.value ?? field.value;
    return { ...field, value, isListed: measured.includes(field.name) && !field.isIgnored };
  });
}

/**
 * Returns the field of any setting of the run.
 * @param {Pick<import('../../app.js').App, 'protocol' | 'setup' | 'catalog'>} app
 * @param {string} name
 */
export const anyField = ({ catalog, setup, protocol }, name) =>
  controlsOf(catalog, setup, { ...protocol, main_settings: [name] }).find((field) => field.name === name);

/**
 * @param {import('../../engine/types.js').Knob} knob
 * @param {string} value
 */
function knobField({ name, label, help, kind, range, choices: names }, value) {
  if (kind === 'switch') {
    const choices = [
      { name: 'false', label: words.whatIf.off },
      { name: 'true', label: words.whatIf.on },
    ];
    return { name, label, help, value: String(isOn(value)), choices, isSegmented: true };
  }
  if (name === 'capacity') {
    const choices = [...new Set([...CAPACITIES, value])].map((step) => ({ name: step, label: capacityLabel(step) }));
    return { name, label, help: words.whatIf.capacityHelp, value, choices };
  }
  const choices = names.map((choice) => ({ name: choice, label: choice }));
  const steps = STEPS[kind]?.filter((step) => !range || fits(step, range));
  return { name, label, help, value, kind, range, choices, steps, isSegmented: names.length <= MAX_SEGMENTS };
}

/** @param {string} value In bytes per second. */
function capacityLabel(value) {
  return value === UNLIMITED ? words.whatIf.unlimited : capacityText(amountOf(value));
}

/**
 * @param {string} step
 * @param {readonly number[]} range
 */
const fits = (step, [least, most]) => amountOf(step) >= least && amountOf(step) <= most;

/** @param {string} value */
const isOn = (value) => value === 'true' || value === 'on';

/**
 * Returns what a value of a field is called, such as “Ring” for `ring`.
 * @param {Field} field
 * @param {string} value
 */
export function valueLabel({ name: setting, choices }, value) {
  // The previous value may be none of the steps.
  if (setting === 'capacity') return capacityLabel(value);
  const name = /^(on|off)$/.test(value) ? String(isOn(value)) : value;
  return choices.find((choice) => choice.name === name)?.label;
}

/** @param {Field} field */
export const isAdjustable = ({ name, isIgnored }) => !isIgnored && !isLocked(name);

/**
 * Returns the value after a field's own, and after the last the first, because a remote has only one key for it.
 * @param {Field} field
 */
export function nextValue(field) {
  const names = field.choices.map(({ name }) => name);
  if (names.length > 0) return names[(names.indexOf(field.value) + 1) % names.length];
  return stepped(field, 1) ?? field.steps?.[0] ?? field.value;
}
