export default {
  name: 'Merkle-Bäume',
  goal: 'Mit einem Merkle-Baum einen abweichenden Eintrag finden und die nötigen Vergleiche zählen.',
  setup:
    'Zwei Replikate haben je einen Binärbaum aus 15 Hashes: 8 Blätter hashen die Einträge, jeder Elternknoten ' +
    'seine zwei Kinder. Genau ein Eintrag weicht ab. Die Knoten beginnen an der Wurzel und vergleichen beide ' +
    'Kinder jedes abweichenden Hashs.',
  steps: {
    start: 'Die Einträge verteilen sich auf acht Buckets. Jedes Blatt ist der Hash eines Buckets.',
    parents: 'Jeder Elternknoten ist der Hash seiner zwei Kinder, bis zur Wurzel.',
    write: 'Knoten 1 fügt {sushi} hinzu. Das Blatt ändert sich, und jeder Hash darüber auch.',
    guess: 'Ein Blatt weicht ab, aber die Knoten wissen nicht, welches.',
    roots: 'Die Wurzeln sind verschieden, also auch mindestens ein Eintrag.',
    halves: 'Die Knoten vergleichen beide Kinder. Rechts sind die Hashes gleich: Diese Hälfte entfällt.',
    quarters: 'Folge den abweichenden Hashes. Überspringe gleiche Teilbäume.',
    leaves: 'Sieben Vergleiche finden das Blatt: die Wurzel, dann zwei pro Ebene.',
    rule: 'Die Regel: Steige ab, wo ein Hash abweicht, bis zu einem Blatt.',
    digest: 'Jeder Eintrag hat einen Schlüssel. Knoten 1 nennt die Schlüssel im abweichenden Bucket.',
    repair: [
      'Knoten 2 fordert an, was ihm fehlt.',
      'Knoten 2 fordert den fehlenden Schlüssel an, und Knoten 1 sendet nur {sushi}.',
    ],
    cost: 'Große Bäume sparen mehr: Unter {leaves} Blättern finden {compared} Vergleiche das eine.',
    end: 'Beide Knoten haben {sushi}, und die Wurzeln sind wieder gleich.',
  },
  question: 'Wie viele Hashes vergleichen sie ab der Wurzel?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Alle 15',
  },
  why: 'Ein gleicher Hash schließt alles darunter aus. Doppelt so viele Blätter kosten nur zwei Vergleiche mehr.',
  takeaway: 'Ein Merkle-Baum findet seltene Unterschiede schnell.',
  labels: {
    bucket: 'Bucket des Blatts',
    oldKey: 'Key 12',
    newKey: 'Key 13',
    have: 'Ich habe:',
    want: 'Sende mir:',
    cost: 'Verglichene Hashes für ein abweichendes Blatt',
    list: 'jedes Blatt',
    tree: 'im Baum absteigen',
  },
  teacher:
    'Jede Ebene kostet eine Nachricht, und wenn die meisten Einträge abweichen, ist eine Versionsliste ' +
    'günstiger. Bei dieser Größe wäre auch ein Digest günstiger. Dynamo, Riak und Cassandras Repair nutzen ' +
    'Merkle-Bäume, weil sie Millionen Schlüssel vergleichen, die jeder Knoten schreiben darf. Das Bild zeigt ' +
    'drei Stellen jedes 64-Bit-Hashs und lässt die Version weg, die ein Digest zu jedem Schlüssel nennt.',
  next: 'Sende mehrere Updates. Welche Teilbäume bleiben gleich?',
};
