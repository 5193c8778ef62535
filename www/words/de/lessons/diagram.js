export default {
  name: 'Ideale und echte Bäume',
  goal: 'Einen geplanten Verteilbaum mit den Bäumen vergleichen, die zufälliges Gossip erzeugt.',
  setup:
    'In einem idealen Baum aus fünf Knoten sendet 1 an 2 und 3. Dann sendet 2 an 4, während 3 an 5 sendet. Bei ' +
    'Gossip sendet jeder Knoten, der das Update erhält, an zwei zufällige der vier anderen. Betrachte die ersten ' +
    'zwei Runden.',
  steps: {
    guess: 'Dieser Baum ist geplant. Bei Gossip sendet jeder an zwei zufällige andere (Fanout 2).',
    second: [
      'Jeder Knoten sendet an zwei zufällige andere.',
      'Dieser Lauf wurde passend ausgesucht. Seine {wasted} weiteren Nachrichten sind Duplikate (grau).',
    ],
    odds: 'Vier andere ergeben sechs Paare. Knoten 1, 2 und 3 müssen je ein passendes wählen.',
    again: ['Ein anderer Lauf wählt anders.', 'Meist entsteht ein anderer Baum. Dieser erreicht Knoten {left} nie.'],
    large: [
      'Jetzt mit 15 Knoten. Der ideale Baum verschwendet keine Nachricht.',
      'Bei 15 Knoten erreicht der ideale Baum in drei Runden alle, der Zufall nur {reached}.',
    ],
    end: 'Von diesen {sent} Nachrichten sind {duplicates} Duplikate, und aus einem Duplikat wächst kein Ast.',
  },
  question: 'Wie oft erreicht Gossip 4 und 5 nur auf diesen Wegen?',
  options: {
    five: '1 von 5 Läufen',
    fifty: '1 von 50 Läufen',
    fiveHundred: '1 von 500 Läufen',
  },
  result: '1/6 × 2/6 × 2/6 = 1 von {rarity} Läufen',
  why:
    'Einen idealen Baum muss jemand planen. Der Zufall braucht keinen Plan, doch manche Nachrichten sind redundant: ' +
    'Sie treffen schon informierte Knoten.',
  takeaway: 'Duplikate sind der Preis für den Verzicht auf Koordination.',
  table: [
    ['Absender', 'Passende Paare', 'Chance'],
    ['Knoten 1', '2 und 3', '1/6'],
    ['Knoten 2', '4 und 1 oder 4 und 3', '2/6'],
    ['Knoten 3', '5 und 1 oder 5 und 2', '2/6'],
  ],
  teacher:
    'Der erste Seed wurde passend zum idealen Baum ausgesucht. Auf beliebigem Weg erreichen zwei Runden in {all} ' +
    'von {runs} Läufen alle fünf Knoten. Frag, was ein Absturz im idealen Baum anrichtet: Er kappt einen ganzen ' +
    'Ast.',
  next: 'Speise ein Update ein und zeichne seinen Baum.',
};
