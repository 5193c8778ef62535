/** A sample of a large cluster as a ring: who wrote the update, who has it, who told them, and who has crashed. */
import { isUp, NODE } from '../../engine/frame.js';
import { html, svg } from '../../vendor/lit-html-3.3.3.js';
import { message } from '../../views/marks.js';
import { arrow, cross, pill, toward } from '../../views/shapes.js';
import { words } from '../../words/words.js';
import { dots } from './dots.js';
import { GOLDEN_ANGLE, RING_DOTS } from './load.js';

/** @type {import('../types.js').Figure<'reach'>} */
export function reach({ step, cast, title, hub }, { track, app }) {
  const moment = track.takes[cast][step];

  return ({ width, height, em }) => {
    const frame = track.moment === moment ? app.run.shown : moment.frame;
    const radius = Math.max(em, Math.min(width - em, height - 5 * em) / 2) - 5;
    const center = { x: width / 2, y: (height - 5 * em) / 2 };
    const perDot = Math.ceil(frame.nodes / RING_DOTS);
    /** @param {number} index A node's index, from 0. */
    const place = (index) => {
      const dot = Math.floor(index / perDot);
      const far = index + 1 === hub ? 0 : radius * (0.8 + (0.2 * dot) / RING_DOTS);
      // The first nodes are where a lesson acts, so each has a place of its own.
      const angle = (dot || index) * GOLDEN_ANGLE;
      return [center.x + far * Math.cos(angle), center.y + far * Math.sin(angle)];
    };
    const all = [...Array(frame.nodes).keys()];
    const sample = all.filter((i) => i % perDot === perDot - 1);
    const knows = (/** @type {number} */ i) => isUp(frame, i) && frame.state[i] & NODE.KNOWS;
    const informed = sample.filter(knows);
    const lines = informed.filter((i) => frame.parent[i]).map((i) => `M${place(frame.parent[i] - 1)}L${place(i)}`);
    const isWriter = (/** @type {number} */ i) => knows(i) && !frame.parent[i];
    const sizeOf = (/** @type {number} */ i) => Math.max(0.7 * em, radius / (i + 1 === hub ? 4.5 : 7));
    const writes = all.filter(isWriter).map((i) => {
      const [x, y] = place(i);
      if (!hub) return pill(toward({ x, y }, center, sizeOf(i) + 36), words.figures.write);
      const server = hub - 1;
      const [from, to] = [toward({ x, y }, center, sizeOf(i)), toward(center, { x, y }, sizeOf(server) + 6)];
      const at = {
        x: (from.x + to.x) / 2 + (x < center.x ? 1 : -1) * 56,
        y: (from.y + to.y) / 2 + (y > center.y ? 30 : 0),
      };
      if (!isUp(frame, server)) return [message(from, to, 'lost'), pill(at, words.figures.write)];
      return knows(server) ? [arrow(from, to, { width: 7 }), pill(at, words.figures.write)] : [];
    });
    const discs = all
      .filter((i) => !isUp(frame, i) || i + 1 === hub || isWriter(i))
      .map((i) => {
        const [x, y] = place(i);
        const size = sizeOf(i);
        const status = !isUp(frame, i) ? 'crashed' : knows(i) ? 'current' : 'stale';
        const sign = isUp(frame, i)
          ? svg`<text class="on-disc" x=${x} y=${y} font-size=${Math.max(em, size)}>${i + 1}</text>`
          : [cross({ x, y }, 0.4 * size, 'var(--on-dead)'), pill({ x, y: y + size + 16 }, String(i + 1))];
        return svg`<circle class=${status} cx=${x} cy=${y} r=${size} />${sign}`;
      });
    const result = words.figures.reach(frame.knows, frame.up);
    return html`<svg role="img" aria-label="${track.label(title)}: ${result}">
      <path d=${lines.join('')} stroke="var(--knows)" stroke-width=${radius / 300} opacity="0.6" />
      ${dots(sample.map(place), radius / 30, 'speck')}${dots(informed.map(place), radius / 24, 'knows')}
      ${discs}${writes}
      <g transform="translate(${center.x} ${center.y + radius})" text-anchor="middle">
        <text class="title" y=${1.8 * em}>${track.label(title)}</text><text class="strong" y=${3.3 * em}>${result}</text>
      </g></svg>`;
  };
}
