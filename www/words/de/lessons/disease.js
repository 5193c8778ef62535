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
      'Mit 6 Knoten: Wer ein Duplikat sendet, hört auf, und Knoten {missed} wird nie gewählt.',
    ],
    states: 'Wieder 1.000 Knoten: Wie bei einer Epidemie ist jeder anfällig, ansteckend oder ausgeschieden.',
    model: 'Zwei Gleichungen (gestrichelt) sagen diese Kurven voraus, und dass {theory} verfehlt werden.',
    end: 'Die ansteckenden Knoten gehen aus, während noch {share} aller Knoten anfällig sind.',
  },
  question: 'Wie viele Knoten erhalten das Update nie?',
  options: {
    none: 'Keiner',
    fifth: 'Eine deutliche Minderheit',
    most: 'Die meisten',
  },
  result: '{share}',
  why:
    'Je weniger Knoten anfällig sind, desto mehr Nachrichten sind Duplikate. Bald hören mehr Knoten auf als ' +
    'anfangen, und das Gerücht stirbt aus.',
  takeaway: 'Die Stoppregel bestimmt, wie weit ein Gerücht kommt.',
  teacher:
    'Im SIR-Modell sind Knoten anfällig (uninformiert), ansteckend (sendend) oder ausgeschieden. Siehe ' +
    'Kermack und McKendrick 1927 sowie Demers et al. 1987, Abschnitt 1.4. Der verfehlte Anteil löst s = ' +
    'e^(−(k+1)(1−s)): 20 % für k = 1, 6 % für k = 2 und 2 % für k = 3. Die Gleichungen sind ' +
    'deterministisch, ein Lauf startet mal früher, mal später; daher sind die Kurven bei 30 % ihrer Endhöhe ' +
    'ausgerichtet. Dieser Lauf dauerte {rounds} Runden.',
  slider: {
    label: 'Duplikate bis zum Aufhören, im Mittel',
    result: 'Hören Knoten im Mittel beim {value}. Duplikat auf, verfehlt das Gerücht {missing} von {nodes} Knoten.',
  },
  next: 'Erhöhe den Fanout. Wie viele Knoten fehlen dann noch?',
};
