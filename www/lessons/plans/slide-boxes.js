/** The checkboxes with which a teacher picks the slides of her own lesson's worksheet. */
import { html } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { shortened } from '../custom/layout.js';
import { itemsAddedAt, slidesOf } from './worksheet-slides.js';

/** @import { Track } from '../track.js' */

/**
 * Returns a slide's question or caption. The first item tells apart the slides that share a caption.
 * @param {Track} track
 * @param {import('./worksheet-slides.js').Slide} slide
 */
function labelOf(track, { places, asks }) {
  if (asks) return track.questionAt(places[places.length - 1]).text;
  const [start] = places;
  const caption = track.said(start, true);
  const [item] = places.flatMap((place) => itemsAddedAt(track, place));
  const isRepeated = start > 0 && caption === track.said(start - 1, true);
  return isRepeated && item ? shortened(`${caption} · ${track.words(item.text)}`) : caption;
}

/**
 * Each box changes the chapter's `chosen`.
 * @param {import('./handout-data.js').Chapter} chapter
 */
export function slideBoxes({ track, chosen }) {
  const boxes = slidesOf(track).map((slide) => {
    const [start] = slide.places;
    const toggle = () => chosen.delete(start) || chosen.add(start);
    return html`<label class="check"><input type="checkbox" .checked=${chosen.has(start)} @change=${toggle}>
      <span class="hint">${words.myLessons.step(start + 1)}</span> <bdi>${labelOf(track, slide)}</bdi></label>`;
  });
  return html`<fieldset><legend class="hint">${words.plans.slides}</legend>${boxes}</fieldset>`;
}
