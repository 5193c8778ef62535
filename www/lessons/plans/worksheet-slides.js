/** Groups a lesson's steps into the slides that a worksheet can print. */

/** @import { Item, OwnStep } from '../custom/types.js' */
/** @import { Track } from '../track.js' */
/**
 * `places` are its steps, up to its question if it has one. It is known by the first of them.
 * @typedef {{ places: number[], asks: boolean }} Slide
 */

/**
 * Returns the lists, tables, code and images on screen at a step.
 * @param {OwnStep} [step]
 * @returns {Item[]}
 */
function itemsOf(step) {
  const panel = step?.show?.at(-1);
  return ((typeof panel === 'object' && panel.items) || []).filter(({ type }) => type !== 'title');
}

/**
 * Returns the items that a step adds to the screen. One with fragments in it counts once it is complete.
 * @param {Track} track
 * @param {number} place
 */
export function itemsAddedAt({ lesson: { steps } }, place) {
  const earlier = new Set(itemsOf(steps[place - 1]));
  return itemsOf(steps[place]).filter((item) => !earlier.has(item) && !item.isPartial);
}

/**
 * Leaves out each step that reveals an answer, and the rest of its slide.
 * @param {Track} track
 * @returns {Slide[]}
 */
export function slidesOf({ lesson }) {
  /** @type {Slide[]} */
  const slides = [];
  /** @type {OwnStep[]} */
  const steps = lesson.steps;
  for (const [place, { continues, reveals, asks }] of steps.entries()) {
    if (reveals) continue;
    if (!continues) slides.push({ places: [], asks: false });
    const slide = slides[slides.length - 1];
    if (slide.asks) continue;
    slide.places.push(place);
    slide.asks = asks !== undefined;
  }
  return slides;
}

/**
 * Returns the slides that a worksheet has at first: the questions, and what leads up to them. In a teacher's own lesson,
 * any slide after the first question may give an answer away.
 * @param {Track} track
 */
export function defaultSlides(track) {
  const slides = slidesOf(track);
  const end = slides[track.lesson.id === 'custom' ? 'findIndex' : 'findLastIndex'](({ asks }) => asks);
  return new Set(slides.filter(({ asks }, index) => asks || end < 0 || index < end).map(({ places }) => places[0]));
}
