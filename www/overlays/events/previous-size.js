/** Remembers how many rounds an update took, to compare it with the next run if only the size differs. */
import { resized } from '../../session/opening.js';

/** @import { Setup } from '../../engine/types.js' */

/** @param {Setup} setup */
const settingsOf = ({ protocol, topology, knobs }) =>
  JSON.stringify([protocol, topology, Object.entries(knobs).sort()]);

export class PreviousSize {
  /** @type {{ setup: Setup, rounds?: number } | undefined} */
  #run;
  /** @type {{ nodes: number, rounds: number } | undefined} */
  result;

  /**
   * @param {Setup} setup The run on screen. Each run has its own object.
   * @param {number} [rounds] What an update took, if it has reached everyone without a fault.
   */
  update(setup, rounds) {
    const last = this.#run;
    if (last && last.setup !== setup) {
      const nodes = Number(last.setup.nodes);
      const isAlike = [last.setup, resized(last.setup, setup.nodes)].map(settingsOf).includes(settingsOf(setup));
      this.result =
        isAlike && nodes !== Number(setup.nodes) && last.rounds ? { nodes, rounds: last.rounds } : undefined;
    }
    if (last?.setup !== setup || rounds) this.#run = { setup, rounds };
  }
}
