/** A small picture of each shape, in a box from -12 to 12. */
import { html, svg } from '../../vendor/lit-html-3.3.3.js';

const GRID = ['-9,-9 0,-9 9,-9 9,0 9,9 0,9 -9,9 -9,0 -9,-9', '-9,0 0,0 9,0', '0,-9 0,9'];
const CUBE = ['-9,-3 3,-3 3,9 -9,9 -9,-3 -3,-9 9,-9 9,3 3,9', '3,-3 9,-9'];

/**
 * Polylines with a node at each point, by the shape's name.
 * @type {Record<string, string[]>}
 */
const LINES = {
  mesh: ['0,-9 10,-2 6,9 -6,9 -10,-2 0,-9 6,9 -10,-2 10,-2 -6,9 0,-9'],
  ring: ['0,-10 9,-5 9,5 0,10 -9,5 -9,-5 0,-10'],
  line: ['-12,0 -4,0 4,0 12,0'],
  star: ['0,-9 0,1 10,-2', '6,9 0,1 -6,9', '0,1 -10,-2'],
  tree: ['-11,9 -7,0 0,-9 7,0 11,9', '-7,0 -3,9', '7,0 3,9'],
  grid: GRID,
  cube: CUBE,
  'imperfect grid': [...GRID, '-9,-9 9,0', '-9,9 0,-9'],
  'imperfect cube': [...CUBE, '-9,9 9,3'],
  random: ['-10,-4 1,-9 4,9 10,-2 -10,-4 -7,8 1,-9'],
  lists: ['0,0 -10,-7 -10,7 0,0 9,-7', '0,0 9,7'],
};

/** @param {string} shape */
export function shapeIcon(shape) {
  const lines = LINES[shape] ?? [];
  const dots = lines.flatMap((line) => line.split(' ').map((point) => `M${point}h0`)).join('');
  return html`<svg viewBox="-12 -12 24 24" aria-hidden="true">
    ${svg`<path d=${lines.map((line) => `M${line}`).join('')} /><path d=${dots} stroke-width="4" />`}</svg>`;
}
