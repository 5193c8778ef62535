/** A few measurements as horizontal bars on one scale. */
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';

/** @type {import('../types.js').Figure<'bars'>} */
export const bars =
  ({ of, whole, max }, { track }) =>
  () => {
    const rows = track.lesson.bars?.[of](track.takes, track.variation?.typical) ?? [];
    const longest = whole ?? (Math.max(max ?? 0, ...rows.map(({ value }) => value)) || 1);
    const rest = (/** @type {number} */ value) =>
      whole ? html`<i class="rest" style="--share: ${1 - value / whole}"></i>` : nothing;
    return html`<figure class="lesson-bars"><figcaption>${track.label(of)}</figcaption>
      ${rows.map(
        ({ label, value, text, highlight }) => html`<p>${track.label(label)}
          <span><i class=${highlight ? 'highlight' : ''} style="--share: ${value / longest}"></i>
            ${rest(value)}<b>${text}</b></span></p>`,
      )}</figure>`;
  };
