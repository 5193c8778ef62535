export default {
  name: 'Merkle-Bäume',
  goal: 'Mit einem Merkle-Baum einen abweichenden Eintrag finden und die nötigen Vergleiche zählen.',
  setup:
    'Zwei Replikate haben je einen Binärbaum aus 15 Hashes: 8 Blätter hashen die Einträge, jeder Elternknoten ' +
    'seine zwei Kinder. Genau ein Eintrag weicht ab. Die Knoten beginnen an der Wurzel und vergleichen beide ' +
    'Kinder jedes abweichenden Hashs.',
  steps: {
    start: 'Zwei Replikate hashen ihre Daten zu einem Baum. Gleiche Daten, gleiche Hashes.',
    write: '{sushi} ändert ein Blatt. Eltern hashen ihre Kinder, also ändert sich der ganze Pfad.',
    guess: 'Die Knoten vergleichen von oben und prüfen bei einem Unterschied beide Kinder.',
    roots: 'Die Wurzeln sind verschieden, also auch mindestens ein Eintrag.',
    halves: 'Eine Hälfte hat auf beiden Knoten denselben Hash und wird übersprungen.',
    quarters: 'Folge den abweichenden Hashes. Überspringe gleiche Teilbäume.',
    leaves: 'Die Wurzel und zwei Hashes pro Ebene führen zum abweichenden Blatt.',
    rule: 'Die Regel: Steige ab, wo ein Hash abweicht, bis zu einem Blatt.',
    repair: [
      'Die Knoten vergleichen die Einträge dieses Blatts.',
      'Verglichen wird nur dieses Blatt, und Knoten 1 sendet den fehlenden Eintrag.',
    ],
    end: 'Beide Knoten haben {sushi}, und die Wurzeln sind wieder gleich.',
  },
  question: 'Wie viele der 15 Hashes vergleichen sie?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Alle 15',
  },
  why:
    'Ein gleicher Hash schließt alles darunter aus. Bei einer Million Blättern genügen 41 Hashes: die ' +
    'Wurzel und je zwei auf 20 Ebenen.',
  takeaway: 'Je weniger Unterschiede, desto mehr spart ein Merkle-Baum.',
  labels: { digest: 'Digest des Blatts', entry: 'ein Eintrag' },
  teacher:
    'Jede Ebene kostet eine Nachricht, und wenn die meisten Einträge abweichen, ist eine Versionsliste ' +
    'günstiger. Bei dieser Größe wäre auch ein Digest günstiger. Dynamo, Riak und Cassandras Repair nutzen ' +
    'Merkle-Bäume, weil sie Millionen Schlüssel vergleichen, die jeder Knoten schreiben darf. Das Bild zeigt ' +
    'drei Stellen jedes 64-Bit-Hashs.',
  next: 'Sende mehrere Updates. Welche Teilbäume bleiben gleich?',
};
