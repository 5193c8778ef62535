/** The Heartbeats view: when each heartbeat was sent to an observer and when it arrived, and which were overtaken. */
import { svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { message } from './marks.js';
import { COLOR, circle, heading, label, legend, path, translate } from './shapes.js';
import { loadEvents } from './trace-events.js';

/**
 * `messageKinds` names the messages that can deliver a heartbeat, and `row` its key in their contents.
 * @typedef {import('./types.js').BaseSpec & {
 *   observer: number, row: string, messageKinds: string[], since: number, until: number,
 * }} HeartbeatsSpec
 */
/** @typedef {{ version: number, sent: number, arrives: number, isNew: boolean }} Heartbeat */

const RADIUS = 19;
const MARGIN = 2 * RADIUS;
const TICK_US = 2_000_000;
const NEW = { fill: COLOR.current, stroke: COLOR.current };
const OLD = { fill: COLOR.paper, stroke: COLOR.edge };

/** @type {import('./types.js').ViewKind<HeartbeatsSpec, Heartbeat[]>} */
export const heartbeatsView = {
  /** Returns the first copy of each heartbeat to arrive, oldest heartbeat first. */
  async load(source, { observer, row, messageKinds, since, until }) {
    const events = await loadEvents(source, { nodes: [observer], until });
    const arrivals = events.filter(
      ({ kind, node, name }) => kind === 'receive' && node === observer && messageKinds.includes(name),
    );
    /** @type {Heartbeat[]} */
    const firsts = [];
    for (const { at, cause } of arrivals) {
      const send = events[cause ?? -1];
      if (!send) continue;
      const query = { from: send.node, to: observer, kind: send.message?.kind, sent_at: send.at };
      const [card] = await source.client.ask('contents', query);
      const version = card?.rows.find(({ key }) => key === row)?.version;
      if (!version || firsts.some((one) => one.version === version)) continue;
      firsts.push({ version, sent: send.at, arrives: at, isNew: firsts.every((one) => one.version < version) });
    }
    return firsts.filter(({ sent }) => sent >= since).sort((a, b) => a.version - b.version);
  },

  draw(heartbeats, { title = '', observer, since, until }, { width, height }) {
    const say = words.views.overtaking;
    const head = heading(title, width);
    const entries = [
      { text: say.counted, swatch: NEW },
      { text: say.ignored, swatch: OLD },
    ];
    const key = legend(entries, width);
    const x = (/** @type {number} */ at) => MARGIN + ((at - since) / (until - since)) * (width - 2 * MARGIN);
    const top = head.height + 64;
    const bottom = Math.max(top + 140, height - key.height - 96);
    const numbered = (/** @type {number} */ at, /** @type {number} */ y, /** @type {number} */ i, isNew = false) => [
      circle({ x: x(at), y }, RADIUS, isNew ? NEW : OLD),
      label(x(at), y, i + 1, { size: 22, weight: 700, anchor: 'middle', color: isNew ? COLOR.paper : COLOR.ink }),
    ];
    const flights = heartbeats.map(
      ({ sent, arrives, isNew }, i) => svg`<g data-heartbeat=${isNew ? 'new' : 'overtaken'}>
        ${message({ x: x(sent), y: top }, { x: x(arrives), y: bottom - RADIUS - 3 }, 'routine')}
        ${label(x(sent), top - 20, i + 1, { size: 24, weight: 700, anchor: 'middle' })}
        ${numbered(arrives, bottom, i, isNew)}</g>`,
    );
    const ticks = [];
    for (let at = Math.ceil(since / TICK_US) * TICK_US; at <= until; at += TICK_US) {
      ticks.push(label(x(at), bottom + 36, `${decimal(at / 1e6, 0)} s`, { color: COLOR.soft, anchor: 'middle' }));
    }
    return {
      title: title || say.sent,
      description: heartbeats.map(({ isNew }, i) => `${i + 1}: ${isNew ? say.counted : say.ignored}.`).join(' '),
      height: bottom + 92 + key.height,
      body: [
        head.body,
        label(2, top - 50, say.sent, { size: 22, weight: 650 }),
        path(`M0 ${top}H${width}M0 ${bottom}H${width}`),
        flights,
        ticks,
        label(2, bottom + 68, say.arrived(observer), { size: 22, weight: 650 }),
        translate(0, bottom + 90, key.body),
      ],
    };
  },
};
