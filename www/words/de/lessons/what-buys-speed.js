export default {
  name: 'Fanout und O(log N)',
  steps: {
    guess: 'Pro Runde sendet jeder informierte Knoten an 3 andere: Der Fanout ist 3.',
    all: ['Zuerst ein Lauf mit 1.000 Knoten.', 'Alle 1.000 Knoten haben das Update. Nun ändern wir die Größe.'],
    sweep: 'Zehnmal so viele Knoten brauchen nur {step} Runden mehr.',
    cost: 'Ein höherer Fanout ist schneller, kostet aber Bandbreite.',
    end: 'Bei jedem Fanout wächst die Dauer nur mit log N.',
  },
  question: 'Wie viel länger brauchen 10.000 Knoten als 10?',
  options: {
    thousand: '1.000-mal',
    hundred: '100-mal',
    few: 'Etwa 4-mal',
  },
  so: '{large} statt {small} Runden.',
  why:
    'Jede Runde vervielfacht die informierten Knoten. Bei 10.000 Knoten braucht Fanout 5 nur {large5} ' +
    'Runden statt {large1} bei Fanout 1, aber die {times}-fache Bandbreite.',
  takeaway: 'Größe kostet wenig Zeit. Tempo kostet Bandbreite.',
  labels: {
    rounds: 'Runden, bis alle informiert sind',
    nodes: 'Knoten (logarithmisch)',
    median: 'Median aus 10 Läufen',
    theory: 'Theorie',
    time: 'Dauer bei 10.000 Knoten',
    traffic: 'Bandbreite pro Knoten',
    fanout1: 'Fanout 1',
    fanout3: 'Fanout 3',
    fanout5: 'Fanout 5',
  },
  teacher:
    'Bei Fanout k kosten zehnmal so viele Knoten ln 10 / ln(k + 1) + (ln 10)/k Runden mehr: 5,6 für k = 1, ' +
    '2,4 für k = 3 und 1,7 für k = 5 (Pittel 1987; Doerr und Kostrygin 2017). Ein Knoten sendet pro Sekunde ' +
    '{bytes1} bei Fanout 1 und {bytes5} bei Fanout 5. Das halbe Intervall halbiert die Dauer und verdoppelt ' +
    'die Bandbreite.',
  next: 'Variiere im Labor den Verlust von 0 bis 50 %.',
};
