export default {
  name: 'Redis: geteilte Stimmen',
  goal:
    'Die Mehrheitsregel auf zwei gleichzeitige Wahlen anwenden und erklären, warum Kandidaten zufällig lange ' +
    'warten.',
  setup:
    'Zwei von fünf Redis-Mastern stürzen ab. Ihre Repliken bitten in derselben Epoche (Wahlrunde) um Stimmen, ' +
    'und jeder Master hat eine Stimme pro Epoche. Eine Replik braucht die Mehrheit aller fünf Master.',
  steps: {
    calm: 'Fünf Master teilen sich die Slots (Schlüsselgruppen). Jeder hat eine Replik.',
    kill: [
      'Die Master 1 und 2 stürzen zugleich ab.',
      'Die Master 1 und 2 stürzen ab und gelten als tot: FAIL. Drei können abstimmen.',
    ],
    rule: 'Jede Replik wartet und bittet in einer neuen Epoche (Wahlrunde) um Stimmen.',
    ask: ['Beide Repliken warten.', 'Zufällig enden beide Wartezeiten fast im selben Moment.'],
    guess: 'Beide fragen in Epoche {splitEpoch}. Ein Master hat pro Epoche clusterweit eine Stimme.',
    split: 'Die erste Anfrage erhält die Stimme. Keine Replik erreicht 3 von 5.',
    wait: 'Nach einer gescheiterten Wahl muss eine Replik vier Timeouts warten.',
    vote: [
      'Jede Replik lost eine neue Wartezeit aus.',
      'Diesmal hört Knoten 7 erst Knoten 6 und nimmt die nächste Epoche. Beide gewinnen.',
    ],
    end: [
      'Derselbe Lauf noch einmal, auf einer Zeitachse.',
      'Das Warten auf den zweiten Versuch war der größte Teil des Ausfalls.',
    ],
  },
  question: 'Wer gewinnt, wenn die Stimmen zwei zu eins ausfallen?',
  options: {
    both: 'Beide',
    one: 'Die mit zwei Stimmen',
    neither: 'Keine',
  },
  why:
    'Für die Mehrheit zählen auch abgestürzte Master. Dank der Zufallszeit brauchten nur {collide} von {runs} ' +
    'Läufen eine zweite Wahl.',
  takeaway: 'Eine Stimme pro Epoche ist sicher, kann aber Zeit kosten.',
  labels: {
    votes: 'Stimmen je Replik',
    clock: 'Zeit seit dem Absturz (Timeout: 2 s)',
    detect: 'Bis Knoten 7 FAIL setzt',
    delay6: 'Knoten 6 wartet 0,5 s + Zufall, fragt',
    delay7: 'Knoten 7 wartet 0,5 s + Zufall, fragt',
    backoff: 'Keine Mehrheit: 4 Timeouts warten',
    retry: 'Er wartet 0,5 s + Zufall und gewinnt',
  },
  teacher:
    'Der Seed wurde wegen der geteilten Stimmen gewählt. Von 24 echten Clustern, die zwei von sechs Mastern ' +
    'zugleich verloren, brauchte einer 13,2 Sekunden, die anderen 3,7 bis 4,7 Sekunden. Raft wartet aus ' +
    'demselben Grund zufällig lange. Höhere Latenz macht Kollisionen häufiger; hier beträgt sie 5 bis 15 ms.',
  next: 'Schalte drei Master aus. Kann eine Replik gewinnen?',
};
