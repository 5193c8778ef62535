export default {
  name: 'Epidemische Protokolle',
  goal: 'Ein Gerücht als Epidemie modellieren und seine Reichweite mit der Stoppregel erklären.',
  setup:
    'Einer von 1.000 Knoten hat ein Update. Jeder informierte Knoten sendet es pro Runde an einen zufälligen ' +
    'anderen. Trifft er einen, der es schon hat, hört er für immer auf.',
  steps: {
    close: [
      'Wann soll ein Knoten aufhören? Eine Idee: sobald er einen schon informierten trifft.',
      'Knoten {stopper} hat ein Duplikat gesendet. Er hält das Update für bekannt und hört auf.',
    ],
    guess: 'Nun 1.000 Knoten. Jeder sendet das Update, bis er einen schon informierten trifft.',
    half: [
      'Das Update breitet sich aus wie eine Infektion.',
      'Wie bei einer Epidemie: anfällig (uninformiert), ansteckend (sendet), ausgeschieden (gestoppt).',
    ],
    quiet: [
      'Nun sind die meisten Nachrichten Duplikate: Mehr Knoten hören auf als anfangen.',
      'Fast nur noch Duplikate, also hören alle Sender auf. {missing} Knoten erhalten das Update nie.',
    ],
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
    'Anfangs sind Duplikate selten, also kommt das Gerücht weit über die Hälfte hinaus. Dann hören mehr Knoten auf ' +
    'als anfangen, und es stirbt aus.',
  takeaway: 'Duplikate zeigen, wann man aufhören kann, doch einige Knoten gehen leer aus.',
  labels: {
    rounds: 'Runden',
    nodes: 'Knoten',
    susceptible: 'anfällig',
    infective: 'ansteckend',
    removed: 'ausgeschieden',
    missed: '{share} verfehlt',
  },
  teacher:
    'Im SIR-Modell sind Knoten anfällig (uninformiert), ansteckend (sendend) oder ausgeschieden. Siehe Kermack und ' +
    'McKendrick 1927 sowie Demers et al. 1987, Abschnitt 1.4. Jeder Knoten hat 999 andere zur Wahl: Pro Runde ' +
    'werden s·(1 − (1 − 1/999)^i) der s Anfälligen ansteckend, und i·(1 − s/999) der i Ansteckenden scheiden aus. ' +
    'Für Anteile in stetiger Zeit gilt ds/dt = −s·i und dr/dt = (1 − s)·i/k; der verfehlte Anteil löst s = ' +
    'e^(−(k+1)(1−s)): 20 % für k = 1 und 6 % für k = 2. In Runden sind es etwas weniger, denn zwei Sender, die ' +
    'denselben uninformierten Knoten zugleich erreichen, machen beide weiter. Dieser Lauf dauerte {rounds} Runden.',
  slider: {
    label: 'Duplikate bis zum Stopp, im Mittel:',
    result: 'Stoppt 1 von {value} Duplikaten den Sender, verfehlen {sent} Nachrichten {missing} von {nodes} Knoten.',
  },
  next: 'Stell den Regler so ein, dass unter 100 Knoten fehlen, mit möglichst wenigen Nachrichten.',
  nextAnswer:
    'Bei 2 fehlen nach etwa 6.000 Nachrichten etwa 45 Knoten. Der Schritt auf 3 kostet 2.000 Nachrichten mehr, und ' +
    'noch immer fehlen etwa 15.',
};
