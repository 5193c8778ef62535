export default {
  name: 'Gossip-Sturm',
  steps: {
    meet: '100 Knoten treten über 3 Server bei. Jeder Beitritt überträgt {join}.',
    guess: 'Ein Rollout startet zehn Knoten pro Sekunde neu. Jede Leitung schafft {carries}/s.',
    roll: [
      'Jeder neu gestartete Knoten holt die Mitgliederliste von einem Server.',
      'Die Beitritte überlasten die Server, und Nachrichten stauen sich.',
    ],
    echo: [
      'Die Neustarts sind vorbei, doch die Acks stecken noch im Stau.',
      'Acks kommen zu spät, und {mourners} Knoten erklären Server {victim} für tot.',
    ],
    feedback: 'Der Sturm nährt sich selbst: Stau erzeugt Verdacht und mehr Nachrichten.',
    compare: 'Bei einem Neustart pro Sekunde bleibt die Last unter der Kapazität.',
    slow: [
      'Der langsame Rollout läuft durch alle 97 Knoten.',
      'Der langsame Rollout endet ohne einen einzigen Fehlalarm.',
    ],
    end: 'Ein schneller Rollout flutet die Leitungen, und gesunde Server wirken tot.',
  },
  question: 'Wie viele gesunde Knoten werden für tot erklärt?',
  options: {
    none: 'Keiner',
    few: 'Einige wenige',
    many: 'Dutzende',
  },
  result: '{victims}',
  why:
    'Nachrichten warten bis zu {fastWait}, Proben scheitern, jeder Verdacht erzeugt Last. Auch Slacks ' +
    'Ausfall 2022 begann mit einem Consul-Rollout; dort traf es die Datenbank.',
  takeaway: 'Überlast sieht aus wie Ausfall: Drossle Neustarts.',
  labels: {
    suspicions: 'Falsche Verdächtigungen',
    messages: 'Nachrichten nach dem Rollout',
    unlimited: 'Gleicher Rollout, freie Leitungen',
    main: 'Überlastete Leitungen',
    fast: '10 Neustarts/s',
    slow: '1 Neustart/s',
  },
  teacher:
    'Jeder Server braucht allein für Beitritte {need}/s, hat aber nur {carries}/s. Größe und Zahl der ' +
    'Beitritte wachsen mit dem Cluster. Bei einem Neustart pro Sekunde beträgt die längste Wartezeit ' +
    '{slowWait}, und {none} der Läufe bleiben ohne Fehlalarm. Slacks Ausfall vom 22. Februar 2022 gilt oft ' +
    'als Gossip-Sturm, doch der öffentliche Bericht nennt keinen: Agenten wurden viertelweise neu ' +
    'gestartet, ihre Caches durch leere ersetzt, und Cache-Misses überlasteten die Datenbank. Dieser Lauf ' +
    'zeigt eine ähnliche Rückkopplung, keine Rekonstruktion.',
  next: 'Lass den Lauf weitergehen. Wann erholen sich die Server?',
};
