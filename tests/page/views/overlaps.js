// Finds text that covers other text in a view's markup.
import { textWidth } from '../../../www/views/text.js';

const attribute = (tag, name) => new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1];

/** Returns the box of each text, from its baseline to the height of a capital. */
export function textBoxes(markup) {
  const origins = [[0, 0]];
  const boxes = [];
  for (const [tag, text] of markup.matchAll(/<g\b[^>]*>|<\/g>|<text[^>]*>([^<]*)/g)) {
    const [left, top] = origins.at(-1);
    if (tag === '</g>') origins.pop();
    else if (tag.startsWith('<g')) {
      const [x, y] = (/translate\((\S+) (\S+?)\)/.exec(tag) ?? [0, 0, 0]).slice(1).map(Number);
      origins.push([left + x, top + y]);
    } else {
      const [x, y, size] = ['x', 'y', 'font-size'].map((name) => Number(attribute(tag, name)));
      const width = textWidth(text, size);
      const shift = { start: 0, middle: width / 2, end: width }[attribute(tag, 'text-anchor')];
      boxes.push({ text, size, x: left + x - shift, y: top + y - 0.75 * size, width, height: 0.85 * size });
    }
  }
  return boxes;
}

/** Returns the pairs of texts that overlap. A text that is drawn twice in one place counts once. */
export function overlaps(markup) {
  const boxes = textBoxes(markup);
  const meet = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
  const isSame = (a, b) => a.text === b.text && a.x === b.x && a.y === b.y;
  return boxes.flatMap((a, i) =>
    boxes
      .slice(0, i)
      .filter((b) => meet(a, b) && !isSame(a, b))
      .map((b) => `${a.text} / ${b.text}`),
  );
}
