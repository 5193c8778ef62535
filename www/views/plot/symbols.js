/** The shapes that mark a line's samples. */
import { svg } from '../../vendor/lit-html-3.3.3.js';
import { COLOR, circle } from '../shapes.js';

/** After the circle, as paths from their center: a square, a triangle, a diamond, two more triangles and a plus. */
const OUTLINES = [
  'm-7-7h14v14h-14z',
  'm0-11l10 18h-20z',
  'm0-10l10 10l-10 10l-10-10z',
  'm0 11l10-18h-20z',
  'm11 0l-18 10v-20z',
  'm-4-10h8v6h6v8h-6v6h-8v-6h-6v-8h6z',
];

/**
 * @param {import('../shapes.js').Point} center
 * @param {number} index
 * @param {string} color
 */
export function symbolAt(center, index, color) {
  const outline = OUTLINES[index - 1];
  if (!outline) return circle(center, 7, { fill: color, stroke: COLOR.paper, width: 2 });
  return svg`<path d="M${center.x} ${center.y}${outline}" fill=${color} stroke=${COLOR.paper} stroke-width="2" />`;
}
