/** The Tally and Timeline views. */

export const tally = {
  title: 'Zählung',
  node: (/** @type {number} */ node) => `Knoten ${node}`,
  voter: (/** @type {number} */ node) => `Master ${node}`,
  states: {
    none: '–',
    crashed: 'abgestürzt',
    subject: 'der Verdächtige',
    own: 'eigener Timeout',
    report: 'Meldung erhalten',
    asked: 'gefragt',
    refused: 'keine Stimme',
    spent: 'vergeben',
    vote: 'Stimme',
  },
  total: (/** @type {number} */ count, /** @type {number} */ all) => `${count} von ${all}`,
  majority: 'die Mehrheit',
  needs: (/** @type {number} */ count) => `braucht ${count}`,
  reportsNote: 'Nur Master zählen. Zeiten ab dem Absturz.',
  votesNote: 'Zeiten: Ankunft der Anfrage, ab dem Absturz.',
};

export const phases = {
  title: 'Zeitleiste',
  between: (/** @type {string} */ from, /** @type {string} */ to) => `${from} bis ${to}`,
  since: (/** @type {string} */ time) => `ab ${time}`,
  left: (/** @type {string} */ time) => `noch ${time}`,
  stopped: (/** @type {string} */ time) => `abgebrochen bei ${time}`,
  never: 'nicht eingetreten',
};
