/** A student's progress in this browser: the finished lessons, the wrong predictions, and where to continue. */
import { browserStorage } from '../../ui/storage.js';
import { COURSE } from '../course.js';

const KEY = 'gossip-workshop.lessons';
const BOOKMARK_KEY = 'gossip-workshop.lessons.bookmark';
const MISTAKES_KEY = 'gossip-workshop.lessons.mistakes';

/** @returns {Set<string>} */
export const finished = () => new Set((browserStorage.get(KEY) ?? '').split(' ').filter((id) => COURSE.some((lesson) => lesson.id === id)));

/** The one that was finished last stands last. @param {string} id */
export function finish(id) {
  const done = finished();
  done.delete(id);
  browserStorage.set(KEY, [...done, id].join(' '));
  if (bookmark()?.lesson.id === id) browserStorage.remove(BOOKMARK_KEY);
}

export function forgetProgress() {
  browserStorage.set(KEY, '');
  browserStorage.remove(BOOKMARK_KEY);
  browserStorage.remove(MISTAKES_KEY);
}

/**
 * Records the step of a lesson that is not finished. It goes by name, which outlasts a step added before it.
 * @param {import('../track.js').Track} track
 */
export function setBookmark({ lesson, step, locked, guess }) {
  browserStorage.set(BOOKMARK_KEY, JSON.stringify({ id: lesson.id, step: step.name, guess: locked ? guess : null }));
}

/** Returns where a half-finished lesson was left, and its prediction. It is null if that step no longer exists. */
export function bookmark() {
  const { id, step, guess } = browserStorage.getJson(BOOKMARK_KEY) ?? {};
  const lesson = COURSE.find((one) => one.id === id);
  const place = lesson?.steps.findIndex(({ name }) => name === step) ?? -1;
  return lesson && place >= 0 ? { lesson, place, guess: optionOf(lesson, guess) } : null;
}

/**
 * Records a lesson's latest prediction.
 * @param {string} id
 * @param {string | null} mistake The wrong option, or null after a correct prediction.
 */
export function setMistake(id, mistake) {
  const mistakes = { ...browserStorage.getJson(MISTAKES_KEY), [id]: mistake ?? undefined };
  browserStorage.set(MISTAKES_KEY, JSON.stringify(mistakes));
}

/**
 * Returns the option that was last predicted, if it was wrong; otherwise null.
 * @param {import('../types.js').Lesson} lesson
 */
export const mistakeIn = (lesson) => optionOf(lesson, browserStorage.getJson(MISTAKES_KEY)?.[lesson.id]);

/**
 * Returns a stored option, or null if the lesson no longer has it.
 * @param {import('../types.js').Lesson} lesson
 * @param {unknown} name
 */
const optionOf = (lesson, name) => Object.keys(lesson.words.options).find((option) => option === name) ?? null;

/** The first that was not finished, after the one that was finished last; undefined when all are done. */
export function upNext() {
  const done = finished();
  const last = COURSE.findIndex(({ id }) => id === [...done].at(-1));
  return [...COURSE.slice(last + 1), ...COURSE].find(({ id }) => !done.has(id));
}
