export default {
  name: 'Redis: geteilte Stimmen',
  goal:
    'Die Mehrheitsregel auf zwei gleichzeitige Wahlen anwenden und erklären, warum Kandidaten zufällig lange ' +
    'warten.',
  setup:
    'Zwei von fünf Redis-Mastern stürzen ab. Ihre Repliken bitten in derselben Epoche (Wahlnummer) um Stimmen, ' +
    'und jeder Master hat eine Stimme pro Epoche.',
  steps: {
    kill: [
      'Zwei von fünf Mastern stürzen im selben Moment ab.',
      'Zwei Master fallen aus, Schlüssel verwaisen. Redis lehnt alles ab, bis beide ersetzt sind.',
    ],
    delay: [
      'Jede Replik wartet zufällig lange, ehe sie um Stimmen bittet.',
      'Jede Replik braucht Stimmen, um ihren Master zu ersetzen. Ihre Zufallszeiten enden zugleich.',
    ],
    guess: 'Beide fragen fast zugleich, in derselben Epoche (Wahlnummer).',
    split: [
      'Jeder Master stimmt für die Anfrage, die ihn zuerst erreicht.',
      'Ein Master hat pro Epoche eine Stimme, auch bei zwei Failovers. Keine Replik erhält drei.',
    ],
    wait: [
      'Niemand hat gewonnen. Jede Replik muss vier Timeouts lang warten.',
      'Nach vier Timeouts warten beide wieder zufällig lange. Knoten 6 ist zuerst dran.',
    ],
    retry: ['Diesmal fragt Knoten 6 allein.', 'Diesmal fragt Knoten 6 allein. Er erhält drei Stimmen und wird Master.'],
    end: [
      'Jetzt fragt Knoten 7, in der nächsten Epoche.',
      'Knoten 7 braucht in der nächsten Epoche drei Stimmen und bekommt vier: Auch 6 ist jetzt Master.',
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
    request: 'wähle mich, Epoche {value}',
    outage: '{outage}',
    unavailable: 'Ausfall',
  },
  teacher:
    'Der Seed wurde wegen der geteilten Stimmen gewählt. Von 24 echten Clustern, die zwei von sechs Mastern ' +
    'zugleich verloren, brauchte einer 13,2 Sekunden, die anderen 3,7 bis 4,7 Sekunden. Raft wartet aus ' +
    'demselben Grund zufällig lange. Höhere Latenz macht Kollisionen häufiger; hier beträgt sie 5 bis 15 ms, ' +
    'der Timeout 2 Sekunden. Die Repliken der Master 3 bis 5 stimmen nicht ab und fehlen im Bild. Alle Anfragen ' +
    'abzulehnen ist die Voreinstellung (cluster-require-full-coverage).',
  next: 'Drück Pause, dreimal Ausschalten, dann weiter. Können zwei von fünf Mastern wählen?',
  nextAnswer:
    'Nein. Eine Replik braucht die Mehrheit aller fünf Master, also drei Stimmen, und nur zwei Master sind übrig.',
};
