export default {
  name: 'Fanout: Tempo und Verkehr',
  goal: 'Beschreiben, wie der Fanout Dauer und Verkehr beeinflusst.',
  setup:
    'In jeder Runde sendet jeder informierte Knoten das Update per Push an drei zufällige andere: Der Fanout ist ' +
    '3. So erreicht es 1.000 Knoten in etwa 8 Runden. Nun wird der Fanout auf 6 verdoppelt.',
  steps: {
    spread: [
      'Geht Gossip schneller? Hier sendet jeder Informierte pro Runde an 3 andere, ohne Ende.',
      'Jeder Informierte sendet pro Runde an 3 andere: Der Fanout ist 3. Für alle 1.000: {rounds}.',
    ],
    guess: 'Für mehr Tempo verdoppeln wir den Fanout: Jeder informierte Knoten sendet an 6 andere.',
    double: [
      'Fanout 6: Ein Knoten sendet an sechs, dann senden sieben an je sechs.',
      'Für die halbe Zeit müsste eine Runde mit Fanout 6 ({first} Informierte) zwei mit 3 ({second}) ersetzen.',
    ],
    cost: 'Die Knoten hören nie auf, der Verkehr verdoppelt sich: {load} Nachrichten pro Runde statt {mainLoad}.',
    end: 'Fanout 6 statt 3 spart {saved}, verdoppelt aber den Verkehr pro Runde.',
  },
  question: 'Wie viel Zeit spart Fanout 6?',
  options: {
    less: 'Weniger als die Hälfte',
    half: 'Die Hälfte',
    more: 'Mehr als die Hälfte',
  },
  so: '{doubleRounds} statt {mainRounds}.',
  why:
    'Eine Runde mit Fanout 6 (×7) leistet weniger als zwei mit 3 (×16). Keiner weiß, wann alle das Update haben, ' +
    'also senden alle weiter.',
  takeaway: 'Mehr Fanout bringt immer weniger Tempo, doch der Verkehr wächst weiter.',
  labels: {
    round: 'Runde',
    informed: 'Informierte Knoten (logarithmisch)',
    fanout: 'Fanout',
    load: '{load}',
    perRound: 'Nachrichten pro Runde',
  },
  teacher:
    'Bei Fanout k kosten zehnmal so viele Knoten ln 10 / ln(k + 1) + (ln 10)/k Runden mehr: 5,6 für k = 1, 2,4 für ' +
    'k = 3 und 1,6 für k = 6 (Pittel 1987; Doerr und Kostrygin 2017). Diese Knoten hören nie auf; eine Stoppregel ' +
    'würde den Verkehr beenden. Bis alle es wussten, sendete Fanout 3 hier {mainTotal} Nachrichten und Fanout 6 ' +
    '{total}. Das halbe Intervall verdoppelt den Verkehr ebenfalls, halbiert aber die Dauer. Erst Fanout 15 schafft ' +
    'in einer Runde so viel wie Fanout 3 in zweien.',
  slider: {
    label: 'Fanout',
    result: 'Fanout {value} braucht typisch {typical} und sendet {load} Nachrichten pro Runde.',
  },
  next: 'Zieh den Regler auf den kleinsten Fanout, der die 8 Runden von Fanout 3 halbiert.',
  nextAnswer:
    '12 auf diesem Regler: 4 statt 8 Runden, bei viermal so vielen Nachrichten pro Runde. Jeder weitere Empfänger ' +
    'spart weniger.',
};
