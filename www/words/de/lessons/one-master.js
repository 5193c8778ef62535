export default {
  name: 'Zentrale oder Gossip',
  goal: 'Gossip und einen zentralen Server nach Tempo, Last und Fehlertoleranz vergleichen.',
  setup:
    'Ein Cluster aus 10.000 Knoten hat keinen zentralen Server. Jede Sekunde tauscht jeder Knoten Updates mit einem ' +
    'zufälligen anderen, in beide Richtungen (Push-Pull). Ein Knoten schreibt ein Update.',
  steps: {
    poll: [
      '10.000 Knoten fragen jede Sekunde denselben Server.',
      'Knoten 1 ist der Server. Jede Runde (1 s) fragen ihn alle anderen (graue Linien).',
    ],
    write: [
      'Knoten 2 sendet ein Update an den Server.',
      'Knoten 2 schreibt ein Update. Die Antworten des Servers (blau) verteilen es in {fast} s.',
    ],
    dead: [
      'Der Server stürzt ab, und Knoten 3 hat ein neues Update.',
      'Der Server ist abgestürzt. Knoten 3 schreibt ein neues Update, doch niemand erhält es.',
    ],
    guess: 'Push-Pull-Gossip: Pro Runde (1 s) beginnt jeder einen Tausch mit einem zufälligen Knoten.',
    all: [
      'Nun nutzen alle 10.000 Knoten Gossip.',
      'Mit Gossip erhielt keiner der 10.000 Knoten mehr als {busiest} Nachrichten pro Sekunde.',
    ],
    speed: 'Gossip ist langsamer: Alle sind nach {all} s informiert, mit Server nach {fast} s.',
    kill: [
      'Auch hier stürzt Knoten 1 ab, und Knoten 3 hat ein Update.',
      'Knoten 1 stürzt beide Male ab. Bei Gossip informieren die anderen einander (blaue Linien).',
    ],
    end: 'Ein Absturz stoppt die Zentrale, aber nicht Gossip.',
  },
  question: 'Wie viele Nachrichten/s erhält einer von 10.000 höchstens?',
  options: {
    one: '1',
    tens: 'etwa 10',
    hundreds: 'etwa 100',
    thousands: '10.000',
  },
  result: '{busiest}',
  why:
    'Mit Server hängen alle vom selben Knoten ab. Bei Gossip wählt jeder jede Sekunde zufällig neu: Die Last ' +
    'verteilt sich, und kein Knoten ist unersetzlich.',
  takeaway: 'Gossip ist langsamer, aber ohne Engpass und Single Point of Failure.',
  labels: {
    main: 'Zentraler Server',
    peers: 'Gossip',
    mainTime: 'Server: {fast} s',
    peersTime: 'Gossip: {all} s',
    received: 'Empfangene Nachrichten in 1 s',
    average: 'Gossip, Mittel, wenn alle informiert sind: eine Anfrage und eine Antwort auf die eigene',
    peak: 'Gossip, Höchstwert: Zufällig wählten viele zugleich denselben Knoten',
  },
  teacher:
    'Der am stärksten belastete Knoten setzt die Grenze. Einen Server kann man vergrößern, replizieren oder ' +
    'seltener fragen, und viele Systeme tun das mit Erfolg. Seine Last wächst trotzdem mit dem Cluster; bei ' +
    'Gossip bleibt sie fast konstant. Die Abbildung zeigt eine Stichprobe der Knoten und höchstens 150 ' +
    'Nachrichten.',
  next: 'Schalte ein Zehntel aus und speise ein Update ein.',
};
