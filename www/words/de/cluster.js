/** My cluster. Numbers arrive formatted. */

/** @typedef {(...parts: string[]) => string} Phrase */

export default {
  title: 'Mein Cluster',
  settings: 'Einstellungen',
  paste: 'Füge deine Konfiguration ein oder ziehe ihre Dateien hierher',
  change: 'Konfiguration ändern',
  openFiles: 'Dateien öffnen …',
  usual: 'Oder sieh dir die Standardwerte an:',
  used: 'verwendet',
  unknown: 'unbekannt',
  /** @type {Phrase} */
  ignored: (why) => `ignoriert: ${why}`,
  /** @type {Phrase} */
  near: (key) => `Meintest du ${key}?`,
  /** @type {Phrase} */
  others: (number) => `Weitere Einstellungen, nicht verwendet: ${number}`,
  /** @type {Phrase} */
  own: (product) => `Außerdem für ${product} angenommen`,
  many: 'Mitglieder',
  other: 'andere',
  alone: 'Ein einzelnes Mitglied hat keinen Partner für Gossip. Dies ist die Antwort für zwei.',
  where: 'Netz',
  busy: 'Pausen',
  stays: 'Nichts, was du einfügst, verlässt diesen Browser.',
  nothing: 'Was würde dein Cluster tun?',
  promise: 'Wie schnell wird ein Absturz erkannt? Wie viel Verkehr ist Gossip? Welche Einstellung zählt am meisten?',
  which: 'Für welches Produkt ist das?',
  off: 'Gossip ist aus oder entscheidet hier nicht',
  refused: 'Keine Antwort für diese Eingabe',
  /** @type {Phrase} */
  anyway: (product) => `${product} trotzdem mit Gossip simulieren`,
  /** @type {Phrase} */
  modeled: (product, version) => `${product}, modelliert nach Version ${version}.`,
  /** @type {Phrase} */
  evidence: (evidence) => `Erkannt an: ${evidence}.`,
  chosen: 'Von dir oder vom Link gewählt.',
  /** @type {Phrase} */
  readAs: (product) => `Als ${product} lesen`,
  warnings: 'Warnungen',
  dependsOn: 'Davon hängt die Antwort ab',
  fromFile: 'Aus deiner Datei',
  fromLink: 'Aus dem Link',
  assumed: 'Angenommen',
  linkNotFinal:
    'Dieser Link stammt aus der Eingabe für ein Werkzeug wie Helm, nicht aus der endgültigen Konfiguration.',
  corrected: 'Das Modell wurde korrigiert, seit dieser Link entstand; die Zahlen können abweichen. Prüfe das Produkt.',
  /** @type {Phrase} */
  noComparison: (why) => `Der Vergleich in diesem Link ließ sich nicht öffnen. ${why}`,
  working: 'Abstürze werden simuliert …',
  /** @type {Phrase} */
  all: (nodes, time) => `Alle ${nodes} Mitglieder wissen nach ${time} s von einem Absturz.`,
  /** @type {Phrase} */
  never: (nodes) => `Ein Absturz wurde nie allen ${nodes} Mitgliedern bekannt.`,
  /** @type {Phrase} */
  takeover: (time) => `Ein Replikat übernimmt ${time} s nach dem Absturz eines Primary.`,
  /** @type {Phrase} */
  takeoverIfReplica: (time) => `Hat ein Primary ein Replikat, übernimmt es ${time} s nach dem Absturz.`,
  noTakeover: 'Es gibt kein automatisches Failover.',
  /** @type {Phrase} */
  ring: (component, low, high) =>
    `Der Ring markiert einen abgestürzten ${component} nach ${low} bis ${high} s als gestört.`,
  ringZero: 'heartbeat_timeout ist 0: Ältere Versionen markieren nie eine Instanz, aktuelle unterstützen 0 nicht.',
  ringIgnores: 'Der Ring folgt heartbeat_timeout und ignoriert die Ausfallerkennung von memberlist, die so arbeitet:',
  ringAdvice: 'Es sollte ein Mehrfaches von heartbeat_period bleiben.',
  /** @type {Phrase} */
  spread: (low, high, runs) => `In 90 % von ${runs} Läufen dauerte es ${low} bis ${high} s.`,
  /** @type {Phrase} */
  unfinished: (some, all) => `In ${some} von ${all} Läufen geschah es nie.`,
  /** @type {Phrase} */
  rareTakeover: (some, all) => `Ein Replikat übernimmt nur nach ${some} von ${all} Abstürzen.`,
  /** @type {Phrase} */
  rareAll: (nodes, some, all) => `Nur ${some} von ${all} Abstürzen werden von allen ${nodes} Mitgliedern erkannt.`,
  neverCell: 'nie',
  /** @type {Phrase} */
  sends: (bytes) => `Im Leerlauf sendet jedes Mitglied ${bytes} B/s Gossip.`,
  /** @type {Phrase} */
  update: (time) => `Ein Update, etwa eine Abmeldung, erreicht alle nach ${time} s.`,
  /** @type {Phrase} */
  paused: (pause, some, all) =>
    `Ein Mitglied, das ${pause} pausiert, wurde in ${some} von ${all} Läufen für tot erklärt.`,
  dots: 'Sekunden, bis alle von einem Absturz wissen; jeder Punkt steht für 5 % der Läufe',
  now: 'aktuell',
  before: 'vorher',
  trying: 'Andere Werte für jede Einstellung werden geprüft …',
  none: 'Keine geprüfte Einstellung macht die Erkennung 10 % schneller, ohne mehr Fehlalarme auszulösen.',
  /** @type {Phrase} */
  hardCoded: (product) =>
    `Keine Einstellung beschleunigt die Erkennung: Die Zeiten sind in ${product} fest einprogrammiert.`,
  /** @type {Phrase} */
  matters: (key) => `${key} zählt am meisten.`,
  /** @type {Phrase} */
  would: (value, then, now, bytes) => `Mit ${value} dauert es ${then} s statt ${now} s, bei ${bytes} B/s.`,
  /** @type {Phrase} */
  spares: (some, all) => `Ein pausierendes Mitglied wird dann in ${some} von ${all} Läufen für tot erklärt.`,
  ringColumn: 'gestört nach',
  takeoverColumn: 'Failover nach',
  knownColumn: 'alle wissen es nach',
  spreadColumn: '90 % der Läufe',
  trafficColumn: 'Verkehr je Mitglied',
  /** @type {Phrase} */
  pauseColumn: (pause) => `nach ${pause} Pause für tot erklärt`,
  runsColumn: 'Läufe',
  /** @type {Phrase} */
  of: (some, all) => `${some} von ${all}`,
  command: 'Auf der Kommandozeile ausführen',
  watch: 'Ansehen',
  copy: 'Link kopieren',
  copied: 'Kopiert',
  keep: 'Zum Vergleich behalten',
  example: 'gossip_lan {\n  probe_interval = "1s"\n}',
  places: { rack: 'ein Rack', zones: '3 Zonen', continents: '2 Kontinente' },
};
