export default {
  name: 'Clustergröße und Fanout',
  goal: 'Beschreiben, wie Clustergröße und Fanout Dauer und Bandbreite beeinflussen.',
  setup:
    'In jeder Runde sendet jeder informierte Knoten das Update per Push an drei zufällige andere: Der Fanout ist ' +
    '3. So erreicht es 1.000 Knoten in etwa 8 Runden. Nun wird der Fanout auf 6 verdoppelt.',
  steps: {
    spread: [
      'Knoten 1 hat ein Update.',
      'Pro Runde sendet jeder informierte Knoten an 3 zufällige andere: Der Fanout ist 3.',
    ],
    sizes: 'Anfangs gilt ×4 pro Runde: 10-mal so viele Knoten kosten nur {added} Runden mehr.',
    guess: 'Mit Fanout 3 braucht Push für 1.000 Knoten {rounds}. Nun verdoppeln wir den Fanout.',
    double: 'Mit Fanout 6 beginnt es mit 1, {first}, {second}: etwa ×7 pro Runde. Die Dauer halbiert sich nicht.',
    growth: 'Kein doppeltes Tempo: Eine Runde mit Fanout 6 ergibt 7, zwei mit 3 ergeben 16.',
    sweep: 'Je höher der Fanout, desto weniger spart eine weitere Erhöhung.',
    end: 'Fanout 6 statt 3 spart {saved}, verdoppelt aber den laufenden Verkehr.',
  },
  question: 'Wie viel Zeit spart Fanout 6?',
  options: {
    less: 'Weniger als die Hälfte',
    half: 'Die Hälfte',
    more: 'Mehr als die Hälfte',
  },
  so: '{doubleRounds} statt {mainRounds}.',
  why:
    'Eine Runde mit Fanout 6 (×7) leistet weniger als zwei mit 3 (×16). Keiner weiß, wann alle das Update ' +
    'haben, also senden alle weiter.',
  takeaway: 'Die Dauer wächst mit log N. Mehr Fanout bringt immer weniger.',
  labels: {
    round: 'Runde',
    informed: 'Informierte Knoten (logarithmisch)',
    ideal: '×4 pro Runde: jeder Informierte plus 3 neue',
    growth: 'Informierte Knoten nach der Runde',
    slowFirst: 'Fanout 3, Runde 1: Einer sendet an 3',
    slowSecond: 'Fanout 3, Runde 2: Vier senden an je 3',
    fastFirst: 'Fanout 6, Runde 1: Einer sendet an 6',
    sweep: 'Runden für 1.000 Knoten (Median aus 11 Läufen)',
    time: 'Dauer für 1.000 Knoten',
    load: 'Danach: Nachrichten/Runde',
    main: 'Fanout 3',
    double: 'Fanout 6',
    fanout1: 'Fanout 1',
    fanout2: 'Fanout 2',
    fanout3: 'Fanout 3',
    fanout6: 'Fanout 6',
    fanout9: 'Fanout 9',
    fanout12: 'Fanout 12',
  },
  teacher:
    'Bei Fanout k kosten zehnmal so viele Knoten ln 10 / ln(k + 1) + (ln 10)/k Runden mehr: 5,6 für k = 1, 2,4 ' +
    'für k = 3 und 1,6 für k = 6 (Pittel 1987; Doerr und Kostrygin 2017). Diese Knoten hören nie auf; eine ' +
    'Stoppregel würde den Verkehr beenden. Das halbe Intervall verdoppelt den Verkehr ebenfalls, halbiert aber ' +
    'die Dauer. Erst Fanout 15 schafft in einer Runde so viel wie Fanout 3 in zweien.',
  slider: {
    label: 'Fanout',
    result: 'Fanout {value} braucht {doubleRounds} und sendet {load} Nachrichten pro Runde.',
  },
  next: 'Variiere im Labor den Verlust von 0 bis 50 %.',
};
