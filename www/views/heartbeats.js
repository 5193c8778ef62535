/** The Heartbeats view: every heartbeat of a node, and whether an observer counted it, got it too late or never did. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal } from '../words/words.js';
import { COLOR, circle, heading, label, legend, path, translate } from './shapes.js';
import { loadContents, loadEvents } from './trace-events.js';

/**
 * The subject sends `beatKind` at each heartbeat. `messageKinds` names the messages that can deliver a heartbeat, and
 * `row` its key in their contents. `rowLabels` names the two lines (`sent`, `arrived`) and each `Fate`.
 * @typedef {import('./types.js').BaseSpec & {
 *   observer: number, subject: number, row: string, beatKind: string, messageKinds: string[], since: number,
 *   until: number, rowLabels: Record<string, string>,
 * }} HeartbeatsSpec
 */
/** @typedef {'counted' | 'overtaken' | 'skipped'} Fate */
/** @typedef {{ sent: number, arrives?: number, fate: Fate }} Heartbeat */

const MARGIN = 24;
const MAX_RADIUS = 8;
const TICK_US = 10_000_000;
const STYLE = {
  counted: { fill: COLOR.current, stroke: COLOR.current },
  overtaken: { fill: COLOR.edge, stroke: COLOR.edge },
  skipped: { fill: COLOR.paper, stroke: COLOR.edge },
};

/** @type {import('./types.js').ViewKind<HeartbeatsSpec, Heartbeat[]>} */
export const heartbeatsView = {
  /** Returns the heartbeats up to the newest that has arrived, each with the arrival of its first copy. */
  async load(source, { observer, subject, row, beatKind, messageKinds, since, until }) {
    const events = await loadEvents(source, { nodes: [observer, subject], until });
    const sends = events.filter(({ kind, node, name }) => kind === 'send' && node === subject && name === beatKind);
    const beats = [...new Set(sends.map(({ at }) => at))];
    /** @type {Map<number, { arrives: number, fate: Fate }>} */
    const firsts = new Map();
    let firstVersion = NaN;
    for (const { at, cause, kind, node, name } of events) {
      const send = events[cause ?? -1];
      if (!send || kind !== 'receive' || node !== observer || !messageKinds.includes(name)) continue;
      const version = (await loadContents(source, send)).find(({ key }) => key === row)?.version;
      if (!version) continue;
      // The subject's own messages carry its latest heartbeat, which ties versions to times.
      if (send.node === subject) firstVersion = version - beats.findLastIndex((beat) => beat <= send.at);
      if (firsts.has(version)) continue;
      firsts.set(version, { arrives: at, fate: version > Math.max(...firsts.keys()) ? 'counted' : 'overtaken' });
    }
    const newest = Math.max(...firsts.keys());
    return beats
      .map((sent, i) => ({ sent, fate: /** @type {Fate} */ ('skipped'), ...firsts.get(firstVersion + i) }))
      .filter(({ sent }, i) => sent >= since && firstVersion + i <= newest);
  },

  draw(heartbeats, { title = '', since, until, rowLabels: say }, { width, height }) {
    const head = heading(title, width);
    const entries = Object.entries(STYLE).map(([name, swatch]) => ({
      text: `${heartbeats.filter(({ fate }) => fate === name).length} ${say[name]}`,
      swatch,
    }));
    const key = legend(entries, width);
    const x = (/** @type {number} */ at) => MARGIN + ((at - since) / (until - since)) * (width - 2 * MARGIN);
    const radius = Math.min(MAX_RADIUS, 0.4 * (x(1e6) - x(0)));
    const top = head.height + 52;
    const bottom = Math.max(top + 140, height - key.height - 84);
    const flights = heartbeats.map(({ sent, arrives, fate }) => {
      const style = STYLE[fate];
      const flight = arrives && [
        path(`M${x(sent)} ${top}L${x(arrives)} ${bottom}`, { color: style.stroke, width: radius / 3 }),
        circle({ x: x(arrives), y: bottom }, radius, style),
      ];
      return svg`<g data-heartbeat=${fate}>${flight || nothing}${circle({ x: x(sent), y: top }, radius, style)}</g>`;
    });
    const ticks = [];
    for (let at = Math.ceil(since / TICK_US) * TICK_US; at <= until; at += TICK_US) {
      ticks.push(label(x(at), bottom + 26, `${decimal(at / 1e6, 0)} s`, { color: COLOR.soft, anchor: 'middle' }));
    }
    return {
      title: title || say.sent,
      description: entries.map(({ text }) => `${text}.`).join(' '),
      height: bottom + 80 + key.height,
      body: [
        head.body,
        label(2, top - 30, say.sent, { size: 22, weight: 650 }),
        path(`M0 ${top}H${width}M0 ${bottom}H${width}`),
        flights,
        ticks,
        label(2, bottom + 56, say.arrived, { size: 22, weight: 650 }),
        translate(0, bottom + 78, key.body),
      ],
    };
  },
};
