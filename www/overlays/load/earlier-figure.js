/** Remembers a run's figure, to show it beside that of the same run at another pace or size. */
import { AFTERMATH_US } from '../../captions/operations.js';
import { figureIn } from '../../stage/figures.js';
import { commandsWithGap } from './rolling.js';

/** @import { Figure } from '../../stage/figures.js' */

/**
 * Returns whether the figure is a result: a rolling restart's after its aftermath, and a rate after a whole interval.
 * @param {import('../../engine/types.js').Frame} frame
 */
function isComplete({ now, interval, questions }) {
  const rolling = questions?.rolling;
  return now >= (rolling ? rolling.end + AFTERMATH_US : interval);
}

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
    // After a jump in time, the curve is missing until it has been read again.
    const knownCurve = this.#latest?.variant === figure.variant ? this.#latest.curve : undefined;
    if (isComplete(run.shown)) this.#latest = { ...figure, curve: view.queueCurve ?? knownCurve };
    return this.#earlier?.variant === figure.variant ? undefined : this.#earlier;
  }
}
