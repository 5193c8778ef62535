export default {
  name: 'Wer lebt noch?',
  steps: {
    calm: [
      'Jede Sekunde sagt jeder allen anderen „Ich lebe“. Eine von fünf Nachrichten geht verloren.',
      'Wer zwei Sekunden schweigt, gilt als tot. Noch ist keiner ausgefallen.',
    ],
    guess: 'Sollten sie länger warten? Oder es machen wie SWIM: erst andere fragen, dann zweifeln?',
    kill: [
      'Knoten 7 fällt aus. Wer merkt es?',
      'Alle wissen, dass Knoten 7 tot ist. Aber vorher gab es {shortFalse} falsche Alarme.',
    ],
    eyes: 'Knoten 13 hält auch {mourned} für tot. Sie leben.',
    swim: 'SWIM: Jede Sekunde pingt jeder einen anderen. Keine Antwort? Drei andere versuchen es.',
    stall: [
      'Knoten 12 friert für vier Sekunden ein.',
      'Die anderen verdächtigen ihn und warten, bevor sie ihn aufgeben.',
    ],
    refute: [
      'Knoten 12 läuft weiter und hört, dass er verdächtigt wird.',
      'Er hat rechtzeitig widersprochen: Keiner hat ihn aufgegeben.',
    ],
  },
  question: 'Was hält nie einen lebenden Knoten für tot?',
  options: { short: '2 s warten', long: '5 s warten', swim: 'SWIM', none: 'Nichts davon' },
  why: 'Wer kurz wartet, findet Ausfälle schnell und schlägt oft falschen Alarm. Wer lange wartet, ist langsam und irrt sich trotzdem. SWIM fragt erst drei andere und hört Widerspruch.',
  table: [
    ['Tot nach', 'Ausfall entdeckt', 'falsche Alarme', 'Nachrichten pro Sekunde'],
    ['2 s Stille', '{shortAll}', '{shortFalse}', '{shortSent}'],
    ['5 s Stille', '{longAll}', '{longFalse}', '{longSent}'],
    ['SWIM', '{swimAll}', '{swimFalse}', '{swimSent}'],
  ],
  teacher:
    'Falsche Alarme: wie oft in einer halben Minute ohne Ausfall jemand einen lebenden Knoten für tot hielt. In {spared} von {runs} Läufen gibt keiner den eingefrorenen Knoten auf. ' +
    'Wenn es jeder allen sagt, wachsen die Nachrichten des Clusters mit n²; die eines SWIM-Knotens wachsen nicht (Das, Gupta, Motivala 2002). ' +
    'Kein Verfahren ist in einem Netz mit Verlusten zugleich sicher und schnell: Jedes wählt nur seine Fehler.',
  next: 'Schalte einen Knoten aus und starte ihn neu, bevor die anderen ihn aufgeben.',
};
