/** The text, code, tables and images of a Markdown lesson, as a view. */
import { FONT } from '../../views/text.js';
import { slideElement } from '../custom/slide-view.js';
import { markSlide } from '../terms/term-marks.js';

/**
 * @typedef {{ fill(text: string): string, terms?: string[] }} TextFields `terms` has the glossary ids to mark.
 * @typedef {import('../../views/types.js').BaseSpec & Parameters<typeof slideElement>[0] & TextFields} TextSpec
 */

/**
 * Fitting a slide is slow, and a new element would lose the focus, so it is kept until its size changes.
 * @type {WeakMap<TextSpec, { size: string, html: HTMLElement }>}
 */
const fitted = new WeakMap();

/** @type {import('../../views/types.js').ViewKind<TextSpec, null>} */
export const textView = {
  load: async () => null,
  draw(_, spec, { width, height, scale = 1 }) {
    const size = [width, height, scale].join();
    let slide = fitted.get(spec);
    if (slide?.size !== size) {
      slide = {
        size,
        html: slideElement(spec, spec.fill, { width: width * scale, height: height * scale, em: FONT * scale }),
      };
      markSlide(slide.html, spec.terms ?? []);
      fitted.set(spec, slide);
    }
    return { title: '', description: '', body: null, html: slide.html };
  },
};
