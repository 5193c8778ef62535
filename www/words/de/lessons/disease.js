export default {
  name: 'Epidemische Protokolle',
  steps: {
    guess: 'Jeder Knoten sendet das Update, bis er einen schon informierten trifft.',
    quiet: [
      'Das Update breitet sich aus wie eine Infektion.',
      'Die Ausbreitung ist vorbei, und {missing} von {nodes} Knoten fehlt das Update.',
    ],
    model: 'Die Gleichungen einer Epidemie sagen die ganze Kurve voraus.',
    end: 'Wie eine Epidemie endet das Gerücht, bevor es alle erreicht.',
  },
  question: 'Wie viele Knoten erhalten das Update nie?',
  options: {
    none: 'Keiner',
    fifth: 'Eine deutliche Minderheit',
    most: 'Die meisten',
  },
  result: '{share}',
  so: 'Das Modell sagt {theory} voraus.',
  why:
    'Ein informierter Knoten sendet im Mittel zwei Nachrichten: eine nützliche und ein Duplikat, nach dem ' +
    'er aufhört. So fehlt in großen Clustern etwa ein Fünftel.',
  takeaway: 'Die Stoppregel bestimmt, wie weit ein Gerücht kommt.',
  teacher:
    'Im SIR-Modell sind Knoten anfällig (uninformiert), ansteckend (sendend) oder ausgeschieden. Siehe ' +
    'Kermack und McKendrick 1927 sowie Demers et al. 1987, Abschnitt 1.4. Der verfehlte Anteil löst s = ' +
    'e^(−(k+1)(1−s)): 20 % für k = 1, 6 % für k = 2 und 2 % für k = 3. Die Gleichungen sind ' +
    'deterministisch, ein Lauf startet mal früher, mal später; daher sind die Kurven bei 30 % ihrer Endhöhe ' +
    'ausgerichtet. Dieser Lauf dauerte {rounds} Runden.',
  next: 'Geh einen Schritt zurück. Womit erreichst du alle?',
};
