/** A list of timed steps, each of which leads back to its moment. */
import { durationText } from '../stage/question.js';
import { html } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';

/** @import { Milestone } from './milestones.js' */

/** @param {{ at: number, since?: number }[]} steps */
const startOf = ([first]) => first?.since ?? first?.at;

/**
 * @param {Milestone[]} steps They are timed from `start`, or else from the first.
 * @param {{ current: number, start?: number, visit: (index: number) => void }} state
 */
export function stepList(steps, { current, start = startOf(steps), visit }) {
  const items = steps.map(({ at, since = at, mark, text }, i) => {
    const content = html`<b>${durationText(since - start)}</b> ${text}`;
    const button = html`<button type="button" aria-current=${i === current} @click=${() => visit(i)}>${content}</button>`;
    return html`<li data-mark=${mark} ?data-later=${i > current}>${button}</li>`;
  });
  return html`<ol class="event-list steps" aria-label=${words.eventList.title}>${items}</ol>`;
}
