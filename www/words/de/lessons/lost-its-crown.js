export default {
  name: 'Redis: eine kurze Partition',
  goal: 'Vorhersagen, wie die Timer einer Ausfallerkennung mit einer kurzen Partition zusammenwirken.',
  setup:
    'Redis-Master 1 ist 3 s lang abgetrennt. Der Timeout beträgt 2 s, also markieren ihn die anderen als FAIL. ' +
    'Das Netz wird repariert, und Knoten 1 antwortet wieder, bevor seine Replik, Knoten 4, um Stimmen bittet.',
  steps: {
    calm: 'Master 1 besitzt ein Drittel der Slots (Schlüsselgruppen). Knoten 4 ist seine Replik.',
    cut: 'Eine Partition trennt Knoten 1 ab. Drei Sekunden später führt Knoten 2 ihn als FAIL.',
    heal: ['Die Partition endet.', 'Knoten 1 antwortet, doch ein Master mit Slots bleibt zwei Timeouts (je 2 s) FAIL.'],
    guess: 'Knoten 1 ist zurück, und Knoten 4 hat noch nicht um Stimmen gebeten.',
    vote: ['Knoten 4 bittet um Stimmen.', 'Für Master 2 und 3 gilt FAIL noch, also stimmen sie für Knoten 4.'],
    clear: [
      'Knoten 2 pingt Knoten 1 erneut.',
      'Knoten 1 hat keine Slots mehr, also hebt sein nächstes PONG FAIL vorzeitig auf.',
    ],
    after: 'Knoten 1 ist nie abgestürzt, aber jetzt Replik von Knoten 4.',
    end: 'Die Partition endete vor der Abstimmung, die FAIL-Markierung nicht.',
  },
  question: 'Wer hat am Ende die Schlüssel von Knoten 1?',
  options: {
    master: 'Knoten 1',
    replica: 'Knoten 4',
    both: 'Beide',
    nobody: 'Keiner',
  },
  why:
    'Die Master ersetzen einen als FAIL markierten Knoten, auch wenn er antwortet: so in {lost} von {runs} ' +
    'Läufen.',
  takeaway: 'Ein kurzer Timeout macht aus einer Störung einen Failover.',
  labels: {
    clock: 'Zeit seit der Trennung',
    cut: 'Knoten 1 ist abgetrennt',
    timeout: 'Timeout bis zum Verdacht',
    mark: 'Knoten 2: FAIL für 2 Timeouts',
    other: 'Knoten 3 ebenso',
    kept: 'PONG von 1: FAIL bleibt',
    waiting: 'Knoten 4 wartet etwa 1 s bis zur Wahl',
    election: 'Knoten 4 wartet und übernimmt',
    cleared: 'PONG, keine Slots: FAIL endet',
    votes: 'Stimmen für Replik 4',
  },
  teacher:
    'In allen sechs echten Clustern mit diesen Einstellungen verlor der Master seine Rolle 0,5 bis 1,3 Sekunden ' +
    'nach dem Ende der Partition. Was Knoten 1 währenddessen annahm, ist verloren, denn Redis repliziert ' +
    'asynchron. Ein längerer Timeout macht das seltener, verlängert aber jeden echten Ausfall. Der Timeout ist ' +
    'ab der Trennung gezeichnet; jeder Knoten startet seinen etwas später, beim ersten unbeantworteten PING.',
  slider: {
    label: 'Timeout',
    result: 'Mit einem Timeout von {value} hat nach 3 s Partition Knoten {owner} die Schlüssel.',
  },
  next: 'Trenne einen Master eine Sekunde lang ab, dann zehn. Was ändert sich?',
};
