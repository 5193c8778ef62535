/** What a sweep asks: which settings vary, how often each is run, what is measured. Made from what somebody wrote; the engine judges the values. */
import { shapeOf } from '../../engine/network.js';
import { durationUs } from '../../engine/pace.js';
import { words } from '../../words/words.js';

/** @import { Catalog, Cell, Knob, Setup } from '../../engine/types.js' */
/** @import { Question } from './types.js' */

/** The shapes that the usual course project compares. */
export const COURSE_SHAPES = 'mesh, line, cube, imperfect cube';
/** Longer neighbor lists come from an edge list, and would not fit on a command line. */
const MAX_SHOWN_TOPOLOGY = 4000;

/**
 * Describes the topology as a setting to vary.
 * @param {Catalog} catalog
 * @returns {Knob}
 */
export function topologyKnob({ topologies }) {
  const choices = topologies.map(({ name }) => name).filter((name) => shapeOf(name) !== 'lists');
  const text = { label: words.settings.labels.topology, help: words.settings.topology, allowed: choices.join(', ') };
  const rest = { default: 'mesh', range: null, live: false, source: '', group: '' };
  return { name: 'topology', kind: 'choice', choices, ...text, ...rest };
}

/** A list with commas; one inside brackets, as in `lognormal(20ms,0.5)`, belongs to the value. @param {string} text */
export const valuesIn = (text) => text.split(/,(?![^(]*\))/).map((value) => value.trim());

/**
 * All settings that a table shows: what varies first, then the others that are not at their default.
 * @param {Question} question @returns {{ name: string, values: string }[]}
 */
export function axesOf({ setup, knob, values, nodes }) {
  const others = Object.entries(setup.knobs).filter(([name]) => name !== knob).sort();
  return [
    { name: 'nodes', values: valuesIn(nodes).join(',') },
    ...(knob ? [{ name: knob, values: valuesIn(values).join(',') }] : []),
    ...others.map(([name, value]) => ({ name, values: value })),
  ];
}

/** Values to begin with, for a knob that nobody has varied yet. @param {Knob} knob */
export function usualValues({ name, kind, choices, range, default: usual }) {
  if (name === 'topology') return COURSE_SHAPES;
  if (kind === 'choice') return choices.join(', ');
  if (kind === 'switch') return 'false, true';
  if (kind === 'share') return '0, 10%, 20%, 30%';
  if (kind === 'latency') return '10ms, 100ms, 1s';
  if (kind === 'duration') return [0.5, 1, 2].map((times) => `${(times * durationUs(usual)) / 1000}ms`).join(', ');
  const [least, most] = range ?? [1, 5];
  return Array.from({ length: 5 }, (_, i) => least + i).filter((value) => value <= most).join(', ');
}

/** Where a value lies on an axis; null where it is a word. @param {string} kind @param {string} text */
export function placeOf(kind, text) {
  const read = { int: Number, number: Number, share: shareOf, duration: durationUs, latency: (/** @type {string} */ value) => (/^[\d.]+[\wµ]+$/.test(value) ? durationUs(value) : NaN) };
  const place = read[/** @type {keyof typeof read} */ (kind)]?.(text) ?? NaN;
  return Number.isFinite(place) ? place : null;
}

/** @param {string} text */
const shareOf = (text) => (text.endsWith('%') ? parseFloat(text) / 100 : Number(text));

/**
 * The line for a shell that gives the same numbers.
 * @param {Question} question
 */
export function commandLine(question) {
  const { setup, until, runs } = question;
  const [{ values: nodes }, ...knobs] = axesOf(question);
  const topology = knobs.find(({ name }) => name === 'topology')?.values ?? setup.topology;
  const flags = [
    ['--protocol', setup.protocol], ['--nodes', nodes], ['--seed', String(setup.seed)], ['--runs', runs.trim()],
    ...(topology && topology !== 'mesh' ? [['--topology', topology.length > MAX_SHOWN_TOPOLOGY ? 'FILE' : topology]] : []),
    ...knobs.filter(({ name }) => name !== 'topology').map(({ name, values }) => ['--set', `${name}=${values}`]),
    ...setup.commands.map((command) => ['--at', command]),
    ...(until.trim() ? [['--until', until.trim()]] : []),
  ];
  return `gossip-lab sweep ${flags.map(([flag, value]) => `${flag} ${quoted(value)}`).join(' ')} --csv`;
}

/** @param {string} word */
const quoted = (word) => (/^[\w.,=%:-]+$/.test(word) ? word : `"${word.replace(/["\\$`]/g, '\\$&')}"`);
