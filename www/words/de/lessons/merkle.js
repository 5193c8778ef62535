export default {
  name: 'Merkle-Bäume',
  goal: 'Mit einem Merkle-Baum einen abweichenden Eintrag finden und die nötigen Vergleiche zählen.',
  setup:
    'Zwei Replikate haben je einen Binärbaum aus 15 Hashes: 8 Blätter hashen die Einträge, jeder Elternknoten ' +
    'seine zwei Kinder. Genau ein Eintrag weicht ab. Die Knoten beginnen an der Wurzel und vergleichen beide ' +
    'Kinder jedes abweichenden Hashs.',
  steps: {
    start: 'Jedes Feld ist ein Hash: ein Blatt von einigen Einträgen, jedes andere von zwei Kindern.',
    write: 'Knoten 1 schreibt {sushi}. Jeder Hash von diesem Blatt bis zur Wurzel ändert sich.',
    guess: 'Die Knoten vergleichen von oben und prüfen bei einem Unterschied beide Kinder.',
    roots: 'Die Wurzeln sind verschieden, also auch mindestens ein Eintrag.',
    halves: 'Eine Hälfte hat auf beiden Knoten denselben Hash und wird übersprungen.',
    quarters: 'Folge den abweichenden Hashes. Überspringe gleiche Teilbäume.',
    leaves: 'Die Wurzel und zwei Hashes pro Ebene führen zum abweichenden Blatt.',
    rule: 'Die Regel: Steige ab, wo ein Hash abweicht. Am Blatt nennt ein Digest die Versionen.',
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
    'Ein gleicher Hash schließt alles darunter aus. Bei so wenigen Daten wäre ein Digest günstiger, doch unter ' +
    'einer Million Blättern genügen 41 Hashes.',
  takeaway: 'Je weniger Unterschiede, desto mehr spart ein Merkle-Baum.',
  teacher:
    'Jede Ebene kostet eine Nachricht, und wenn die meisten Einträge abweichen, ist eine Versionsliste ' +
    'günstiger. Bei dieser Größe wäre auch ein Digest günstiger. Dynamo, Riak und Cassandras Repair nutzen ' +
    'Merkle-Bäume, weil sie Millionen Schlüssel vergleichen, die jeder Knoten schreiben darf. Das Bild zeigt ' +
    'drei Stellen jedes 64-Bit-Hashs; IP- und UDP-Header sind nicht mitgezählt.',
  next: 'Sende mehrere Updates. Welche Teilbäume bleiben gleich?',
};
