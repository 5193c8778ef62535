/** The Sequence view with a legend, for figures that are read away from the page. */
import { words } from '../../words/words.js';
import { message } from '../marks.js';
import { sequenceView } from '../sequence/index.js';
import { variantAt } from '../sequence/messages.js';
import { legend, translate } from '../shapes.js';

const VARIANTS = /** @type {const} */ (['news', 'routine', 'lost']);

/** @type {typeof sequenceView} */
export const sequenceWithLegend = {
  ...sequenceView,
  draw(data, spec, canvas) {
    const used = new Set(
      data.events.filter((event) => event.message).map((send) => variantAt(send, data, canvas.clock)),
    );
    const entries = VARIANTS.map((variant, i) => ({
      text: words.share.arrows[i],
      sample: message({ x: 2, y: 0 }, { x: 40, y: 0 }, variant),
    }));
    const key = legend(
      entries.filter((_, i) => used.has(VARIANTS[i])),
      canvas.width,
    );
    const drawing = sequenceView.draw(data, spec, { ...canvas, height: canvas.height - key.height });
    const { body, height = 0 } = drawing;
    return { ...drawing, body: [body, translate(0, height, key.body)], height: height + key.height };
  },
};
