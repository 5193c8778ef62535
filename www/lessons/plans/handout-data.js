/** Runs the lessons of a plan off screen, for the numbers and figures of its worksheet and answer key. */
import { replay } from '../../views/slides/replay.js';
import { stillOf } from '../../views/slides/slide.js';
import { stepFigure } from '../board/step-figure.js';
import { defaultSlides } from './worksheet-slides.js';

/**
 * A lesson that has been run. `images` has a data URL for each step that is pictured. `chosen` has the first step of
 * each slide on the worksheet.
 * @typedef {{ track: import('../track.js').Track, images: Map<number, string>, chosen: Set<number> }} Chapter
 */

/** Finished messages linger for a fixed real time. At this speed they are gone, and do not clutter the picture. */
const STILL_SPEED = 0.01;

/**
 * Returns what a step's picture shows, which is nothing for most steps. The answer key pictures the last one. The
 * worksheet pictures only the first question, because a later picture would give away the answer to an earlier one.
 * @param {import('../track.js').Track} track
 */
function picturedIn({ step, isLast, lesson, moment: { frame } }) {
  if (!isLast && step !== lesson.steps.find(({ asks }) => asks)) return [];
  // A slide's text is printed as text.
  const shows = (step.show ?? lesson.show ?? ['stage']).filter((shown) => shown === 'stage' || shown.kind !== 'text');
  const isUniform = frame.up === frame.nodes && (frame.knows === 0 || frame.knows === frame.nodes) && !frame.cut;
  // A ring of identical nodes is not worth printing.
  return isUniform && shows.every((shown) => shown === 'stage') ? [] : shows;
}

/**
 * Stops early when `signal` aborts.
 * @param {import('./plan.js').Plan} plan
 * @param {{
 *   app: import('../../app.js').App,
 *   lessons: import('../lessons.js').Lessons,
 *   signal: AbortSignal,
 *   onProgress(index: number): void,
 * }} context
 * @returns {Promise<Chapter[]>}
 */
export async function prepareHandouts(plan, { app, lessons, signal, onProgress }) {
  const { client } = await app.another();
  const chapters = [];
  try {
    for (const [index, item] of plan.lessons.entries()) {
      if (signal.aborted) break;
      onProgress(index);
      const track = await lessons.rehearsed(item);
      const images = new Map();
      for (const place of track.lesson.steps.keys()) {
        track.place = place;
        const shows = picturedIn(track);
        if (signal.aborted || shows.length === 0) continue;
        const { commands, at } = track.moment;
        const source = await replay(client, { ...track.setup(), commands }, at, STILL_SPEED);
        const figure = { ...stepFigure({ track, app }, shows), title: () => '' };
        images.set(place, (await stillOf(figure, source, 'light')).toDataURL());
      }
      chapters.push({ track, images, chosen: defaultSlides(track) });
    }
    return chapters;
  } finally {
    client.end();
  }
}
