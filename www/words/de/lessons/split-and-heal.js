export default {
  name: 'Getrennt und geheilt',
  steps: {
    cut: [
      'Eine Leitung bricht: Die Knoten 1 bis 8 erreichen 9 bis 16 nicht.',
      'Beide Seiten reden weiter, aber nichts kommt hinüber.',
    ],
    write: [
      'Knoten 1 hört „{pizza}“. Auf der anderen Seite hört Knoten 9 „{sushi}“, das ist neuer.',
      'Eine Seite sagt {pizza}, die andere {sushi}. Keiner sagt es mehr weiter.',
    ],
    guess: 'Gleich ist die Leitung repariert.',
    heal: ['Das Netz ist wieder ganz.', 'Immer noch {healed} von 16. Das Netz ist geheilt, die Daten sind es nicht.'],
    repair: ['Anti-Entropie: Zufällige Paare gleichen sich ab.', 'Alle 16 sagen {sushi}, {repaired} später.'],
    value: ['Noch eine Gefahr. Knoten 1 schreibt einen Wert, und der spricht sich herum.', 'Alle 16 haben ihn.'],
    delete: [
      'Knoten 16 ist abgeschnitten, und Knoten 1 löscht den Wert.',
      'Die anderen haben dafür einen Vermerk: „gelöscht“. Er heißt Grabstein.',
    ],
    forget: [
      'Um Platz zu sparen, werden alte Grabsteine weggeworfen.',
      'Die Vermerke sind weg. Nur Knoten 16 hat den Wert noch.',
    ],
    zombie: ['Knoten 16 ist zurück.', 'Der gelöschte Wert auch: Alle 16 haben ihn wieder.'],
  },
  question: 'Wie viele der 16 sagen acht Runden später {sushi}?',
  options: { none: '8, wie vorher', some: '9 bis 15', all: 'Alle 16' },
  result: '{healed} von 16',
  why: 'Ein Gerücht wird nur erzählt, solange es neu ist. Beide Seiten hatten das Interesse verloren, bevor die Leitung zurück war. Würde nie jemand aufhören, sagten {never} von 16 {sushi}.',
  teacher:
    'Cassandra, Consul und Riak lassen aus diesem Grund neben den Gerüchten einen langsamen Vergleich laufen. ' +
    'Für den Wert, der zurückkam, kann der Vergleich nichts: Ohne Grabstein sehen „gelöscht“ und „nie gehört“ gleich aus. ' +
    'Ein Grabstein muss also jede Abwesenheit überdauern: Cassandra hebt ihn zehn Tage auf und verlangt in dieser Zeit eine Reparatur.',
  next: 'Trenne den Cluster bei laufender Anti-Entropie. Überbrückt sie die Lücke?',
};
