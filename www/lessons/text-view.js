/** The text, code, tables and images of a Markdown lesson, as a view. */
import { FONT } from '../views/text.js';
import { slideElement } from './custom/slide-view.js';

/** @typedef {import('../views/types.js').BaseSpec & Parameters<typeof slideElement>[0] & { fill(text: string): string }} TextSpec */

/**
 * Fitting a slide is slow, and a new element would lose the focus, so it is kept until its size changes.
 * @type {WeakMap<TextSpec, { size: string, html: HTMLElement }>}
 */
const fitted = new WeakMap();

/** @type {import('../views/types.js').ViewKind<TextSpec, null>} */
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
      fitted.set(spec, slide);
    }
    return { title: '', description: '', body: null, html: slide.html };
  },
};
