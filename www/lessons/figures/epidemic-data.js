/** The SIR model of a rumor in synchronous rounds. */

/** @typedef {[susceptible: number, infective: number, removed: number]} Counts */

/**
 * Returns the expected counts after each round, if every spreader pushes once per round and stops if its peer
 * had the update when the round began.
 * @param {number} nodes
 * @param {number} rounds
 */
export function predict(nodes, rounds) {
  /** @type {Counts[]} */
  const counts = [[nodes - 1, 1, 0]];
  for (let round = 0; round < rounds; round += 1) {
    const [susceptible, infective, removed] = counts[round];
    const informed = susceptible - susceptible * (1 - 1 / (nodes - 1)) ** infective;
    const stopped = infective * (1 - susceptible / (nodes - 1));
    counts.push([susceptible - informed, infective + informed - stopped, removed + stopped]);
  }
  return counts;
}
