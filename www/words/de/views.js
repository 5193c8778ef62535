/** The State, Chart and Topology views. */
import { numbersIn } from '../numbers.js';

const { count, plural } = numbersIn('de-DE');

export default {
  status: {
    current: 'aktuell',
    new: 'gerade geändert',
    stale: 'veraltet',
    missing: 'fehlt',
    hint: 'für einen anderen Knoten verwahrt',
  },
  partition: 'Partition',
  truth: {
    running: 'läuft',
    paused: 'pausiert',
    crashed: 'abgestürzt',
  },
  outcome: {
    unknown: 'gesendet',
    'in-flight': 'unterwegs',
    delivered: 'zugestellt',
    lost: 'nicht zugestellt',
  },
  /** @type {(shown: number, total: number) => string} */
  someNodes: (shown, total) => `Auswahl: ${count(shown)} von ${count(total)} Knoten`,
  stateOf: (/** @type {number} */ total, /** @type {string} */ nodes) =>
    `Zustand ${total === 1 ? 'von' : 'der'} Knoten ${nodes}`,
  empty: 'keine Daten',
  more: (/** @type {number} */ total) => `+${count(total)} weitere`,
  ago: (/** @type {string} */ time) => `vor ${time}`,
  counts: 'Stände',
  history: 'Werte im Zeitverlauf',
  clockOf: (/** @type {number} */ node) => `Uhr ${node}`,
  stamped: (/** @type {string} */ value, /** @type {string} */ time) => `${value}, Stempel ${time}`,
  discarded: '(verworfen)',
  linkDown: 'Verbindung unterbrochen',
  downFor: (/** @type {string} */ time) => `${time} ausgefallen`,
  had: 'hatte',
  has: 'hat',
  received: 'empfing',
  onBoth: 'auf beiden Knoten',
  noData: 'noch keine Messwerte',
  lineSummary: (/** @type {string} */ name, /** @type {string} */ last, /** @type {string} */ peak) =>
    `${name}: zuletzt ${last}, Höchstwert ${peak}`,
  heartbeats: 'Heartbeats',
  peak: 'Spitze',
  silence: 'keine Heartbeats',
  seconds: 'Sekunden',
  monitors: (/** @type {number} */ node) => `überwacht Knoten\u00a0${node}`,
  bytes: (/** @type {number} */ total) => `${count(total)} Bytes`,
  links: (/** @type {number} */ total) => plural(total, { one: '# Verbindung', other: '# Verbindungen' }),
  notShown: (/** @type {number} */ total) => `${count(total)} weitere ausgeblendet.`,
  blockedLink: 'Verbindung getrennt oder Knoten abgestürzt',
  oneWayLink: 'nur in Pfeilrichtung getrennt',
  deadLink: 'Verbindung zu abgestürztem Knoten',
  fullMesh: (/** @type {number} */ node) =>
    `Jeder Knoten erreicht jeden anderen. Gezeichnet sind nur die Verbindungen von Knoten ${node}.`,
  replaced: 'ersetzt',
  hashes: { new: 'geändert', stale: 'weicht ab', current: 'gleicher Hash', missing: 'nicht verglichen' },
  hash: 'ein Hash (die ersten 3 Hex-Ziffern)',
  folded: 'ausgelassener Teilbaum',
  skipped: 'gleich',
  noGraph: 'Noch nichts zu sehen. Gib zuerst ein Update ein.',
  editHint: 'Von Knoten zu Knoten ziehen: verbinden oder trennen.',
  linkHandle: (/** @type {number} */ node) =>
    `Knoten ${node} verbinden: Eingabetaste hier, dann auf einem anderen Knoten`,
};
