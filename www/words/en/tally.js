/** The Tally and Timeline views. */

export const tally = {
  title: 'Tally',
  node: (/** @type {number} */ node) => `Node ${node}`,
  voter: (/** @type {number} */ node) => `master ${node}`,
  states: {
    none: '–',
    crashed: 'crashed',
    subject: 'the suspect',
    own: 'own timeout',
    report: 'report received',
    asked: 'asked',
    refused: 'no vote',
    spent: 'already voted',
    vote: 'vote',
  },
  total: (/** @type {number} */ count, /** @type {number} */ all) => `${count} of ${all}`,
  majority: 'a majority',
  needs: (/** @type {number} */ count) => `needs ${count}`,
  reportsNote: 'Only masters count. Times are since the crash.',
  votesNote: 'Times: when each request arrived, since the crash.',
};

export const phases = {
  title: 'Timeline',
  between: (/** @type {string} */ from, /** @type {string} */ to) => `${from} to ${to}`,
  since: (/** @type {string} */ time) => `from ${time}`,
  left: (/** @type {string} */ time) => `${time} left`,
  stopped: (/** @type {string} */ time) => `canceled at ${time}`,
  never: 'did not happen',
};
