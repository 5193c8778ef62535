/** Makes the player and Share use a lesson's stored text, which may have been edited since the lesson was opened. */
import { Refusal } from '../../engine/client.js';
import { hasMarkdown, nameOf } from '../plans/plan.js';
import { sharedStep } from '../position.js';
import { refreshed } from './store.js';

/** @import { Lessons } from '../lessons.js' */

/**
 * Returns the latest text of each lesson that has been edited.
 * @param {import('../plans/plan.js').Plan} plan
 */
function editedIn(plan) {
  const opened = plan.lessons.filter(hasMarkdown);
  const latest = refreshed(plan).lessons.filter(hasMarkdown);
  return latest.filter(({ markdown }, index) => markdown !== opened[index].markdown);
}

/**
 * Shows the same step again if its lesson has been edited. Rejects if the lesson now has a mistake.
 * @param {Lessons} lessons
 */
export async function followEdits(lessons) {
  const { track } = lessons;
  const { plan, index } = lessons.position;
  const isEdited = editedIn({ ...plan, lessons: [plan.lessons[index]] }).length > 0;
  if (isEdited && track && !track.strayed && !track.moving) await lessons.openPlan(plan, index, track.place);
}

/**
 * Plays lessons off screen, and rejects with the name and the mistakes of the first one that fails.
 * @param {Lessons} lessons
 * @param {import('../plans/plan.js').PlanItem[]} items
 */
export async function checkLessons(lessons, items) {
  for (const item of items) {
    await lessons.rehearsed(item).catch((cause) => {
      throw Object.assign(new Refusal({ field: '', message: `${nameOf(item)}: ${cause.message}` }), { cause });
    });
  }
}

/**
 * Describes the step on screen for the Share dialog. Refuses if an edit has left a mistake.
 * @param {Lessons} lessons
 * @param {import('../track.js').Track} track
 */
export async function sharedWithEdits(lessons, track) {
  const { position } = lessons;
  await checkLessons(lessons, editedIn(position.plan));
  return sharedStep({ ...position, plan: refreshed(position.plan) }, track);
}
