export default {
  name: 'Redis: geteilte Stimmen',
  steps: {
    calm: 'Fünf Master, fünf Repliken. Ein Failover braucht die Mehrheit aller fünf.',
    kill: [
      'Die Master 1 und 2 stürzen zugleich ab.',
      'Die Master 1 und 2 sind ausgefallen. Drei Master können noch abstimmen.',
    ],
    guess: 'Die Repliken 6 und 7 kandidieren in derselben Epoche. Jeder Master hat eine Stimme pro Epoche.',
    split: 'Knoten 6 erhält zwei Stimmen, Knoten 7 eine. Nötig wären je drei.',
    vote: [
      'Beide Repliken warten vier Timeouts bis zum nächsten Versuch.',
      'Beim zweiten Versuch hat jede Replik ihre eigene Epoche, und beide gewinnen.',
    ],
    end: 'Die geteilten Stimmen verlängerten den Ausfall auf {outage}.',
  },
  question: 'Wer gewinnt, wenn die Stimmen zwei zu eins ausfallen?',
  options: {
    both: 'Beide',
    one: 'Die mit zwei Stimmen',
    neither: 'Keine',
  },
  why:
    'Jede Replik wartet eine zufällige Zeit, daher sind Kollisionen selten: {collide} von {runs} Läufen ' +
    'brauchten eine zweite Wahl.',
  takeaway: 'Eine Stimme pro Epoche ist sicher, kann aber Zeit kosten.',
  labels: {
    split: 'Epoche {splitEpoch}: keine Replik hat 3 Stimmen',
    first: 'Epoche {firstEpoch}: Knoten 6 gewinnt',
    second: 'Epoche {secondEpoch}: Knoten 7 gewinnt',
    outage: 'Zeit, bis alle Schlüssel verfügbar sind',
    usual: 'Ohne Kollision',
    main: 'Geteilte Stimmen',
  },
  teacher:
    'Der Seed wurde wegen der geteilten Stimmen gewählt. Die Diagramme zeigen nur die Stimmen; jeder Master ' +
    'stimmt für die Anfrage, die ihn zuerst erreicht. Von 24 echten Clustern, die zwei von sechs Mastern ' +
    'zugleich verloren, brauchte einer 13,2 Sekunden, die anderen 3,7 bis 4,7. Raft wartet aus demselben Grund ' +
    'zufällig lange. Höhere Latenz macht Kollisionen häufiger; hier beträgt sie 5 bis 15 ms.',
  next: 'Schalte drei der fünf Master aus. Wie viele Stimmen kann eine Replik bekommen?',
};
