/** What a visitor takes home: pictures, tables and texts, each as a file. */
import { count, words } from '../words/words.js';
import { copyText } from './clipboard.js';
import { Dialog } from './dialog.js';
import { el } from './dom.js';

/** @import { LogLine, Series } from '../engine/types.js' */

const MICROSECONDS = 1_000_000;
/** A longer text, such as a copy of the page, would make its field unresponsive. */
const MAX_SHOWN_TEXT = 500_000;

/** @param {string} name @param {Blob} blob */
export function save(name, blob) {
  const address = URL.createObjectURL(blob);
  Object.assign(document.createElement('a'), { href: address, download: name }).click();
  // Firefox reads the file only after the click was handled.
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
  if (mayBlockDownloads()) offerCopy(name, blob);
}

/** A sandbox blocks downloads silently, and a frame can inspect its sandbox only if it has its host's origin. */
function mayBlockDownloads() {
  if (parent === window) return false;
  const frame = /** @type {HTMLIFrameElement | null} */ (frameElement);
  return !frame || parent !== top || (frame.hasAttribute('sandbox') && !frame.sandbox.contains('allow-downloads'));
}

/**
 * Shows a file's text or image, so that it can be copied instead.
 * @param {string} name
 * @param {Blob} blob
 */
async function offerCopy(name, blob) {
  const say = words.share;
  const dialog = new Dialog('download-help', { onClose: () => dialog.element.remove() });
  const body = el('div', { className: 'field' });
  let footer;
  if (/^text\/|json|svg/.test(blob.type)) {
    const text = await blob.text();
    const field = el('textarea', { readOnly: true, rows: 8, 'aria-label': name });
    const copy = el('button', { type: 'button', className: 'button primary' }, say.copyText);
    copy.addEventListener('click', async () => {
      if (!(await copyText(text))) return field.select();
      copy.textContent = say.copied;
      dialog.announce(say.copied);
    });
    if (text.length <= MAX_SHOWN_TEXT) field.value = text;
    body.append(el('p', {}, say.blockedText), ...(field.value ? [field] : []));
    footer = copy;
  } else if (blob.type.startsWith('image/')) {
    const src = URL.createObjectURL(blob);
    dialog.element.addEventListener('close', () => URL.revokeObjectURL(src));
    body.append(el('p', {}, say.blockedImage), el('img', { src, alt: name }));
  } else {
    body.append(el('p', {}, say.blockedFile));
  }
  dialog.render({ title: name, body, footer });
  // The clipboard's fallback uses the first open dialog, which must be the one on top.
  document.body.prepend(dialog.element);
  dialog.open();
}

/** @param {string} text @param {string} type */
export const textFile = (text, type = 'text/plain') => new Blob([text], { type: `${type};charset=utf-8` });

/** All samples of a run, a row each. @param {Series} series @param {number} interval  Of a round, in microseconds. */
export function csv(series, interval) {
  const columns = Object.entries(series);
  const head = ['round', ...columns.map(([name]) => (name === 'at' ? 'seconds' : name))];
  const rows = Array.from(series.at, (at, i) => [(at * MICROSECONDS) / interval, ...columns.map(([, values]) => values[i])]);
  return [head, ...rows].map((row) => `${row.join(',')}\r\n`).join('');
}

/** @param {LogLine[]} lines */
export function logText(lines) {
  const first = lines[0]?.index ?? 0;
  const left = first > 0 ? `(the first ${count(first)} lines are no longer kept)\n` : '';
  return left + lines.map(({ at_us: at, text }) => `${(at / MICROSECONDS).toFixed(6).padStart(12)} s  ${text}\n`).join('');
}
