/** The text, code, tables and images of a Markdown lesson. */
import { slideElement } from '../custom/slide-view.js';

/** @type {import('../types.js').Figure<'text'>} */
export const text =
  (slide, { track }) =>
  (size) =>
    slideElement(slide, (text) => track.words(text), size);
