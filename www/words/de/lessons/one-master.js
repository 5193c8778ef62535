export default {
  name: 'Zentrale oder Gossip',
  goal: 'Gossip und einen zentralen Server nach Tempo, Last und Fehlertoleranz vergleichen.',
  setup:
    'Ein Cluster aus 10.000 Knoten hat keinen zentralen Server. Jede Sekunde tauscht jeder Knoten Updates mit ' +
    'einem zufälligen anderen, in beide Richtungen (Push-Pull). Ein Knoten schreibt ein Update.',
  steps: {
    poll: 'Warum kein zentraler Server? Hier fragt jeder einmal pro Sekunde bei Knoten 1 nach, dem Master.',
    write: [
      'Knoten 2 sendet ein Update an den Master.',
      'Knoten 2 schreibt an den Master, und jeder erhält das Update mit seiner nächsten Abfrage.',
    ],
    dead: [
      'Der Master stürzt ab, und Knoten 3 hat ein neues Update.',
      'Der Master ist abgestürzt. Knoten 3 schreibt ein neues Update, doch niemand erhält es.',
    ],
    kill: [
      'Derselbe Absturz mit Gossip: Jeder tauscht pro Sekunde Updates mit einem zufälligen Knoten.',
      'Bei Gossip tauschen zufällige Paare ihre Updates, also hält derselbe Absturz nichts auf.',
    ],
    guess: 'Jeder beginnt pro Sekunde einen Tausch mit einem zufälligen Knoten. Nun denk an 10.000 Knoten.',
    all: [
      'Nun nutzen 10.000 Knoten Gossip.',
      'Die Last eines Masters wächst mit dem Cluster. Bei Gossip hat kein Knoten viel zu tun.',
    ],
    end: 'Gossip informiert 10.000 Knoten in {all} s, der Master in {fast} s.',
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
    'Ein Master bekommt jede Anfrage. Bei Gossip erhält ein Knoten im Schnitt zwei Nachrichten pro Sekunde. Weil der ' +
    'Zufall wählt, sind es bei manchen ein Mehrfaches.',
  takeaway: 'Gossip ist langsamer, aber ohne Engpass und Single Point of Failure.',
  labels: {
    seconds: 'Sekunden, bis alle es wissen',
    master: 'Master',
    swap: 'Tausch',
    central: 'Zentraler Server',
    gossip: 'Gossip',
    nodes: 'Knoten',
    received: 'Nachrichten/s, höchstens je Knoten',
  },
  teacher:
    'Der am stärksten belastete Knoten setzt die Grenze. Einen Master kann man vergrößern, replizieren oder ' +
    'seltener fragen, und viele Systeme tun das mit Erfolg. Seine Last wächst trotzdem mit dem Cluster; bei Gossip ' +
    'bleibt sie fast konstant. Im Mittel erhält ein Knoten pro Sekunde eine Anfrage und eine Antwort auf die ' +
    'eigene.',
  next: 'Der Master ist ausgefallen. Drück auf Neustart: Kommt das Update von Knoten 3 nun durch?',
  nextAnswer:
    'Ja, binnen etwa 2 s. Knoten 3 hat das Update noch und gibt es dem Master. Die anderen erhalten es bei ihrer nächsten Abfrage.',
};
