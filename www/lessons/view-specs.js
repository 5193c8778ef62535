/** Turns the view specs of a lesson, which name steps and labels, into those of www/views/. */
import { words } from '../words/words.js';
import { textView } from './text-view.js';

/**
 * Returns the kinds of view that a lesson has beyond the built-in ones.
 * @param {import('./types.js').Lesson} lesson
 * @returns {Record<string, import('../views/types.js').ViewKind>}
 */
export const kindsOf = ({ views }) => ({ text: textView, ...views });

/**
 * @param {import('./types.js').ViewSpec} spec
 * @param {import('./track.js').Track} track
 * @returns {import('../views/types.js').ViewSpec}
 */
export function resolveSpec({ since, until, window, title, merge, plot, spans, data, ...rest }, track) {
  const labeled = (/** @type {Record<string, string> | undefined} */ keys) =>
    keys && Object.fromEntries(Object.entries(keys).map(([name, key]) => [name, track.label(key)]));
  const { lesson, takes, step, cast, variation } = track;
  const label = (/** @type {string} */ name) => track.label(name);
  const take = takes[rest.source ?? cast];
  const start = typeof since === 'string' ? take[since].from : since;
  const end = typeof until === 'string' ? take[until].at : until;
  return {
    ...rest,
    fill: (/** @type {string} */ text) => track.words(text),
    since: start,
    until: window === undefined ? end : (start ?? 0) + window,
    spans: spans?.map((span) => ({ ...span, label: track.label(span.label) })),
    messageLabels: labeled(rest.messageLabels),
    nodeLabels: labeled(rest.nodeLabels),
    rowLabels: labeled(rest.rowLabels),
    cardLabels: labeled(rest.cardLabels),
    title: title && track.label(title),
    versionLabel: rest.versionLabel && track.label(rest.versionLabel),
    merge: merge && track.label(merge),
    data: data?.(takes, label, variation?.typical, rest.source ?? cast),
    plot: plot && ((/** @type {number} */ now) => lesson.plots?.[plot](takes, label, { step: step.name, cast, now })),
    // A host reloads a view when its spec reads differently, which a function never does.
    key: plot && [step.name, plot, variation?.index, words.locale].join(),
  };
}
