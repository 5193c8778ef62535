/** Which messages are under way, and where. That is a pure fraction of their sending and arrival time, so motion is smooth however rarely the engine answers. */
import { FATE, NODE, fateOf, progress } from '../engine/frame.js';

/** @import { Frame } from '../engine/types.js' */
/** What decides which messages are seen. @typedef {Pick<import('./scene.js').Scene, 'flights' | 'clock' | 'layout' | 'size' | 'motion' | 'view' | 'kinds'>} Sight */

/** More arrows are a grey cloth: then only news is drawn. */
const MOST = 300;

/** It tells the newest news to somebody who does not know it. @param {Frame} frame @param {number} i */
export const mayBeNews = (frame, i) => frame.carries[i] === 1 && !(frame.state[frame.to[i] - 1] & NODE.KNOWS);

/** Whether a message passes the view's traffic filter. @param {Pick<Sight, 'flights' | 'view' | 'kinds'>} sight @param {number} i */
export function passesFilter({ flights, view, kinds }, i) {
  if (!view?.traffic) return true;
  const { nodes, kinds: names } = view.traffic;
  const touchesNode = !nodes || nodes.includes(flights.from[i]) || nodes.includes(flights.to[i]);
  return touchesNode && (!names || names.includes(kinds[flights.kind[i]]?.name));
}

/** Messages on their way and in sight. Among more than a hundred nodes none is drawn. @param {Sight} sight @returns {number[]} */
export function underWay(sight) {
  const { flights, clock, layout, size } = sight;
  if (layout.style === 'dots') return [];
  const found = [];
  for (let i = 0; i < flights.from.length; i += 1) {
    if (clock >= flights.sent_at[i] && clock < flights.arrives_at[i] && crosses(layout, flights.from[i] - 1, flights.to[i] - 1, size) && passesFilter(sight, i)) found.push(i);
  }
  return found.length > MOST ? found.filter((i) => mayBeNews(flights, i)) : found;
}

/** Whether a way may pass through the stage. @param {import('./layout/layout.js').Layout} layout @param {number} a @param {number} b @param {{ width: number, height: number }} size */
function crosses({ x, y }, a, b, { width, height }) {
  return !((x[a] < 0 && x[b] < 0) || (y[a] < 0 && y[b] < 0) || (x[a] > width && x[b] > width) || (y[a] > height && y[b] > height));
}

/** How far a message comes that does not arrive: lost somewhere, or stopped where the network is split. @type {Record<number, number>} */
const ENDS = Object.freeze({ [FATE.LOST]: 0.6, [FATE.CUT]: 0.5 });

/** @param {number} fate @returns {number} a share of the way */
export const endOf = (fate) => ENDS[fateOf(fate)] ?? 1;

/** Where on its way a message is seen; where motion is unwanted its card stands halfway. @param {Frame} frame @param {number} i @param {{ clock: number, motion: import('./scene.js').Motion }} scene */
export const shareOf = (frame, i, { clock, motion }) => Math.min(motion === 'none' ? 0.5 : progress(frame, i, clock), endOf(frame.fate[i]));
