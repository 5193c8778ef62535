/** Undo and redo, replays, and the playback speed. */

/** @type {import('../fallback.js').Translation<typeof import('../en/replay.js').replayActions>} */
export const replayActions = {
  undo: ['Rückgängig', 'deine letzte Aktion zurücknehmen'],
  redo: ['Wiederholen', 'die zurückgenommene Aktion wieder ausführen'],
  replay: ['Noch einmal', 'diesen Lauf mit demselben Seed und denselben Aktionen abspielen'],
  sameAsBefore: ['Vorigen Lauf abspielen', 'den vorigen Lauf mit seinem Seed und seinen Aktionen abspielen'],
  slower: ['Langsamer', 'halb so schnell abspielen'],
  faster: ['Schneller', 'doppelt so schnell abspielen'],
};

/** @type {import('../fallback.js').Translation<typeof import('../en/replay.js').replay>} */
export const replay = {
  undo: (action) => `Rückgängig: ${action}`,
  redo: (action) => `Wiederholen: ${action}`,
  undone: (action) => `Zurückgenommen: ${action}.`,
  verbs: {
    inject: 'Eingabe an',
    remove: 'Löschen an',
    kill: 'Ausschalten von',
    restart: 'Neustart von',
    partition: 'Partition',
    cut: 'Schnitt',
    heal: 'Verbinden',
    join: 'Beitritt von',
    leave: 'Abmelden von',
    freeze: 'Anhalten von',
    thaw: 'Fortsetzen von',
    isolate: 'Abtrennen von',
    put: 'Schreiben an',
    get: 'Lesen an',
    ask: 'Suche an',
    rolling: 'Rolling Restart von',
    drop: 'Verwerfen von',
    take: 'Löschen an',
    read: 'Messwert an',
    'add-node': 'neuer Knoten',
    'block-udp': 'UDP-Sperre',
  },
  antiEntropy: (on) => `Anti-Entropie ${on ? 'an' : 'aus'}`,
  set: ({ label }, value) => `${label} auf ${value}`,
  restore: 'Verbinden von',
  updateService: 'Dienst-Update an',
  switchBranch: 'Zweigwechsel',
  newRun: 'neuer Lauf',
  speed: (factor) => `Abspieltempo: ${factor}×.`,
  seeking: 'Der Lauf wird bis dorthin nachgespielt…',
  stop: 'Hier anhalten',
  idle: {
    undo: 'In diesem Lauf gibt es nichts zurückzunehmen.',
    redo: 'Es gibt nichts zu wiederholen.',
    replay: 'Es gibt noch nichts abzuspielen.',
    slower: 'Langsamer geht es nicht.',
    faster: 'Schneller geht es nicht.',
  },
  real: 'Echte Knoten laufen in Echtzeit, und ihre Aktionen lassen sich nicht zurücknehmen.',
};
