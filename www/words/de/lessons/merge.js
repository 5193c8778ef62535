export default {
  name: 'Zusammenführen: CRDTs',
  steps: {
    first: 'Knoten 1 fügt A zu einer Menge hinzu, Knoten 2 fügt B hinzu. Nur B kommt durch.',
    second: 'Die Verbindung fällt ganz aus, und Knoten 2 fügt C hinzu.',
    guess: 'Gleich steht die Verbindung wieder, und die Mengen werden zusammengeführt.',
    heal: [
      'Jeder Knoten sendet dem anderen seine Menge.',
      'Jeder Knoten bildet die Vereinigung, also geht nichts verloren.',
    ],
    again: 'Erneutes Zusammenführen ändert nichts: Duplikate sind harmlos.',
    counter: 'Ein Zähler behält je Knoten den höchsten Stand. Sein Wert ist die Summe: {total}.',
    end: 'Beide Knoten kommen ohne Absprache zur selben Menge.',
  },
  question: 'Welches Ergebnis enthält jeden Eintrag genau einmal?',
  options: {
    common: 'Nur B',
    latest: '{B, C}',
    union: '{A, B, C}',
    twice: '{A, B, B, C}',
  },
  why:
    'Gossip liefert Updates spät, ungeordnet und mehrfach. Die Vereinigung ergibt trotzdem immer dasselbe: ' +
    'Diese Menge ist ein konfliktfreier replizierter Datentyp.',
  takeaway: 'Beim Zusammenführen dürfen Reihenfolge und Duplikate nicht zählen.',
  labels: {
    counts: 'behält',
    result: 'vereinigt',
  },
  teacher:
    'Das Zusammenführen eines CRDT ist kommutativ, assoziativ und idempotent (Shapiro et al. 2011). Diese ' +
    'Menge kann nur wachsen; zum Löschen braucht es Tombstones. Der Zähler behält pro Knoten den höchsten ' +
    'Stand, zusammen also {total}. Anders als bei „Stille Post“ werden Werte exakt kopiert. Dynamo behält ' +
    'stattdessen widersprüchliche Versionen für den Client.',
  next: 'Trenne die Knoten, schreib auf beide, verbinde sie.',
};
