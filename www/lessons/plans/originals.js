/**
 * The address holds only the students' copy of a plan. This finds the original, with its notes: in the tab that opened
 * it, in the saved page, or among the stored lessons.
 */
import { browserStorage, tabStorage } from '../../ui/storage.js';
import { contentId } from '../../views/slides/image-store.js';
import { myLessons, myPlans } from '../custom/store.js';
import { studentsCopy } from '../custom/students-copy.js';
import { hasMarkdown, readPlan, sharedPlan, unpackPlan } from './plan.js';

/** @import { OwnLesson, Plan, PlanItem } from './plan.js' */

const TAB_KEY = 'gossip-workshop.originals.1';
/** Older plans are dropped above this many characters, to leave room for the runs that a reload brings back. */
const MAX_STORED = 1_500_000;
const SOURCES_KEY = 'gossip-workshop.copy-sources.1';
const MAX_SOURCES = 1000;

/**
 * Newest first, each with its students' link.
 * @type {[link: string, plan: Plan][]}
 */
let originals = tabStorage.getJson(TAB_KEY) ?? [];

/** @param {string} hash With or without its `#`, and perhaps with a step. */
const linkIn = (hash) => new URLSearchParams(hash.replace(/^#/, '')).get('plan') ?? '';

/** @param {import('../custom/types.js').StudentsCopy} copy */
const idOfCopy = (copy) => contentId(JSON.stringify(copy));

/** @param {OwnLesson} lesson */
function copyIdOf({ markdown }) {
  try {
    return idOfCopy(studentsCopy(markdown));
  } catch {
    // A draft that cannot be read has no copy.
    return '';
  }
}

/**
 * Returns the stored lesson that each copy was made from, newest first. A bookmark outlives edits through this list.
 * @returns {[copy: string, lesson: string][]}
 */
function sources() {
  const stored = browserStorage.getJson(SOURCES_KEY);
  return Array.isArray(stored) ? stored.filter(Array.isArray).map(([copy, lesson]) => [copy, lesson]) : [];
}

/**
 * @param {string} hash Of the students' copy.
 * @param {Plan} plan
 */
export function keepOriginal(hash, plan) {
  const link = linkIn(hash);
  originals = [[link, plan], ...originals.filter(([other]) => other !== link)];
  while (originals.length > 1 && JSON.stringify(originals).length > MAX_STORED) originals.pop();
  tabStorage.set(TAB_KEY, JSON.stringify(originals));

  const stored = plan.lessons.filter(hasMarkdown).filter(({ id }) => id);
  if (stored.length === 0) return;
  const latest = new Map(stored.map((lesson) => [copyIdOf(lesson), lesson.id]));
  const all = [...latest, ...sources().filter(([copy]) => !latest.has(copy))];
  browserStorage.set(SOURCES_KEY, JSON.stringify(all.slice(0, MAX_SOURCES)));
}

/**
 * Describes a plan for the Share dialog, and remembers where its link came from, since it may never have been played.
 * @param {Plan} plan
 */
export async function sharedWithOriginal(plan) {
  const shared = await sharedPlan(plan);
  if (plan.lessons.some(hasMarkdown)) keepOriginal(shared.hash, plan);
  return shared;
}

/** Returns the lessons that “Save my copy” has put into this page. */
async function lessonsInPage() {
  const saved = await unpackPlan(document.documentElement.dataset.run ?? '').catch(() => null);
  return saved?.plan.lessons.filter(hasMarkdown) ?? [];
}

/**
 * Replaces each students' copy in a plan with its original, if this browser or this file has it.
 * @param {string} hash The plan's address.
 * @param {Plan} plan
 * @returns {Promise<Plan>}
 */
export async function withOriginals(hash, plan) {
  const kept = readPlan(new Map(originals).get(linkIn(hash)));
  if (kept) return kept;
  const inPage = await lessonsInPage();
  const mine = myLessons.entries.map(({ markdown, id }) => ({ markdown, id })).toReversed();
  // A plan keeps the text of a lesson that was deleted, and the tab may know a lesson under an older form of its link.
  const plans = [...myPlans.entries, ...originals.flatMap(([, other]) => readPlan(other) ?? [])];
  const stored = [...mine, ...plans.flatMap(({ lessons }) => lessons.filter(hasMarkdown))];
  /** @type {Map<OwnLesson, string>} */
  const copyIds = new Map();
  const originalOf = (/** @type {PlanItem} */ item) => {
    if (typeof item === 'string' || hasMarkdown(item)) return item;
    const wanted = idOfCopy(item);
    const matches = (/** @type {OwnLesson} */ lesson) => {
      if (!copyIds.has(lesson)) copyIds.set(lesson, copyIdOf(lesson));
      return copyIds.get(lesson) === wanted;
    };
    const source = new Map(sources()).get(wanted);
    return inPage.find(matches) ?? mine.find(({ id }) => id === source) ?? stored.find(matches) ?? item;
  };
  return { ...plan, lessons: plan.lessons.map(originalOf) };
}
