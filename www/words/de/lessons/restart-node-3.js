export default {
  name: 'Aufholen nach Absturz',
  goal: 'Zwei Wege vergleichen, auf denen ein Knoten nach dem Neustart aufholt.',
  setup:
    'Knoten 3 startet mit einem alten Wert neu; die anderen drei haben den neuen. Bei Push sendet jeder Knoten pro ' +
    'Runde seinen Wert an einen zufälligen anderen. Bei Pull fragt jeder pro Runde einen zufälligen anderen.',
  steps: {
    miss: [
      'Knoten 3 fiel aus, mit {pizza} auf der Platte. Knoten 1 schreibt {sushi}. Keiner hört je auf.',
      'Knoten 3 ist ausgefallen und verpasst den Wechsel von {pizza} zu {sushi}.',
    ],
    guess: 'Knoten 3 startet mit {pizza} neu. Die anderen senden hier ohne Limit, und nichts geht verloren.',
    push: [
      'Push: Jeder sendet {sushi} an einen zufälligen Knoten.',
      'Bei Push muss Knoten 3 warten, bis er gewählt wird. In dieser Runde verfehlen ihn alle drei.',
    ],
    pull: [
      'Nun derselbe Neustart mit Pull: Knoten 3 fragt einen zufälligen anderen.',
      'Bei Pull fragt Knoten 3 Knoten {peer} und erhält {sushi}. Jeder andere hätte auch genügt.',
    ],
    end: 'Eine Runde Push verfehlt Knoten 3 in {missed} der Läufe. Pull nie, wenn alle laufen.',
  },
  question: 'Womit holt Knoten 3 sicher in einer Runde auf?',
  options: {
    push: 'Push: Jeder sendet an irgendwen',
    pull: 'Pull: Knoten 3 fragt irgendwen',
    both: 'Mit jedem von beiden',
  },
  why:
    'Alle drei Pushes verfehlen Knoten 3 in (2/3)³ ≈ 30 % der Runden. Jeder Pull gelingt, weil hier niemand aufhört. ' +
    'Mit Sendelimit könnte Knoten 3 veraltet bleiben.',
  takeaway: 'Solange andere ein Update verbreiten, holt es ein Knoten per Pull nach.',
  result: 'Nur durch Fragen (Pull)',
  teacher:
    'Der Seed ist so gewählt, dass die erste Runde Push Knoten 3 verfehlt, wie in {missed} von {runs} Läufen. Pull ' +
    'braucht keinen eigenen Code zum Aufholen und klappt auch mit leerer Platte. Werden alte Updates nicht mehr ' +
    'gesendet, erfährt Knoten 3 sie vielleicht nie. Dafür gibt es Anti-Entropie, das Thema der nächsten Lektion.',
  next: 'Sorg dafür, dass ein neu gestarteter Knoten mehr als eine Runde zum Aufholen braucht.',
  nextAnswer:
    'Schalte drei Knoten aus, gib ein Update ein und starte einen neu. Zwei von drei Pulls gehen dann ins Leere, ' +
    'also muss er meist erneut fragen.',
};
