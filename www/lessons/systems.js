/** What the lessons lead to: real systems, each one press away as a cluster to play with, and the visitor's own. */
import { button } from '../actions/buttons.js';
import { html } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';
import { way } from './strip.js';

/** @import { App } from '../app.js' */
/** @import { Setup } from '../engine/types.js' */

/** Clusters of a usual size and shape; everything else is as the system has it. @type {Readonly<Record<string, Pick<Setup, 'nodes' | 'knobs'>>>} */
const CLUSTERS = Object.freeze({
  consul: { nodes: 60, knobs: { zones: '3' } },
  redis: { nodes: 6, knobs: {} },
  cassandra: { nodes: 12, knobs: {} },
  dynamo: { nodes: 12, knobs: {} },
  riak: { nodes: 8, knobs: {} },
});
/** Actions of parts that may be left out. */
const OWN = Object.freeze(/** @type {const} */ (['cluster', 'program']));

/** @param {App} app @param {() => void} leave  The page on which this stands. */
export function systems(app, leave) {
  const real = app.catalog.protocols.filter(({ name }) => name in CLUSTERS);
  const open = (/** @type {string} */ protocol) => {
    leave();
    return app.press('system', { protocol, seed: 1, topology: 'mesh', commands: [], ...CLUSTERS[protocol] });
  };
  return html`<nav class="group" aria-label=${words.course.groups.systems}>${real.map(({ name, label }) => way(label, () => open(name)))}
    <span class="group" @click=${leave}>${OWN.filter((name) => name in app.gate.actions).map((name) => button(app, name))}</span></nav>`;
}
