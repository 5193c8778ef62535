/** Turns the view specs of a lesson, which name steps and labels, into those of www/views/. */
import { words } from '../../words/words.js';
import { textView } from './text-view.js';

/**
 * Returns the kinds of view that a lesson has beyond the built-in ones.
 * @param {import('../types.js').Lesson} lesson
 * @returns {Record<string, import('../../views/types.js').ViewKind>}
 */
export const kindsOf = ({ views }) => ({ text: textView, ...views });

/**
 * @param {import('../types.js').ViewSpec} spec
 * @param {import('../track.js').Track} track
 * @returns {import('../../views/types.js').ViewSpec}
 */
export function resolveSpec({ since, until, title, merge, plot, data, ...rest }, track) {
  const { lesson, takes, step, cast, variation } = track;
  const label = (/** @type {string} */ name) => track.label(name);
  const plotAt = (/** @type {number} */ now) =>
    lesson.plots?.[plot ?? ''](takes, label, { step: step.name, cast, now });
  return {
    ...rest,
    since: typeof since === 'string' ? takes[cast][since].from : since,
    until: typeof until === 'string' ? takes[cast][until].at : until,
    title: title && label(title),
    merge: merge && label(merge),
    data: data?.(takes, label, variation?.typical, cast),
    plot: plot && plotAt,
    fill: (/** @type {string} */ text) => track.words(text),
    // A host reloads a view when its spec reads differently, which a function never does.
    revision: plot && [step.name, plot, variation?.index, words.locale].join(),
  };
}
