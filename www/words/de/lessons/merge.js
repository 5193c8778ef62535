export default {
  name: 'Zusammenführen: CRDTs',
  goal: 'Zwei Replikate einer Menge oder eines Zählers so zusammenführen, dass nichts fehlt oder doppelt zählt.',
  setup:
    'Zwei Knoten teilen einen Zähler; jeder notiert, wie viele Erhöhungen er von jedem Knoten kennt. Knoten 1 ' +
    'kennt eine eigene und eine von Knoten 2. Knoten 2 kennt zwei eigene und keine von Knoten 1.',
  steps: {
    add: 'Ohne Verbindung fügt Knoten 1 einer Menge A hinzu, Knoten 2 B. Wie bleibt beides erhalten?',
    first: 'Nur B kommt durch. Knoten 1 bildet die Vereinigung mit seiner Menge.',
    second: 'Dann kommt A durch. Knoten 2 vereinigt in umgekehrter Reihenfolge und erhält dasselbe.',
    again: 'Erneutes Zusammenführen ändert nichts: Duplikate sind harmlos. So ein Datentyp heißt CRDT.',
    increment: 'Nun ein Zähler: Knoten 1 erhöht nur n1, Knoten 2 nur n2. Sein Wert ist die Summe der beiden.',
    share: 'Nur die Stände von Knoten 2 kommen an: Knoten 1 erfährt von dessen Erhöhung.',
    guess: 'Knoten 2 erhöht noch einmal, und Knoten 1 weiß noch nichts davon.',
    counter: [
      'Jeder Knoten sendet dem anderen seine Stände.',
      'Jedes Replikat behält je Knoten das Maximum. Der Wert ist die Summe: {total}.',
    ],
    end: 'Knoten 1 hat einmal erhöht, Knoten 2 zweimal. Beide Replikate zeigen {total}.',
  },
  question: 'Beide zeigen 2. Was zeigen sie nach dem Abgleich?',
  options: {
    two: '2',
    three: '3',
    four: '4',
  },
  why:
    'Die Summe beider Stände zählt eine Erhöhung doppelt, der größere Stand verliert eine. Das Maximum pro Knoten ' +
    'ergibt 3, egal wie spät oder oft Nachrichten kommen.',
  takeaway: 'Beim Zusammenführen dürfen Reihenfolge und Duplikate nicht zählen.',
  labels: {
    counts: 'Maximum',
    merged: 'Ergebnis',
    result: 'vereinigt',
  },
  teacher:
    'Das Zusammenführen eines CRDT ist kommutativ, assoziativ und idempotent (Shapiro et al. 2011). Diese Menge ' +
    'kann nur wachsen; zum Löschen braucht es Tombstones. Der Zähler behält pro Knoten den höchsten Stand, ' +
    'zusammen also {total}. Anders als bei „Stille Post“ werden Werte exakt kopiert. Dynamo behält stattdessen ' +
    'widersprüchliche Versionen für den Client.',
  next: 'Eingeben zählt bei Knoten 1 um 1 hoch. Nach dem Verbinden sollen beide genau 5 zeigen.',
  nextAnswer:
    'Drück zweimal Eingeben: Dann hat Knoten 1 dreimal gezählt und Knoten 2 zweimal. Knoten 1 zeigt nur 4, bis der ' +
    'Merge die zweite Erhöhung von Knoten 2 bringt.',
};
