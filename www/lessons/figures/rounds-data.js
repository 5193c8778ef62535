/** Splits a step of a run with synchronous rounds and one update into its rounds. */

/**
 * @typedef {object} Round
 * @property {number} number 0 for the result, after the last round.
 * @property {number} end When it is over, in microseconds.
 * @property {('lacks' | 'has' | 'stopped')[]} states Of each node, at its start.
 * @property {{ from: number, to: number, role: 'news' | 'duplicate' | 'request' | 'reply' }[]} messages
 */

/**
 * @param {import('../types.js').Moment} moment
 * @param {Omit<import('../types.js').FigureSpecs['rounds'], 'step'>} options
 * @returns {Round[]}
 */
export function roundsIn(
  { from: start, at, frame, messages: all },
  { last: limit = Infinity, askers, answered, load, stops, result = true },
) {
  const messages = all.filter(({ carries }) => carries || !stops);
  const roundAt = (/** @type {number} */ time) => Math.ceil(time / frame.interval);
  const had = (/** @type {number} */ node, /** @type {number} */ round) => roundAt(frame.heard_at[node - 1]) < round;
  const stateOf = (/** @type {number} */ node, /** @type {number} */ round) => {
    if (!had(node, round)) return 'lacks';
    const sendsAgain = messages.some((one) => one.from === node && roundAt(one.at) >= round);
    return stops && !sendsAgain ? 'stopped' : 'has';
  };
  const last = Math.max(roundAt(start), ...messages.map((one) => roundAt(one.at)));
  const first = Math.max(roundAt(start), last - limit) + 1;
  return Array.from({ length: last - first + (result ? 2 : 1) }, (_, i) => {
    const round = first + i;
    const informed = new Set();
    /** A node's first message in a round is its request. */
    const asked = new Set();
    /** @param {(typeof messages)[number]} one */
    const roleOf = ({ from, to, carries }) => {
      if (load) {
        const isReply = asked.has(from);
        asked.add(from);
        return isReply ? 'reply' : 'request';
      }
      if (!carries) return 'request';
      const isNews = !had(to, round) && frame.parent[to - 1] === from && !informed.has(to);
      if (isNews) informed.add(to);
      return isNews ? 'news' : 'duplicate';
    };
    const sent = messages
      .filter((one) => roundAt(one.at) === round)
      .filter(({ from, to, carries }) => !askers || !had(carries ? to : from, round))
      .filter(({ to, carries }) => !answered || carries || had(to, round));
    return {
      number: round > last ? 0 : round,
      end: Math.min(at, round * frame.interval),
      states: Array.from({ length: frame.nodes }, (_, index) => stateOf(index + 1, round)),
      messages: sent.map((one) => ({ from: one.from, to: one.to, role: roleOf(one) })),
    };
  });
}
