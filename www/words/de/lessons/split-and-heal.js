export default {
  name: 'Netzwerkpartitionen',
  goal: 'Vorhersagen, was mit einem Update während und nach einer Netzwerkpartition geschieht.',
  setup:
    'Eine Partition trennt die Knoten 1–4 von 5–8. Knoten 5 schreibt {sushi}. Ein Knoten sendet einen neuen Wert ' +
    'vier Runden lang an je einen zufälligen anderen. Nach 20 Runden endet die Partition.',
  steps: {
    write: [
      'Das Netz zerfällt, und Knoten 5 schreibt „{sushi}“. Jeder Knoten sendet nur viermal.',
      'Eine Netzwerkpartition hält den Wert von Knoten 5, {sushi}, von den Knoten 1–4 fern.',
    ],
    guess: 'Jeder sendet einen neuen Wert, ein Gerücht, vier Runden lang. Die Partition endet in Runde 20.',
    stop: [
      'Jeder Knoten verbraucht seine vier Nachrichten.',
      'Nach Runde {last} hat jeder {sushi} viermal gesendet und hört auf, lange bevor die Partition endet.',
    ],
    heal: [
      'Nachrichten kommen wieder durch.',
      'Die Partition ist vorbei, doch niemand sendet. Die Knoten 1–4 erhalten {sushi} nie.',
    ],
    repair: [
      'Anti-Entropie: Zufällige Paare vergleichen alle ihre Daten.',
      'Mit Anti-Entropie vergleichen zufällige Paare ihre Daten, und {sushi} erreicht alle 8 Knoten.',
    ],
  },
  question: 'Wie viele haben zehn Runden danach {sushi}?',
  options: {
    none: 'Weiterhin 4',
    some: '5 bis 7',
    all: 'Alle 8',
  },
  result: '{healed} von 8',
  why:
    'Ein Gerücht läuft nur eine Weile. Knoten 5–8 hatten vor dem Ende der Partition aufgehört. Anti-Entropie hört ' +
    'nie auf.',
  takeaway: 'Partitionen überdauern Gerüchte. Dagegen hilft Anti-Entropie.',
  teacher:
    'Deshalb haben Cassandra, Consul und Riak alle Anti-Entropie. Würden die Knoten nie aufhören zu senden, ' +
    'sagten nach zehn Runden {never} von 8 {sushi}, um den Preis endloser Duplikate.',
  next: 'Sorg dafür, dass die Hälfte der Knoten auch nach dem Ende einer Partition veraltet bleibt.',
  nextAnswer:
    'Schalte Anti-Entropie aus. Dann trenne das Netz, gib ein Update ein und verbinde erst, wenn kein Knoten mehr ' +
    'sendet.',
};
