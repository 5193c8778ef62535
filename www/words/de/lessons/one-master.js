export default {
  name: 'Ohne Zentrale',
  steps: {
    poll: [
      '10.000 Knoten. Einmal pro Sekunde fragt jeder Knoten 1, ob es Neues gibt.',
      '{polls} Fragen pro Sekunde erreichen Knoten 1, und es gab gar nichts Neues.',
    ],
    write: ['Knoten 2 sagt Knoten 1 etwas Neues.', 'Alle haben gefragt, also wissen es alle.'],
    dead: [
      'Knoten 1 fällt aus, und Knoten 3 hat Neues.',
      'Alle fragen weiter. Keiner antwortet, keiner erfährt etwas.',
    ],
    guess: 'Jetzt ohne Zentrale: Einmal pro Sekunde gleicht sich jeder mit einem zufälligen anderen ab.',
    all: ['Einer hat Neues. Dann zwei, dann vier …', 'Alle 10.000 wissen es, und keiner wurde von allen gefragt.'],
    kill: [
      'Auch hier fällt Knoten 1 aus, und Knoten 3 hat Neues.',
      'Alle lebenden Knoten wissen es. Nichts hängt an Knoten 1.',
    ],
  },
  question: 'Wie viele Sekunden, bis alle 10.000 es wissen?',
  options: { tens: 'etwa 10', hundreds: 'etwa 100', thousands: 'etwa 1.000', never: 'Nie alle' },
  result: '{all} s',
  so: 'Die Hälfte wusste es nach {half} s.',
  why: 'Es sind nicht mehr Nachrichten als mit einer Zentrale. Sie sind nur gleichmäßig verteilt.',
  table: [
    ['Pro Sekunde', 'Zentrale', 'Gossip'],
    ['Nachrichten an den Knoten mit den meisten', '{polls}', '{busiest}'],
    ['Nachrichten an einen Knoten im Schnitt', '{mean}', '{gossipMean}'],
    ['am meisten Bytes an einen Knoten', '{writeIn}', '{gossipIn}'],
    ['am meisten Bytes von einem Knoten', '{writeOut}', '{gossipOut}'],
  ],
  teacher:
    'Es zählt die Last des am stärksten belasteten Knotens. Man kann die Zentrale größer machen, drei davon nehmen oder seltener fragen: Viele Systeme tun das, und es geht gut. ' +
    'Aber ihre Last wächst mit der Zahl der Knoten. Bei Gossip wächst die Last keines Knotens; nur die Zeit wächst ein wenig.',
  next: 'Schalte ein Zehntel der Knoten aus und sag einem etwas Neues.',
};
