export default {
  name: 'Epidemische Protokolle',
  goal: 'Ein Gerücht als Epidemie modellieren und seine Reichweite mit der Stoppregel erklären.',
  setup:
    'Einer von 1.000 Knoten hat ein Update. Jeder informierte Knoten sendet es pro Runde an einen zufälligen ' +
    'anderen. Trifft er einen, der es schon hat, hört er für immer auf.',
  steps: {
    guess: 'Jeder Knoten sendet das Update, bis er einen schon informierten trifft.',
    quiet: [
      'Das Update breitet sich aus wie eine Infektion.',
      'Am Ende haben {informed} Knoten das Update. Die übrigen {missing} (grau) erhalten es nie.',
    ],
    close: [
      'Nun ein Cluster aus nur 6 Knoten.',
      'Dieselbe Regel mit 6 Knoten: Wer ein Duplikat sendet, hört auf. Knoten {missed} wird nie gewählt.',
    ],
    states: 'Wie bei einer Epidemie ist jeder der 1.000 Knoten anfällig, ansteckend oder ausgeschieden.',
    cause: 'Duplikate nehmen überhand. Ab Runde {turn} hören mehr Knoten auf als anfangen.',
    end: 'Die ansteckenden Knoten gehen aus, während noch {missing} Knoten ({share}) anfällig sind.',
  },
  question: 'Welcher Anteil der Knoten erhält das Update?',
  options: {
    all: '100 %',
    nearly: 'etwa 99 %',
    most: 'etwa 80 %',
    half: 'etwa 50 %',
  },
  result: '{reached}',
  why:
    'Je weniger Knoten anfällig sind, desto mehr Nachrichten sind Duplikate. Bald hören mehr Knoten auf als ' +
    'anfangen, und das Gerücht stirbt aus.',
  takeaway: 'Hören Knoten früh auf, erreicht ein Gerücht nicht alle.',
  labels: {
    perRound: 'Knoten pro Runde',
    started: 'neu informiert: fangen an',
    stopped: 'haben ein Duplikat gesendet: hören auf',
    turn: 'Runde {turn}: Aufhören überwiegt',
  },
  teacher:
    'Im SIR-Modell sind Knoten anfällig (uninformiert), ansteckend (sendend) oder ausgeschieden. Siehe ' +
    'Kermack und McKendrick 1927 sowie Demers et al. 1987, Abschnitt 1.4. Jeder Knoten ' +
    'hat 999 andere zur Wahl: Pro Runde werden s·(1 − (1 − 1/999)^i) der s ' +
    'Anfälligen ansteckend, und i·(1 − s/999) der i Ansteckenden scheiden aus. Für Anteile in stetiger Zeit gilt ' +
    'ds/dt = −s·i und dr/dt = (1 − s)·i/k; der verfehlte Anteil löst s = e^(−(k+1)(1−s)): 20 % für k = 1 und 6 % ' +
    'für k = 2. In Runden sind es etwas weniger, denn zwei Sender, die denselben uninformierten Knoten zugleich ' +
    'erreichen, machen beide weiter. Dieser Lauf dauerte {rounds} Runden.',
  slider: {
    label: 'Duplikate bis zum Stopp, im Mittel:',
    result: 'Stoppt 1 von {value} Duplikaten den Sender, verfehlt das Gerücht {missing} von {nodes} Knoten.',
  },
  next: 'Erhöhe den Fanout. Wie viele Knoten fehlen dann noch?',
};
