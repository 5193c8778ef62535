/** The Heartbeats view: a node's heartbeats on their way to an observer, and which were overtaken. */
import { svg } from '../vendor/lit-html-3.3.3.js';
import { decimal } from '../words/words.js';
import { arrow, COLOR, heading, label, legend, path, translate } from './shapes.js';
import { loadContents, loadEvents } from './trace-events.js';

/**
 * Shows the delivered heartbeats that the subject first announced from `since` to `sentUntil`. `messageKinds` names the
 * messages that can deliver one, and `row` its key in their contents. `rowLabels` names the two lines (`sent`,
 * `arrived`) and each `Fate`.
 * @typedef {import('./types.js').BaseSpec & {
 *   observer: number, subject: number, row: string, messageKinds: string[], since: number, sentUntil: number,
 *   until: number, rowLabels: Record<string, string>,
 * }} HeartbeatsSpec
 */
/** @typedef {'counted' | 'overtaken'} Fate */
/** @typedef {{ sent: number, arrives: number, fate: Fate }} Heartbeat */

const MARGIN = 24;
const TICK_US = 5_000_000;
const STYLE = {
  counted: { color: COLOR.current, width: 4 },
  overtaken: { color: COLOR.edge, width: 2 },
};

/** @type {import('./types.js').ViewKind<HeartbeatsSpec, Heartbeat[]>} */
export const heartbeatsView = {
  /** Returns each heartbeat from its first announcement, in any message, to its first delivery. */
  async load(source, { observer, subject, row, messageKinds, since, sentUntil, until }) {
    const events = await loadEvents(source, { nodes: [observer, subject], until });
    /** @type {Map<number, Heartbeat>} */
    const firsts = new Map();
    /** @type {Map<number, number>} */
    const announced = new Map();
    for (const event of events) {
      const { at, cause, kind, node, name } = event;
      const isDelivery = kind === 'receive' && node === observer && messageKinds.includes(name);
      const send = isDelivery ? events[cause ?? -1] : event;
      if (send?.kind !== 'send' || send.node !== subject) continue;
      const version = (await loadContents(source, send)).find(({ key }) => key === row)?.version;
      if (!version || firsts.has(version)) continue;
      const sent = announced.get(version) ?? send.at;
      announced.set(version, sent);
      const fate = version > Math.max(...firsts.keys()) ? 'counted' : 'overtaken';
      if (isDelivery) firsts.set(version, { sent, arrives: at, fate });
    }
    return [...firsts.values()].filter(({ sent }) => sent >= since && sent < sentUntil);
  },

  draw(heartbeats, { title = '', since, until, rowLabels: say }, { width, height }) {
    const head = heading(title, width);
    const entries = Object.entries(STYLE).map(([name, line]) => ({
      text: `${heartbeats.filter(({ fate }) => fate === name).length} ${say[name]}`,
      line,
    }));
    const key = legend(entries, width);
    const x = (/** @type {number} */ at) => MARGIN + ((at - since) / (until - since)) * (width - 2 * MARGIN);
    const top = head.height + 44;
    const bottom = Math.max(top + 100, height - key.height - 84);
    const flights = heartbeats.map(({ sent, arrives, fate }) => {
      const flight = arrow({ x: x(sent), y: top }, { x: x(arrives), y: bottom }, STYLE[fate]);
      return svg`<g data-heartbeat=${fate}>${flight}</g>`;
    });
    const ticks = [];
    for (let at = Math.ceil(since / TICK_US) * TICK_US; at <= until; at += TICK_US) {
      ticks.push(label(x(at), bottom + 22, `${decimal(at / 1e6, 0)} s`, { color: COLOR.soft, anchor: 'middle' }));
    }
    return {
      title: title || say.sent,
      description: entries.map(({ text }) => `${text}.`).join(' '),
      height: bottom + 80 + key.height,
      body: [
        head.body,
        label(2, top - 22, say.sent, { size: 22 }),
        path(`M0 ${top}H${width}M0 ${bottom}H${width}`),
        flights,
        ticks,
        label(2, bottom + 52, say.arrived, { size: 22 }),
        translate(0, bottom + 78, key.body),
      ],
    };
  },
};
