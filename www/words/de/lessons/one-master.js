export default {
  name: 'Zentrale oder Gossip',
  goal: 'Gossip und einen zentralen Server nach Tempo, Last und Fehlertoleranz vergleichen.',
  setup:
    'Ein Cluster aus 10.000 Knoten hat keinen zentralen Server. Jede Sekunde tauscht jeder Knoten Updates mit einem ' +
    'zufälligen anderen, in beide Richtungen (Push-Pull). Ein Knoten schreibt ein Update.',
  steps: {
    poll: [
      '10.000 Knoten fragen jede Sekunde denselben Server.',
      'Ein Server erhält {polls} Anfragen pro Sekunde, auch ohne Updates.',
    ],
    write: [
      'Knoten 2 sendet ein Update an den Server.',
      'Jeder erhält ein Update mit seiner nächsten Anfrage, nach etwa einer Sekunde.',
    ],
    dead: [
      'Der Server stürzt ab, und Knoten 3 hat ein neues Update.',
      'Ohne den Server erreicht das Update von Knoten 3 (blau) keinen anderen Knoten.',
    ],
    guess: 'Push-Pull-Gossip: Jede Sekunde kontaktiert jeder einen zufälligen Knoten (hier 8 Knoten).',
    all: [
      'Die Zahl der informierten Knoten vervielfacht sich jede Sekunde.',
      'Push-Pull erreicht alle 10.000 Knoten in {all} Runden zu je einer Sekunde.',
    ],
    kill: [
      'Auch hier stürzt Knoten 1 ab, und Knoten 3 hat ein Update.',
      'Fällt ein Knoten aus, erreicht Gossip trotzdem alle anderen 9.999.',
    ],
    end: 'Die Spitzenlast sinkt von {polls} auf {busiest} Nachrichten pro Sekunde.',
  },
  question: 'Wie viele Sekunden bis zu 10.000 Knoten?',
  options: {
    tens: 'etwa 10',
    hundreds: 'etwa 100',
    thousands: 'etwa 1.000',
    never: 'Nie',
  },
  result: '{all} s',
  why:
    'In beiden Fällen kontaktiert jeder Knoten pro Sekunde einen anderen. Mit Server wählen alle denselben. Bei ' +
    'Gossip wählen sie zufällig, also verteilt sich die Last.',
  takeaway: 'Gossip ist langsamer, aber ohne Engpass und Single Point of Failure.',
  labels: {
    main: 'Zentraler Server',
    gossip: 'Spitzenlast bei Gossip',
  },
  teacher:
    'Der am stärksten belastete Knoten setzt die Grenze. Einen Server kann man vergrößern, replizieren oder ' +
    'seltener fragen, und viele Systeme tun das mit Erfolg. Seine Last wächst trotzdem mit dem Cluster; bei ' +
    'Gossip bleibt sie fast konstant. Die Abbildung zeigt eine Stichprobe der Knoten und höchstens 1.500 ' +
    'Nachrichten.',
  next: 'Schalte ein Zehntel aus und speise ein Update ein.',
};
