export default {
  name: 'Redis: geteilte Stimmen',
  goal:
    'Die Mehrheitsregel auf zwei gleichzeitige Wahlen anwenden und erklären, warum Kandidaten zufällig lange ' +
    'warten.',
  setup:
    'Zwei von fünf Redis-Mastern stürzen ab. Ihre Repliken bitten in derselben Epoche (Wahlnummer) um Stimmen, ' +
    'und jeder Master hat eine Stimme pro Epoche.',
  steps: {
    calm: 'Die Slots (Schlüsselgruppen) sind auf fünf Master mit je einer Replik verteilt.',
    kill: ['Die Master 1 und 2 stürzen zugleich ab.', 'Die Master 1 und 2 stürzen ab und gelten als tot: FAIL.'],
    rule: 'Gilt ihr Master als FAIL, wartet eine Replik erst zufällig lange.',
    ask: ['Beide Repliken warten.', 'Zufällig enden beide Wartezeiten fast im selben Moment.'],
    guess: 'Keine hat die andere gehört: Beide erhöhen die Epoche (Wahlnummer) von {oldEpoch} auf {splitEpoch}.',
    split: 'Pro Epoche stimmt ein Master für die zuerst eintreffende Anfrage. Keine erhält 3.',
    wait: 'Nach einer gescheiterten Wahl muss eine Replik vier Timeouts warten.',
    redraw: [
      'Jede Replik lost eine neue Wartezeit aus.',
      'Beide losen eine neue Wartezeit aus. Diesmal enden sie nacheinander.',
    ],
    hear: ['Knoten 6 fragt zuerst.', 'Diesmal hört Knoten 7 zuerst Knoten 6 und übernimmt dessen höhere Epoche.'],
    vote: ['Knoten 7 wartet noch.', 'Knoten 7 fragt also eine Epoche später. Die Master stimmen in beiden ab.'],
    end: [
      'Derselbe Lauf noch einmal, auf einer Zeitachse.',
      'Das Warten auf den zweiten Versuch war der größte Teil des Ausfalls.',
    ],
  },
  question: 'Wie viele Stimmen braucht eine Replik?',
  options: {
    two: 'Zwei (der Lebenden)',
    three: 'Drei (von allen fünf)',
    five: 'Fünf (alle Master)',
  },
  why:
    'Für die Mehrheit zählen auch abgestürzte Master. Dank der Zufallszeit brauchten nur {collide} von {runs} ' +
    'Läufen eine zweite Wahl.',
  takeaway: 'Geteilte Stimmen kosten einen zweiten Versuch.',
  labels: {
    votes: 'Stimmen je Replik',
    clock: 'Zeit seit dem Absturz (Timeout: 2 s)',
    detect: 'Bis Knoten 7 FAIL setzt',
    delay6: 'Knoten 6 wartet 0,5 s + Zufall, fragt',
    delay7: 'Knoten 7 wartet 0,5 s + Zufall, fragt',
    backoff: 'Keine Mehrheit: 4 Timeouts warten',
    request: 'Anfrage',
    firstRequests: 'Anfragen an alle (ein Master gezeigt). Der Start verbrauchte die Epochen 1 bis {oldEpoch}',
    increment: 'Epoche {oldEpoch} + 1 = {splitEpoch}',
    requests: 'Anfragen (ein Master gezeigt)',
    retryClock: 'Zeit seit dem Ende der 4 Timeouts',
    master: 'Master',
    retry: 'Er wartet 0,5 s + Zufall und gewinnt',
  },
  teacher:
    'Der Seed wurde wegen der geteilten Stimmen gewählt. Von 24 echten Clustern, die zwei von sechs Mastern ' +
    'zugleich verloren, brauchte einer 13,2 Sekunden, die anderen 3,7 bis 4,7 Sekunden. Raft wartet aus ' +
    'demselben Grund zufällig lange. Höhere Latenz macht Kollisionen häufiger; hier beträgt sie 5 bis 15 ms.',
  next: 'Wie viele tote Master verhindern den Failover?',
};
