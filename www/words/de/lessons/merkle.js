export default {
  name: 'Merkle-Bäume',
  goal: 'Mit einem Merkle-Baum einen abweichenden Eintrag finden und die nötigen Vergleiche zählen.',
  setup:
    'Zwei Replikate haben je einen Binärbaum aus 15 Hashes: 8 Blätter hashen die Einträge, jeder Elternknoten ' +
    'seine zwei Kinder. Genau ein Eintrag weicht ab. Die Knoten beginnen an der Wurzel und vergleichen beide ' +
    'Kinder jedes abweichenden Hashs.',
  steps: {
    start: 'Zwei Replikate müssen prüfen, ob sie gleich sind, ohne jeden Eintrag zu vergleichen.',
    parents: 'Im Merkle-Baum hasht ein Blatt einen Bucket mit Einträgen, ein Elternknoten seine zwei Kinder.',
    write: 'Knoten 1 fügt {sushi} hinzu. Das Blatt ändert sich, und jeder Hash darüber auch.',
    halves: 'Die Wurzeln weichen ab, also folgen beide Kinder. Die rechte Hälfte ist gleich und entfällt.',
    leaves: 'Sieben Vergleiche finden das Blatt: die Wurzel, dann zwei pro Ebene.',
    repair: [
      'Die Knoten vergleichen die Schlüssel in diesem einen Bucket.',
      'Knoten 1 sendet nur {sushi}, und die Wurzeln sind wieder gleich.',
    ],
    end: 'Hier durchsuchen {few} Vergleiche {small} Blätter. Eine Million Blätter bräuchte nur {million}.',
  },
  question: 'Wie viele Vergleiche ab der Wurzel finden dieses Blatt?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Alle 15',
  },
  why:
    'Anders als eine Versionsnummer vertragen Hashes jede Reihenfolge. Ein gleicher Hash schließt alles darunter ' +
    'aus: Doppelt so viele Blätter kosten nur zwei Vergleiche mehr.',
  takeaway: 'Ein Merkle-Baum findet seltene Unterschiede schnell.',
  teacher:
    'Jede Ebene kostet eine Nachricht, und wenn die meisten Einträge abweichen, ist eine Versionsliste günstiger. ' +
    'Bei dieser Größe wäre auch ein Digest günstiger. Dynamo, Riak und Cassandras Repair nutzen Merkle-Bäume, weil ' +
    'sie Millionen Schlüssel vergleichen, die jeder Knoten schreiben darf. Der Hash des Schlüssels bestimmt den ' +
    'Bucket, auf beiden Knoten denselben. Ein leerer Bucket hat den Hash 000.',
  next: 'Drück auf Trennen, dann zweimal auf Eingeben. Wie viele Blätter von Knoten 1 ändern sich?',
  nextAnswer:
    'Zwei, eines pro neuem Schlüssel. Beim Schreiben ändern sich nur das Blatt des Schlüssels und die Hashes darüber. Die anderen sechs Blätter stimmen weiter überein.',
};
