/** The Sequence view, "Why does it believe this?" and dropping a message. */

/** @typedef {(...parts: (number | string)[]) => string} Phrase */

export const sequence = {
  title: 'Sequenzdiagramm',
  others: 'andere',
  empty: 'Zuletzt gab es keine Nachrichten zwischen diesen Knoten.',
  verdicts: {
    /** @type {Phrase} */
    unknown: (node, peer) => `${node} vergisst ${peer}`,
    /** @type {Phrase} */
    alive: (node, peer) => `${node} führt ${peer} als aktiv`,
    /** @type {Phrase} */
    suspect: (node, peer) => `${node} verdächtigt ${peer}`,
    /** @type {Phrase} */
    dead: (node, peer) => `${node} erklärt ${peer} für tot`,
    /** @type {Phrase} */
    left: (node, peer) => `${node} erfährt: ${peer} ist weg`,
  },
  process: {
    /** @type {Phrase} */
    crash: (node) => `${node} stürzt ab`,
    /** @type {Phrase} */
    leave: (node) => `${node} fährt herunter`,
    /** @type {Phrase} */
    join: (node) => `${node} startet`,
    /** @type {Phrase} */
    restart: (node) => `${node} startet neu`,
    /** @type {Phrase} */
    wipe: (node) => `${node} startet leer neu`,
    /** @type {Phrase} */
    pause: (node) => `${node} pausiert`,
    /** @type {Phrase} */
    resume: (node) => `${node} läuft weiter`,
  },
  carried: {
    /** @type {Phrase} */
    alive: (node) => `${node} lebt`,
    /** @type {Phrase} */
    suspect: (node) => `${node} verdächtig`,
    /** @type {Phrase} */
    dead: (node) => `${node} tot`,
    /** @type {Phrase} */
    left: (node) => `${node} ausgetreten`,
  },
  reasons: {
    /** @type {Phrase} */
    phi: (node, peer, threshold) =>
      `Knoten ${node} bekam keinen neuen Heartbeat von Knoten ${peer}, daher erreichte φ den Wert ${threshold}.`,
    /** @type {Phrase} */
    disconnected: (node, peer) => `Knoten ${node} verlor die Verbindung zu Knoten ${peer}.`,
    /** @type {Phrase} */
    repaired: (node, peer) => `Anti-Entropie brachte es von Knoten ${peer} zu Knoten ${node}.`,
    /** @type {Phrase} */
    unanswered: (node, peer) => `Knoten ${node} bekam von Knoten ${peer} nicht rechtzeitig Antwort.`,
    /** @type {Phrase} */
    silent: (node, peer) => `Knoten ${node} hörte zu lange nichts Neues von Knoten ${peer}.`,
    /** @type {(name: string, sender: number, delay: string) => string} */
    blocked: (name, sender, delay) =>
      `${name} von Knoten ${sender} wartete an einer Partition und kam ${delay ? `${delay} zu spät` : 'nicht rechtzeitig an'}.`,
    resent: (
      /** @type {string} */ name,
      /** @type {number} */ sender,
      /** @type {number} */ resends,
      /** @type {string} */ delay,
    ) =>
      `${name} von Knoten ${sender} wurde ${resends === 1 ? 'einmal' : `${resends}-mal`} erneut gesendet und kam ${delay ? `${delay} zu spät` : 'nicht rechtzeitig an'}.`,
  },
  deliveries: {
    pending: 'unterwegs',
    delivered: 'zugestellt',
    lost: 'verloren',
    down: 'nicht zugestellt (Knoten ausgefallen)',
    cut: 'blockiert',
    full: 'Puffer voll',
    dropped: 'verworfen',
    closed: 'Verbindung geschlossen',
    waiting: 'wartet',
  },
  noAnswer: 'keine Antwort',
  resent: (/** @type {number} */ count) => (count === 1 ? 'erneut gesendet' : `${count}-mal erneut gesendet`),
  waited: (/** @type {string} */ delay) => `${delay} gewartet`,
  late: (/** @type {string} */ delay) => `${delay} zu spät`,
  /** @type {Phrase} */
  withNoun: (phrase) => `Knoten ${phrase}`,
  /** @type {Phrase} */
  announcesLeave: (node) => `${node} meldet sich ab`,
  /** @type {Phrase} */
  refutes: (node) => `${node} widerlegt`,
  /** @type {Phrase} */
  update: (name) => `Update ${name}`,
  /** @type {Phrase} */
  write: (node, value) => `${node} schreibt ${value}`,
  /** @type {Phrase} */
  learn: (node, value) => `${node} erfährt ${value}`,
  /** @type {Phrase} */
  disconnect: (node, peer) => `Verbindung ${node}–${peer} getrennt`,
  /** @type {Phrase} */
  takeover: (node, peer) => `${node} übernimmt von ${peer}`,
  /** @type {Phrase} */
  silence: (time) => `Stille: ${time}`,
  /** @type {Phrase} */
  later: (time) => `${time} später`,
  /** @type {Phrase} */
  attempts: (node, count) => `Gescheiterte Versuche, Knoten ${node} zu aktualisieren: ${count}.`,
  /** @type {Phrase} */
  noAttempts: (node) => `Seitdem hat kein Knoten das Update an Knoten ${node} gesendet.`,
  /** @type {Phrase} */
  unnoticed: (node) => `Knoten ${node} hat den Ausfall noch nicht erkannt.`,
  /** @type {Phrase} */
  initial: (node) => `Knoten ${node} ist mit dieser Annahme gestartet, und nichts hat sie geändert.`,
  sinceCrash: (/** @type {number} */ node) => `Die Zeit zählt ab dem Absturz von Knoten ${node}.`,
  sinceStart: 'Die Zeit zählt ab Beginn des Laufs.',
  truncated: 'Die Kette ist zu lang, um sie bis zum Anfang zu verfolgen.',
};

