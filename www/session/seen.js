/** How a run is looked at travels as a remark in its text: who does not know it reads the same run. */
import { View } from './view.js';

/** How the picture looks, not what the hand is about. */
const TRAVELS = Object.freeze(/** @type {const} */ (['color', 'arrange', 'eyes', 'followed', 'failure']));
const SEEN = /^# seen (.*)$/m;

/** What differs from the usual look, as a line; '' = nothing. @param {View} view */
export function seenLine(view) {
  const usual = new View();
  const told = TRAVELS.filter((name) => view[name] !== usual[name]).map((name) => `${name}=${view[name]}`);
  return told.length > 0 ? `# seen ${told.join(' ')}\n` : '';
}

/** Looks as somebody else did; names that there are none of mean the usual. @param {View} view @param {string} text  Of a run. @param {number} [nodes]  In that run. */
export function lookAs(view, text, nodes = Infinity) {
  const told = Object.fromEntries((SEEN.exec(text)?.[1] ?? '').split(' ').map((pair) => pair.split('=')));
  const { color, arrange } = new View();
  const node = (/** @type {string} */ name) => (/^\d{1,7}$/.test(told[name]) && Number(told[name]) <= nodes ? Number(told[name]) : 0);
  Object.assign(view, { color: told.color ?? color, arrange: told.arrange ?? arrange, eyes: node('eyes'), followed: node('followed') });
  view.failure = told.failure ?? '';
}
