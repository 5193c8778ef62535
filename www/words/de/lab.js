/** The Lab: its questions, its form, and what it says about a result. */
import { numbersIn } from '../numbers.js';

const { count, plural } = numbersIn('de-DE');

/**
 * Ends a headline. `shared` is the value that its points have on the other axis, or ''.
 * @param {string} sentence
 * @param {string} shared
 */
const at = (sentence, shared) => `${shared && `${shared}: `}${sentence}.`;

export const lab = {
  title: 'Labor',
  questions: 'Fragen',
  ready: {
    size: 'Mehr Knoten: Wie viel länger?',
    crash: 'Mehr Knoten: Absturz später erkannt?',
    requests: 'Mehr Knoten: Langsamere Anfragen?',
    shape: 'Topologie: Wie viel länger?',
    latency: 'Langsames Netz: Wie viel länger?',
    loss: 'Paketverlust: Wie viele fehlen?',
    lossTime: 'Paketverlust: Wie viel länger?',
    falseAlarms: 'Paketverlust: Wie viele Fehlalarme?',
    failures: 'Paketverlust: Scheitern Anfragen?',
    error: 'Paketverlust: Wie ungenau?',
    price: 'Mehr Fanout: Was kostet das?',
    run: 'Meine Befehle in anderen Größen',
  },
  points: 'Alle Punkte',
  done: 'Fertige Läufe',
  /** @type {(runs: number) => string} */
  running: (runs) => plural(runs, { one: '# Simulation läuft…', other: '# Simulationen laufen…' }),
  cancel: 'Abbrechen',
  broken: (/** @type {string} */ why) => `Die Reihe ist abgebrochen: ${why}.`,
  cancelled: (/** @type {number} */ done, /** @type {number} */ all) =>
    `Abgebrochen nach ${count(done)} von ${count(all)} Läufen. Du siehst Teilergebnisse.`,
  /** A clause begins with its verb, because it follows „Bei 10 Knoten“. */
  answer: {
    /** @type {Record<string, (amount: string) => string>} */
    leads: {
      'spread-time': (amount) => `braucht das Update bis zum letzten Knoten ${amount}`,
      'estimate-time': (amount) => `braucht eine auf 1 % genaue Schätzung ${amount}`,
      'estimate-error': (amount) => `beträgt der Schätzfehler ${amount}`,
      'detection-time': (amount) => `dauert die Ausfallerkennung ${amount}`,
      silence: (amount) => `dauert das Erkennen der stummen Knoten ${amount}`,
      missed: (amount) => `verfehlt das Update ${amount} der Knoten`,
      'false-alarms': (amount) => `gibt es ${amount} ${amount === '1' ? 'Fehlalarm' : 'Fehlalarme'} pro Minute`,
      'request-latency': (amount) => `dauert eine typische Anfrage ${amount}`,
      'failed-requests': (amount) => `scheitern ${amount} der Anfragen`,
      messages: (amount) => `sendet der Cluster ${amount} Nachrichten pro Sekunde`,
      'busiest-node': (amount) =>
        `bewältigt der am stärksten belastete Knoten bis zu ${amount} Nachrichten pro Sekunde`,
      'total-messages': (amount) => `kostet ein Update ${amount} Nachrichten`,
    },
    /** @type {(command: string, time: string, runs: number, all: number) => string} */
    laterCommand: (command, time, runs, all) =>
      `„${command}“ bei ${time} fällt in ${count(runs)} von ${count(all)} Läufen in die gemessene Zeit. Das Ergebnis hängt also auch davon ab, wann der Befehl kommt.`,
    /** @type {(label: string, amount: string) => string} */
    otherLead: (label, amount) => `beträgt der Median von „${label}“ ${amount}`,
    /** @type {(lead: string, where: string, shared: string) => string} */
    one: (lead, where, shared) => at(`Bei ${where} ${lead}`, shared),
    /** @type {(lead: string, where: string, amount: string, elsewhere: string, shared: string) => string} */
    two: (lead, where, amount, elsewhere, shared) =>
      at(`Bei ${where} ${lead}, bei ${elsewhere} dagegen ${amount}`, shared),
    /** @type {(lead: string, where: string, elsewhere: string, shared: string) => string} */
    same: (lead, where, elsewhere, shared) => at(`Bei ${where} ${lead}, ebenso bei ${elsewhere}`, shared),
    /** @type {(lead: string, where: string, runs: string, elsewhere: string, shared: string) => string} */
    fails: (lead, where, runs, elsewhere, shared) => at(`Bei ${where} ${lead}, doch bei ${elsewhere} ${runs}`, shared),
    /** @type {(where: string, runs: string, shared: string) => string} */
    none: (where, runs, shared) => at(`Bei ${where} ${runs}`, shared),
    /** @type {(runs: number, all: number, within: string) => string} */
    unreached: (runs, all, within) =>
      `${runs === 1 ? 'erreichte' : 'erreichten'} ${runs} von ${all} Läufen${within && ` binnen ${within}`} nicht alle Knoten`,
    /** @type {(runs: number, all: number, within: string) => string} */
    unfinished: (runs, all, within) =>
      `${runs === 1 ? 'wurde' : 'wurden'} ${runs} von ${all} Läufen${within && ` binnen ${within}`} nicht fertig`,
  },
  /** @type {(shape: string) => string} */
  topology: (shape) => `Topologie „${shape}“`,
  /** @type {(range: string) => string} */
  sends: (range) => `Knoten hören nach ${range} Sendungen auf`,
  neverStop: 'Knoten hören nie auf',
  inRounds: 'synchrone Runden',
  /** @type {(axis: string) => string} */
  logScale: (axis) => `${axis}, logarithmisch`,
  units: {
    rounds: 'Runden',
    seconds: 'Sekunden',
  },
  did: {
    update: 'Ein Update an Knoten 1.',
    crash: 'Ein zufälliger Knoten stürzt bei 10 s ab.',
    /** @type {(writes: number, reads: number) => string} */
    requests: (writes, reads) => `${writes} Schreib- und dann ${reads} Leseanfragen über zufällige Knoten`,
    /** @type {(commands: string) => string} */
    commands: (commands) => `Befehle: ${commands}.`,
    /** @type {(nodes: string, commands: string) => string} */
    adapted: (nodes, commands) => `Befehle für ${nodes}, an jede Größe angepasst: ${commands}.`,
    /** @type {(command: string, time: string) => string} */
    at: (command, time) => `${command} bei ${time}`,
    /** @type {(commands: number) => string} */
    more: (commands) => `und ${count(commands)} mehr`,
    /** @type {(action: string) => string} */
    added: (action) => `Das Labor hat ${action} ergänzt, um etwas messen zu können.`,
  },
  actions: {
    inject: 'das Update',
    crash: 'den Absturz',
    requests: 'die Lese- und Schreibzugriffe',
  },
  /** @type {(runs: string) => string} */
  medians: (runs) => `Mediane aus ${runs} ${runs === '1' ? 'Lauf' : 'Läufen'}; die Bänder zeigen die mittleren 90 %.`,
  slowest: 'Ein nicht beendeter Lauf zählt als der langsamste.',
  losses: {
    /** @type {(runs: number, all: number) => string} */
    unfinished: (runs, all) => `${runs} von ${all} nicht fertig`,
    /** @type {(runs: number, all: number) => string} */
    tooLarge: (runs, all) => `${runs} von ${all} zu groß zum Messen`,
    /** @type {(runs: number, all: number) => string} */
    empty: (runs, all) => `${runs} von ${all} ohne Wert`,
    /** @type {(runs: string, where: string) => string} */
    at: (runs, where) => `Bei ${where}: ${runs}.`,
    /** @type {(points: number, all: number) => string} */
    many: (points, all) => `An ${points} von ${all} Punkten wurden manche Läufe nicht fertig oder hatten keinen Wert.`,
  },
  copy: 'Befehl kopieren',
  outdated: 'Dieses Ergebnis ist veraltet. „Los“ rechnet mit deinen Änderungen.',
  byHand: 'Markiere den Befehl und kopiere ihn',
  details: 'Tabelle und Theorie',
  saveTable: 'Tabelle sichern (CSV)',
  savePicture: 'Diagramm sichern (PNG)',
  axes: { logarithmic: 'logarithmisch', linear: 'linear' },
  noLogScale: 'Eine logarithmische Achse kann 0 nicht zeigen.',
  fixed: [
    'Feste Einstellungen, eine pro Zeile',
    'Etwa k=7. Die übrigen folgen der Voreinstellung für jede Größe, wie auf der Bühne.',
  ],
  actionsField: ['Befehle, einer pro Zeile', 'Beginne jede Zeile mit einer Zeit, etwa „10s kill 1“.'],
  horizon: [
    'Zeitlimit',
    'Wie lange jeder Lauf nach seinem letzten Befehl wartet, etwa 10m. Ohne Angabe gilt der Standard.',
  ],
  onlySize: 'Nur die Clustergröße',
  until: [
    'Endbedingung',
    'Eine Zeit wie 60s, all (alle lebenden Knoten wissen es) oder quiet (keiner sagt es mehr weiter). Leer: quiet, wenn es eine Regel zum Aufhören gibt, sonst all.',
  ],
  vary: 'Verändern',
  values: 'Werte',
  sizes: ['Größen des Clusters', 'Eine, oder mehrere wie 10, 100, 1000.'],
  runs: 'Seeds pro Punkt',
  measure: 'Messen',
  groups: {
    measures: 'Wie in „Was wäre…“',
    metrics: 'Alle Messwerte',
  },
  options: 'Weitere Optionen',
  axis: 'Waagrechte Achse',
  run: 'Los',
  each: (/** @type {string} */ allowed) => `Erlaubt: ${allowed}.`,
  refused: {
    repeated: (/** @type {string} */ value) => `„${value}“ steht zweimal in der Liste.`,
    /** @type {(given: string) => string} */
    ambiguous: (given) =>
      `„${given}“ ist mehrdeutig. Setze nach jedem Komma zwischen Werten ein Leerzeichen, und schreibe Zahlen wie 1500 oder 0.5.`,
    runs: (/** @type {number} */ least, /** @type {number} */ most, /** @type {string} */ given) =>
      `Seeds pro Punkt: eine ganze Zahl von ${least} bis ${count(most)}, nicht „${given}“. Auf der Kommandozeile gehen mehr.`,
    seeds: (/** @type {number} */ seed) => `Nach ${seed} gibt es nicht genug Seeds. Beginne mit einem kleineren.`,
    points: (/** @type {number} */ wanted, /** @type {number} */ most) =>
      `Das wären ${count(wanted)} Punkte; auf ein Bild passen ${most}.`,
    lines: (/** @type {number} */ wanted, /** @type {number} */ most) =>
      `Das wären ${wanted} Linien; mehr als ${most} kann man nicht unterscheiden.`,
    work: (/** @type {number} */ wanted, /** @type {number} */ most) =>
      `Das sind ${count(wanted)} Knoten über alle Punkte und Seeds; die Seite schafft ${count(most)}. Nimm weniger Seeds, kleinere Cluster oder die Kommandozeile.`,
    /** @type {(line: string) => string} */
    setting: (line) => `Gib einen Namen und einen Wert an, etwa k=7, nicht „${line}“.`,
    /** @type {(given: string) => string} */
    horizon: (given) => `Gib eine Zeit wie 90s, 10m oder 1h an, nicht „${given}“.`,
  },
  heads: ['Median', '5. Perzentil', '95. Perzentil', 'Mittel', 'Läufe', 'Theorie'],
  leading: 'Führende Terme',
  shell: 'Dieser Befehl gibt die CSV-Daten aus:',
  /** @type {(placeholder: string) => string} */
  replace: (placeholder) => `Ersetze ${placeholder} durch den Pfad deines Programms oder deiner Kantenliste.`,
  plot: {
    empty: (/** @type {string} */ line) => `${line ? `${line}: ` : ''}noch kein Wert`,
    line: (/** @type {string} */ line, /** @type {string} */ from, /** @type {string} */ to) =>
      `${line ? `${line}: ` : ''}Median von ${from} bis ${to}`,
    whole: (/** @type {string} */ y, /** @type {string} */ x, /** @type {string} */ lines) =>
      `${y} über ${x}. ${lines}. Alle Zahlen stehen in der Tabelle.`,
  },
  theoryKey: {
    mean: 'Theorie',
    neverStop: 'Mittel, wenn keiner aufhört',
  },
  theory: {
    dashed: 'Gestrichelt, Theorie:',
    neverStop: 'Gestrichelt, Theorie für Knoten, die nie aufhören:',
    dotted:
      'Gepunktete Linien zeigen die führenden Terme der veröffentlichten Formel ohne ihre Konstante. Für Push mit Fanout k ist das log(k+1) n + (ln n)/k.',
    elsewhere: 'Sonst keine Theorie:',
    none: 'Keine Theorie im Bild:',
  },
};
