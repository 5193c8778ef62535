export default {
  name: 'Merkle-Bäume',
  steps: {
    start: 'Jedes Blatt hasht einige Einträge. Jeder Elternknoten hasht seine zwei Kinder.',
    write: 'Knoten 1 schreibt {sushi}. Jeder Hash von diesem Blatt bis zur Wurzel ändert sich.',
    guess: 'Die Knoten vergleichen von oben und prüfen bei einem Unterschied beide Kinder.',
    roots: 'Die Wurzeln sind verschieden, also auch mindestens ein Eintrag.',
    halves: 'Eine Hälfte hat auf beiden Knoten denselben Hash und wird übersprungen.',
    quarters: 'Folge den abweichenden Hashes. Überspringe gleiche Teilbäume.',
    leaves: 'Die Wurzel und zwei Hashes pro Ebene führen zum abweichenden Blatt.',
    repair: [
      'Die Knoten vergleichen die Einträge dieses Blatts.',
      'Knoten 1 sendet nur {sushi}, und die Bäume sind wieder gleich.',
    ],
    end: 'Wenige Hashes fanden den einen Eintrag, der fehlte.',
  },
  question: 'Wie viele der 15 Hashes vergleichen sie?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Alle 15',
  },
  why:
    'Ein gleicher Hash schließt alles darunter aus, also halbiert jede Ebene die Suche. Bei einer Million ' +
    'Blättern finden 41 Hashes einen Unterschied.',
  takeaway: 'Je weniger Unterschiede, desto mehr spart ein Merkle-Baum.',
  teacher:
    'Jede Ebene kostet eine Nachricht, und wenn die meisten Einträge abweichen, ist eine Versionsliste ' +
    'günstiger. Bei dieser Größe wäre auch ein Digest günstiger. Dynamo, Riak und Cassandras Repair nutzen ' +
    'Merkle-Bäume, weil sie Millionen Schlüssel vergleichen, die jeder Knoten schreiben darf. Das Bild zeigt ' +
    'drei Stellen jedes 64-Bit-Hashs; IP- und UDP-Header sind nicht mitgezählt.',
  next: 'Halte an, sende mehrere Updates und öffne den Tab Topologie. Wie viele Teilbäume sind noch gleich?',
};
