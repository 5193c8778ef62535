export default {
  name: 'Beitritt, Austritt, Absturz',
  goal: 'Vergleichen, wie ein Cluster von Beitritt, Austritt und Absturz erfährt.',
  setup:
    'Sieben Knoten führen je eine Liste der Mitglieder. Knoten 8 startet, kennt nur die Adresse von Knoten 1 und ' +
    'muss auf jede Liste gelangen. Überlege, wie viele Nachrichten der am stärksten belastete Knoten bei 10.000 ' +
    'Knoten senden müsste.',
  steps: {
    meet: 'Ein Knoten führt eine Mitgliederliste. Auf der von Knoten 1 fehlt Knoten 8 noch.',
    contact: ['Knoten 8 startet.', 'Knoten 8 bittet Knoten 1 um Beitritt, und der trägt ihn in seine Liste ein.'],
    reply: 'Knoten 1 antwortet mit seiner Mitgliederliste. Jetzt kennt Knoten 8 alle anderen.',
    guess: 'Bisher hat nur Knoten 1 von Knoten 8 gehört.',
    join: ['Wer es weiß, sagt es weiter.', 'Die Nachricht verzweigt sich per Gossip. Nach {join} wissen es alle.'],
    leave: ['Knoten 3 meldet sich ab.', 'Knoten 3 meldet sich ab. Das verbreitet sich genauso, in {leave}.'],
    crash: [
      'Knoten 5 stürzt ohne Vorwarnung ab.',
      'Einen Absturz kündigt niemand an: Eine Probe muss scheitern und ein Verdacht ablaufen.',
    ],
    end: 'Eine Ankündigung ist viel schneller als ein Timeout.',
  },
  question: 'Welche Bekanntgabe skaliert am besten?',
  options: {
    self: 'Knoten 8 sagt es allen',
    seed: 'Knoten 1 sagt es allen',
    gossip: 'Jeder sagt es einigen',
  },
  why:
    'Beitritt und Austritt sind Updates und verbreiten sich per Gossip. Ein abgestürzter Knoten meldet nichts: ' +
    'Erst muss eine Probe scheitern und ein Verdacht ablaufen.',
  takeaway: 'Sauber abmelden: Ein Absturz kostet einen Timeout.',
  labels: {
    list: 'Mitgliederliste von Knoten 1',
    request: 'Beitritt',
    reply: 'Mitgliederliste',
    learned: 'Was Knoten 8 erfahren hat',
    added: 'Neu in der Liste von Knoten 1',
    spread: 'Wer es wem sagte (Gossip alle 0,2 s; ohne Duplikate)',
    alive: 'Knoten 8 ist neu',
    left: 'Knoten 3 geht',
    times: 'Zeit, bis alle Knoten es wissen',
    join: 'Beitritt: angekündigt',
    leave: 'Austritt: angekündigt',
    crash: 'Absturz: gescheiterte Probe und Verdacht',
  },
  teacher:
    'Jeder Knoten sendet eine Änderung an einige zufällige Partner; die Bäume zeigen nur Nachrichten, die neu ' +
    'waren. Der Beitritt ist ein Push-Pull: Beide Knoten tauschen ihre ganze Mitgliederliste aus. Jedes laufende ' +
    'Mitglied eignet sich als Kontakt; in der Praxis trägt man mehrere ein. Das Diagramm zum Absturz zeigt den ' +
    'Knoten, der ihn zuerst bemerkt. Der Übersicht halber hat eine Probe hier nur zwei Helfer, kein TCP und einen ' +
    'festen Verdachts-Timeout. In {missed} der Läufe verfehlt der Gossip einen Knoten, und auch der Austritt dauert ' +
    'Sekunden.',
  next: 'Starte Knoten 5 neu. Wie erfahren die anderen, dass er zurück ist?',
};
