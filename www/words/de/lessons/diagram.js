export default {
  name: 'Ideale und echte Bäume',
  goal: 'Einen geplanten Verteilbaum mit den Bäumen vergleichen, die zufälliges Gossip erzeugt.',
  setup:
    'In einem idealen Baum aus fünf Knoten sendet 1 an 2 und 3. Dann sendet 2 an 4, während 3 an 5 sendet. Bei ' +
    'Gossip sendet jeder Knoten, der das Update erhält, an zwei zufällige der vier anderen. Betrachte die ersten ' +
    'zwei Runden.',
  steps: {
    plan: 'Ein geplanter Baum erreicht fünf Knoten mit vier Nachrichten.',
    guess: 'Gossip hat keinen Plan: Jeder sendet an zwei zufällige andere (Fanout 2).',
    second: [
      'Jeder Knoten sendet an zwei zufällige andere.',
      'In diesem ausgesuchten Lauf folgen die blauen Pfeile dem Plan. Graue sind Duplikate.',
    ],
    odds: 'Ein Knoten kann 2 von 4 anderen auf 6 Arten wählen. Wenige passen zum Plan.',
    again: ['Ein anderer Lauf wählt anders.', 'Dieser Lauf bildet einen anderen Baum, der Knoten {left} nie erreicht.'],
    large: [
      'Jetzt mit 15 Knoten. Ein geplanter Baum verschwendet keine Nachricht.',
      'In drei Runden erreicht ein geplanter Baum alle 15 Knoten, dieser Lauf nur {reached}.',
    ],
    end: 'Von diesen {sent} Nachrichten sind {duplicates} Duplikate, und aus einem Duplikat wächst kein Ast.',
  },
  question: 'Wie oft bildet Gossip genau den geplanten Baum?',
  options: {
    five: '1 von 5 Läufen',
    fifty: '1 von 50 Läufen',
    fiveHundred: '1 von 500 Läufen',
  },
  result: '1/6 × 2/6 × 2/6 = 1 von {rarity} Läufen',
  why:
    'Ein bestimmter Baum entsteht selten, doch viele sind ebenso gut. Gossip braucht keinen Plan, sendet aber ' +
    'Duplikate an schon informierte Knoten.',
  takeaway: 'Duplikate sind der Preis für den Verzicht auf Koordination.',
  table: [
    ['Knoten', 'Sendet an', 'Passende Wahl'],
    ['1', '2 und 3', '1 von 6: (2, 3)'],
    ['2', '4, nicht an 5', '2 von 6: (4, 1), (4, 3)'],
    ['3', '5, nicht an 4', '2 von 6: (5, 1), (5, 2)'],
  ],
  teacher:
    'Der erste Seed wurde passend zum idealen Baum ausgesucht. Auf beliebigem Weg erreichen zwei Runden in {all} ' +
    'von {runs} Läufen alle fünf Knoten. Frag, was ein Absturz im idealen Baum anrichtet: Er kappt einen ganzen ' +
    'Ast.',
  next: 'Speise ein Update ein und zeichne seinen Baum.',
};
