export default {
  name: 'Merkle-Bäume',
  goal: 'Mit einem Merkle-Baum einen abweichenden Eintrag finden und die nötigen Vergleiche zählen.',
  setup:
    'Zwei Replikate haben je einen Binärbaum aus 15 Hashes: 8 Blätter hashen die Einträge, jeder Elternknoten ' +
    'seine zwei Kinder. Genau ein Eintrag weicht ab. Die Knoten beginnen an der Wurzel und vergleichen beide ' +
    'Kinder jedes abweichenden Hashs.',
  steps: {
    start: 'Der Hash des Schlüssels bestimmt den Bucket, auf beiden Knoten denselben.',
    parents: 'Jedes Blatt hasht einen Bucket (leer: 000), jeder Elternknoten seine zwei Kinder.',
    write: 'Knoten 1 fügt {sushi} hinzu. Das Blatt ändert sich, und jeder Hash darüber auch.',
    guess: 'Wir sehen, welches Blatt abweicht. Die Knoten müssen dafür Hashes vergleichen.',
    halves: 'Die Wurzeln weichen ab, also folgen beide Kinder. Die rechte Hälfte ist gleich und entfällt.',
    leaves: 'Sieben Vergleiche finden das Blatt: die Wurzel, dann zwei pro Ebene.',
    rule: 'Die Regel: Steige ab, wo ein Hash abweicht, bis zu einem Blatt.',
    digest: 'Knoten 1 sendet einen Digest des abweichenden Buckets: Er hat Key 12 und 13.',
    repair: [
      'Knoten 2 fordert an, was ihm fehlt.',
      'Knoten 2 antwortet, dass ihm Key 13 fehlt, und Knoten 1 sendet nur {sushi}.',
    ],
    cost: 'Große Bäume sparen mehr: {few} Vergleiche bei {small} Blättern, nur {compared} bei {large}.',
    end: 'Beide Knoten haben {sushi}, und die Wurzeln sind wieder gleich.',
  },
  question: 'Wie viele Hashes vergleichen sie ab der Wurzel?',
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
  labels: {
    request: 'Anfrage',
    bucket: 'Bucket des Blatts',
    oldKey: 'Key 12',
    newKey: 'Key 13',
    have: 'Ich habe:',
    lack: 'Mir fehlt:',
    cost: 'Verglichene Hashes für ein abweichendes Blatt',
    smallList: '{small} Blätter: jedes vergleichen',
    smallTree: '{small} Blätter: die Wurzel, dann je 2 auf {depth} Ebenen',
    largeList: '{large} Blätter: jedes vergleichen',
    largeTree: '{large} Blätter: die Wurzel, dann je 2 auf {largeDepth} Ebenen',
    key: 'Key',
    numberedBucket: 'Bucket',
  },
  teacher:
    'Jede Ebene kostet eine Nachricht, und wenn die meisten Einträge abweichen, ist eine Versionsliste ' +
    'günstiger. Bei dieser Größe wäre auch ein Digest günstiger. Dynamo, Riak und Cassandras Repair nutzen ' +
    'Merkle-Bäume, weil sie Millionen Schlüssel vergleichen, die jeder Knoten schreiben darf. Der Digest ' +
    'nennt auch die Version jedes Schlüssels.',
  next: 'Sende mehrere Updates. Welche Teilbäume bleiben gleich?',
};
