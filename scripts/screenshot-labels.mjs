// Labels the parts of free play, for the picture that opens docs/page.md.

/**
 * @typedef {object} Label
 * @property {string} text
 * @property {string} selector The element that it points at. Marks on the canvas use an element near them.
 * @property {[number, number]} at The point, in fractions of that element's width and height.
 * @property {[number, number]} offset From the point to the label's center, in pixels.
 */

/** @type {Label[]} */
const LABELS = [
  { text: 'Title', selector: '#title button', at: [0, 0.8], offset: [-110, 34] },
  { text: 'Tools', selector: '[popovertarget=more]', at: [0.5, 0.8], offset: [-10, 40] },
  { text: 'Caption', selector: '#sentence', at: [0.7, 0.8], offset: [0, 36] },
  { text: 'Stage', selector: '#stage', at: [0.115, 0.77], offset: [-80, 20] },
  { text: 'Has the update', selector: '[data-node="11"]', at: [0.1, 0.15], offset: [-85, -34] },
  { text: 'Does not have it', selector: '[data-node="2"]', at: [0.9, 0.15], offset: [85, -34] },
  { text: 'Dead', selector: '[data-node="3"]', at: [1, 0.5], offset: [56, 0] },
  { text: 'Message', selector: '[data-node="6"]', at: [0.6, -1], offset: [-85, 0] },
  { text: 'Rule', selector: '[data-node="6"]', at: [2.1, 1.4], offset: [56, 0] },
  { text: 'Count', selector: '#stage', at: [0.895, 0.08], offset: [66, 0] },
  { text: 'Stopwatch', selector: '#stage', at: [0.77, 0.28], offset: [0, 36] },
  { text: 'Bars', selector: '.round-bars [aria-current=true] i', at: [1.1, 0.5], offset: [60, 0] },
  { text: 'Story', selector: '.story [data-current]', at: [0.62, 0.5], offset: [70, 0] },
  { text: 'Playback', selector: '#deck [data-action=play]', at: [0.5, 0], offset: [0, -36] },
  { text: 'Actions', selector: '#deck [data-action=antiEntropy]', at: [0.08, 0], offset: [0, -36] },
];

/** @param {import('@playwright/test').Page} page */
export async function addLabels(page) {
  for (const label of LABELS) await page.locator(label.selector).evaluate(drawLabel, label);
}

/**
 * Runs in the page.
 * @param {Element} target
 * @param {Label} label
 */
function drawLabel(target, { text, at, offset: [dx, dy] }) {
  const box = target.getBoundingClientRect();
  const x = box.x + at[0] * box.width;
  const y = box.y + at[1] * box.height;
  const shared = 'position: fixed; z-index: 1000; background: #b3410b';
  const line = document.createElement('div');
  line.style.cssText = `${shared}; left: ${x}px; top: ${y - 1}px; width: ${Math.hypot(dx, dy)}px; height: 2px;
    transform-origin: left; rotate: ${Math.atan2(dy, dx)}rad`;
  const tag = document.createElement('div');
  tag.textContent = text;
  tag.style.cssText = `${shared}; left: ${x + dx}px; top: ${y + dy}px; translate: -50% -50%; padding: 2px 9px;
    border-radius: 4px; color: white; font-size: 19px; font-weight: 600; white-space: nowrap`;
  document.body.append(line, tag);
}