export const why = {
  belief: 'Annahme',
  replaying: 'Der Lauf wird nachgerechnet',
  /** @type {Phrase} */
  nothing: (node) => `Knoten ${node} hat keinen Wert und kein Urteil zum Erklären.`,
  /** @type {Phrase} */
  dropped: (name, from, to) => `Du hast „${name}“ von Knoten ${from} an Knoten ${to} verworfen.`,
  questions: {
    /** @type {Phrase} */
    unknown: (node, peer) => `Warum kennt Knoten ${node} Knoten ${peer} nicht?`,
    /** @type {Phrase} */
    alive: (node, peer) => `Warum hält Knoten ${node} Knoten ${peer} für aktiv?`,
    /** @type {Phrase} */
    suspect: (node, peer) => `Warum verdächtigt Knoten ${node} Knoten ${peer}?`,
    /** @type {Phrase} */
    dead: (node, peer) => `Warum hält Knoten ${node} Knoten ${peer} für tot?`,
    /** @type {Phrase} */
    left: (node, peer) => `Warum hält Knoten ${node} Knoten ${peer} für abgemeldet?`,
    /** @type {Phrase} */
    has: (node, value) => `Warum hat Knoten ${node} ${value}?`,
    /** @type {Phrase} */
    lacks: (node, value) => `Warum fehlt Knoten ${node} ${value}?`,
  },
  claims: {
    /** @type {Phrase} */
    unknown: (node) => `Knoten ${node} ist unbekannt`,
    /** @type {Phrase} */
    alive: (node) => `Knoten ${node} ist aktiv`,
    /** @type {Phrase} */
    suspect: (node) => `Knoten ${node} ist verdächtig`,
    /** @type {Phrase} */
    dead: (node) => `Knoten ${node} ist tot`,
    /** @type {Phrase} */
    left: (node) => `Knoten ${node} ist abgemeldet`,
    /** @type {Phrase} */
    has: (value) => `Hat ${value}`,
    /** @type {Phrase} */
    lacks: (value) => `${value} fehlt`,
  },
};

export const traceActions = {
  why: ['Warum?', 'eine Annahme des gewählten Knotens zu ihren Ursachen zurückverfolgen'],
  drop: ['Nachricht verwerfen', 'die gewählte Nachricht verwerfen und sehen, was ohne sie passiert'],
};

export const traceEngine = {
  incarnation: 'Inkarnation',
  'No such message is in flight from node # to node #.':
    'Keine solche Nachricht ist von Knoten # zu Knoten # unterwegs.',
  'This protocol has no message “#”; it has #.': 'Dieses Protokoll hat keine Nachricht „#“; es hat #.',
  'Node # has no such value or belief.': 'Knoten # hat keinen solchen Wert und kein solches Urteil.',
  'Drops one message in flight: the next to arrive, or the one with this name and arrival time.':
    'Verwirft eine Nachricht unterwegs: die nächste oder die mit diesem Namen und dieser Ankunftszeit.',
};
