/** What each group of lessons is about, in a few dots. */
import { html, svg } from '../../vendor/lit-html-3.3.3.js';

/** @param {number} x @param {number} y @param {number} r @param {string} color */
const dot = (x, y, r, color) => svg`<circle cx=${x} cy=${y} r=${r} fill="var(--${color})"></circle>`;
/** @param {unknown} marks */
const picture = (marks) => html`<svg viewBox="0 0 120 120" aria-hidden="true">${marks}</svg>`;

/** How news runs over a field from its upper left corner: who has it, who has just heard, who has not. @param {number} column @param {number} row */
const wave = (column, row) => {
  const steps = column + row + ((column * 5 + row * 3) % 4);
  return steps < 6 ? 'knows' : 'speck';
};

const SIX = [0, 1, 2, 3, 4, 5];

export const PICTURES = Object.freeze({
  four: picture([dot(30, 30, 22, 'knows'), dot(90, 30, 22, 'knows'), dot(90, 90, 22, 'dead'), dot(30, 90, 22, 'knows'),
    svg`<path d="M82 82l16 16m0-16l-16 16" stroke="var(--paper)" stroke-width="5" stroke-linecap="round"></path>`]),
  speed: picture(Array.from({ length: 64 }, (_, i) => dot(9 + (i % 8) * 14.6, 9 + Math.floor(i / 8) * 14.6, 5.4, wave(i % 8, Math.floor(i / 8))))),
  use: picture([dot(60, 60, 20, 'knows'), ...SIX.map((i) => {
    const [x, y] = [60 + 46 * Math.cos((i * Math.PI) / 3), 60 + 46 * Math.sin((i * Math.PI) / 3)];
    return i === 1 ? svg`${dot(x, y, 9, 'knows')}<circle cx=${x} cy=${y} r="13" fill="none" stroke="var(--repaired)" stroke-width="3"></circle>` : dot(x, y, 12, 'knows');
  })]),
  systems: picture([
    svg`<circle cx="60" cy="60" r="42" fill="none" stroke="var(--speck)" stroke-width="7"></circle>`,
    dot(60, 18, 17, 'knows'), dot(96, 81, 17, 'knows'), dot(24, 81, 17, 'knows'),
  ]),
  wrong: picture([...SIX.flatMap((i) => [dot(16 + (i % 2) * 28, 22 + Math.floor(i / 2) * 38, 11, 'knows'), dot(78 + (i % 2) * 28, 22 + Math.floor(i / 2) * 38, 11, 'speck')]),
    svg`<path d="M61 4V116" stroke="var(--ink)" stroke-width="7" stroke-linecap="round"></path>`]),
});
