export default {
  name: 'Redis: eine kurze Partition',
  goal: 'Vorhersagen, wie die Timer einer Ausfallerkennung mit einer kurzen Partition zusammenwirken.',
  setup:
    'Redis-Master 1 ist 3 s lang abgetrennt. Der Timeout beträgt 2 s, also markieren ihn die anderen als FAIL. ' +
    'Das Netz wird repariert, und Knoten 1 antwortet wieder, bevor seine Replik, Knoten 4, um Stimmen bittet.',
  steps: {
    calm: 'Master 1 besitzt ein Drittel der Slots (Schlüsselgruppen). Knoten 4 ist seine Replik.',
    cut: 'Eine Partition trennt Knoten 1 von allen anderen.',
    heal: 'Knoten 1 antwortet (PONG), doch FAIL bleibt: Replik 4 hat Zeit für die Wahl.',
    guess: 'Der Timeout läuft ab, und Master 2 und 3 setzen für Knoten 1 FAIL (tot).',
    ask: ['Replik 4 wartet noch.', 'Replik 4 bittet in einer neuen, höheren Epoche (Wahlnummer) um Stimmen.'],
    vote: 'Für Master 2 und 3 gilt FAIL noch, also gewinnt Knoten 4 Epoche {newEpoch}.',
    claim: [
      'Knoten 4 meldet, dass die Slots ihm gehören.',
      'Zwei Master wollen dieselben Slots. Die höhere Epoche gewinnt: Knoten 1 tritt ab.',
    ],
    clear: ['Knoten 2 pingt Knoten 1 erneut.', 'Knoten 1 hat keine Slots mehr, also hebt sein nächstes PONG FAIL auf.'],
    after: 'Knoten 1 ist nie abgestürzt, aber jetzt Replik von Knoten 4.',
    end: 'Die Partition endete vor der Abstimmung, die FAIL-Markierung nicht.',
  },
  question: 'Die Partition endet jetzt. Wer erhält die Schlüssel?',
  options: {
    master: 'Knoten 1',
    replica: 'Knoten 4',
    both: 'Beide',
    nobody: 'Keiner',
  },
  why: 'FAIL bleibt, damit die Replik Zeit für die Wahl hat. Knoten 1 wurde in {lost} von {runs} Läufen ersetzt.',
  takeaway: 'Ein kurzer Timeout kann unnötige Failover auslösen.',
  labels: {
    clock: 'Zeit seit der Trennung',
    cut: 'Knoten 1 ist abgetrennt',
    timeout: 'Zeit seit der Trennung (Timeout: 2 s)',
    silence: 'Timeout: PING von Master 2 ohne Antwort',
    agree: 'Er wartet auf eine Mehrheit',
    fail2: 'Master 2 setzt FAIL für Knoten 1',
    fail3: 'Master 3 setzt FAIL für Knoten 1',
    delay: 'Replik 4 wartet auf die Wahl',
    mark: 'Knoten 2: FAIL für 2 Timeouts',
    held: 'Knoten 2 hält FAIL',
    other: 'Knoten 3 ebenso',
    kept: 'PONG von 1: FAIL bleibt',
    election: 'Wahl: Knoten 4 übernimmt',
    cleared: 'PONG, keine Slots: FAIL endet',
    votes: 'Stimmen für Replik 4',
    epochs: 'Der Start verbrauchte die Epochen 1 bis {oldEpoch}. Knoten 4 erhöht die höchste um 1',
    request: 'wähle mich: Epoche {oldEpoch} + 1 = {newEpoch}',
    oldClaim: 'Vorher: Knoten 1 beansprucht die Slots {slots}, mit Epoche {firstEpoch} vom Start',
    newClaim: 'Anspruch von 4, aus der Wahl',
    role: 'Rolle',
    claim: 'Meine Slots: {slots}',
    epoch: 'Epoche',
  },
  teacher:
    'In allen sechs echten Clustern mit diesen Einstellungen verlor der Master seine Rolle 0,5 bis 1,3 Sekunden ' +
    'nach dem Ende der Partition. Was Knoten 1 währenddessen annahm, ist verloren, denn Redis repliziert ' +
    'asynchron. Ein längerer Timeout macht das seltener, verlängert aber jeden echten Ausfall. ' +
    'Jedes PING und PONG trägt Anspruch und Epoche (configEpoch).',
  slider: {
    label: 'Timeout',
    result: 'Mit einem Timeout von {value} hat nach 3 s Partition Knoten {owner} die Schlüssel.',
  },
  next: 'Trenne einen Master eine Sekunde lang ab, dann zehn. Was ändert sich?',
};
