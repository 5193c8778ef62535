export default {
  name: 'Exponentielles Wachstum',
  goal: 'Abschätzen, wie viele Runden Gossip in einem großen Cluster braucht.',
  setup:
    'Einer von 1.000 Knoten hat ein Update. In jeder Runde sendet es jeder informierte Knoten per Push an drei ' +
    'zufällige andere.',
  steps: {
    guess: 'Einer von 1.000 Knoten hat ein Update. Informierte senden pro Runde an 3 Zufällige, ohne Ende.',
    start: [
      'Ein Knoten sendet an drei, dann senden vier an zwölf.',
      'Jeder informiert drei, also fast ×4 pro Runde: {counts}. Logarithmisch eine Gerade.',
    ],
    all: [
      'Vervierfachte sich die Zahl weiter, genügten 5 Runden: die gestrichelte Linie.',
      'Bei ×4 (gestrichelt) wären es 5 Runden. Es sind {rounds}: Am Ende überwiegen Duplikate.',
    ],
    large: [
      'Nun ist der Cluster zehnmal so groß.',
      '10.000 statt 1.000 Knoten brauchen {largeRounds}: nur {added} mehr.',
    ],
    end: 'Zehnmal so viele Knoten kosten nur zwei oder drei Runden mehr.',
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
    'Jeder informierte Knoten sendet an drei andere, also vervierfacht sich die Zahl anfangs pro Runde. Am Ende ' +
    'sind die meisten Nachrichten Duplikate.',
  takeaway: 'Gossip erreicht N Knoten in O(log\u00a0N) Runden.',
  labels: {
    rounds: 'Runden',
    informed: 'Informierte Knoten (logarithmisch)',
    estimate: 'Schätzung: ×4 pro Runde',
  },
  teacher:
    'Oft heißt es, Gossip sei „garantiert nach log N Runden“ fertig. Das ist nur sehr wahrscheinlich: Jede weitere ' +
    'Runde macht das Risiko, einen Knoten zu verfehlen, etwa 20-mal kleiner. Die Schätzung ist log₄ N + (ln N)/3 = ' +
    '{doubling} + {ending} Runden (Pittel 1987). In diesem Lauf waren {wasted} der Nachrichten Duplikate. Fast ' +
    'alle Läufe mit 1.000 Knoten brauchen {expected}.',
  slider: {
    label: 'Knoten',
    result: 'Das Update erreicht alle {value} Knoten typischerweise in {typical}.',
  },
  next: 'Zieh den Regler auf die Größe, die doppelt so viele Runden braucht wie 10 Knoten.',
  nextAnswer:
    'Meist 100 Knoten: 6 statt 3 Runden. Die Zahl der Informierten vervielfacht sich, also kosten zehnmal so viele ' +
    'Knoten nur 2 oder 3 Runden mehr.',
};
