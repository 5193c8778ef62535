export default {
  name: 'Aufholen nach Absturz',
  goal: 'Zwei Wege vergleichen, auf denen ein Knoten nach dem Neustart aufholt.',
  setup:
    'Knoten 3 startet mit einem alten Wert neu; die anderen drei haben den neuen. Bei Push sendet jeder Knoten pro ' +
    'Runde seinen Wert an einen zufälligen anderen. Bei Pull fragt jeder pro Runde einen zufälligen anderen.',
  steps: {
    know: [
      'Knoten 1 schreibt „{pizza}“, und das Update verbreitet sich.',
      'Knoten 1 schrieb „{pizza}“, und es hat alle erreicht.',
    ],
    miss: [
      'Knoten 3 stürzt ab, und nun gibt es {sushi}.',
      'Knoten 3 ist ausgefallen und verpasst den Wechsel zu {sushi}.',
    ],
    guess: 'Knoten 3 startet mit {pizza} neu. Die anderen haben {sushi}. Annahme: Nichts geht verloren.',
    first: [
      'Push: Jeder sendet {sushi} an einen zufälligen Knoten.',
      'Push, Runde 1: Keiner wählt Knoten 3. Wir zeigen nur Nachrichten mit {sushi}.',
    ],
    second: ['Jeder wählt neu.', 'Push, Runde 2: Wieder verfehlen alle drei Knoten 3.'],
    third: ['Jeder wählt neu.', 'Push, Runde 3: Endlich wählt Knoten {teller} zufällig Knoten 3.'],
    pull: [
      'Nun derselbe Neustart mit Pull: Knoten 3 fragt einen zufälligen anderen.',
      'Derselbe Neustart mit Pull, Runde 1: Knoten 3 fragt Knoten {peer} und erhält {sushi}.',
    ],
    end: 'In diesen zwei Läufen brauchte Push {pushRounds} für Knoten 3, Pull nur eine.',
  },
  question: 'Womit holt Knoten 3 sicher in einer Runde auf?',
  options: {
    push: 'Push: Jeder sendet an irgendwen',
    pull: 'Pull: Knoten 3 fragt irgendwen',
    both: 'Mit jedem von beiden',
  },
  why:
    'Alle anderen haben das Update, also gelingt jeder Pull. Ein Push verfehlt Knoten 3 in zwei von drei Fällen, ' +
    'alle drei also in (2/3)³ ≈ 30 % der Runden.',
  takeaway: 'Nach einem Neustart holt man Verpasstes per Pull.',
  labels: {
    stale: 'Runden, bis Knoten 3 {sushi} hatte (zwei Läufe)',
    push: 'Push: Jemand muss Knoten 3 wählen',
    pull: 'Pull: Knoten 3 wählt irgendwen',
  },
  result: 'Nur durch Fragen (Pull)',
  teacher:
    'Der Seed wurde für einen langsamen Push ausgesucht; die erste Runde verfehlte Knoten 3 in {missed} von {runs} ' +
    'Läufen. Pull braucht keinen eigenen Code zum Aufholen und klappt auch mit leerer Platte. Werden alte Updates ' +
    'nicht mehr gesendet, erfährt Knoten 3 sie vielleicht nie. Dafür gibt es Anti-Entropie, das Thema der nächsten ' +
    'Lektion.',
  next: 'Schalte zwei Knoten aus, ändere den Wert, starte sie neu.',
};
