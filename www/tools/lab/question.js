/** What a sweep asks: which settings vary, how often each is run, what is measured. Made from what somebody wrote; the engine judges the values. */
import { shapeOf } from '../../engine/network.js';
import { durationUs } from '../../engine/pace.js';
import { words } from '../../words/words.js';

/** @import { Catalog, Knob } from '../../engine/types.js' */

/** The shapes that the usual course project compares. */
export const COURSE_SHAPES = 'mesh, line, cube, imperfect cube';
/** Sets a metric apart from a measure of What if with the same name. */
export const METRIC_PREFIX = 'metric:';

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

/** Where a value lies on an axis; null where it is a word. @param {string} kind @param {string} text */
export function placeOf(kind, text) {
  const read = { int: Number, number: Number, share: shareOf, duration: durationUs, latency: (/** @type {string} */ value) => (/^[\d.]+[\wµ]+$/.test(value) ? durationUs(value) : NaN) };
  const place = read[/** @type {keyof typeof read} */ (kind)]?.(text) ?? NaN;
  return Number.isFinite(place) ? place : null;
}

/** @param {string} text */
const shareOf = (text) => (text.endsWith('%') ? parseFloat(text) / 100 : Number(text));
