/** A small diagram of how an informed node passes an update on. */
import { nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/**
 * Draws who sends what under a `mode` setting. A node on the left pulls, and one on the right gets a push.
 * @param {string | undefined} mode
 * @param {number} y
 * @param {number} em
 */
export function exchangeIcon(mode, y, em) {
  if (mode !== 'push' && mode !== 'pull' && mode !== 'push-pull') return nothing;
  const node = (/** @type {string} */ status, /** @type {number} */ x) =>
    svg`<circle class=${status} cx=${x} r="12" />`;
  const push = svg`<path stroke="var(--knows)" d="M17 0H41M34 -4l7 4-7 4z" />${node('stale', 60)}`;
  const pull = svg`${node('stale', -60)}<path stroke="var(--edge)" d="M-43 -7H-19m-7 -4l7 4-7 4z" />
    <path stroke="var(--knows)" d="M-17 7H-41m7 -4l-7 4 7 4z" />`;
  return svg`<g transform="translate(0 ${y}) scale(${em / 20}) translate(${mode === 'push' ? 14 : 74} 0)"
      stroke-width="3" fill="none">
      ${mode === 'push' ? nothing : pull}${node('current', 0)}${mode === 'pull' ? nothing : push}
    </g>
    <text class="soft" y=${y + 1.9 * em}>${words.figures.modes[mode]}</text>`;
}
