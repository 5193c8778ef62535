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
      'Die Ausbreitung ist vorbei, und {missing} von {nodes} Knoten fehlt das Update.',
    ],
    close: [
      'Nun ein Cluster aus nur 6 Knoten.',
      '6 Knoten im Gleichtakt: Wer ein Duplikat sendet, hört auf. Knoten {missed} wird nie gewählt.',
    ],
    states: 'Wieder 1.000 Knoten: Wie bei einer Epidemie ist jeder anfällig, ansteckend oder ausgeschieden.',
    model: 'Ein Epidemiemodell (gestrichelt) passt zu den Kurven, auch zu den verfehlten {theory}.',
    end: 'Die ansteckenden Knoten gehen aus, während noch {share} aller Knoten anfällig sind.',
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
  labels: { timing: 'Ohne Gleichtakt: Jeder sendet zu zufälligen Zeiten, im Mittel einmal pro Intervall' },
  teacher:
    'Im SIR-Modell sind Knoten anfällig (uninformiert), ansteckend (sendend) oder ausgeschieden. Siehe ' +
    'Kermack und McKendrick 1927 sowie Demers et al. 1987, Abschnitt 1.4. Der verfehlte Anteil löst s = ' +
    'e^(−(k+1)(1−s)): 20 % für k = 1, 6 % für k = 2 und 2 % für k = 3. Die Gleichungen sind ' +
    'deterministisch, ein Lauf startet mal früher, mal später; daher sind die Kurven bei 30 % ihrer Endhöhe ' +
    'ausgerichtet. Dieser Lauf dauerte {rounds} Runden.',
  slider: {
    label: 'Stoppchance je Duplikat: 1 von',
    result: 'Stoppt 1 von {value} Duplikaten den Sender, verfehlt das Gerücht {missing} von {nodes} Knoten.',
  },
  next: 'Erhöhe den Fanout. Wie viele Knoten fehlen dann noch?',
};
