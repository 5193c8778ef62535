export default {
  name: 'Exponentielles Wachstum',
  goal: 'Abschätzen, wie viele Runden Gossip in einem großen Cluster braucht.',
  setup:
    'Einer von 1.000 Knoten hat ein Update. In jeder Runde sendet es jeder informierte Knoten per Push an drei ' +
    'zufällige andere.',
  steps: {
    guess: '1.000 Knoten. Pro Runde sendet jeder informierte Knoten per Push an 3 zufällige andere.',
    all: [
      'Ein Knoten sendet an drei, dann senden vier an zwölf.',
      'Anfangs vervierfacht sich die Zahl fast pro Runde. Dann wächst sie langsamer.',
    ],
    seeds: 'Das war kein Glück: Fast alle 200 Läufe brauchen {expected}.',
    large: [
      'Nun hat der Cluster 10.000 Knoten.',
      'N = 10.000 statt 1.000 Knoten brauchen {largeRounds}: nur {added} mehr.',
    ],
    end: 'Push mit Fanout 3 erreicht alle 1.000 Knoten. Es braucht dafür {rounds}.',
  },
  question: 'Nach wie vielen Runden sind alle informiert?',
  options: {
    three: 'etwa 3',
    eight: 'etwa 8',
    thirty: 'etwa 30',
    hundreds: 'etwa 300',
  },
  result: '{rounds}',
  why:
    'Jeder informierte Knoten sendet an drei andere, also vervierfacht sich die Zahl anfangs pro Runde. Am ' +
    'Ende sind die meisten Nachrichten Duplikate.',
  takeaway: 'Gossip erreicht N Knoten in O(log\u00a0N) Runden.',
  labels: { large: 'N = 10.000', main: 'N = 1.000' },
  axis: 'Runden, bis alle Knoten das Update haben',
  teacher:
    'Oft heißt es, Gossip sei „garantiert nach log N Runden“ fertig. Das ist nur sehr wahrscheinlich: Jede ' +
    'weitere Runde macht das Risiko, einen Knoten zu verfehlen, etwa 20-mal kleiner. Die Schätzung ist log₄ ' +
    'N + (ln N)/3 = {doubling} + {ending} Runden (Pittel 1987). In diesem Lauf waren {wasted} der ' +
    'Nachrichten Duplikate.',
  slider: { label: 'Knoten', result: 'Push mit Fanout 3 erreicht alle {value} Knoten. Es braucht dafür {rounds}.' },
  next: 'Nimm 100 Knoten. Wie viele Runden spart das?',
};
