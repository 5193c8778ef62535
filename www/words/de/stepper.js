/** Stepping through a student's program. */
export const stepper = {
  open: 'Schrittweise',
  openFailure: 'Zeile zeigen',
  openRun: 'Diesen Lauf durchgehen',
  noLine: 'Fehlerzeile nicht gefunden.',
  source: 'Dein Programm',
  failed: (/** @type {string} */ test) => `Test nicht bestanden: ${test}`,
  topLevel: 'Start',
  call: (/** @type {string} */ handler, /** @type {number} */ node, /** @type {string} */ time) =>
    `${handler} auf Knoten ${node}, bei ${time}`,
  noCall: (/** @type {number} */ node) => `Knoten ${node} ist noch nicht gestartet.`,
  message: 'Eingehende Nachricht',
  write: 'Update vom Client',
  variables: (/** @type {number} */ node) => `Variablen von Knoten ${node}`,
  beforeCall: 'Die Knoten vor diesem Aufruf',
  back: 'Zurück',
  step: 'Schritt',
  nextEvent: 'Nächstes Ereignis',
  node: 'Knoten',
  edit: 'Bearbeiten',
  marks: { ran: 'ausgeführt', current: 'aktuelle Zeile' },
  notes: {
    condition: (/** @type {string} */ test, /** @type {string} */ result) => `${test} ist ${result}`,
    set: (/** @type {string} */ name, /** @type {string} */ value) => `${name} wird zu ${value}`,
    changed: (/** @type {string} */ name, /** @type {string} */ before, /** @type {string} */ after) =>
      `${name} wechselt von ${before} zu ${after}`,
    removed: (/** @type {string} */ name) => `${name} wird entfernt`,
    sends: (/** @type {string} */ message, /** @type {number} */ to) => `sendet ${message} an Knoten ${to}`,
    prints: (/** @type {string} */ line) => `gibt ${line} aus`,
    returned: (/** @type {string} */ name, /** @type {string} */ value) => `${name}() lieferte ${value}`,
  },
  captions: {
    start: (/** @type {number} */ node) => `Knoten ${node} startet das Programm.`,
    on_write: (/** @type {number} */ node) => `Ein Client schreibt auf Knoten ${node}.`,
    on_message: (/** @type {number} */ node) => `Knoten ${node} empfängt eine Nachricht.`,
    on_tick: (/** @type {number} */ node) => `Der Timer von Knoten ${node} läuft ab.`,
    runs: (/** @type {number} */ node, /** @type {number} */ line) => `Knoten ${node} führt gleich Zeile ${line} aus.`,
    changes: (/** @type {number} */ node, /** @type {string} */ name) =>
      `Knoten ${node} ändert gleich die Variable ${name}.`,
    regresses: (/** @type {number} */ node) => `Knoten ${node} ersetzt gleich einen neueren Wert durch einen älteren.`,
    sends: (/** @type {number} */ node, /** @type {number} */ to) =>
      `Knoten ${node} sendet gleich eine Nachricht an Knoten ${to}.`,
    sendsSeveral: (/** @type {number} */ node) => `Knoten ${node} sendet gleich mehrere Nachrichten.`,
    crashes: (/** @type {number} */ node, /** @type {number} */ line) =>
      `Knoten ${node} stürzt gleich in Zeile ${line} ab.`,
    crashed: (/** @type {number} */ node) => `Knoten ${node} ist abgestürzt.`,
    finished: (/** @type {number} */ node) => `Knoten ${node} hat dieses Ereignis verarbeitet.`,
    noEarlierCall: (/** @type {number} */ node) => `Knoten ${node} hat kein früheres Ereignis.`,
    noLaterCall: (/** @type {number} */ node) => `Knoten ${node} hat keine weiteren Ereignisse.`,
  },
};
