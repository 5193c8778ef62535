export default {
  name: 'Ein Drittel stirbt auf einmal',
  steps: {
    calm: 'Die Schlüssel sind auf 15 Shards verteilt. Jeder hat einen Master und eine Replik.',
    guess: 'Gleich sterben zehn der 30 Knoten, zufällig gewählt.',
    kill: [
      'Zehn Knoten sind tot. Wo ein Master fehlt, bittet seine Replik um Stimmen.',
      '{down} Shards bleiben weg: Master und Replik sind beide tot.',
    ],
    apart: 'Noch einmal, in drei Gebäuden. Keine Replik steht im selben wie ihr Master.',
    power: ['In einem Gebäude fällt der Strom aus: wieder zehn Knoten.', 'Nach {outage} sind alle Shards wieder da.'],
  },
  question: 'Wie viele der 15 Shards bleiben weg?',
  options: { none: 'Keiner: Es gibt Repliken', few: '1 bis 3', many: '4 oder mehr' },
  result: '{down} von 15',
  why: 'Ein Drittel der Master stirbt, und etwa ein Drittel davon verliert auch die Replik. Einen solchen Shard bringt keine Wahl zurück. Bei {loses} von {runs} solchen Abstürzen geht mindestens einer verloren.',
  teacher:
    'Zwölf echte Cluster mit 30 Knoten, die zehn solche Knoten verloren, waren nach 3,6 bis 5,5 Sekunden wieder vollständig. Valkey strebt 2.000 Knoten bei 15 Sekunden Timeout an. ' +
    'In dieser Größe simuliert, kostet ein zufälliges Drittel etwa jeden neunten Shard. Fällt ein Gebäude aus, kommen alle zurück, aber 333 Repliken bitten zugleich um Stimmen, ' +
    'und wer verliert, wartet eine Minute: insgesamt zweieinhalb Minuten.',
  next: 'Nimm 45 Knoten und zwei Repliken je Master. Wie viele Shards kostet ein Drittel jetzt?',
};
