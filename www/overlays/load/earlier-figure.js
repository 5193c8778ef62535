/** Remembers a run's figure, to show it beside that of the same run at another pace or size. */
import { figureIn } from '../../stage/figures.js';
import { commandsWithGap } from './rolling.js';

/** @import { Figure } from '../../stage/figures.js' */

export class EarlierFigure {
  /** All that two runs must share to be compared. */
  #key = '';
  /** @type {Figure | undefined} */
  #latest;
  /** @type {Figure | undefined} */
  #earlier;

  /**
   * Notes the figure on screen, and returns the one to compare it with.
   * @param {Pick<import('../../app.js').App, 'run' | 'view' | 'setup'>} app
   */
  update({ run, view, setup }) {
    const figure = figureIn({ frame: run.shown, view });
    if (!figure) return undefined;
    const isHub = figure.kind === 'hub';
    // After an action, a hub's load no longer depends on the size alone.
    if (isHub && run.acts.length > 0) return undefined;
    const history = isHub ? [] : [Number(setup.nodes), String(setup.seed), commandsWithGap(run, 0)];
    const key = JSON.stringify([setup.protocol, setup.topology, setup.knobs, history]);
    if (key !== this.#key) {
      this.#key = key;
      this.#latest = undefined;
      this.#earlier = undefined;
    }
    if (this.#latest && this.#latest.variant !== figure.variant) this.#earlier = this.#latest;
    // The rate is complete only after a whole interval.
    this.#latest = isHub && run.shown.now < run.shown.interval ? undefined : figure;
    return this.#earlier?.variant === figure.variant ? undefined : this.#earlier;
  }
}
