export default {
  name: 'Kopien reparieren',
  steps: {
    start: 'Dreißig Knoten, jeder mit einer Kopie derselben dreißig Einträge.',
    none: [
      'In jeder Runde vergleicht jeder Knoten seine Kopie mit der eines anderen.',
      'Nichts war anders. Sie vergleichen trotzdem, immer weiter.',
    ],
    guess: 'Sie könnten alles schicken, eine Liste der Versionen, oder Fingerabdrücke immer kleinerer Teile.',
    many: [
      '26 der 30 Einträge ändern sich.',
      'Alle Kopien sind wieder gleich. Bei so viel Arbeit ist die Liste am billigsten.',
    ],
    few: ['Drei Einträge ändern sich.', 'Wieder gleich. Jetzt sind Fingerabdrücke am billigsten.'],
    one: ['Ein Eintrag ändert sich.', 'Je weniger sich unterscheidet, desto mehr sparen Fingerabdrücke.'],
  },
  question: 'Was braucht am wenigsten Bytes?',
  options: { full: 'Alles schicken', versions: 'Die Liste', merkle: 'Fingerabdrücke', depends: 'Es kommt darauf an' },
  why: 'Eine Liste kostet immer gleich viel, auch wenn nichts anders ist. Fingerabdrücke kosten dann fast nichts, aber jeder Unterschied muss aufgespürt werden.',
  table: [
    ['Geänderte Einträge', 'alles', 'Liste', 'Fingerabdrücke'],
    ['26 von 30', '{manyMain}', '{manyVersions}', '{manyMerkle}'],
    ['3', '{fewMain}', '{fewVersions}', '{fewMerkle}'],
    ['1', '{oneMain}', '{oneVersions}', '{oneMerkle}'],
    ['keiner', '{noneMain}', '{noneVersions}', '{noneMerkle}'],
  ],
  teacher:
    'Die Tabelle zeigt, wie viele Bytes ein Knoten in acht Runden verschickt hat. Die Fingerabdrücke bilden einen Merkle-Baum: ein Hash von allem, von jeder Hälfte, von jedem Viertel … ' +
    'Cassandras Gossip schickt Versionen, denn jeder Knoten schreibt nur seine eigenen Einträge. Dynamo, Riak und Cassandras Reparatur vergleichen Millionen gespeicherter Schlüssel mit Merkle-Bäumen.',
  next: 'Ändere, wie sie vergleichen, und achte auf die Bytes pro Sekunde.',
};
