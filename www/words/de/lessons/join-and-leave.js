export default {
  name: 'Beitritt, Austritt, Absturz',
  goal: 'Vergleichen, wie ein Cluster von Beitritt, Austritt und Absturz erfährt.',
  setup:
    'Acht Knoten führen je eine Liste der Mitglieder. Knoten 3 meldet sich ab, und per Gossip wissen es nach etwa ' +
    'einer halben Sekunde alle. Dann stürzt Knoten 5 ohne Vorwarnung ab.',
  steps: {
    contact: [
      'Knoten 8 will beitreten, kennt aber nur die Adresse von Knoten 1.',
      'Knoten 8 kennt nur den Seed-Knoten 1 und holt dort die Mitgliederliste. Sonst weiß es niemand.',
    ],
    join: [
      'Damit es schneller geht als huckepack, sendet, wer es weiß, auch Gossip-Nachrichten.',
      'Neues reist mit den üblichen Pings, schneller per Gossip: Nach {join} kennen alle Knoten 8.',
    ],
    leave: ['Knoten 3 meldet sich ab.', 'Knoten 3 meldet sich ab. Das verbreitet sich genauso, in {leave}.'],
    guess: 'Knoten 5 stürzt ohne Vorwarnung ab. Alle anderen führen ihn noch als aktiv.',
    suspect: [
      'Einen Absturz kündigt niemand an. Erst muss jemand Knoten 5 anpingen.',
      'Niemand meldet einen Absturz. Die Probe von 6 scheitert: ein Verdacht („5: ?“), ein Timer läuft.',
    ],
    crash: [
      'Der Verdacht verbreitet sich. Jeder startet einen Timer; gezeigt ist nur der von Knoten 6.',
      'Jeder hat seinen Timer. Der von 6 endet zuerst; die anderen hören sein Urteil oder fällen eines.',
    ],
    end: 'Vom Beitritt wussten alle nach {join}, vom Austritt nach {leave}, vom Absturz nach {crash}.',
  },
  question: 'Wie lange dauert es beim Absturz, verglichen mit Austritt?',
  options: {
    same: 'Etwa gleich lang',
    twice: 'Etwa doppelt so lang',
    longer: 'Über 5× so lang',
  },
  result: '{crash} statt {leave}',
  why:
    'Beitritt und Austritt sind Updates und verbreiten sich per Gossip. Ein abgestürzter Knoten meldet nichts: ' +
    'Erst muss eine Probe scheitern und ein Verdacht ablaufen.',
  takeaway: 'Sauber abmelden: Ein Absturz kostet einen Timeout.',
  labels: {
    request: 'Beitritt',
    reply: 'Mitgliederliste',
    about3: '3 {value}',
    about5: '5 {value}',
    about8: '8 {value}',
  },
  teacher:
    'Die Gossip-Nachrichten alle 0,2 s sind eine Ergänzung von memberlist: Im SWIM-Artikel reisen Updates nur ' +
    'huckepack auf Pings und Acks. Der Beitritt ist ein Push-Pull: ' +
    'Beide Knoten tauschen ihre ganze Mitgliederliste aus. Jedes laufende Mitglied eignet sich als Kontakt; in der ' +
    'Praxis trägt man mehrere ein. Eine Probe hat hier zwei Helfer, kein TCP und einen festen Verdachts-Timeout. ' +
    'In {missed} der Läufe verfehlt der Gossip einen Knoten, und auch der Austritt dauert Sekunden.',
  next: 'Hol Knoten 5 mit Neustart zurück. Wie lange dauert es, bis alle davon wissen?',
  nextAnswer:
    'Meist weniger als eine Sekunde. Ein neu gestarteter Knoten meldet sich selbst, und Gossip verbreitet das. Es muss also kein Timeout ablaufen.',
};
