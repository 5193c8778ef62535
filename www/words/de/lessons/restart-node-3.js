export default {
  name: 'Aufholen nach Absturz',
  goal: 'Zwei Wege vergleichen, auf denen ein Knoten nach dem Neustart aufholt.',
  setup:
    'Knoten 3 startet mit einem alten Wert neu; die anderen drei haben den neuen. Bei Push sendet jeder Knoten pro ' +
    'Runde seinen Wert an einen zufälligen anderen. Bei Pull fragt jeder pro Runde einen zufälligen anderen.',
  steps: {
    miss: [
      'Knoten 3 ist abgestürzt, mit {pizza} auf der Platte. Nun schreibt Knoten 1 {sushi}.',
      'Knoten 3 ist ausgefallen und verpasst den Wechsel von {pizza} zu {sushi}.',
    ],
    guess: 'Knoten 3 startet mit {pizza} neu. Alle anderen verbreiten noch {sushi}, und nichts geht verloren.',
    push: [
      'Push: Jeder sendet {sushi} an einen zufälligen Knoten.',
      'Bei Push muss Knoten 3 warten, bis er gewählt wird. In dieser Runde verfehlen ihn alle drei.',
    ],
    pull: [
      'Nun derselbe Neustart mit Pull: Knoten 3 fragt einen zufälligen anderen.',
      'Bei Pull fragt Knoten 3 Knoten {peer} und erhält {sushi}. Jeder andere hätte auch genügt.',
    ],
    end: 'Eine Runde Push verfehlt Knoten 3 in {missed} der Läufe, eine Runde Pull nie.',
  },
  question: 'Womit holt Knoten 3 sicher in einer Runde auf?',
  options: {
    push: 'Push: Jeder sendet an irgendwen',
    pull: 'Pull: Knoten 3 fragt irgendwen',
    both: 'Mit jedem von beiden',
  },
  why:
    'Alle verbreiten das Update noch, also gelingt jeder Pull. Ein Push verfehlt Knoten 3 in zwei von drei Fällen, ' +
    'alle drei also in (2/3)³ ≈ 30 % der Runden.',
  takeaway: 'Solange andere ein Update verbreiten, holt es ein Knoten per Pull nach.',
  result: 'Nur durch Fragen (Pull)',
  teacher:
    'Der Seed ist so gewählt, dass die erste Runde Push Knoten 3 verfehlt, wie in {missed} von {runs} Läufen. Pull ' +
    'braucht keinen eigenen Code zum Aufholen und klappt auch mit leerer Platte. Werden alte Updates nicht mehr ' +
    'gesendet, erfährt Knoten 3 sie vielleicht nie. Dafür gibt es Anti-Entropie, das Thema der nächsten Lektion.',
  next: 'Drück Ausschalten, Eingeben und erst bei 3 von 3 Neustart. Wen fragt dieser Knoten?',
  nextAnswer:
    'Einen zufälligen Partner, binnen einer Runde. Alle drei haben das Update, also gelingt schon der erste Pull, egal bei wem.',
};
