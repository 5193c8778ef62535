import { svg } from '../../vendor/lit-html-3.3.3.js';

/** A node that has the update but has stopped spreading it. */
export const STOPPED_COLOR = 'color-mix(in srgb, var(--knows) 48%, var(--paper))';

/**
 * Draws many dots as one path: a line of zero length with round caps is a disc.
 * @param {number[][]} points
 * @param {number} diameter
 * @param {string} color The name of a theme color.
 */
export const dots = (points, diameter, color) =>
  svg`<path stroke="var(--${color})" stroke-width=${diameter} stroke-linecap="round"
    d=${points.map(([x, y]) => `M${x.toFixed(1)} ${y.toFixed(1)}h0`).join('')} />`;
