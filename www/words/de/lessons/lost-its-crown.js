export default {
  name: 'Redis: eine kurze Partition',
  goal: 'Vorhersagen, wie die Timer einer Ausfallerkennung mit einer kurzen Partition zusammenwirken.',
  setup:
    'Redis-Master 1 ist 3 s lang abgetrennt. Der Timeout beträgt 2 s, also markieren ihn die anderen als FAIL. ' +
    'Das Netz wird repariert, und Knoten 1 antwortet wieder, bevor seine Replik, Knoten 4, um Stimmen bittet.',
  steps: {
    calm: 'Master 1 kopiert alles an Replik 4. Ist eine kurze Netzstörung harmlos?',
    cut: 'Master 1 ist abgetrennt. Er nimmt weiter Schreibzugriffe an, die seine Replik nicht erhält.',
    guess: 'Knoten 1 nimmt nichts mehr an und gilt als FAIL. Replik 4 wirbt bald um Stimmen als Ersatz.',
    heal: 'Knoten 1 antwortet wieder, doch FAIL bleibt zwei Timeouts lang, damit die Replik Zeit hat.',
    vote: ['Die Replik bittet um Stimmen.', 'Die beiden anderen Master wählen die Replik, obwohl Knoten 1 zurück ist.'],
    claim: [
      'Zwei Master beanspruchen nun dieselben Schlüssel.',
      'Knoten 4 gewinnt mit der höheren Epoche. Knoten 1 tritt ab und verliert, was Knoten 4 fehlt.',
    ],
    end: 'Knoten 1 ist nie abgestürzt, und die Partition endete vor der Wahl.',
  },
  question: 'Die Partition endet jetzt. Wer erhält die Schlüssel?',
  options: {
    master: 'Knoten 1',
    replica: 'Knoten 4',
    both: 'Beide',
    nobody: 'Keiner',
  },
  why:
    'FAIL bleibt, damit die Replik Zeit für die Wahl hat. Mit 2 s Timeout wurde Knoten 1 in {lost} von {runs} ' +
    'Läufen ersetzt.',
  takeaway: 'Ein kurzer Timeout kann aus einer Störung Datenverlust machen.',
  labels: {
    writes: 'Schreibzugriffe',
    fresh: 'Neue',
    accepted: 'angenommen',
    rejected: 'abgelehnt',
    unreplicated: 'Unrepliziert',
    held: 'behalten',
    lost: 'verloren',
    node: 'Knoten 1',
    alive: 'lebt',
    request: 'wähle mich',
    claim: 'meine, Epoche {value}',
    keeps: 'bleibt meist Master',
    loses: 'wird meist ersetzt',
  },
  teacher:
    'In allen sechs echten Clustern mit diesen Einstellungen verlor der Master seine Rolle 0,5 bis 1,3 Sekunden ' +
    'nach dem Ende der Partition. Redis repliziert asynchron, und ein abgesetzter Master verwirft, was dem neuen ' +
    'fehlt. TCP sendet erneut, was eine kurze Partition aufgehalten hat; ein Schreibzugriff kann Knoten 4 ' +
    'also noch vor der Wahl erreichen. Das Modell ' +
    'simuliert, ob ein Knoten Schreibzugriffe annimmt, aber nicht die Zugriffe selbst. Jedes PING und PONG trägt ' +
    'den Anspruch auf Slots und dessen Epoche (configEpoch); die höhere gewinnt. Die Repliken 5 und 6 fehlen im ' +
    'Bild.',
  slider: {
    label: 'Timeout',
    result: '{value}: Knoten 1 {fate}. Ein echter Absturz fällt nach {detection} auf.',
  },
  next: 'Zieh den Regler auf den kürzesten Timeout, bei dem Knoten 1 seine Rolle behält.',
  nextAnswer:
    'Auf diesem Regler 4 s. Die Partition endet nach 3 s, bevor jemand Knoten 1 verdächtigt. Einen echten Absturz zu erkennen, dauert nun aber doppelt so lang.',
};
