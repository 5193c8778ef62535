export default {
  name: 'Ideale und echte Bäume',
  goal: 'Einen geplanten Verteilbaum mit den Bäumen vergleichen, die zufälliges Gossip erzeugt.',
  setup:
    'In einem idealen Baum aus fünf Knoten sendet 1 an 2 und 3. Dann sendet 2 an 4, während 3 an 5 sendet. Bei ' +
    'Gossip sendet jeder Knoten, der das Update erhält, an zwei zufällige der vier anderen. Betrachte die ersten ' +
    'zwei Runden.',
  steps: {
    plan: 'Ein geplanter Baum erreicht alle fünf Knoten in zwei Runden.',
    guess: 'Der Gossip-Code sendet an zwei zufällige andere (Fanout 2). Hält er mit dem Plan mit?',
    second: [
      'Jeder Knoten sendet an zwei zufällige andere.',
      'In diesem ausgesuchten Lauf folgen die blauen Pfeile dem Plan. Graue sind Duplikate.',
    ],
    other: ['Ein anderer Lauf wählt anders.', 'Dieser Lauf bildet einen anderen Baum, ist aber genauso schnell.'],
    again: ['Ein dritter Lauf wählt wieder anders.', 'Dieser Lauf hat Pech: Niemand wählt Knoten {left}.'],
    odds: 'Genau der geplante Baum ist selten, doch etwa jeder zweite Lauf ist genauso schnell.',
    large: [
      'Jetzt mit 15 Knoten. Ein geplanter Baum verschwendet keine Nachricht.',
      'Bei 15 Knoten fällt Gossip zurück: Dieser Lauf erreicht in drei Runden nur {reached}.',
    ],
    end: 'Von diesen {sent} Nachrichten sind {duplicates} Duplikate, und aus einem Duplikat wächst kein Ast.',
  },
  question: 'Wie oft erreicht Gossip alle fünf in zwei Runden?',
  options: {
    half: 'Etwa 1 von 2 Läufen',
    tenth: 'Etwa 1 von 10',
    fiftieth: 'Etwa 1 von 50',
  },
  result: 'Etwa 1 von 2 Läufen: {all}',
  why:
    'Zufall erzeugt Duplikate: Nachrichten an informierte Knoten. Der Plan für 15 Knoten braucht jede ' +
    'Nachricht, also wirft jedes Duplikat Gossip zurück.',
  takeaway: 'Duplikate sind der Preis für den Verzicht auf Koordination.',
  labels: {
    shares: 'Anteil an {runs} Läufen mit fünf Knoten',
    exact: 'Genau der geplante Baum, jeder Knoten am selben Platz',
    fast: 'Alle fünf in zwei Runden, egal wie',
  },
  teacher:
    'Die Seeds wurden so gewählt, dass jeder Ausgang vorkommt. Theoretisch hat genau dieser Baum die Chance ' +
    '1/6 × 2/6 × 2/6 = 1/54, ein ebenso schneller 19/36. Frag, was ein Absturz im idealen Baum anrichtet: Er kappt ' +
    'einen ganzen Ast.',
  next: 'Speise ein Update ein und zeichne seinen Baum.',
};
