export default {
  name: 'Netzwerkpartitionen',
  goal: 'Vorhersagen, was mit einem Update während und nach einer Netzwerkpartition geschieht.',
  setup:
    'Eine Partition trennt die Knoten 1–4 von 5–8. Eine Seite verbreitet {pizza}, die andere den neueren Wert ' +
    '{sushi}. Ein Knoten sendet einen neuen Wert vier Runden lang an je einen zufälligen anderen. Nach 20 Runden ' +
    'endet die Partition.',
  steps: {
    write: [
      'Das Netz zerfällt. Knoten 1 schreibt „{pizza}“, danach schreibt Knoten 5 „{sushi}“.',
      'Eine Netzwerkpartition hält den neueren Wert, {sushi}, von den Knoten 1–4 fern.',
    ],
    guess: 'Jeder sendet einen neuen Wert vier Runden lang. Die Partition endet in Runde 20.',
    stop: [
      'Jeder Knoten verbraucht seine vier Nachrichten.',
      'Nach Runde {last} sendet niemand mehr {sushi}, lange bevor die Partition endet.',
    ],
    heal: [
      'Nachrichten kommen wieder durch.',
      'Die Partition ist vorbei, doch niemand sendet. Die Knoten 1–4 behalten {pizza}.',
    ],
    repair: [
      'Anti-Entropie: Zufällige Paare vergleichen alle ihre Daten.',
      'Mit Anti-Entropie vergleichen Knoten {stale} und {fresh} ihre Daten und behalten die neuere Version.',
    ],
    end: [
      'Weitere Paare vergleichen ihre Daten.',
      'Das Ende der Partition änderte nichts. Anti-Entropie bringt {sushi} zu allen 8 Knoten.',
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
  labels: {
    informed: 'Knoten, die {sushi} sagen',
    sending: 'Knoten, die {sushi} senden, pro Runde',
    rounds: 'Runden',
    healed: 'Partition endet',
    repair: 'Anti-Entropie an',
    rumor: 'nur Gerücht',
    antiEntropy: 'Anti-Entropie, alle 2 Runden',
    allData: 'sendet alles, was er hat',
  },
  teacher:
    'Deshalb haben Cassandra, Consul und Riak alle Anti-Entropie. Würden die Knoten nie aufhören zu senden, ' +
    'sagten nach zehn Runden {never} von 8 {sushi}, um den Preis endloser Duplikate.',
  next: 'Teile den Cluster erneut. Kommt Anti-Entropie durch?',
};
