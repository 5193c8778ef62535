/** Hosts all views of a step. A view's `source` names a cast, which a second engine plays on the same clock. */

import { Run } from '../session/run.js';
import { el } from '../ui/dom.js';
import { ViewHost } from '../views/host.js';
import { kindsOf, resolveSpec } from './view-specs.js';

export class ViewPanel {
  element = el('div');
  #context;
  #host;
  /** @type {{ cast: string, take: import('./types.js').Take, source?: import('../views/types.js').Source & { run: Run } } | null} */
  #other = null;

  /** @param {import('./types.js').PanelContext} context */
  constructor(context) {
    this.#context = context;
    this.#host = new ViewHost(this.element, context.app);
    this.#host.minReloadMs = 0; // A view must keep up with the stage beside it.
  }

  update() {
    const { track, app } = this.#context;
    const specs = track.shows.filter((spec) => spec !== 'stage' && 'kind' in spec);
    const cast = specs.find(({ source }) => source)?.source;
    if (cast && (cast !== this.#other?.cast || track.takes[cast] !== this.#other.take)) this.#open(cast);
    const source = cast ? this.#other?.source : undefined;
    const isBehind = cast !== undefined && source?.run.shown.now !== app.run.shown.now;
    this.element.setAttribute('aria-busy', String(isBehind));
    if (cast && !source) return this.#host.show([]);
    const resolved = specs.map((spec) => resolveSpec(spec, track));
    this.#host.show(resolved, { kinds: kindsOf(track.lesson), sources: cast && source ? { [cast]: source } : {} });
  }

  keepTime() {
    this.#other?.source?.run.chase(this.#context.app.run.shown.now);
  }

  dispose() {
    this.#host.show([]);
  }

  /** @param {string} cast */
  async #open(cast) {
    const { track, app, lessons } = this.#context;
    this.#other = { cast, take: track.takes[cast] };
    const other = this.#other;
    const { client } = await lessons.getReady();
    const run = new Run(client);
    const commands = Object.values(track.takes[cast]).at(-1)?.commands ?? [];
    await run.create({ ...track.setup(cast), commands });
    await run.seek(app.run.shown.now);
    other.source = { client, run };
  }
}
