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
  queue: {
    title: (/** @type {number} */ node) => `Sendewarteschlange von Server ${node}`,
    delay: (/** @type {number} */ node) => `Wartezeit bei Server ${node}`,
    server: 'Server',
    memberList: 'Mitgliederliste',
    requests: 'Neu gestartete Knoten fragen an',
    gossip: 'Verdachts-Gossip',
    other: 'Proben',
    ackWaits: (/** @type {string} */ time) => `Ack wartet ${time}`,
    suspect: (/** @type {number} */ total) => plural(total, { one: '# verdächtigt ihn', other: '# verdächtigen ihn' }),
    declareDead: (/** @type {number} */ total) =>
      plural(total, { one: '# hält ihn für tot', other: '# halten ihn für tot' }),
    deadline: (/** @type {string} */ time) => `Frist der Probe: ${time} s`,
    refutation: 'Widerspruch',
    suspicionOf: (/** @type {string} */ node) => `„Knoten ${node} ist verdächtig“`,
    refutationWaits: (/** @type {string} */ time) => `Widerspruch wartet ${time} s`,
    timer: (/** @type {number} */ node, /** @type {string} */ time) => `Verdachts-Timer von Knoten ${node}: ${time} s`,
    lastRestart: 'letzter Neustart',
    empty: (/** @type {string} */ time) => `leer bei ${time} s`,
    loop: 'Rückkopplung',
    dead: (/** @type {number} */ total) =>
      plural(total, { one: '# fälschlich für tot erklärt', other: '# fälschlich für tot erklärt' }),
    effects: {
      rejoins: 'Neustarts',
      delay: 'lange Schlange',
      dead: 'für tot erklärt',
      lateAcks: 'späte Acks',
      suspicions: 'falscher Verdacht',
      gossip: 'mehr Gossip',
    },
  },
  suspecters: (/** @type {number} */ total, /** @type {string} */ time) =>
    plural(total, { one: `# verdächtigt: ${time} s`, other: `# verdächtigen: ${time} s` }),
  gaps: {
    title: (/** @type {number} */ total) =>
      plural(total, { one: '# Heartbeat-Abstand', other: '# Heartbeat-Abstände' }),
    deadAfter: (/** @type {string} */ time) => `tot nach ${time}`,
    mean: 'Mittel',
    ignored: (/** @type {string} */ time) => `über ${time} s: ignoriert`,
    silence: 'Stille seit dem letzten Heartbeat',
  },
  outcome: {
    unknown: 'gesendet',
    'in-flight': 'unterwegs',
    delivered: 'zugestellt',
    lost: 'nicht zugestellt',
  },
  stateOf: (/** @type {number} */ total, /** @type {string} */ nodes) =>
    `Zustand ${total === 1 ? 'von' : 'der'} Knoten ${nodes}`,
  empty: 'keine Daten',
  more: (/** @type {number} */ total) => `+${count(total)} weitere`,
  versionStatus: { current: 'höchste Version', stale: 'niedrigere Version' },
  counts: 'Stände',
  history: 'Werte im Zeitverlauf',
  realTime: 'echte Zeit',
  clockOf: (/** @type {number} */ node) => `Uhr ${node}`,
  linkDown: 'Verbindung unterbrochen',
  downFor: (/** @type {string} */ time) => `${time} ausgefallen`,
  bits: 'Versionen in Binärdarstellung',
  flippedBit: (/** @type {number} */ worth) => `gekipptes Bit: ${count(worth)}`,
  checksums: [
    (/** @type {string} */ sum) => `gesendete Prüfsumme: ${sum}`,
    (/** @type {string} */ sum) => `Prüfsumme beim Empfang: ${sum}`,
  ],
  rejected: 'ungleich: verworfen',
  before: 'Vorher',
  after: 'Nachher',
  had: 'hatte',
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
  route: 'Weg des Updates',
  deadLink: 'Verbindung zu abgestürztem Knoten',
  fullMesh: (/** @type {number} */ node) =>
    `Jeder Knoten erreicht jeden anderen. Gezeichnet sind nur die Verbindungen von Knoten ${node}.`,
  replaced: 'ersetzt',
  quorums: { write: ['Schreib-', 'quorum'], read: ['Lese-', 'quorum'] },
  readReturns: 'gelesen',
  writesThrough: (/** @type {number} */ total, /** @type {number} */ node) =>
    `${plural(total, { one: '# Schreibzugriff', other: '# Schreibzugriffe' })} über Knoten\u00a0${node}`,
  application: {
    reads: 'liest beide',
    combines: 'Die Anwendung vereinigt die Artikel',
    writes: (/** @type {number} */ node) => `schreibt über Knoten\u00a0${node}`,
  },
  hashes: { new: 'geändert', stale: 'weicht ab', current: 'gleicher Hash', missing: 'nicht verglichen' },
  skipped: 'gleich',
  noGraph: 'Noch nichts zu sehen. Speise zuerst ein Update ein.',
  editHint: 'Von Knoten zu Knoten ziehen: verbinden oder trennen.',
  linkHandle: (/** @type {number} */ node) =>
    `Knoten ${node} verbinden: Eingabetaste hier, dann auf einem anderen Knoten`,
};
