/** The worker's side of choosing what What if plays. The engine knows each setting's own experiment. */

/** @import { Offer } from '../../../engine/generated.js' */
/** @import { Glue, LastAction, Setup } from '../../../engine/types.js' */
/** @typedef {{ before: Setup, after: Setup, offer: Offer | null }} Runs */

/** @param {() => Glue} glue */
export const experimentRequests = (glue) => ({
  /**
   * @param {Setup} setup
   * @param {string} name
   * @param {string} value
   * @param {boolean} canGrow Whether the new value may add the nodes that it needs, as more replicas do.
   */
  prepareChange: (setup, name, value, canGrow = false) => glue().change(setup, name, value, undefined, !canGrow),

  /**
   * Returns the engine's refusal if all of the runs ignore a setting, and otherwise ''.
   * @param {string} name
   * @param {Setup[]} runs
   */
  whyIgnored(name, runs) {
    try {
      glue().check_varied(name, runs);
      return '';
    } catch (problem) {
      // The engine throws a plain object for an invalid setting. An `Error` is a crash, which the client must see.
      if (problem instanceof Error) throw problem;
      return /** @type {import('../../../engine/types.js').Problem} */ (problem).message;
    }
  },

  /**
   * Adds the setting's own experiment to two setups without commands.
   * @param {Setup} before
   * @param {Setup} after
   * @param {string} name
   * @param {{ kind: LastAction | null, word: string, isSizeLocked: boolean }} options `word` names a lone update.
   * @returns {Runs}
   */
  ownExperiment(before, after, name, { kind, word, isSizeLocked }) {
    const runs = glue().own_experiment(before, after, name, kind);
    if (runs.offer?.id === 'inject' || runs.offer?.id === 'deletion') return withNamedUpdate(glue(), runs, word);
    return isSizeLocked ? atSize(glue(), runs, String(before.nodes)) : runs;
  },
});

/**
 * @param {Glue} glue
 * @param {Runs} runs
 * @param {string} word
 * @returns {Runs}
 */
function withNamedUpdate(glue, runs, word) {
  const [before, after] = [runs.before, runs.after].map((setup) => ({
    ...setup,
    commands: setup.commands.map((command) => command.replace(/ inject \d+$/, `$& ${word}`)),
  }));
  // Not every protocol's updates are words: Consul's agents register services.
  return [before, after].every((setup) => glue.check(setup).length === 0) ? { ...runs, before, after } : runs;
}

/**
 * Returns the runs at the size that a link has locked, if they crash only one node, which any cluster can do.
 * @param {Glue} glue
 * @param {Runs} runs
 * @param {string} nodes
 * @returns {Runs}
 */
function atSize(glue, runs, nodes) {
  const { offer } = runs;
  if (offer?.id !== 'crash' || offer.victims > 1) return runs;
  const [before, after] = [runs.before, runs.after].map((setup) => glue.with_setting(setup, 'nodes', nodes));
  return { before, after, offer: { ...offer, settings: offer.settings.filter(({ name }) => name !== 'nodes') } };
}
