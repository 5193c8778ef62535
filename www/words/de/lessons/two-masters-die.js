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
    rule: 'Jede Replik wartet und startet eine Wahlrunde (Epoche). Als einzige hat sie Rang 0.',
    ask: ['Beide Repliken warten.', 'Zufällig enden beide Wartezeiten fast im selben Moment.'],
    guess: 'Beide fragen alle in Epoche {splitEpoch}. Master 3, 4 und 5 haben je eine Stimme pro Epoche.',
    split: 'Die erste Anfrage erhält die Stimme. Keine Replik erreicht 3 von 5.',
    wait: 'Nach einer gescheiterten Wahl muss eine Replik vier Timeouts warten.',
    vote: [
      'Jede Replik lost eine neue Wartezeit aus.',
      'Beim zweiten Versuch hat jede Replik ihre eigene Epoche, und beide gewinnen.',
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
    request: 'Epoche {splitEpoch}',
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
