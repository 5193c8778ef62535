/** Wraps a drawing in a complete, labeled SVG element. */
import { html } from '../vendor/lit-html-3.3.3.js';

/**
 * @param {import('./types.js').Drawing} drawing
 * @param {{ width: number, height: number }} canvas
 */
export function figure({ title, description, body, height = 0, interactive }, canvas) {
  return html`<svg viewBox="0 0 ${canvas.width} ${Math.max(height, canvas.height)}"
    role=${interactive ? 'group' : 'img'} aria-label=${title} font-family="Inter, system-ui, sans-serif">
    <desc>${description}</desc>${body}</svg>`;
}
