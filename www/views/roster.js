/** The Roster view: which nodes are running, paused or crashed, and which is the `server`, if any. */
import { isUp, NODE } from '../engine/frame.js';
import { words } from '../words/words.js';
import { disc, label, NARROW } from './shapes.js';

/** @import { Truth } from './reports.js' */

/**
 * `nodeLabels` replaces the status under a node that is not running.
 * @typedef {import('./types.js').BaseSpec & { server?: number, nodeLabels?: Record<number, string> }} RosterSpec
 */

/** @type {import('./types.js').ViewKind<RosterSpec, Truth[]>} */
export const rosterView = {
  async load({ run: { shown } }) {
    return Array.from(shown.state, (state, i) => {
      if (state & NODE.FROZEN) return 'paused';
      return isUp(shown, i) ? 'running' : 'crashed';
    });
  },

  draw(nodes, { title, server, nodeLabels }, { width, height }) {
    const say = words.views.truth;
    const columns = width < NARROW ? 5 : 10;
    const rows = Math.ceil(nodes.length / columns);
    const radius = Math.min(44, (0.36 * width) / columns);
    const pitch = Math.max(2 * radius + 32, height / rows);
    const body = nodes.map((truth, i) => {
      const x = (((i % columns) + 0.5) * width) / columns;
      const y = (Math.floor(i / columns) + 0.5) * pitch - 12;
      const role = i + 1 === server ? words.views.queue.server : '';
      const name = truth === 'running' ? role : (nodeLabels?.[i + 1] ?? say[truth]);
      return [
        disc({ x, y }, radius, { node: i + 1, truth }),
        label(x, y + radius + 16, name, { size: 22, weight: 650, anchor: 'middle' }),
      ];
    });
    const description = nodes.flatMap((truth, i) => (truth === 'running' ? [] : `${i + 1}: ${say[truth]}.`)).join(' ');
    return { title: title || description || say.running, description, height: rows * pitch, body };
  },
};
